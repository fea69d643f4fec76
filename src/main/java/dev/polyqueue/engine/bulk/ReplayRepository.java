package dev.polyqueue.engine.bulk;

import static dev.polyqueue.engine.sql.SqlArrays.ints;
import static dev.polyqueue.engine.sql.SqlArrays.longs;
import static dev.polyqueue.engine.sql.SqlArrays.texts;

import dev.polyqueue.engine.message.Attempts;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Buckets;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.ReplayOrigin;
import dev.polyqueue.engine.message.RoutedMessage;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.message.archive.ReplayRecordRepository;
import dev.polyqueue.engine.message.archive.ReplayRecordRepository.Replay;
import dev.polyqueue.engine.message.search.MessagePosition.Archived;
import dev.polyqueue.engine.message.store.MessageSql;
import dev.polyqueue.engine.message.store.PackedAttributes;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Repository;

/** Reads archived messages for a replay, and records the replays. */
@Repository
class ReplayRepository {

    /** <code>${selected}</code> is a table of positions, and <code>${isSelected}</code> finds the message at one. */
    private static final Map<String, String> SELECTED = Map.of("selected", """
            unnest(:finishedAt::int8[], :id::int8[], :replays::int4[], :originId::int8[])
              WITH ORDINALITY AS key(finished_at, id, replays, origin_id, number)""", "isSelected", """
            queue_id = :queueId AND archive_id = :archiveId AND archived_message.finished_at = key.finished_at
              AND archived_message.id = key.id AND archived_message.replays = key.replays""");

    /** Advisory locks belong to the database, whose other schemas can have the same archive ID. */
    private static final String TAKE_TURN =
            "SELECT true FROM pg_advisory_xact_lock(7814709, hashtext(current_schema()) # :archiveId::int4)";

    /** Leaves out messages that were replayed since their selection, so two tasks do not both send them. */
    private static final String LOCK = MessageSql.expand("""
            ${holdShard}
            SELECT found.* FROM ${selected}
            CROSS JOIN LATERAL (
              SELECT id, ${bytesOf(archived_message)} AS size FROM archived_message WHERE ${isSelected}
              LIMIT 1 FOR UPDATE) AS found
            """, SELECTED);

    /** Includes messages that were replayed since their selection. */
    private static final String CANDIDATES = MessageSql.expand("""
            SELECT key.number, found.bucket, found.message_group, found.source FROM ${selected}
            CROSS JOIN LATERAL (
              SELECT bucket, message_group, source FROM archived_message
              WHERE queue_id = :queueId AND archive_id = :archiveId AND finished_at = key.finished_at AND id = key.id
              LIMIT 1) AS found
            """, SELECTED);

    /** Joins each origin with the records of its replays, and leaves out those that have none. */
    private static final Map<String, String> REPLAYS = Map.of("withReplays", """
            unnest(:originId::int8[], :bucket::int4[]) AS key(origin_id, bucket)
            CROSS JOIN LATERAL (
              SELECT replay_key, message_group, bucket, sent_at, recorded_at FROM replay_record
              WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND origin_id = key.origin_id
              OFFSET 0) AS replay
            """);

    /**
     * For a standard queue. Deliveries have no index on their ID, so it looks where the replay was sent to, where it
     * was last moved to, and among the received messages. In OCI, that move can be from before a redrive.
     *
     * <p>All dead letters count as received, so they can be too many to hash. The array reads them at most once, and
     * {@code IS TRUE} makes PostgreSQL hash the few records instead of joining them.
     */
    private static final String ALREADY_REPLAYED = MessageSql.expand("""
            SELECT key.origin_id FROM ${withReplays}
            LEFT JOIN LATERAL (
              SELECT bucket, visible_at FROM moved_delivery
              WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND id = replay.replay_key
              LIMIT 1) AS moved ON true
            WHERE replay.recorded_at >= :requestedAt
               OR (SELECT true FROM delivery
                   WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                     AND bucket = coalesce(replay.bucket, key.bucket) AND visible_at = replay.sent_at
                     AND id = replay.replay_key
                   LIMIT 1)
               OR (SELECT true FROM delivery
                   WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                     AND bucket = moved.bucket AND visible_at = moved.visible_at AND id = replay.replay_key
                   LIMIT 1)
               OR replay.replay_key = ANY (ARRAY(
                   SELECT id FROM (
                     SELECT id FROM delivery
                     WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                       AND bucket IN (${receivedBucket}, ${groupedReceivedBucket})
                     UNION ALL
                     SELECT id FROM delivery
                     WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                       AND receive_count > 0 AND (bucket >= 0 OR channel IS NOT NULL)) AS received
                   WHERE (id IN (SELECT replay_key FROM ${withReplays})) IS TRUE))
            """, REPLAYS);

