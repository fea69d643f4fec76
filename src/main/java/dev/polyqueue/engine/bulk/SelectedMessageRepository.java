package dev.polyqueue.engine.bulk;

import static dev.polyqueue.engine.sql.SqlArrays.ints;
import static dev.polyqueue.engine.sql.SqlArrays.longs;
import static dev.polyqueue.engine.sql.SqlArrays.texts;

import dev.polyqueue.engine.citus.QueuePartition;
import dev.polyqueue.engine.message.DeliveryAttempt.End;
import dev.polyqueue.engine.message.PackedAttempts;
import dev.polyqueue.engine.message.fifo.MessageGroupKey;
import dev.polyqueue.engine.message.fifo.MessageGroupRepository;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.message.standard.DeliveryKey;
import dev.polyqueue.engine.message.standard.DeliveryRepository;
import dev.polyqueue.engine.message.store.ClaimRequest;
import dev.polyqueue.engine.message.store.MessageSql;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueSettings.Bucketing;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Repository;

/**
 * Stores the positions of selected messages, and changes the messages that are still at those positions. A message that
 * was received, hidden or deleted since has left its position, and is skipped. So is a standard message that a receive
 * has locked.
 */
@Repository
class SelectedMessageRepository {

    private static final String DELETE = MessageSql.expand("""
            DELETE FROM delivery WHERE ${lockedAtPositions}
            RETURNING id
            """);

    /**
     * <code>${leaveOneAttempt}</code>: a released message is delivered again, even after its last attempt. Its receive
     * count stays, so that the next consumer's receipt differs from the last one's.
     * <code>${endAttempt(table)}</code>: the attempt of a message in flight records the release.
     */
    private static final Map<String, String> RELEASE_FRAGMENTS = Map.of(
            "leaveOneAttempt", "previous_receives = greatest(previous_receives, receive_count - :maxReceives + 1)",
            "endAttempt", """
                    attempts = CASE WHEN %s.visible_at > :now AND ${hasCurrentAttempt}
                                    THEN ${changedAttempts(:attemptChange::bytea)} ELSE attempts END""");

    private static final String RELEASE = MessageSql.expand("""
            UPDATE delivery SET visible_at = CASE WHEN :toOriginalPosition::boolean THEN sent_at ELSE :now END,
                                ${leaveOneAttempt}, ${endAttempt(delivery)}
            WHERE ${lockedAtPositions}
            RETURNING bucket, visible_at, id
            """, RELEASE_FRAGMENTS);

    // Locks both consumer groups against a purge. Messages that were moved to a purged group would be lost, and those
    // that were moved out of one would come back.
    private static final String RETURN_TO_GROUP = MessageSql.expand("""
            WITH removed AS (
              DELETE FROM delivery
              WHERE visible_at <= :now AND EXISTS (
                SELECT 1 FROM active_consumer_group
                WHERE queue_id = :queueId AND consumer_group_id = :targetConsumerGroupId FOR KEY SHARE
              ) AND EXISTS (
                SELECT 1 FROM active_consumer_group
                WHERE queue_id = :queueId AND consumer_group_id = :sourceConsumerGroupId FOR KEY SHARE
              ) AND ${lockedAtPositions}
              RETURNING delivery.*)
            INSERT INTO delivery (queue_id, consumer_group_id, bucket, visible_at, id, sent_at, channel, attributes,
                                  body, message_group_hash, receive_count, previous_receives, first_received_at, source,
                                  change_id, unconfirmed, attempts)
            SELECT queue_id, :targetConsumerGroupId, bucket, :now, id, :now, channel, attributes,
                   body, message_group_hash, 0 AS receive_count, 0 AS previous_receives,
                   NULL::int8 AS first_received_at, NULL::text AS source, NULL::int8 AS change_id,
                   NULL::bool AS unconfirmed, NULL::bytea AS attempts
            FROM removed
            RETURNING id
            """);

