package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.SqsClient;

/** The primary database is killed under load, and a standby that has every commit takes over. */
@Slow
class SynchronousFailoverIT {

    private static final int DELETIONS = 100;
    private static final Duration MAX_OUTAGE = Duration.ofMinutes(2);

    @Test
    void confirmedSendsAndDeletesSurviveAFailover() throws Exception {
        try (ReplicatedPostgres postgres = ReplicatedPostgres.start()) {
            postgres.replicateSynchronously();
            try (TestServer server = TestServer.on(postgres.database());
                    SqsClient sqs = Clients.sqs(server.url())) {
                String queueUrl = Clients.createQueue(sqs, "failover");
                Ledger ledger = new Ledger();
                try (ContinuousLoad load = ContinuousLoad.start(sqs, queueUrl, ledger)) {
                    awaitDeletions(ledger);
                    postgres.crashAndFailOver();
                    awaitDeletions(ledger);
                }
                List<String> left = Drain.all(sqs, queueUrl);
                System.out.printf(
                        "failover to a synchronous standby: %s, %d messages were left%n", ledger, left.size());
                assertThat(ledger.failures()).isNotEmpty();
                ledger.balance(left);
            }
        }
    }

    private static void awaitDeletions(Ledger ledger) {
        int goal = ledger.deletions() + DELETIONS;
        await("deletions").atMost(MAX_OUTAGE).until(() -> ledger.deletions() >= goal);
    }
}
