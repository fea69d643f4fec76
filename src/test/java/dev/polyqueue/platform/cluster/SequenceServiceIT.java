package dev.polyqueue.platform.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.engine.citus.Distribution;
import dev.polyqueue.testing.HeldLock;
import dev.polyqueue.testing.Patience;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;

/** No ID is used twice after logical replication has left the sequences behind. */
class SequenceServiceIT {

    private static final TestDatabase DATABASE = TestPostgres.newDatabaseWithTables();

    private final JdbcTemplate jdbc = DATABASE.jdbc();
    private final SequenceService sequences = new SequenceService(JdbcClient.create(jdbc), new Distribution(false));

    @Test
    void aSequenceIsRaisedAboveTheIdsInUseButNeverLowered() {
        jdbc.execute("SELECT setval('queue_number', 1), setval('consumer_group_number', 90000)");
        discard(5_000, 7_000);

        sequences.raiseAboveIdsInUse();

        assertThat(next("queue_number")).isGreaterThan(7_000);
        assertThat(next("consumer_group_number")).isEqualTo(90_001);
    }

    @Test
    void serversTakeTurnsRaisingTheSequences() {
        jdbc.execute("INSERT INTO cluster (id, last_server_number, receipt_secret) VALUES (1, 0, '')");
        CompletableFuture<?> raised;

        try (HeldLock other = HeldLock.on(DATABASE, "cluster")) {
            raised = other.block(() -> {
                sequences.raiseAboveIdsInUse();
                return true;
            });
        }

        assertThat(raised).succeedsWithin(Patience.TIMEOUT);
    }

    /** Cleaning up the discarded consumer group would delete the new one's messages. */
    @Test
    void aDiscardedConsumerGroupsIdIsRefused() {
        discard(1, 1);

        assertThatThrownBy(() -> jdbc.execute("""
                        INSERT INTO consumer_group (consumer_group_id, queue_id, name, enabled, attributes, tags, created_at, modified_at)
                        VALUES (1, 1, 'primary', true, '{}', '{}', now(), now())""")).hasMessageContaining("consumer group ID 1 has been used before");
    }

    private void discard(int consumerGroupId, long queueId) {
        jdbc.update(
                "INSERT INTO discarded_consumer_group (consumer_group_id, queue_id, since) VALUES (?, ?, 0)",
                consumerGroupId,
                queueId);
    }

    private long next(String sequence) {
        return jdbc.queryForObject("SELECT nextval(?::regclass)", Long.class, sequence);
    }
}