    private static final String ALREADY_REPLAYED_FIFO = MessageSql.expand("""
            SELECT key.origin_id FROM ${withReplays}
            WHERE replay.recorded_at >= :requestedAt
               OR (SELECT true FROM fifo_delivery
                   WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                     AND message_group = replay.message_group AND sequence = replay.replay_key
                   LIMIT 1)
            """, REPLAYS);

    /**
     * Compares each message with two replays of its message group: the last that is still there, and the last that was
     * sent, if that was after the request. Replays enter a group in order, so no other one has a later origin.
     */
    private static final String OVERTAKEN = MessageSql.expand(
            """
            SELECT key.origin_id
            FROM unnest(:originId::int8[], :sequence::int8[], :messageGroup::text[])
                 AS key(origin_id, sequence, message_group)
            WHERE (SELECT ${isLater} FROM ${replaysInGroup}
                     AND replay_key >= (SELECT sequence FROM ${inGroup} ORDER BY sequence LIMIT 1)
                     AND (SELECT true FROM ${inGroup} AND sequence = replay.replay_key LIMIT 1)
                   ORDER BY replay_key DESC LIMIT 1)
               OR (SELECT ${isLater} AND recorded_at >= :requestedAt FROM ${replaysInGroup}
                   ORDER BY replay_key DESC LIMIT 1)
            """,
            Map.of(
                    "isLater", "coalesce(replay.origin_sequence > key.sequence, replay.origin_id > key.origin_id)",
                    "replaysInGroup", """
            replay_record AS replay
            WHERE queue_id = :queueId AND consumer_group_id + 0 = :consumerGroupId AND message_group = key.message_group""",
                    "inGroup", """
            fifo_delivery
            WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND message_group = key.message_group"""));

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

    private static final String FORGET = forgetUnless(ALREADY_REPLAYED);
    private static final String FORGET_FIFO = forgetUnless(ALREADY_REPLAYED_FIFO);

    /** The system attribute that names a fair queue's message group, of which a delivery has only a hash. */
    private static final String MESSAGE_GROUP = "MessageGroupId";

    private static final RowMapper<Long> ORIGIN = (row, _) -> row.getLong("origin_id");

    /**
     * A selected message that is still in the archive.
     *
     * @param source the name of the queue that it was dead-lettered from, or null
     */
    record Candidate(
            Archived position,
            int bucket,
            @Nullable String messageGroup,
            @Nullable String source) {

        long originId() {
            return position.originId();
        }
    }

    private final JdbcClient jdbc;
    private final ReplayRecordRepository records;

    ReplayRepository(JdbcClient jdbc, ReplayRecordRepository records) {
        this.jdbc = jdbc;
        this.records = records;
    }

    /** An archive's replays and deletions take turns, because an origin has no single row to lock. */
    void takeTurn(BulkOperation operation) {
        sql(TAKE_TURN, operation, List.of()).query(Boolean.class).single();
    }

    /** Locks the messages that are as they were selected, and returns their sizes by ID. */
    Map<Long, Long> lock(BulkOperation operation, List<Archived> messages) {
        takeTurn(operation);
        Map<Long, Long> sizes = new HashMap<>();
        sql(LOCK, operation, messages).query(row -> {
            sizes.put(row.getLong("id"), row.getLong("size"));
        });
        return sizes;
    }

