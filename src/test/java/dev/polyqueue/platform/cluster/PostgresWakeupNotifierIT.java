package dev.polyqueue.platform.cluster;

import static org.awaitility.Awaitility.await;

import dev.polyqueue.engine.StoreUnavailableException;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.support.TransactionOperations;

class PostgresWakeupNotifierIT {

    /** A node whose database is unavailable for a moment gets the notifications of other nodes again afterwards. */
    @Test
    void aListenerThatFailsStillGetsLaterNotifications() {
        TestDatabase database = TestPostgres.newDatabase();
        AtomicInteger calls = new AtomicInteger();
        AtomicInteger heard = new AtomicInteger();
        try (PostgresWakeupNotifier one = node(database, 1);
                PostgresWakeupNotifier other = node(database, 2)) {
            other.onQueuesChanged(() -> {
                if (calls.incrementAndGet() == 1) {
                    throw new StoreUnavailableException(new IllegalStateException("no database"));
                }
                heard.incrementAndGet();
            });

            await().until(() -> {
                one.notifyQueuesChanged();
                return heard.get() > 0;
            });
        }
    }

    private static PostgresWakeupNotifier node(TestDatabase database, int number) {
        JdbcClient jdbc =
                JdbcClient.create(new DriverManagerDataSource(database.url(), database.user(), database.password()));
        return new PostgresWakeupNotifier(
                database::connect, "polyqueue", jdbc, TransactionOperations.withoutTransaction(), number);
    }
}
