package dev.polyqueue.engine.message.search;

import static dev.polyqueue.engine.sql.SqlArrays.ints;

import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Repository;

/** Counts a queue's messages by their age. */
@Repository
class AgeCountRepository {

    /** No index has the order of expiry, because a dead letter can keep its ID and begin a new retention period. */
    private static final String IN_QUEUE = counting("""
            SELECT sent_at FROM delivery
            WHERE queue_id = :queueId AND consumer_group_id = ANY (:consumerGroupId::int4[]) AND sent_at > :sentAfter
            UNION ALL
            SELECT sent_at FROM fifo_delivery
            WHERE queue_id = :queueId AND consumer_group_id = ANY (:consumerGroupId::int4[]) AND sent_at > :sentAfter""");

    private static final String IN_ARCHIVES = counting(
            "SELECT finished_at FROM archived_message WHERE queue_id = :queueId AND archive_id = ANY (:archiveId::int4[])");

    private final JdbcClient jdbc;

    AgeCountRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    private static String counting(String times) {
        return """
                SELECT count(*) AS messages, count(*) FILTER (WHERE since <= :until) AS older, min(since) AS oldest
                FROM (%s LIMIT :limit) AS stored(since)
                """.formatted(times);
    }

    AgeCount inQueue(Queue queue, List<ConsumerGroup> groups, long sentAfter, long until, long limit) {
        StatementSpec select = jdbc.sql(IN_QUEUE)
                .param("consumerGroupId", ints(groups, ConsumerGroup::id))
                .param("sentAfter", sentAfter);
        return count(select, queue, until, limit);
    }

    AgeCount inArchives(Queue queue, long until, long limit) {
        StatementSpec select =
                jdbc.sql(IN_ARCHIVES).param("archiveId", ints(queue.allConsumerGroups(), ConsumerGroup::archiveId));
        return count(select, queue, until, limit);
    }

    private static AgeCount count(StatementSpec select, Queue queue, long until, long limit) {
        return select.param("queueId", queue.id())
                .param("until", until)
                .param("limit", limit)
                .query((row, _) -> new AgeCount(
                        row.getLong("messages"),
                        row.getLong("older"),
                        row.getObject("oldest", Long.class),
                        row.getLong("messages") < limit))
                .single();
    }
}
