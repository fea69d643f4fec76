package dev.polyqueue.engine.message.fifo;

import static dev.polyqueue.engine.sql.SqlArrays.booleans;
import static dev.polyqueue.engine.sql.SqlArrays.ints;
import static dev.polyqueue.engine.sql.SqlArrays.longs;
import static dev.polyqueue.engine.sql.SqlArrays.texts;

import dev.polyqueue.engine.citus.Distribution;
import dev.polyqueue.engine.citus.QueuePartition;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.deadletter.DeadLetterTarget;
import dev.polyqueue.engine.message.deadletter.LockResult;
import dev.polyqueue.engine.message.fifo.MessageGroupLocks.Tail;
import dev.polyqueue.engine.message.store.ClaimRequest;
import dev.polyqueue.engine.message.store.MessageSql;
import dev.polyqueue.engine.message.store.WatermarkCache.Scan;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Repository;

/**
 * Locks message groups and keeps track of their first messages. A transaction that changes a message group locks its
 * row first. It reads the messages with a later statement, whose snapshot includes the commits of earlier lock holders.
 *
 * <p>While a long transaction is open, PostgreSQL keeps every old version of a row. Three things keep statements from
 * reading through these: each change raises the row's {@code version}, which is part of the key, so a backward scan
 * finds the live row first; the row stores the group's first sequence number; and it stays for a while after the group
 * becomes empty.
 *
 * <p>Each group needs a row to lock. The usual alternative, checking that none of the group's messages is in flight,
 * is wrong when two consumers ask at the same time.
 */
@Repository
public class MessageGroupRepository {

    /**
     * Locks consumer groups in the order of the arrays, and returns the version of each one's queue. This lock stands
     * in for message groups that have no row yet.
     *
     * <p>Advisory locks on hashes of the message groups would let a frozen server block unrelated queues. The cost of
     * this lock is that servers take turns writing to a FIFO queue.
     */
    private static final String LOCK_CONSUMER_GROUPS = MessageSql.expand("""
            ${holdShard}
            SELECT wanted.consumer_group_id, active.queue_version
            FROM unnest(:queueIds::int8[], :consumerGroupId::int4[]) AS wanted(queue_id, consumer_group_id)
            CROSS JOIN LATERAL (
              SELECT queue_version FROM active_consumer_group
              WHERE ${inPartition(queue_id)} AND queue_id = wanted.queue_id
                AND consumer_group_id = wanted.consumer_group_id
              FOR NO KEY UPDATE) AS active
            """);

    /**
     * Locks the rows of message groups. For a group that is appended to, it also finds the sequence number of the last
     * message.
     *
     * <p>The statement's snapshot is older than the row lock, but it misses no message: appending needs the lock of the
     * consumer group, which this transaction already holds. Messages may have been removed meanwhile, so the locked row
     * decides whether the group is empty.
     */
    private static final String LOCK = MessageSql.expand("""
            SELECT wanted.position, latest.version, latest.ready_at, latest.first_sequence, latest.last_sequence,
                   CASE WHEN wanted.appending AND ${hasMessages(latest.ready_at)} THEN (
                     SELECT sequence FROM fifo_delivery
                     WHERE ${inPartition(queue_id)} AND consumer_group_id = wanted.consumer_group_id
                       AND message_group = wanted.message_group AND sequence >= latest.first_sequence
                     ORDER BY sequence DESC LIMIT 1) END AS last_message
            FROM unnest(:consumerGroupId::int4[], :messageGroup::text[], :appending::bool[])
                 WITH ORDINALITY AS wanted(consumer_group_id, message_group, appending, position)
            CROSS JOIN LATERAL (
              SELECT version, ready_at, first_sequence, last_sequence FROM fifo_message_group
              WHERE ${inPartition(queue_id)} AND consumer_group_id = wanted.consumer_group_id
                AND message_group = wanted.message_group
              ORDER BY version DESC LIMIT 1 FOR UPDATE) AS latest
            """);

