package dev.polyqueue.admin.testtools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.admin.testtools.TestAccount.Reply;
import dev.polyqueue.admin.testtools.history.History;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Many tests that run in parallel against one server. */
@Slow
class ParallelChecksIT {

    /** More than Tomcat, or any pool with a queue, has threads. */
    private static final int WAITING_TESTS = 70;

    @Test
    void waitingChecksDoNotDelayOtherAccounts() {
        History history = TestServer.shared().bean(History.class);
        List<TestAccount> waiting =
                Stream.generate(TestAccount::shared).limit(WAITING_TESTS).toList();
        List<CompletableFuture<Reply>> checks = waiting.stream()
                .map(account -> account.begin("GET", "events?type=sent&wait=2m", ""))
                .toList();
        await().atMost(Duration.ofSeconds(30))
                .until(() -> waiting.stream().allMatch(account -> history.hasListeners(account.number)));

        TestAccount other = TestAccount.shared();
        String queue = other.createQueue("orders");
        other.send(queue, "order");
        other.delete(queue, other.receive(queue).get(0));

        assertThat(other.get("events?queue=orders&type=deleted&exactly=1&wait=10s")
                        .status())
                .isEqualTo(200);
        assertThat(other.get("queues/orders/idle").status()).isEqualTo(200);
        assertThat(other.post("clock/advance", "{\"by\":\"1h\"}").status()).isEqualTo(200);
        assertThat(other.post("reset", "").status()).isEqualTo(200);
        assertThat(checks).noneMatch(CompletableFuture::isDone);

        waiting.forEach(account -> account.send(account.createQueue("orders"), "order"));
        assertThat(checks).allSatisfy(check -> assertThat(check.join().status()).isEqualTo(200));
    }
}
