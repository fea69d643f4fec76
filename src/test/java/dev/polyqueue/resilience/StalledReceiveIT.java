package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.aliyun.mns.common.ServiceHandlingRequiredException;
import com.aliyun.mns.model.Message;
import com.oracle.bmc.queue.model.GetMessage;
import dev.polyqueue.admin.testtools.CreatedAccount;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.testing.AccountClock;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.PostgresChoice;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The database stalls during a receive for longer than the visibility timeout, and the consumer keeps waiting. */
@UsesExclusiveServer
class StalledReceiveIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final TestServer server = SharedServer.EXCLUSIVE.get();
    private final CreatedAccount account = CreatedAccount.on(server, """
            sqs:
              queues:
                - {name: sqs, VisibilityTimeout: 1}
                - {name: sqs.fifo, VisibilityTimeout: 1, FifoQueue: true, ContentBasedDeduplication: true}
            oci:
              compartmentId: ocid1.compartment.oc1..test
              queues:
                - {displayName: oci, visibilityInSeconds: 1}
                - displayName: oci-fifo
                  visibilityInSeconds: 1
                  queueType: FIFO
                  fifoConfig: {isContentBasedDedupEnabled: true}
            mns:
              queues:
                - {name: mns, VisibilityTimeout: 1}
                - {name: mns-fifo, VisibilityTimeout: 1, QueueType: fifo}
            """);
    private final AccountClock clock = new AccountClock(server.bean(ClockRegistry.class), account.tools.number);

    @AfterEach
    void deleteAccount() {
        account.tools.request("DELETE", "accounts/" + account.tools.number, "");
        account.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"sqs", "sqs.fifo", "oci", "oci-fifo", "mns", "mns-fifo"})
    void theConsumerGetsItsWholeTimeout(String queue) {
        send(queue);

        List<Integer> counts = duringStall(
                queue.endsWith("fifo") ? "UPDATE ON fifo_delivery" : "UPDATE ON delivery", () -> receive(queue));

        assertThat(counts).containsExactly(1);
        assertHiddenForTimeout(queue);
        assertThat(account.tools
                        .get("events?type=released&queue=" + queue)
                        .body()
                        .toString())
                .doesNotContain("does not count");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UPDATE ON fifo_delivery", "INSERT ON receive_attempt"})
    void aReceiveWithAnAttemptIdGetsItsWholeTimeoutAndCanBeRepeated(String event) {
        send("sqs.fifo");

        assertThat(duringStall(event, () -> receiveFromSqs("sqs.fifo", "attempt")))
                .containsExactly(1);

        assertThat(receive("sqs.fifo")).isEmpty();
        assertThat(receiveFromSqs("sqs.fifo", "attempt")).containsExactly(1);
        assertHiddenForTimeout("sqs.fifo");
    }

    /** Freezes the clock at the end of the stall, so that a slow machine takes nothing more from the timeout. */
    private List<Integer> duringStall(String event, Supplier<List<Integer>> receive) {
        CompletableFuture<List<Integer>> response;
        try (Breakpoint stall = PostgresChoice.isCitus() // which has no deferred triggers
                ? new Breakpoint(server.database(), event)
                : Breakpoint.atCommit(server.database(), event, "true")) {
            response = Background.call(receive);
            stall.awaitHit();
            long end = clock.now() + TIMEOUT.toMillis();
            await().until(() -> clock.now() > end);
            clock.freeze();
        }
        return Background.result("the response", response);
    }

    private void assertHiddenForTimeout(String queue) {
        clock.advance(TIMEOUT.minusMillis(1));
        assertThat(receive(queue)).as("a second consumer's receive").isEmpty();
        clock.advance(Duration.ofMillis(1));
        assertThat(receive(queue)).containsExactly(2);
    }

    private void send(String queue) {
        String group = queue.endsWith("fifo") ? "group" : null;
        if (queue.startsWith("sqs")) {
            account.tools.sqs.sendMessage(
                    send -> send.queueUrl(account.url(queue)).messageBody("a").messageGroupId(group));
        } else if (queue.startsWith("oci")) {
            account.putInChannel(account.ocid(queue), "a", group);
        } else {
            Message message = new Message("a");
            message.setMessageGroupId(group);
            account.mns.getQueueRef(queue).putMessage(message);
        }
    }

    /** Returns the receive counts. */
    private List<Integer> receive(String queue) {
        if (queue.startsWith("sqs")) {
            return receiveFromSqs(queue, null);
        }
        if (queue.startsWith("oci")) {
            return account.receive(account.ocid(queue)).stream()
                    .map(GetMessage::getDeliveryCount)
                    .toList();
        }
        try {
            return Stream.ofNullable(account.mns.getQueueRef(queue).popMessage())
                    .map(Message::getDequeueCount)
                    .toList();
        } catch (ServiceHandlingRequiredException refused) {
            throw new AssertionError(refused);
        }
    }

    private List<Integer> receiveFromSqs(String queue, @Nullable String attemptId) {
        var received = account.tools.sqs.receiveMessage(receive -> receive.queueUrl(account.url(queue))
                .receiveRequestAttemptId(attemptId)
                .messageSystemAttributeNamesWithStrings("All"));
        return received.messages().stream()
                .map(message -> Integer.valueOf(message.attributesAsStrings().get("ApproximateReceiveCount")))
                .toList();
    }
}