    /** Locks a consumer group without waiting. The second lookup tells a locked row from a missing one. */
    private static final String TRY_LOCK_CONSUMER_GROUP = MessageSql.expand("""
            ${holdShard}
            SELECT EXISTS (SELECT 1 FROM active_consumer_group
                           WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                           FOR NO KEY UPDATE SKIP LOCKED) AS locked,
                   EXISTS (SELECT 1 FROM active_consumer_group
                           WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId) AS present
            """);

    /** Locks message groups without waiting. It succeeds if each group is locked now or has no row. */
    private static final String TRY_LOCK = """
            SELECT bool_and(
                     EXISTS (SELECT 1 FROM fifo_message_group
                             WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                               AND message_group = wanted.name
                             FOR UPDATE SKIP LOCKED)
                     OR NOT EXISTS (SELECT 1 FROM fifo_message_group
                                    WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                                      AND message_group = wanted.name)) AS locked,
                   true AS present
            FROM unnest(:messageGroup::text[]) AS wanted(name)
            """;

    /** A fragment of {@link #LOCK_READY}: the group {@code ready} has a message for the claim. */
    private static final String IS_READY = """
            queue_id = :queueId AND consumer_group_id = :consumerGroupId
            AND ready_at <= :now AND ${hasMessages(ready_at)}
            AND (:maxReceives = ${anyReceives} OR :maxReceives > coalesce((
              SELECT receive_count - previous_receives FROM fifo_delivery
              WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                AND message_group = ready.message_group AND sequence = ready.first_sequence), 0))""";

    /**
     * The start of a claim on a FIFO queue: locks the message groups whose first message has been visible for longest.
     * Other claims skip these groups, so two servers never receive from the same one. Before the commit, the claim
     * moves {@code ready_at} to the end of the visibility timeout.
     *
     * <p>The scan starts at the watermark. It finds nothing in a consumer group that is paused, purged or deleted.
     * While the dead-letter queue cannot be reached, it skips the groups whose first message is exhausted.
     *
     * <p>It first finds the oldest ready group without a lock. So if others have locked all ready groups, it returns
     * one row without a group, where an idle queue returns none.
     */
    private static final String LOCK_READY =
            MessageSql.expand("""
            ${holdShard}
            SELECT oldest.ready_at AS oldest_ready_at, oldest.first_sequence AS oldest_sequence, locked.*
            FROM (
              SELECT ready_at, first_sequence FROM fifo_message_group AS ready
              WHERE ${isReady} AND (ready_at, first_sequence) >= (:startReadyAt, :startSequence)
                AND EXISTS (SELECT 1 FROM active_consumer_group
                            WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND paused_until <= :now)
              ORDER BY ready_at, first_sequence LIMIT 1) AS oldest
            LEFT JOIN LATERAL (
              SELECT message_group, version, ready_at, first_sequence FROM fifo_message_group AS ready
              WHERE ${isReady} AND (ready_at, first_sequence) >= (oldest.ready_at, oldest.first_sequence)
              ORDER BY ready_at, first_sequence LIMIT :limit FOR UPDATE SKIP LOCKED) AS locked ON true
            """, Map.of("isReady", IS_READY, "anyReceives", ClaimRequest.ANY_RECEIVES));

    /**
     * Replaces {@link #LOCK_READY} if the receivers name a channel. It returns no row if the channel is empty. If it
     * is not busy, its row is locked, unless another transaction has locked it or has changed it since this statement's
     * snapshot. So the check and the claim are one step.
     *
     * <p>It reads the messages, because {@code ready_at} also lies ahead if another server has only just put one.
     */
    private static final String LOCK_CHANNEL = MessageSql.expand("""
            ${holdShard}
            SELECT channel.busy, locked.*
            FROM (
              SELECT version, EXISTS (
                SELECT 1 FROM fifo_delivery
                WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND message_group = :messageGroup
                  AND sequence BETWEEN latest.first_sequence AND ${lastReceived(latest)}
                  AND receive_count > previous_receives AND visible_at > :now) AS busy
              FROM (
                SELECT * FROM fifo_message_group
                WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND message_group = :messageGroup
                ORDER BY version DESC LIMIT 1) AS latest
              WHERE ${hasMessages(ready_at)}
                AND EXISTS (SELECT 1 FROM active_consumer_group
                            WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND paused_until <= :now)
              LIMIT 1) AS channel
            LEFT JOIN LATERAL (
              SELECT message_group, version, ready_at, first_sequence FROM fifo_message_group
              WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND message_group = :messageGroup
                AND version = channel.version AND NOT channel.busy
              FOR UPDATE SKIP LOCKED) AS locked ON true
            """);

