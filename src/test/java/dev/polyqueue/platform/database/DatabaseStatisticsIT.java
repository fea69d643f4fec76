package dev.polyqueue.platform.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.engine.citus.Distribution;
import dev.polyqueue.platform.database.citus.CitusRepository;
import dev.polyqueue.testing.HeldLock;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import dev.polyqueue.testing.TestServer;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyDual;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;

/** What holds back vacuum is visible to an ordinary role, without any grant. */
class DatabaseStatisticsIT {

    private static final int TRANSACTIONS = 200;

    private final TestDatabase database = TestPostgres.newDatabase();

    @Test
    void anotherRolesSnapshotIsSeen() {
        database.jdbc().execute("DROP ROLE IF EXISTS ordinary; CREATE ROLE ordinary LOGIN PASSWORD 'secret'");
        TestDatabase asOrdinary = new TestDatabase(database.name(), database.url(), "ordinary", "secret");
        DatabaseStatistics statistics = new DatabaseStatistics(
                JdbcClient.create(asOrdinary.jdbc()),
                TestServer.shared().bean(CitusRepository.class),
                new Distribution(false),
                TestServer.shared().bean(DatabaseStart.class));

        try (HeldLock report = snapshotOf(database)) {
            assertThat(statistics.oldestTransaction()).isEmpty();
            // Only the oldest session is listed, which for a moment can be that of another test's role
            await().untilAsserted(() -> assertThat(statistics.xminHolders())
                    .anyMatch(holder ->
                            holder.age() >= TRANSACTIONS && database.user().equals(holder.owner())));
        }
    }

    @Test
    void theMetricShowsASnapshotsAge() {
        try (HeldLock report = snapshotOf(TestServer.shared().database())) {
            await().untilAsserted(() -> assertThat(TestServer.shared()
                            .bean(MeterRegistry.class)
                            .get("polyqueue.database.oldest.xmin.age")
                            .gauge()
                            .value())
                    .isGreaterThanOrEqualTo(TRANSACTIONS));
        }
    }

    /** A standby with {@code hot_standby_feedback} gives its slot an xmin, which stays when the standby is gone. */
    @Test
    void aStaleReplicationSlotIsSeen() throws SQLException {
        JdbcTemplate jdbc = database.jdbc();
        jdbc.execute("SELECT pg_create_physical_replication_slot('stale', true)");
        try {
            sendFeedback(jdbc.queryForObject("SELECT pg_current_xact_id()::text::int8", Long.class));
            useTransactionIds(database);

            assertThat(TestServer.shared().bean(DatabaseStatistics.class).xminHolders())
                    .filteredOn(holder -> holder.kind().equals("replication slot"))
                    .singleElement()
                    .matches(slot -> slot.id().equals("stale") && slot.age() >= TRANSACTIONS);
        } finally {
            await().ignoreExceptions().untilAsserted(() -> jdbc.execute("SELECT pg_drop_replication_slot('stale')"));
        }
    }

    /** Acts as that standby, with the replication protocol's feedback message. */
    private void sendFeedback(long xmin) throws SQLException {
        String position = database.jdbc().queryForObject("SELECT pg_current_wal_flush_lsn()::text", String.class);
        try (Connection standby = DriverManager.getConnection(
                database.url() + "?replication=database&preferQueryMode=simple&assumeMinServerVersion=9.4",
                database.user(),
                database.password())) {
            CopyDual stream = standby.unwrap(PGConnection.class)
                    .getCopyAPI()
                    .copyDual("START_REPLICATION SLOT stale PHYSICAL " + position);
            byte[] feedback = ByteBuffer.allocate(25)
                    .put((byte) 'h')
                    .putLong(0)
                    .putInt((int) xmin)
                    .putInt((int) (xmin >> 32))
                    .array();
            stream.writeToCopy(feedback, 0, feedback.length);
            stream.flushCopy();
            await().until(() -> database.jdbc()
                    .queryForObject(
                            "SELECT xmin IS NOT NULL FROM pg_replication_slots WHERE slot_name = 'stale'",
                            Boolean.class));
        }
    }

    /** A read-only transaction, which has a snapshot but no ID. */
    private static HeldLock snapshotOf(TestDatabase database) {
        HeldLock snapshot = new HeldLock(database, "DECLARE report CURSOR FOR SELECT * FROM pg_class");
        useTransactionIds(database);
        return snapshot;
    }

    private static void useTransactionIds(TestDatabase database) {
        database.jdbc()
                .execute("DO $$ BEGIN FOR i IN 0..%d LOOP PERFORM pg_current_xact_id(); COMMIT; END LOOP; END $$"
                        .formatted(TRANSACTIONS));
    }
}
