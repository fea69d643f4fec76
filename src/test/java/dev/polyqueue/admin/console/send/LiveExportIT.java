package dev.polyqueue.admin.console.send;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.admin.testtools.TestAccount;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.testing.TestServer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls the service, because over HTTP the buffers hide when the server reads. */
class LiveExportIT {

    @ParameterizedTest
    @ValueSource(strings = {"", "2200-01-01T00:00:00Z"})
    void whatIsSentAfterTheStartIsLeftOut(String sentBefore) {
        TestServer server = TestServer.shared();
        TestAccount account = TestAccount.on(server);
        String url =
                account.sqs.createQueue(request -> request.queueName("live")).queueUrl();
        Queue queue = server.bean(QueueService.class).ofAccount(account.number).getFirst();
        account.send(url, "before");

        try (MessageExport export = server.bean(MessageExportService.class)
                .export(queue, null, Map.of("sentBefore", sentBefore), null, null)) {
            server.bean(ClockRegistry.class).advance(account.number, Duration.ofSeconds(1));
            account.send(url, "after");

            assertThat(Stream.generate(export::nextChunk)
                            .takeWhile(Optional::isPresent)
                            .flatMap(chunk -> new String(chunk.orElseThrow(), StandardCharsets.UTF_8).lines()))
                    .singleElement()
                    .asString()
                    .contains("before");
        }
    }
}