    /**
     * Whether hiding a visible message again could give its locked channel a second holder. Every receive begins with
     * the first message, so messages with the same receive count come from the same receive. That does not hold for
     * dead letters, which can arrive in front of others.
     *
     * <p>A message whose attempt the console has restored would not keep its channel busy, so it is refused too.
     */
    private static final String HAS_OTHER_HOLDER = """
            SELECT (
              SELECT bool_or(CASE WHEN sequence = :sequence THEN receive_count = previous_receives
                                  ELSE receive_count > previous_receives AND visible_at > :now
                                       AND (receive_count <> :receives OR previous_receives > 0) END)
              FROM fifo_delivery
              WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND message_group = :messageGroup
                AND sequence BETWEEN latest.first_sequence AND latest.last_sequence) AS held
            FROM (
              SELECT first_sequence, last_sequence FROM fifo_message_group
              WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND message_group = :messageGroup
              ORDER BY version DESC LIMIT 1) AS latest
            """;

    /**
     * Stores the first message of locked message groups. The caller passes the version that it has locked, so an
     * existing row conflicts and is updated, and a missing row is created.
     */
    private static final String SET_HEADS = """
            INSERT INTO fifo_message_group AS known
              (queue_id, consumer_group_id, message_group, version, ready_at, first_sequence, last_sequence,
               first_timeout_at)
            VALUES (:rowQueueId, unnest(:consumerGroupId::int4[]), unnest(:messageGroup::text[]),
                    unnest(:version::int8[]), unnest(:readyAt::int8[]), unnest(:firstSequence::int8[]),
                    unnest(:lastSequence::int8[]), unnest(:firstTimeoutAt::int8[]))
            ON CONFLICT (consumer_group_id, message_group, version, queue_id) DO UPDATE
              SET version = known.version + 1, ready_at = EXCLUDED.ready_at, first_sequence = EXCLUDED.first_sequence,
                  last_sequence = greatest(known.last_sequence, EXCLUDED.last_sequence),
                  first_timeout_at = coalesce(EXCLUDED.first_timeout_at, known.first_timeout_at)
            """;

