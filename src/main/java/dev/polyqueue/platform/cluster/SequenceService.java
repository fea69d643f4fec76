package dev.polyqueue.platform.cluster;

import dev.polyqueue.engine.citus.Distribution;
import java.util.Map;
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

    /** For each sequence, the IDs that it must not return again. Some rows outlive their queue. */
    private static final Map<String, String> IDS_IN_USE = Map.of(
            "queue_number", """
            SELECT max(id) FROM queue
            UNION ALL SELECT max(queue_id) FROM discarded_consumer_group
            UNION ALL SELECT max(queue_id) FROM move_task
            UNION ALL SELECT jsonb_path_query(queues, '$[*].id')::bigint FROM snapshot""",
            "consumer_group_number", """
            SELECT max(consumer_group_id) FROM consumer_group
            UNION ALL SELECT max(consumer_group_id) FROM discarded_consumer_group
            UNION ALL SELECT jsonb_path_query(queues, '$[*].consumer_groups[*].consumer_group_id')::bigint FROM snapshot""",
            "topic_number", "SELECT max(id) FROM topic",
            "subscription_number", "SELECT max(id) FROM subscription");

    /** The rows that outlive a topic by some minutes. On Citus they are left out, because a worker may be down. */
    private static final String DELETED_TOPICS = """
             UNION ALL SELECT max(topic_id) FROM topic_sequence
            UNION ALL SELECT max(topic_id) FROM push""";

    /** Makes servers take turns, so that none sets a sequence back to the value that another has just set. */
    private static final String LOCK = "SELECT id FROM cluster FOR UPDATE";

    /** The sequence is read after the snapshot was taken, so IDs that other servers take meanwhile do no harm. */
    private static final String RAISE = """
            SELECT highest, setval(:sequence::regclass, highest + :margin)
            FROM (SELECT max(id) AS highest FROM (%s) AS used(id)) AS in_use
            WHERE highest > coalesce(pg_sequence_last_value(:sequence::regclass), 0)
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
        jdbc.sql(LOCK).query(row -> {});
        IDS_IN_USE.forEach((sequence, ids) -> {
            boolean withDeletedTopics = sequence.equals("topic_number") && !distribution.citus();
            jdbc.sql(RAISE.formatted(withDeletedTopics ? ids + DELETED_TOPICS : ids))
                    .param("sequence", sequence)
                    .param("margin", MARGIN)
                    .query(row -> {
                        log.warn(
                                "Raised the sequence {} to {}, because it was behind the highest ID in use, {}",
                                sequence,
                                row.getLong("setval"),
                                row.getLong("highest"));
                    });
        });
    }
}