    List<Candidate> candidates(BulkOperation operation, List<Archived> messages) {
        return sql(CANDIDATES, operation, messages)
                .query((row, _) -> new Candidate(
                        messages.get(row.getInt("number") - 1),
                        row.getInt("bucket"),
                        row.getString("message_group"),
                        row.getString("source")))
                .list();
    }

    /** The messages' origins with a replay that is still in a consumer group, or has entered it since the request. */
    List<Long> alreadyReplayed(Queue queue, ConsumerGroup group, List<Candidate> messages, long requestedAt) {
        return sql(queue.isFifo() ? ALREADY_REPLAYED_FIFO : ALREADY_REPLAYED, queue, group, requestedAt)
                .param("originId", longs(messages, Candidate::originId))
                .param("bucket", ints(messages, Candidate::bucket))
                .query(ORIGIN)
                .list();
    }

    /** The origins of those FIFO messages whose replays would follow that of a later message in their group. */
    List<Long> overtaken(BulkOperation operation, List<Candidate> messages) {
        return sql(
                        OVERTAKEN,
                        operation,
                        messages.stream().map(Candidate::position).toList())
                .param("sequence", longs(messages, message -> message.position().sequence()))
                .param("messageGroup", texts(messages, Candidate::messageGroup))
                .query(ORIGIN)
                .list();
    }

    /**
     * Reads locked messages, in the given order, as replays without a delay or a deduplication ID. A dead letter keeps
     * its source and its cause.
     */
    List<RoutedMessage> read(BulkOperation operation, List<Archived> messages) {
        return sql(READ, operation, messages)
                .query((row, _) -> new RoutedMessage(
                        operation.queue(),
                        replay(operation.queue(), row),
                        List.of(operation.consumerGroup()),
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

    /**
     * Replaces the records of the origins' earlier replays, none of which is waiting.
     *
     * @param routed one for each message
     * @param sent their results, all from the same time
     */
    void record(BulkOperation operation, List<Archived> messages, List<RoutedMessage> routed, List<SentMessage> sent) {
        sql(operation.queue().isFifo() ? FORGET_FIFO : FORGET, operation, messages)
                .param("bucket", ints(routed, each -> each.message().bucket()))
                .update();
        sql(COUNT, operation, messages).update();
        List<Replay> replays = IntStream.range(0, messages.size())
                .mapToObj(i -> {
                    NewMessage message = routed.get(i).message();
                    long key = operation.queue().isFifo()
                            ? sent.get(i).sequence()
                            : sent.get(i).id();
                    ReplayOrigin origin =
                            Objects.requireNonNull(message.attributes().replayOf());
                    return new Replay(origin, key, message.messageGroup(), message.bucket());
                })
                .toList();
        records.record(
                operation.queue().id(),
                operation.consumerGroup().id(),
                replays,
                sent.getFirst().sentAt());
    }

    /** Checks again, because a replay may have been redriven meanwhile. Skips a record that a redrive has locked. */
    private static String forgetUnless(String alreadyReplayed) {
        return """
                DELETE FROM replay_record WHERE queue_id = :queueId AND ctid = ANY (ARRAY(
                  SELECT found.row_id FROM unnest(:originId::int8[]) AS key(origin_id)
                  CROSS JOIN LATERAL (
                    SELECT ctid AS row_id FROM replay_record
                    WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND origin_id = key.origin_id
                    FOR UPDATE SKIP LOCKED) AS found
                  WHERE key.origin_id NOT IN (%s)))
                """.formatted(alreadyReplayed);
    }

    private StatementSpec sql(String statement, BulkOperation operation, List<Archived> messages) {
        return sql(statement, operation.queue(), operation.consumerGroup(), operation.requestedAt())
                .param("archiveId", operation.consumerGroup().archiveId())
                .param("finishedAt", longs(messages, Archived::finishedAt))
                .param("id", longs(messages, Archived::id))
                .param("originId", longs(messages, Archived::originId))
                .param("replays", ints(messages, Archived::replays));
    }

    private StatementSpec sql(String statement, Queue queue, ConsumerGroup group, long requestedAt) {
        return jdbc.sql(statement)
                .param("queueId", queue.id())
                .param("consumerGroupId", group.id())
                .param("requestedAt", requestedAt);
    }
}