    /**
     * Deletes the FIFO messages that are unchanged since their selection. A receive would have changed {@code
     * visible_at}.
     */
    private static final String FIFO_DELETE = MessageSql.expand("""
            DELETE FROM fifo_delivery AS message
            USING unnest(:queueIds::int8[], :consumerGroupId::int4[], :messageGroup::text[], :sequence::int8[],
                         :visibleAt::int8[])
                  AS seen(queue_id, consumer_group_id, message_group, sequence, visible_at)
            WHERE ${fifoMessageIsAt(seen)} AND message.visible_at = seen.visible_at
            RETURNING message.id
            """);

    /** Makes the FIFO messages visible that are unchanged since their selection. */
    private static final String FIFO_RELEASE = MessageSql.expand("""
            UPDATE fifo_delivery AS message SET visible_at = :now, ${leaveOneAttempt}, ${endAttempt(message)}
            FROM unnest(:queueIds::int8[], :consumerGroupId::int4[], :messageGroup::text[], :sequence::int8[],
                        :visibleAt::int8[])
                 AS seen(queue_id, consumer_group_id, message_group, sequence, visible_at)
            WHERE ${fifoMessageIsAt(seen)} AND message.visible_at = seen.visible_at
            RETURNING message.id
            """, RELEASE_FRAGMENTS);

    private static final String APPEND = """
            INSERT INTO bulk_message (task_id, before, buckets, visible_at, ids, sequences, message_groups)
            VALUES (:taskId, :before, :bucket::int4[], :visibleAt::int8[], :messageId::int8[], :sequence::int8[],
                    :messageGroup::text[])
            """;

    /** Each row of {@code bulk_message} holds a chunk of positions in arrays. One call reads from one chunk. */
    private static final String NEXT = """
            SELECT message.bucket, message.visible_at, message.id, message.sequence, message.message_group
            FROM (SELECT * FROM bulk_message WHERE task_id = :id AND before <= :passed
                  ORDER BY before DESC LIMIT 1) AS part,
                 unnest(part.buckets, part.visible_at, part.ids, part.sequences, part.message_groups)
                 WITH ORDINALITY AS message(bucket, visible_at, id, sequence, message_group, number)
            WHERE message.number > :passed - part.before ORDER BY message.number LIMIT :limit
            """;

    private static final String COUNT = """
            SELECT before + cardinality(ids) FROM bulk_message WHERE task_id = :id ORDER BY before DESC LIMIT 1
            """;

    private static final String FORGET_MESSAGES = """
            DELETE FROM bulk_message WHERE task_id IN (
              SELECT id FROM bulk_task WHERE status IN ('CANCELLED', 'COMPLETED', 'FAILED'))
            """;

    private final JdbcClient jdbc;
    private final DeliveryRepository deliveries;
    private final MessageGroupRepository groups;

    SelectedMessageRepository(JdbcClient jdbc, DeliveryRepository deliveries, MessageGroupRepository groups) {
        this.jdbc = jdbc;
        this.deliveries = deliveries;
        this.groups = groups;
    }

    /**
     * Appends messages to a task's selection.
     *
     * @param before the number of messages selected earlier
     */
    void add(String taskId, long before, List<MessagePosition> messages) {
        jdbc.sql(APPEND)
                .param("taskId", taskId)
                .param("before", before)
                .param("bucket", ints(messages, MessagePosition::bucket))
                .param("visibleAt", longs(messages, MessagePosition::visibleAt))
                .param("messageId", longs(messages, MessagePosition::id))
                .param("sequence", longs(messages, MessagePosition::sequence))
                .param("messageGroup", texts(messages, MessagePosition::messageGroup))
                .update();
    }

    /**
     * Reads the next messages of a task's selection.
     *
     * @param remaining the number of messages that are not processed yet
     */
    List<MessagePosition> next(String taskId, long remaining, int limit) {
        long stored =
                jdbc.sql(COUNT).param("id", taskId).query(Long.class).optional().orElse(0L);
        return jdbc.sql(NEXT)
                .param("id", taskId)
                .param("passed", stored - remaining)
                .param("limit", limit)
                .query((row, n) -> new MessagePosition(
                        row.getInt("bucket"),
                        row.getLong("visible_at"),
                        row.getLong("id"),
                        row.getLong("sequence"),
                        row.getString("message_group")))
                .list();
    }

