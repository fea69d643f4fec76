package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.testing.ServerProcess;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import dev.polyqueue.testing.TestServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.SqsClient;

/**
 * A server is replaced by a new one on the same database, while clients use both. The first one is of this version too,
 * or from the jar that {@code -Dupgrade.from} names.
 */
@Order(1)
@Slow
class RollingUpgradeIT {

    private static final int DELETIONS = 100;

    @Test
    void noRequestFailsWhileAServerIsReplaced() {
        TestDatabase database = TestPostgres.newDatabase();
        String earlier = System.getProperty("upgrade.from");
        Ledger ledger = new Ledger();
        try (ServerProcess before = earlier == null
                        ? ServerProcess.start(database)
                        : ServerProcess.start(Path.of(earlier), database);
                SqsClient first = Clients.sqs(before.url())) {
            String queueUrl = Clients.createQueue(first, "rolling-upgrade");
            ContinuousLoad load = ContinuousLoad.start(first, queueUrl, ledger);
            awaitDeletions(ledger);
            try (TestServer after = TestServer.on(database, "polyqueue.test-tools=false");
                    SqsClient second = Clients.sqs(after.url())) {
                try (ContinuousLoad moved = ContinuousLoad.start(second, queueUrl, ledger)) {
                    awaitDeletions(ledger);
                    load.close(); // as a load balancer does before a server is stopped
                    before.stop();
                    awaitDeletions(ledger);
                }
                List<String> left = Drain.all(second, queueUrl);
                System.out.printf("server replaced: %s, %d messages were left%n", ledger, left.size());
                assertThat(ledger.failures()).isEmpty();
                ledger.balance(left);
            }
        }
    }

    private static void awaitDeletions(Ledger ledger) {
        int goal = ledger.deletions() + DELETIONS;
        await("deletions").atMost(Duration.ofMinutes(2)).until(() -> ledger.deletions() >= goal);
    }
}
