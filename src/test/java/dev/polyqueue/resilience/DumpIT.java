package dev.polyqueue.resilience;

import static dev.polyqueue.resilience.InstalledPostgres.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;

/**
 * {@code pg_dump} under load, and a restore of that dump. Skipped without an installed PostgreSQL, because the bundled
 * one has no {@code pg_dump}.
 */
@Slow
class DumpIT {

    private static final int MESSAGES = 100;

    private InstalledPostgres postgres;

    @BeforeEach
    void startPostgres() throws Exception {
        postgres = new InstalledPostgres();
    }

    @AfterEach
    void stopPostgres() throws Exception {
        if (postgres != null) {
            postgres.stop();
        }
    }

    @Test
    void aDumpContainsEverythingConfirmedBeforeItBegan() throws Exception {
        try (TestServer server = TestServer.on(postgres.create("dumped"));
                SqsClient sqs = Clients.sqs(server.url())) {
            String queueUrl = Clients.createQueue(sqs, "orders");
            Ledger ledger = new Ledger();
            try (ContinuousLoad load = ContinuousLoad.start(sqs, Clients.createQueue(sqs, "load"), ledger)) {
                for (String body : bodies()) {
                    sqs.sendMessage(send -> send.queueUrl(queueUrl).messageBody(body));
                }
                run(postgres.connected("pg_dump", "-Fc", "-f", postgres.directory() + "/dump", "dumped"));
                Drain.all(sqs, queueUrl); // the dump does not know of this
            }
            assertThat(ledger.failures()).isEmpty();

            // The steps in the operator's guide, while the server keeps running
            sqs.purgeQueue(purge -> purge.queueUrl(queueUrl));
            assertThat(Clients.receive(sqs, queueUrl, 0)).isEmpty();
            run(postgres.connected("dropdb", "--force", "dumped"));
            postgres.create("dumped");
            run(postgres.connected("pg_restore", "--exit-on-error", "-d", "dumped", postgres.directory() + "/dump"));

            assertThat(Clients.receiveAfterOutage(sqs, queueUrl, 600, MESSAGES))
                    .extracting(Message::body)
                    .containsExactlyInAnyOrderElementsOf(bodies());
        }
    }

    private static List<String> bodies() {
        return IntStream.range(0, MESSAGES).mapToObj(Integer::toString).toList();
    }
}