    /**
     * Looks up the first message of each locked message group, and updates the group's row if anything has changed. The
     * new {@code ready_at} is:
     *
     * <ul>
     *   <li>the marker for an empty group, if the last message has just gone;
     *   <li>in OCI, the time when the last visibility timeout ends, if any message is in flight;
     *   <li>the time when the first message becomes visible, if it is hidden;
     *   <li>one retention period ago, if it has expired too. The background expiry finds its groups that way;
     *   <li>now, if the first message is visible, and the group was blocked or had another first message. This puts the
     *       group behind those that have been waiting.
     * </ul>
     */
    private static final String UPDATE_HEADS = MessageSql.expand("""
            WITH head AS MATERIALIZED (
              SELECT latest.queue_id, changed.consumer_group_id, changed.message_group, latest.version,
                     coalesce(message.sequence, latest.first_sequence) AS sequence, received.first_timeout_at,
                     CASE WHEN message.sequence IS NULL AND ${hasMessages(latest.ready_at)}
                            THEN ${emptySince(changed.now)}
                          WHEN received.last_timeout_at > changed.now THEN received.last_timeout_at
                          WHEN message.visible_at > changed.now THEN message.visible_at
                          WHEN message.sent_at <= :expiredUntil THEN :expiredUntil
                          WHEN message.sequence IS NOT NULL
                               AND (latest.ready_at > changed.now OR message.sequence > latest.first_sequence)
                            THEN changed.now
                          ELSE latest.ready_at END AS next_ready_at
              FROM unnest(:consumerGroupId::int4[], :messageGroup::text[], :now::int8[])
                   AS changed(consumer_group_id, message_group, now)
              CROSS JOIN LATERAL (
                SELECT queue_id, version, ready_at, first_sequence, last_sequence, first_timeout_at
                FROM fifo_message_group
                WHERE ${inPartition(queue_id)} AND consumer_group_id = changed.consumer_group_id
                  AND message_group = changed.message_group
                ORDER BY version DESC LIMIT 1) AS latest
              LEFT JOIN LATERAL (
                SELECT sequence, visible_at, sent_at FROM fifo_delivery
                WHERE ${inPartition(queue_id)} AND consumer_group_id = changed.consumer_group_id
                  AND message_group = changed.message_group AND sequence >= latest.first_sequence
                ORDER BY sequence LIMIT 1) AS message ON true
              CROSS JOIN LATERAL (
                SELECT min(visible_at) AS first_timeout_at, max(visible_at) AS last_timeout_at FROM fifo_delivery
                WHERE latest.first_timeout_at IS NOT NULL
                  AND ${inPartition(queue_id)} AND consumer_group_id = changed.consumer_group_id
                  AND message_group = changed.message_group
                  AND sequence BETWEEN message.sequence AND latest.last_sequence
                  AND receive_count > previous_receives) AS received)
            UPDATE fifo_message_group
            SET version = head.version + 1, ready_at = head.next_ready_at, first_sequence = head.sequence,
                first_timeout_at = head.first_timeout_at
            FROM head
            WHERE ${inPartition(fifo_message_group.queue_id)} AND fifo_message_group.queue_id = head.queue_id
              AND fifo_message_group.consumer_group_id = head.consumer_group_id
              AND fifo_message_group.message_group = head.message_group AND fifo_message_group.version = head.version
              AND (head.next_ready_at, head.sequence, head.first_timeout_at) IS DISTINCT FROM
                  (fifo_message_group.ready_at, fifo_message_group.first_sequence, fifo_message_group.first_timeout_at)
            """);

    /**
     * A message group whose first message is visible.
     *
     * @param version the version of the group's row
     * @param readyAt epoch milliseconds since which the first message is visible
     * @param firstSequence the sequence number of the first message
     */
    record Ready(MessageGroupKey group, long version, long readyAt, long firstSequence) {}

    /**
     * The result of {@link #lockReady}.
     *
     * @param oldestReadyAt with {@code oldestSequence}, the position of the oldest ready group, whoever has locked it
     * @param locked empty if other transactions have locked all ready groups
     */
    record ReadyGroups(long oldestReadyAt, long oldestSequence, List<Ready> locked) {}

    /**
     * A FIFO channel that has messages.
     *
     * @param busy whether any of them is in flight
     * @param locked null if it is busy, or if another transaction is changing it
     */
    record ChannelState(boolean busy, @Nullable Ready locked) {}

    /**
     * The first message of a locked message group, after a change.
     *
     * @param version the current version of the group's row, or the version with which to create the row
     * @param readyAt epoch milliseconds from which the first message is visible
     * @param lastSequence the highest sequence number that a receive has just seen, else 0
     * @param firstTimeoutAt after a receive from a FIFO channel, when its first visibility timeout ends; else null
     */
    record NewHead(
            MessageGroupKey group,
            long version,
            long readyAt,
            long firstSequence,
            long lastSequence,
            @Nullable Long firstTimeoutAt) {}

    private final JdbcClient jdbc;
    private final Distribution distribution;

    MessageGroupRepository(JdbcClient jdbc, Distribution distribution) {
        this.jdbc = jdbc;
        this.distribution = distribution;
    }

    /**
     * Locks message groups, whether they exist or not. It first locks their consumer groups, which also blocks a purge.
     *
     * <p>A batch does this once for all its sends, settlements and amendments, and its claims wait for no lock.
     * Transactions that lock in another order, such as redrives, can deadlock with it until the lock timeout.
     */
    public void lock(Collection<MessageGroupKey> messageGroups) {
        lock(List.of(), messageGroups);
    }

