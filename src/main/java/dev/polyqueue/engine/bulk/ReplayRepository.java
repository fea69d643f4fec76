package dev.polyqueue.engine.bulk;

import static dev.polyqueue.engine.sql.SqlArrays.ints;
import static dev.polyqueue.engine.sql.SqlArrays.longs;

import dev.polyqueue.engine.message.Attempts;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Buckets;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.ReplayOrigin;
import dev.polyqueue.engine.message.RoutedMessage;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.message.archive.LatestReplayRepository;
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
import java.util.SortedMap;
import java.util.TreeMap;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Repository;

/** Reads archived messages for a replay, and records the latest replay of each origin. */
@Repository
class ReplayRepository {

    /** <code>${selected}</code> is a table of positions, and <code>${isSelected}</code> finds the message at one. */
    private static final Map<String, String> SELECTED = Map.of("selected", """
            unnest(:finishedAt::int8[], :id::int8[], :replays::int4[], :originId::int8[])
              WITH ORDINALITY AS key(finished_at, id, replays, origin_id, number)""", "isSelected", """
            queue_id = :queueId AND archive_id = :archiveId AND archived_message.finished_at = key.finished_at
              AND archived_message.id = key.id AND archived_message.replays = key.replays""");

    /** An archive's replays take turns, because an origin has no row to lock before its first one. */
    private static final String TAKE_TURN = "SELECT true FROM pg_advisory_xact_lock(7814709, :archiveId::int4)";

    /** Leaves out messages that were replayed since their selection, so two tasks do not both send them. */
    private static final String LOCK = MessageSql.expand("""
            ${holdShard}
            SELECT found.* FROM ${selected}
            CROSS JOIN LATERAL (
              SELECT id, ${bytesOf(archived_message)} AS size FROM archived_message WHERE ${isSelected}
              LIMIT 1 FOR UPDATE) AS found
            """, SELECTED);

    /** Joins each selected message with its origin's latest replay, and leaves out those that have none. */
    private static final Map<String, String> LATEST = Map.of("withLatest", MessageSql.expand("""
            ${selected}
            CROSS JOIN LATERAL (
              SELECT replay_key, sent_at, recorded_at FROM latest_replay
              WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND origin_id = key.origin_id
              LIMIT 1) AS latest
            CROSS JOIN LATERAL (
              SELECT bucket, message_group FROM archived_message WHERE ${isSelected} LIMIT 1) AS original
            """, SELECTED));

    /**
     * For a standard queue. Deliveries have no index on their ID, so it looks where the replay was sent to, where it
     * was last moved to, and among the received messages. In OCI, that move can be from before a redrive.
     */
    private static final String ALREADY_REPLAYED = MessageSql.expand("""
            SELECT key.origin_id FROM ${withLatest}
            LEFT JOIN LATERAL (
              SELECT bucket, visible_at FROM moved_delivery
              WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND id = latest.replay_key
              LIMIT 1) AS moved ON true
            WHERE latest.recorded_at >= :requestedAt
               OR (SELECT true FROM delivery
                   WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                     AND bucket = original.bucket AND visible_at = latest.sent_at AND id = latest.replay_key
                   LIMIT 1)
               OR (SELECT true FROM delivery
                   WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                     AND bucket = moved.bucket AND visible_at = moved.visible_at AND id = latest.replay_key
                   LIMIT 1)
               OR latest.replay_key IN (
                   SELECT id FROM delivery
                   WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                     AND bucket IN (${receivedBucket}, ${groupedReceivedBucket})
                   UNION ALL
                   SELECT id FROM delivery
                   WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                     AND receive_count > 0 AND (bucket >= 0 OR channel IS NOT NULL))
            """, LATEST);

