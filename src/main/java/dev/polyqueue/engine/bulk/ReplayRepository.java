package dev.polyqueue.engine.bulk;

import static dev.polyqueue.engine.sql.SqlArrays.ints;
import static dev.polyqueue.engine.sql.SqlArrays.longs;

import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Buckets;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.ReplayOrigin;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.message.store.MessageSql;
import dev.polyqueue.engine.message.store.PackedAttributes;
import dev.polyqueue.engine.queue.Queue;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Repository;

/** Reads archived messages for a replay, and records which message is each one's latest replay. */
@Repository
class ReplayRepository {

    /** <code>${selected}</code> is a table of positions, and <code>${isSelected}</code> finds the message at one. */
    private static final Map<String, String> SELECTED = Map.of("selected", """
            unnest(:finishedAt::int8[], :id::int8[], :replays::int4[])
              WITH ORDINALITY AS key(finished_at, id, replays, number)""", "isSelected", """
            queue_id = :queueId AND archive_id = :archiveId AND archived_message.finished_at = key.finished_at
              AND archived_message.id = key.id AND archived_message.replays = key.replays""");

    /** Leaves out messages that were replayed since their selection, so two tasks do not both send them. */
    private static final String LOCK = MessageSql.expand("""
            ${holdShard}
            SELECT found.* FROM ${selected}
            CROSS JOIN LATERAL (
              SELECT id, ${bytesOf(archived_message)} AS size FROM archived_message WHERE ${isSelected}
              LIMIT 1 FOR UPDATE) AS found
            """, SELECTED);

    /**
     * Finds the messages whose latest replay is still in a standard queue. Deliveries have no index on their ID, so
     * it looks where the replay was sent to, where it was last moved to, and among the received messages.
     */
    private static final String STILL_WAITING = MessageSql.expand("""
            SELECT original.id FROM ${selected}
            CROSS JOIN LATERAL (
              SELECT id, bucket, replayed_at, replay_key FROM archived_message WHERE ${isSelected} LIMIT 1) AS original
            LEFT JOIN LATERAL (
              SELECT bucket, visible_at FROM moved_delivery
              WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND id = original.replay_key
              LIMIT 1) AS moved ON true
            WHERE (SELECT true FROM delivery
                   WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                     AND bucket = coalesce(moved.bucket, original.bucket)
                     AND visible_at = coalesce(moved.visible_at, original.replayed_at) AND id = original.replay_key
                   LIMIT 1)
               OR original.replay_key IN (
                   SELECT id FROM delivery
                   WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                     AND bucket IN (${receivedBucket}, ${groupedReceivedBucket})
                   UNION ALL
                   SELECT id FROM delivery
                   WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                     AND receive_count > 0 AND (bucket >= 0 OR channel IS NOT NULL))
            """, SELECTED);

    private static final String STILL_WAITING_FIFO = MessageSql.expand("""
            SELECT original.id FROM ${selected}
            CROSS JOIN LATERAL (
              SELECT id, message_group, replay_key FROM archived_message WHERE ${isSelected} LIMIT 1) AS original
            CROSS JOIN LATERAL (
              SELECT 1 FROM fifo_delivery
              WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                AND message_group = original.message_group AND sequence = original.replay_key
              LIMIT 1) AS replay
            """, SELECTED);

    private static final String READ = MessageSql.expand("""
            SELECT found.* FROM ${selected}
            CROSS JOIN LATERAL (
              SELECT id, sequence, bucket, channel, message_group, attributes, body FROM archived_message
              WHERE ${isSelected} LIMIT 1) AS found
            ORDER BY key.number
            """, SELECTED);

    private static final String RECORD = MessageSql.expand("""
            WITH found AS MATERIALIZED (
              SELECT original.row_id, key.number FROM ${selected}
              CROSS JOIN LATERAL (SELECT ctid AS row_id FROM archived_message WHERE ${isSelected} LIMIT 1) AS original)
            UPDATE archived_message
            SET replays = replays + 1, replayed_at = :sentAt, replay_key = (:replayKey::int8[])[found.number]
            FROM found WHERE queue_id = :queueId AND archived_message.ctid = found.row_id
            """, SELECTED);

    /** The system attribute that names a fair queue's message group, of which a delivery has only a hash. */
    private static final String MESSAGE_GROUP = "MessageGroupId";

    private final JdbcClient jdbc;

    ReplayRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Locks the messages that are as they were selected, and returns their sizes by ID. */
    Map<Long, Long> lock(Selection selection, List<MessagePosition> messages) {
        Map<Long, Long> sizes = new HashMap<>();
        sql(LOCK, selection, messages).query(row -> {
            sizes.put(row.getLong("id"), row.getLong("size"));
        });
        return sizes;
    }

    /** The IDs of the messages whose latest replay is still in the consumer group. */
    Set<Long> stillWaiting(Selection selection, List<MessagePosition> messages) {
        List<MessagePosition> replayed =
                messages.stream().filter(message -> message.replays() > 0).toList();
        return replayed.isEmpty()
                ? Set.of()
                : Set.copyOf(sql(selection.queue().isFifo() ? STILL_WAITING_FIFO : STILL_WAITING, selection, replayed)
                        .query((row, _) -> row.getLong("id"))
                        .list());
    }

    /** Reads locked messages, in the given order, as replays without a delay or a deduplication ID. */
    List<NewMessage> read(Selection selection, List<MessagePosition> messages) {
        return sql(READ, selection, messages)
                .query((row, _) -> replay(selection.queue(), row))
                .list();
    }

    private static NewMessage replay(Queue queue, ResultSet row) throws SQLException {
        Attributes stored = PackedAttributes.unpack(row.getBytes("attributes"));
        ReplayOrigin origin = ReplayOrigin.of(row.getLong("id"), row.getLong("sequence"), stored);
        int bucket = row.getInt("bucket");
        String channel = row.getString(queue.hasFifoChannels() ? "message_group" : "channel");
        return new NewMessage(
                row.getBytes("body"),
                new Attributes(stored.user(), stored.system(), origin),
                0,
                Buckets.priority(bucket, channel),
                channel == null ? null : Channel.named(channel),
                channel == null && bucket == Buckets.GROUPED
                        ? stored.system().get(MESSAGE_GROUP)
                        : row.getString("message_group"),
                null);
    }

    /** @param replays one for each message, all sent at the same time */
    void record(Selection selection, List<MessagePosition> messages, List<SentMessage> replays) {
        sql(RECORD, selection, messages)
                .param("sentAt", replays.getFirst().sentAt())
                .param(
                        "replayKey",
                        longs(replays, selection.queue().isFifo() ? SentMessage::sequence : SentMessage::id))
                .update();
    }

    private StatementSpec sql(String statement, Selection selection, List<MessagePosition> messages) {
        return jdbc.sql(statement)
                .param("queueId", selection.queue().id())
                .param("consumerGroupId", selection.consumerGroup().id())
                .param("archiveId", selection.consumerGroup().archiveId())
                .param("finishedAt", longs(messages, MessagePosition::visibleAt))
                .param("id", longs(messages, MessagePosition::id))
                .param("replays", ints(messages, MessagePosition::replays));
    }
}