    /**
     * Like {@link #lock(Collection)}.
     *
     * @param appending the message groups whose tails are wanted
     */
    MessageGroupLocks lock(Collection<MessageGroupKey> appending, Collection<MessageGroupKey> others) {
        Set<MessageGroupKey> withTail = Set.copyOf(appending);
        List<MessageGroupKey> sorted = Stream.concat(appending.stream(), others.stream())
                .distinct()
                .sorted(MessageGroupKey.ORDER)
                .toList();
        List<QueuePartition<MessageGroupKey>> parts = distribution.split(sorted, MessageGroupKey::queueId);
        Map<Integer, Long> queueVersions = new HashMap<>();
        parts.forEach(part -> queueVersions.putAll(lockConsumerGroups(part)));
        Map<MessageGroupKey, Tail> tails = new HashMap<>();
        parts.forEach(part -> tails.putAll(lockGroups(part, withTail)));
        return new MessageGroupLocks(queueVersions, tails);
    }

    /** Returns the queue's version for each consumer group that is still active. */
    private Map<Integer, Long> lockConsumerGroups(QueuePartition<MessageGroupKey> part) {
        Map<Integer, Long> queueIds = new TreeMap<>();
        part.rows().forEach(group -> queueIds.put(group.consumerGroupId(), group.queueId()));
        Map<Integer, Long> queueVersions = new HashMap<>();
        part.sql(jdbc, LOCK_CONSUMER_GROUPS)
                .param("queueIds", longs(queueIds.values(), Long::longValue))
                .param("consumerGroupId", ints(queueIds.keySet(), Integer::intValue))
                .query(row -> {
                    queueVersions.put(row.getInt("consumer_group_id"), row.getLong("queue_version"));
                });
        return queueVersions;
    }

    /** Returns the tail of each message group that has a row. */
    private Map<MessageGroupKey, Tail> lockGroups(
            QueuePartition<MessageGroupKey> part, Set<MessageGroupKey> appending) {
        Map<MessageGroupKey, Tail> tails = new HashMap<>();
        withGroups(part.sql(jdbc, LOCK), part.rows())
                .param("appending", booleans(part.rows(), appending::contains))
                .query(row -> {
                    long lastMessage = row.getLong("last_message"); // 0 if there is none
                    tails.put(
                            part.rows().get(row.getInt("position") - 1),
                            new Tail(
                                    row.getLong("version"),
                                    Math.max(row.getLong("last_sequence"), lastMessage),
                                    lastMessage == 0,
                                    row.getLong("first_sequence"),
                                    row.getLong("ready_at")));
                });
        return tails;
    }

    /** Like {@link #lock(Collection)} for message groups of a dead-letter queue, but does not wait. */
    public LockResult tryLock(DeadLetterTarget target, Collection<String> names) {
        LockResult queue = jdbc.sql(TRY_LOCK_CONSUMER_GROUP)
                .param("queueId", target.queue().id())
                .param("consumerGroupId", target.consumerGroupId())
                .query(LockResult::read)
                .single();
        return queue != LockResult.LOCKED
                ? queue
                : jdbc.sql(TRY_LOCK)
                        .param("queueId", target.queue().id())
                        .param("consumerGroupId", target.consumerGroupId())
                        .param("messageGroup", texts(names, name -> name))
                        .query(LockResult::read)
                        .single();
    }

    /**
     * Locks message groups whose first message is visible and that nobody else has locked, the longest waiting first.
     * Returns empty if no group is ready.
     */
    Optional<ReadyGroups> lockReady(ClaimRequest request, Scan scan, long now, int limit) {
        List<Ready> locked = new ArrayList<>();
        return jdbc
                .sql(LOCK_READY)
                .param("queueId", request.queue().id())
                .param("consumerGroupId", request.consumerGroup().id())
                .param("startReadyAt", scan.startVisibleAt())
                .param("startSequence", scan.startId())
                .param("maxReceives", request.maxReceives())
                .param("now", now)
                .param("limit", limit)
                .query((row, _) -> {
                    if (row.getString("message_group") != null) {
                        locked.add(ready(request, row));
                    }
                    return new ReadyGroups(row.getLong("oldest_ready_at"), row.getLong("oldest_sequence"), locked);
                })
                .list()
                .stream()
                .findFirst();
    }

