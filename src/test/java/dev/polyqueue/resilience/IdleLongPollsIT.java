package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.ServerProcess;
import dev.polyqueue.testing.TestPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.SendMessageBatchRequestEntry;

/** A long poll holds no thread. */
@Extended
class IdleLongPollsIT {

    private static final int QUEUES = 20;
    private static final int POLLS_PER_QUEUE = 50;
    private static final int BATCH = 10;

    /** The pools of the server, all full. */
    private static final int MAX_THREADS = 200;

    @Test
    void aThousandLongPollsNeedFewThreadsAndAllGetTheirMessage() {
        try (ServerProcess server = ServerProcess.start(TestPostgres.newDatabase());
                SqsClient sqs = Clients.sqs(server.url())) {
            List<String> queues = IntStream.range(0, QUEUES)
                    .mapToObj(i -> Clients.createQueue(sqs, "idle-" + i))
                    .toList();
            try (IdlePolls polls = new IdlePolls(server.url(), queues, POLLS_PER_QUEUE)) {
                polls.begin();
                await().until(() ->
                        Clients.gauge(server.url(), "polyqueue_receivers_waiting") == QUEUES * POLLS_PER_QUEUE);

                assertThat(threads(server)).isLessThan(MAX_THREADS);

                queues.forEach(queueUrl -> fill(sqs, queueUrl));
                assertThat(polls.awaitWakes(QUEUES * POLLS_PER_QUEUE))
                        .allSatisfy(wake -> assertThat(wake.answer().body()).contains(wake.queueUrl()));
            }
        }
    }

    private static void fill(SqsClient sqs, String queueUrl) {
        List<SendMessageBatchRequestEntry> batch = IntStream.range(0, BATCH)
                .mapToObj(i -> SendMessageBatchRequestEntry.builder()
                        .id(Integer.toString(i))
                        .messageBody(queueUrl)
                        .build())
                .toList();
        for (int i = 0; i < POLLS_PER_QUEUE / BATCH; i++) {
            sqs.sendMessageBatch(send -> send.queueUrl(queueUrl).entries(batch));
        }
    }

    private static int threads(ServerProcess server) {
        try {
            return Files.readAllLines(Path.of("/proc", Long.toString(server.pid()), "status")).stream()
                    .filter(line -> line.startsWith("Threads:"))
                    .mapToInt(line ->
                            Integer.parseInt(line.substring("Threads:".length()).trim()))
                    .findFirst()
                    .orElseThrow();
        } catch (IOException e) {
            throw new AssertionError("this system has no /proc", e);
        }
    }
}
