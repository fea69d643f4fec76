package dev.polyqueue.platform.cluster;

import dev.polyqueue.engine.citus.Distribution;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Repairs sequences that are behind their tables, as they are after logical replication, which does not copy them. */
@Service
class SequenceService {

    private static final Logger log = LoggerFactory.getLogger(SequenceService.class);

    /** Running servers may take IDs between the check and the repair. They cannot take this many. */
    private static final int MARGIN = 1_000;

    /** Some rows outlive their queue. */
    private static final String HIGHEST_QUEUE_ID = """
            SELECT greatest(0, (SELECT max(id) FROM queue), (SELECT max(queue_id) FROM discarded_consumer_group),
                            (SELECT max(queue_id) FROM move_task))
            """;

    private static final String HIGHEST_CONSUMER_GROUP_ID = """
            SELECT greatest(0, (SELECT max(consumer_group_id) FROM consumer_group),
                            (SELECT max(consumer_group_id) FROM discarded_consumer_group))
            """;

    /** Some rows outlive their topic by a few minutes. */
    private static final String HIGHEST_TOPIC_ID = """
            SELECT greatest(0, (SELECT max(id) FROM topic), (SELECT max(topic_id) FROM topic_sequence),
                            (SELECT max(topic_id) FROM push))
            """;

    /** Reads no distributed table, because a worker may be down. */
    private static final String HIGHEST_TOPIC_ID_ON_CITUS = "SELECT greatest(0, max(id)) FROM topic";

    private static final String HIGHEST_SUBSCRIPTION_ID = "SELECT greatest(0, max(id)) FROM subscription";

    /** Makes servers take turns, so that none sets a sequence back to the value that another has just set. */
    private static final String LOCK = "SELECT id FROM cluster FOR UPDATE";

    /** The sequence is read after the highest ID, so IDs that other servers take meanwhile do no harm. */
    private static final String RAISE = """
            SELECT setval(:sequence::regclass, :highest + :margin)
            WHERE :highest > coalesce(pg_sequence_last_value(:sequence::regclass), 0)
            """;

    private final JdbcClient jdbc;
    private final Distribution distribution;

    SequenceService(JdbcClient jdbc, Distribution distribution) {
        this.jdbc = jdbc;
        this.distribution = distribution;
    }

    /** Raises each sequence that would return an ID again, and logs it. */
    @Transactional
    void raiseAboveIdsInUse() {
        jdbc.sql(LOCK).query(_ -> {});
        raise("queue_number", HIGHEST_QUEUE_ID);
        raise("consumer_group_number", HIGHEST_CONSUMER_GROUP_ID);
        raise("topic_number", distribution.citus() ? HIGHEST_TOPIC_ID_ON_CITUS : HIGHEST_TOPIC_ID);
        raise("subscription_number", HIGHEST_SUBSCRIPTION_ID);
    }

    private void raise(String sequence, String selectHighestId) {
        long highest = jdbc.sql(selectHighestId).query(Long.class).single();
        jdbc.sql(RAISE)
                .param("sequence", sequence)
                .param("highest", highest)
                .param("margin", MARGIN)
                .query(Long.class)
                .optional()
                .ifPresent(raised -> log.warn(
                        "Raised the sequence {} to {}, because it was behind the highest ID in use, {}",
                        sequence,
                        raised,
                        highest));
    }
}