    /** See {@link #HAS_OTHER_HOLDER}. */
    boolean hasOtherHolder(Receipt receipt, long now) {
        return jdbc.sql(HAS_OTHER_HOLDER)
                .param("queueId", receipt.queueId())
                .param("consumerGroupId", receipt.consumerGroupId())
                .param("messageGroup", receipt.messageGroup())
                .param("sequence", receipt.id())
                .param("receives", receipt.receiveCount())
                .param("now", now)
                .query((row, _) -> row.getBoolean("held"))
                .optional()
                .orElse(false);
    }

    /** Locks a FIFO channel unless it is busy, and does not wait. Returns empty if it has no messages. */
    Optional<ChannelState> lockChannel(ClaimRequest request, Channel channel, long now) {
        return jdbc.sql(LOCK_CHANNEL)
                .param("queueId", request.queue().id())
                .param("consumerGroupId", request.consumerGroup().id())
                .param("messageGroup", channel.name())
                .param("now", now)
                .query((row, _) -> new ChannelState(
                        row.getBoolean("busy"), row.getString("message_group") == null ? null : ready(request, row)))
                .optional();
    }

    private static Ready ready(ClaimRequest request, ResultSet row) throws SQLException {
        return new Ready(
                new MessageGroupKey(
                        request.queue().id(), request.consumerGroup().id(), row.getString("message_group")),
                row.getLong("version"),
                row.getLong("ready_at"),
                row.getLong("first_sequence"));
    }

    /** Updates the rows of locked message groups after their messages have changed. */
    public void updateHeads(Collection<MessageGroupKey> groups, long now) {
        updateHeads(groups, _ -> now);
    }

    /**
     * Like {@link #updateHeads(Collection, long)}, for a caller that removes expired messages and may have left some.
     *
     * @param expiredUntil see {@code Queue.expiredUntil}
     */
    public void updateHeads(Collection<MessageGroupKey> groups, long now, long expiredUntil) {
        updateHeads(groups, _ -> now, expiredUntil);
    }

    /** @param now the time of each message group's account */
    void updateHeads(Collection<MessageGroupKey> groups, ToLongFunction<MessageGroupKey> now) {
        updateHeads(groups, now, Long.MIN_VALUE);
    }

    private void updateHeads(
            Collection<MessageGroupKey> groups, ToLongFunction<MessageGroupKey> now, long expiredUntil) {
        List<MessageGroupKey> distinct = groups.stream().distinct().toList();
        for (QueuePartition<MessageGroupKey> part : distribution.split(distinct, MessageGroupKey::queueId)) {
            withGroups(part.sql(jdbc, UPDATE_HEADS), part.rows())
                    .param("now", longs(part.rows(), now))
                    .param("expiredUntil", expiredUntil)
                    .update();
        }
    }

    /** A cheaper form of {@link #updateHeads} for callers that know the first messages. Also creates missing rows. */
    void setHeads(List<NewHead> heads) {
        for (QueuePartition<NewHead> part :
                distribution.split(heads, head -> head.group().queueId())) {
            List<NewHead> rows = part.rows();
            List<MessageGroupKey> groups = rows.stream().map(NewHead::group).toList();
            withGroups(part.insert(jdbc, SET_HEADS, longs(groups, MessageGroupKey::queueId)), groups)
                    .param("version", longs(rows, NewHead::version))
                    .param("readyAt", longs(rows, NewHead::readyAt))
                    .param("firstSequence", longs(rows, NewHead::firstSequence))
                    .param("lastSequence", longs(rows, NewHead::lastSequence))
                    .param(
                            "firstTimeoutAt",
                            rows.stream().map(NewHead::firstTimeoutAt).toArray(Long[]::new))
                    .update();
        }
    }

    private static StatementSpec withGroups(StatementSpec statement, List<MessageGroupKey> groups) {
        return statement
                .param("consumerGroupId", ints(groups, MessageGroupKey::consumerGroupId))
                .param("messageGroup", texts(groups, MessageGroupKey::name));
    }
}