    private static final String ALREADY_REPLAYED_FIFO = MessageSql.expand("""
            SELECT key.origin_id FROM ${withLatest}
            WHERE latest.recorded_at >= :requestedAt
               OR (SELECT true FROM fifo_delivery
                   WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                     AND message_group = original.message_group AND sequence = latest.replay_key
                   LIMIT 1)
            """, LATEST);

    private static final String READ = MessageSql.expand("""
            SELECT found.* FROM ${selected}
            CROSS JOIN LATERAL (
              SELECT id, sequence, bucket, channel, message_group, source, attempts, attributes, body
              FROM archived_message WHERE ${isSelected} LIMIT 1) AS found
            ORDER BY key.number
            """, SELECTED);

    private static final String COUNT = MessageSql.expand("""
            WITH found AS MATERIALIZED (
              SELECT original.row_id FROM ${selected}
              CROSS JOIN LATERAL (SELECT ctid AS row_id FROM archived_message WHERE ${isSelected} LIMIT 1) AS original)
            UPDATE archived_message SET replays = replays + 1
            FROM found WHERE queue_id = :queueId AND archived_message.ctid = found.row_id
            """, SELECTED);

    /** The system attribute that names a fair queue's message group, of which a delivery has only a hash. */
    private static final String MESSAGE_GROUP = "MessageGroupId";

    private final JdbcClient jdbc;
    private final LatestReplayRepository latest;

    ReplayRepository(JdbcClient jdbc, LatestReplayRepository latest) {
        this.jdbc = jdbc;
        this.latest = latest;
    }

    /** Locks the messages that are as they were selected, and returns their sizes by ID. */
    Map<Long, Long> lock(Selection selection, List<MessagePosition> messages) {
        sql(TAKE_TURN, selection, List.of()).query(Boolean.class).single();
        Map<Long, Long> sizes = new HashMap<>();
        sql(LOCK, selection, messages).query(row -> {
            sizes.put(row.getLong("id"), row.getLong("size"));
        });
        return sizes;
    }

    /** The messages' origins whose latest replay is still in the consumer group, or was sent after the request. */
    Set<Long> alreadyReplayed(Selection selection, List<MessagePosition> messages) {
        return Set.copyOf(
                sql(selection.queue().isFifo() ? ALREADY_REPLAYED_FIFO : ALREADY_REPLAYED, selection, messages)
                        .param("requestedAt", selection.requestedAt())
                        .query((row, _) -> row.getLong("origin_id"))
                        .list());
    }

    /**
     * Reads locked messages, in the given order, as replays without a delay or a deduplication ID. A dead letter keeps
     * its source and its cause.
     */
    List<RoutedMessage> read(Selection selection, List<MessagePosition> messages) {
        return sql(READ, selection, messages)
                .query((row, _) -> new RoutedMessage(
                        selection.queue(),
                        replay(selection.queue(), row),
                        List.of(selection.consumerGroup()),
                        true,
                        Attempts.stored(row.getBytes("attempts")).onArrival(),
                        row.getString("source")))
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
        sql(COUNT, selection, messages).update();
        SortedMap<Long, Long> keys = new TreeMap<>();
        for (int i = 0; i < messages.size(); i++) {
            SentMessage replay = replays.get(i);
            keys.put(messages.get(i).originId(), selection.queue().isFifo() ? replay.sequence() : replay.id());
        }
        latest.record(
                selection.queue().id(),
                selection.consumerGroup().id(),
                keys,
                replays.getFirst().sentAt());
    }

    private StatementSpec sql(String statement, Selection selection, List<MessagePosition> messages) {
        return jdbc.sql(statement)
                .param("queueId", selection.queue().id())
                .param("consumerGroupId", selection.consumerGroup().id())
                .param("archiveId", selection.consumerGroup().archiveId())
                .param("finishedAt", longs(messages, MessagePosition::visibleAt))
                .param("id", longs(messages, MessagePosition::id))
                .param("originId", longs(messages, MessagePosition::originId))
                .param("replays", ints(messages, MessagePosition::replays));
    }
}