    /** Deletes the selections of the tasks that have ended. */
    void forgetEnded() {
        jdbc.sql(FORGET_MESSAGES).update();
    }

    /** Deletes messages and returns the ids of those that were there. */
    Set<Long> delete(Queue queue, int consumerGroupId, List<MessagePosition> seen, long now) {
        return queue.isFifo()
                ? changeFifo(sql(FIFO_DELETE, queue, seen), queue, consumerGroupId, seen, now)
                : ids(standard(sql(DELETE, queue, seen), consumerGroupId, seen));
    }

    /** Makes messages visible and returns the ids of those that were there. */
    Set<Long> release(Queue queue, int consumerGroupId, List<MessagePosition> seen, long now) {
        int maxReceives = queue.consumerGroup(consumerGroupId)
                .map(queue::maxReceiveCount)
                .filter(limit -> limit > 0)
                .orElse(ClaimRequest.ANY_RECEIVES);
        StatementSpec release = sql(queue.isFifo() ? FIFO_RELEASE : RELEASE, queue, seen)
                .param("maxReceives", maxReceives)
                .param("attemptChange", PackedAttempts.change(now, End.RELEASED_IN_CONSOLE, now))
                .param("now", now);
        if (queue.isFifo()) {
            return changeFifo(release, queue, consumerGroupId, seen, now);
        }
        // As after a change of visibility, messages of OCI queues return to their original position.
        boolean toOriginalPosition = queue.settings().bucketing() == Bucketing.CHANNEL;
        List<DeliveryKey> released = standard(release, consumerGroupId, seen)
                .param("toOriginalPosition", toOriginalPosition)
                .query((row, n) -> new DeliveryKey(
                        queue.id(),
                        consumerGroupId,
                        row.getInt("bucket"),
                        row.getLong("visible_at"),
                        row.getLong("id"),
                        DeliveryKey.ANY_COUNT))
                .list();
        deliveries.recordMoved(released);
        return released.stream().map(DeliveryKey::id).collect(Collectors.toSet());
    }

    /**
     * Moves visible dead letters back to the group that they come from, as new messages. Returns the ids of those that
     * were there.
     */
    Set<Long> returnToConsumerGroup(
            Queue queue, int consumerGroupId, int targetConsumerGroupId, List<MessagePosition> seen, long now) {
        return ids(standard(
                sql(RETURN_TO_GROUP, queue, seen)
                        .param("sourceConsumerGroupId", consumerGroupId)
                        .param("targetConsumerGroupId", targetConsumerGroupId)
                        .param("now", now),
                consumerGroupId,
                seen));
    }

    /** Begins a statement that joins message keys. Each key includes the queue, so that Citus uses the index. */
    private StatementSpec sql(String statement, Queue queue, List<?> keys) {
        return new QueuePartition<>(keys, queue.id(), false)
                .sql(jdbc, statement)
                .param("queueIds", longs(keys, key -> queue.id()));
    }

    private static StatementSpec standard(StatementSpec change, int consumerGroupId, List<MessagePosition> seen) {
        return change.param("consumerGroupId", ints(seen, message -> consumerGroupId))
                .param("bucket", ints(seen, MessagePosition::bucket))
                .param("visibleAt", longs(seen, MessagePosition::visibleAt))
                .param("id", longs(seen, MessagePosition::id));
    }

    private Set<Long> changeFifo(
            StatementSpec change, Queue queue, int consumerGroupId, List<MessagePosition> seen, long now) {
        List<MessageGroupKey> keys = seen.stream()
                .map(message -> new MessageGroupKey(queue.id(), consumerGroupId, message.messageGroup()))
                .toList();
        groups.lock(keys);
        Set<Long> changed = ids(change.param("consumerGroupId", ints(seen, message -> consumerGroupId))
                .param("messageGroup", texts(seen, MessagePosition::messageGroup))
                .param("sequence", longs(seen, MessagePosition::sequence))
                .param("visibleAt", longs(seen, MessagePosition::visibleAt)));
        groups.updateHeads(keys, now);
        return changed;
    }

    private static Set<Long> ids(StatementSpec change) {
        return new HashSet<>(change.query((row, n) -> row.getLong("id")).list());
    }
}
