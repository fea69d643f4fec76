package dev.polyqueue.platform.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import java.util.Map;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;

class ReplayRecordMigrationIT {

    private final TestDatabase database = TestPostgres.newDatabase();

    @Test
    void aReplayThatWaitsInAFifoQueueGetsItsMessageGroup() {
        migrateTo("12");
        database.jdbc().execute("""
                INSERT INTO latest_replay (queue_id, consumer_group_id, origin_id, replay_key, sent_at, recorded_at)
                VALUES (1, 1, 10, 20, 0, 0), (1, 1, 11, 21, 0, 0);
                INSERT INTO fifo_delivery
                  (queue_id, consumer_group_id, message_group, sequence, visible_at, id, sent_at, body)
                VALUES (1, 1, 'waiting', 20, 0, 30, 0, ''), (1, 2, 'of another consumer group', 21, 0, 31, 0, '')
                """);

        migrateTo("13");

        assertThat(database.jdbc()
                        .queryForList("SELECT message_group FROM replay_record ORDER BY origin_id", String.class))
                .containsExactly("waiting", null);
    }

    private void migrateTo(String version) {
        Flyway.configure()
                .dataSource(database.url(), database.user(), database.password())
                .placeholders(Map.of("citus", "false"))
                .baselineOnMigrate(true) // Citus has objects in every database
                .baselineVersion("0")
                .target(version)
                .load()
                .migrate();
    }
}
