package dev.polyqueue.engine.message.archive;

import static dev.polyqueue.engine.sql.SqlArrays.ints;
import static dev.polyqueue.engine.sql.SqlArrays.longs;
import static dev.polyqueue.engine.sql.SqlArrays.texts;

import dev.polyqueue.engine.message.ReplayOrigin;
import dev.polyqueue.engine.message.store.MessageSql;
import dev.polyqueue.engine.message.store.PackedAttributes;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/** Tells which messages in a queue are replays, without loading their attributes. */
@Repository
public class QueuedReplayRepository {

    private static final String REPLAYS = MessageSql.expand("""
            SELECT found.id, found.source, found.origin
            FROM unnest(:bucket::int4[], :visibleAt::int8[], :id::int8[]) AS wanted(bucket, visible_at, id)
            CROSS JOIN LATERAL (
              SELECT id, source, ${replayOf(attributes)} AS origin FROM delivery
              WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                AND bucket = wanted.bucket AND visible_at = wanted.visible_at AND id = wanted.id
              LIMIT 1) AS found
            WHERE found.origin IS NOT NULL
            """);

    private static final String FIFO_REPLAYS = MessageSql.expand("""
            SELECT found.id, found.source, found.origin
            FROM unnest(:messageGroup::text[], :sequence::int8[]) AS wanted(message_group, sequence)
            CROSS JOIN LATERAL (
              SELECT id, source, ${replayOf(attributes)} AS origin FROM fifo_delivery
              WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                AND message_group = wanted.message_group AND sequence = wanted.sequence
              LIMIT 1) AS found
            WHERE found.origin IS NOT NULL
            """);

    /** Messages have no index on their ID, so these two read the consumer group's records. Most groups have none. */
    private static final String ORIGINS = """
            SELECT origin_id FROM replay_record
            WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND replay_key = ANY (:id::int8[])
            """;

    private static final String FIFO_ORIGINS = """
            SELECT origin_id FROM replay_record AS replay
            WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
              AND (SELECT id FROM fifo_delivery
                   WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                     AND message_group = replay.message_group AND sequence = replay.replay_key
                   LIMIT 1) = ANY (:id::int8[])
            """;

    /** Where a message is. A standard queue needs the first three values, and a FIFO queue the last two. */
    public record Position(int bucket, long visibleAt, long id, String messageGroup, long sequence) {}

    /** @param source the name of the queue that it was dead-lettered from, or null */
    public record QueuedReplay(
            long id, ReplayOrigin origin, @Nullable String source) {}

    private final JdbcClient jdbc;

    QueuedReplayRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public List<QueuedReplay> among(Queue queue, ConsumerGroup group, List<Position> messages) {
        return jdbc.sql(queue.isFifo() ? FIFO_REPLAYS : REPLAYS)
                .param("queueId", queue.id())
                .param("consumerGroupId", group.id())
                .param("bucket", ints(messages, Position::bucket))
                .param("visibleAt", longs(messages, Position::visibleAt))
                .param("id", longs(messages, Position::id))
                .param("messageGroup", texts(messages, Position::messageGroup))
                .param("sequence", longs(messages, Position::sequence))
                .query((row, _) -> new QueuedReplay(
                        row.getLong("id"),
                        PackedAttributes.replayOrigin(row.getString("origin")),
                        row.getString("source")))
                .list();
    }

    /** The origins of those of a consumer group's messages that are replays. */
    public List<Long> originsOf(Queue queue, ConsumerGroup group, Collection<Long> ids) {
        return jdbc.sql(queue.isFifo() ? FIFO_ORIGINS : ORIGINS)
                .param("queueId", queue.id())
                .param("consumerGroupId", group.id())
                .param("id", longs(ids, Long::longValue))
                .query((row, _) -> row.getLong("origin_id"))
                .list();
    }
}
