package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.aliyun.mns.common.ServiceException;
import com.oracle.bmc.model.BmcException;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.TcpProxy;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import software.amazon.awssdk.services.sqs.model.SqsException;

/** Connections to the database go silent: no bytes, no error and no close. */
@Extended
class SilentConnectionIT {

    private TcpProxy network;
    private Node node;
    private SqsQueue queue;

    @BeforeEach
    void start() {
        TestDatabase database = TestPostgres.newDatabase();
        network = TcpProxy.to(database);
        node = Node.start(
                Sql.withParameter(network.route(database), "sendBufferSize=65536"), // so that a long write blocks
                "polyqueue.database.timeout=2s",
                "polyqueue.database.idle-transaction-timeout=2s");
        queue = eventually("a queue", () -> node.createQueue(SqsQueue.STANDARD).send("first"));
    }

    @AfterEach
    void stop() {
        network.resume();
        node.close();
        network.close();
    }

    @Test
    void everythingWorksAgainAfterAFailoverFromADeadHost() {
        Operations.failures(eventually("queues", () -> Operations.prepare(node)).start()); // fills the pool

        network.silenceOpenConnections();
        CompletableFuture<?> listening = network.whenSent("LISTEN");

        assertRecovers();
        Background.result("a new connection that listens for other servers", listening);
    }

    @Test
    void requestsAreRefusedDuringAPartitionAndWorkAfterIt() {
        Operations operations = eventually("queues", () -> Operations.prepare(node));

        network.silenceAll();

        Map<String, CompletableFuture<?>> started = operations.start();
        Map<String, Throwable> failures = Operations.failures(started);
        assertThat(failures).containsOnlyKeys(started.keySet());
        failures.forEach(SilentConnectionIT::assertUnavailable);

        network.resumeNewConnections(); // those that the server has tried to open meanwhile stay silent
        assertRecovers();
    }

    /** A change of a queue may take minutes, but must not wait that long for a connection that was silent before. */
    @Test
    void aLongTransactionDoesNotWaitForASilentConnection() {
        Runnable change = () -> queue.set(QueueAttributeName.DELAY_SECONDS, "0");
        await("a change").pollDelay(Duration.ZERO).ignoreExceptions().untilAsserted(change::run);

        network.silenceOpenConnections(); // while the pool still trusts the connection of that change

        Operations.failures(Map.of("change", Background.run(change))).forEach(SilentConnectionIT::assertUnavailable);
    }

    /** A socket's timeout covers only reading. */
    @Test
    void sendsWorkAgainAfterASilenceInTheMiddleOfAStatement() {
        CompletableFuture<?> silenced = network.silenceDuringLongTransfer(TcpProxy.Direction.TO_DATABASE);
        await("a send that meets the silence").pollDelay(Duration.ZERO).until(() -> {
            Throwable failure = catchThrowable(() -> queue.send("x".repeat(1_000_000)));
            if (failure != null) {
                assertUnavailable("send", failure);
            }
            return silenced.isDone();
        });

        eventually("a send", () -> queue.send("after the silence"));
    }

    private void assertRecovers() {
        eventually("a send", () -> queue.send("after the silence"));
        await("all operations")
                .ignoreExceptions()
                .untilAsserted(() -> Operations.prepare(node).run());
        await("readiness").until(() -> node.admin().readiness().statusCode() == 200);
    }

    private static void assertUnavailable(String operation, Throwable failure) {
        if (failure instanceof SqsException sqs) {
            assertThat(sqs.statusCode()).as(operation).isEqualTo(503);
        } else if (failure instanceof BmcException oci) {
            assertThat(oci.getStatusCode()).as(operation).isEqualTo(503);
        } else if (failure instanceof ServiceException mns) {
            assertThat(mns.getErrorCode()).as(operation).isEqualTo("InternalError");
        } else {
            assertThat(failure).as(operation).hasMessageContaining("503");
        }
    }

    /** Repeats a call until it succeeds, since a busy machine can exceed the short timeouts too. */
    private static <T> T eventually(String what, Callable<T> call) {
        AtomicReference<T> result = new AtomicReference<>();
        await(what).pollDelay(Duration.ZERO).ignoreExceptions().untilAsserted(() -> result.set(call.call()));
        return result.get();
    }
}
