package dev.polyqueue.platform.cluster;

import static dev.polyqueue.engine.time.UniqueIdGenerator.MAX_SERVER_DISTANCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import dev.polyqueue.engine.transaction.TransactionRunner;
import dev.polyqueue.testing.Patience;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.transaction.support.TransactionOperations;

class ClusterMembershipIT {

    private static final TestDatabase DATABASE = TestPostgres.newDatabaseWithTables();

    @AutoClose("destroy")
    private final SingleConnectionDataSource connection =
            new SingleConnectionDataSource(DATABASE.url(), DATABASE.user(), DATABASE.password(), true);

    @Test
    void aServerStaysCloseToOneThatKeepsRestarting() {
        ClusterMembership lasting = start();
        byte[] secret = lasting.receiptSecret();

        for (int restarts = 0; restarts < 150; restarts++) {
            assertThat(start().serverNumber() - lasting.serverNumber()).isBetween(1, MAX_SERVER_DISTANCE - 1);
            lasting.keepNumberRecent();
        }
        assertThat(lasting.receiptSecret()).isEqualTo(secret);
    }

    @Test
    void serversKeepTheirNumbersWhileNoneStarts() {
        List<ClusterMembership> servers = Stream.generate(this::start).limit(24).toList();
        List<Integer> numbers =
                servers.stream().map(ClusterMembership::serverNumber).toList();

        servers.forEach(ClusterMembership::keepNumberRecent);

        assertThat(servers).map(ClusterMembership::serverNumber).isEqualTo(numbers);
    }

    private ClusterMembership start() {
        DatabaseTimeouts timeouts = new DatabaseTimeouts(Patience.TIMEOUT, Patience.TIMEOUT, Patience.TIMEOUT);
        return new ClusterMembership(
                JdbcClient.create(connection),
                new TransactionRunner(TransactionOperations.withoutTransaction(), timeouts),
                mock(SequenceService.class));
    }
}
