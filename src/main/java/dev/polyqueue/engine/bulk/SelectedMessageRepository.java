package dev.polyqueue.engine.bulk;

import static dev.polyqueue.engine.sql.SqlArrays.ints;
import static dev.polyqueue.engine.sql.SqlArrays.longs;
import static dev.polyqueue.engine.sql.SqlArrays.texts;

import dev.polyqueue.engine.citus.QueuePartition;
import dev.polyqueue.engine.message.DeliveryAttempt.End;
import dev.polyqueue.engine.message.MessageObserver.Moved;
import dev.polyqueue.engine.message.PackedAttempts;
import dev.polyqueue.engine.message.archive.ArchiveSql;
import dev.polyqueue.engine.message.archive.Archiving;
import dev.polyqueue.engine.message.fifo.MessageGroupKey;
import dev.polyqueue.engine.message.fifo.MessageGroupRepository;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.message.search.MessagePosition.Archived;
import dev.polyqueue.engine.message.search.MessagePosition.Queued;
import dev.polyqueue.engine.message.standard.DeliveryKey;
import dev.polyqueue.engine.message.standard.DeliveryRepository;
import dev.polyqueue.engine.message.store.ClaimRequest;
import dev.polyqueue.engine.message.store.MessageSql;
import dev.polyqueue.engine.message.store.PackedAttributes;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueSettings.Bucketing;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Repository;

/**
 * Stores the positions of selected messages, and changes messages that {@link SelectedMessageLocker} has locked.
 */
@Repository
class SelectedMessageRepository {

    private static final String DELETE = MessageSql.expand("""
            WITH gone AS (DELETE FROM delivery WHERE ${lockedAtPositions} RETURNING *)
            ${finalSelect} id FROM gone
            """);

    private static final String ARCHIVE = ArchiveSql.standard(DELETE);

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

    /** A {@code change_id} marks the row as moved, so that its next receive is recorded even if it is the first. */
    private static final String RELEASE = MessageSql.expand("""
            UPDATE delivery SET visible_at = CASE WHEN :toOriginalPosition::boolean THEN sent_at ELSE :now END,
                                change_id = coalesce(change_id, 0), ${leaveOneAttempt}, ${endAttempt(delivery)}
            WHERE ${lockedAtPositions}
            RETURNING bucket, visible_at, id
            """, RELEASE_FRAGMENTS);

    // Locks both consumer groups against a purge. Messages that were moved to a purged group would be lost, and those
    // that were moved out of one would come back.
    private static final String RETURN_TO_GROUP =
            MessageSql.expand("""
            WITH removed AS (
              DELETE FROM delivery
              WHERE visible_at <= :visibleBy AND EXISTS (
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
            RETURNING id, ${systemPart} AS attributes
            """, Map.of("systemPart", PackedAttributes.OCI_SYSTEM_PART));

    private static final String FIFO_DELETE = MessageSql.expand("""
            WITH gone AS (
              DELETE FROM fifo_delivery AS message
              USING unnest(:queueIds::int8[], :consumerGroupId::int4[], :messageGroup::text[], :sequence::int8[])
                    AS seen(queue_id, consumer_group_id, message_group, sequence)
              WHERE ${fifoMessageIsAt(seen)}
              RETURNING message.*)
            ${finalSelect} id FROM gone
            """);

    private static final String FIFO_ARCHIVE = ArchiveSql.fifo(FIFO_DELETE);

    private static final String FIFO_RELEASE = MessageSql.expand("""
            UPDATE fifo_delivery AS message SET visible_at = :now, ${leaveOneAttempt}, ${endAttempt(message)}
            FROM unnest(:queueIds::int8[], :consumerGroupId::int4[], :messageGroup::text[], :sequence::int8[])
                 AS seen(queue_id, consumer_group_id, message_group, sequence)
            WHERE ${fifoMessageIsAt(seen)}
            RETURNING message.id
            """, RELEASE_FRAGMENTS);

    private static final String APPEND = """
            INSERT INTO bulk_message (task_id, before, buckets, visible_at, ids, sequences, message_groups, last_receives)
            VALUES (:taskId, :before, :bucket::int4[], :visibleAt::int8[], :messageId::int8[], :sequence::int8[],
                    :messageGroup::text[], :lastReceive::int8[])
            """;

    /**
     * Each row of {@code bulk_message} holds a chunk of positions in arrays. One call reads from one chunk. For an
     * archived message, the bucket, visibility time and message group hold its replays, finishing time and origin.
     */
    private static final String NEXT = """
            SELECT message.bucket, message.visible_at, message.id, message.sequence, message.message_group,
                   message.last_receive
            FROM (SELECT * FROM bulk_message WHERE task_id = :id AND before <= :passed
                  ORDER BY before DESC LIMIT 1) AS part,
                 unnest(part.buckets, part.visible_at, part.ids, part.sequences, part.message_groups, part.last_receives)
                 WITH ORDINALITY AS message(bucket, visible_at, id, sequence, message_group, last_receive, number)
            WHERE message.number > :passed - part.before ORDER BY message.number LIMIT :limit
            """;

    private static final String HELD = """
            SELECT message.id FROM bulk_message, unnest(ids) AS message(id)
            WHERE task_id = :id AND message.id = ANY (:ids::int8[])
            """;

    /**
     * Sorts a selection of archived messages by their order of sending, since they can finish in any order. Of a
     * message and its replays, it keeps the one that finished first, but prefers those that nobody has removed. It
     * counts the origins by their {@link #mark}, with 1 for those that were replayed before and 0 for the others.
     */
    private static final String SORT_BY_ORIGIN =
            MessageSql.expand("""
            WITH unsorted AS (DELETE FROM bulk_message WHERE task_id = :id RETURNING *),
            original AS MATERIALIZED (
              SELECT DISTINCT ON (message.origin) message.*
              FROM unsorted AS part,
                unnest(part.buckets, part.visible_at, part.ids, part.sequences, part.message_groups)
                  AS message(replays, finished_at, id, sequence, origin)
              ORDER BY message.origin, message.replays = ${removed}, message.finished_at, message.id),
            sorted AS (
              INSERT INTO bulk_message (task_id, before, buckets, visible_at, ids, sequences, message_groups, last_receives)
              SELECT :id, min(number), array_agg(replays ORDER BY number), array_agg(finished_at ORDER BY number),
                     array_agg(id ORDER BY number), array_agg(sequence ORDER BY number),
                     array_agg(origin ORDER BY number), array_agg(0::int8) AS last_receives
              FROM (SELECT *, row_number() OVER (ORDER BY sequence, id) - 1 AS number
                    FROM original WHERE replays >= 0) AS numbered
              GROUP BY number / ${perRow})
            SELECT CASE WHEN replays < 0 THEN replays ELSE (replays > 0 OR origin <> id::text)::int4 END AS mark,
                   count(*) AS messages
            FROM original GROUP BY 1
            """, Map.of("removed", mark(SkipReason.REMOVED), "perRow", 1_000));

    private static final String HAS_REPLAYS = """
            SELECT EXISTS (
              SELECT FROM bulk_message AS part, unnest(part.ids, part.message_groups) AS message(id, origin)
              WHERE task_id = :id AND message.origin <> message.id::text)
            """;

    private static final String COUNT = """
            SELECT before + cardinality(ids) FROM bulk_message WHERE task_id = :id ORDER BY before DESC LIMIT 1
            """;

    /** Spares the tasks that are {@link BulkTask#isResumable}. */
    private static final String FORGET_MESSAGES = """
            DELETE FROM bulk_message WHERE task_id IN (
              SELECT id FROM bulk_task WHERE status IN ('CANCELLED', 'COMPLETED', 'FAILED')
                AND NOT (status = 'CANCELLED' AND action = 'REPLAY' AND done > 0))
            """;

    private static final String FILE_BYTES =
            "SELECT pg_total_relation_size('bulk_message') + pg_total_relation_size('bulk_task')";

    private static final RowMapper<Long> ID = (row, _) -> row.getLong("id");

    /**
     * Numbers of origins.
     *
     * @param replayed those of the taken ones that were replayed before
     */
    record Sorted(long taken, long replayed, Map<SkipReason, Long> left) {}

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
    void add(String taskId, long before, List<? extends MessagePosition> messages) {
        jdbc.sql(APPEND)
                .param("taskId", taskId)
                .param("before", before)
                .param("bucket", ints(messages, each -> switch (each) {
                    case Queued queued -> queued.bucket();
                    case Archived archived -> archived.replays();
                }))
                .param("visibleAt", longs(messages, each -> switch (each) {
                    case Queued queued -> queued.visibleAt();
                    case Archived archived -> archived.finishedAt();
                }))
                .param("messageId", longs(messages, MessagePosition::id))
                .param("sequence", longs(messages, MessagePosition::sequence))
                .param("messageGroup", texts(messages, SelectedMessageRepository::storedText))
                .param("lastReceive", longs(messages, MessagePosition::lastReceive))
                .update();
    }

    /** The only part of a stored position that varies in length. */
    static String storedText(MessagePosition position) {
        return switch (position) {
            case Queued queued -> queued.messageGroup();
            case Archived archived -> Long.toString(archived.originId());
        };
    }

    /** Marks an archived message that the action must leave, so that {@link #sortByOrigin} skips it. */
    static Archived leftOut(Archived message, SkipReason reason) {
        return new Archived(mark(reason), message.finishedAt(), message.id(), message.sequence(), message.originId());
    }

    /** Takes the place of the number of replays in a selected position, until the selection is sorted. */
    private static int mark(SkipReason reason) {
        return -1 - reason.ordinal();
    }

    /** Whether any message in a selection of archived ones is a replay. If not, each has its own origin. */
    boolean hasReplays(String taskId) {
        return jdbc.sql(HAS_REPLAYS).param("id", taskId).query(Boolean.class).single();
    }

    Sorted sortByOrigin(String taskId) {
        Map<Integer, Long> byMark = new HashMap<>();
        jdbc.sql(SORT_BY_ORIGIN).param("id", taskId).query(row -> {
            byMark.put(row.getInt("mark"), row.getLong("messages"));
        });
        long replayed = byMark.getOrDefault(1, 0L);
        return new Sorted(
                byMark.getOrDefault(0, 0L) + replayed,
                replayed,
                Stream.of(SkipReason.values())
                        .collect(Collectors.toMap(reason -> reason, reason -> byMark.getOrDefault(mark(reason), 0L))));
    }

    /** How many messages a task has stored. */
    long count(String taskId) {
        return jdbc.sql(COUNT).param("id", taskId).query(Long.class).optional().orElse(0L);
    }

    /**
     * Reads the next messages of a task's selection.
     *
     * @param remaining the number of messages that are not processed yet
     */
    List<MessagePosition> next(String taskId, boolean archived, long remaining, int limit) {
        return after(taskId, archived, count(taskId) - remaining, limit);
    }

    /** Those of the given message IDs that a task has selected. */
    Set<Long> held(String taskId, Set<Long> ids) {
        return jdbc.sql(HELD)
                .param("id", taskId)
                .param("ids", ids.stream().mapToLong(Long::longValue).toArray())
                .query(ID)
                .set();
    }

    /** @param passed the number of messages to leave out at the beginning */
    List<MessagePosition> after(String taskId, boolean archived, long passed, int limit) {
        return jdbc.sql(NEXT)
                .param("id", taskId)
                .param("passed", passed)
                .param("limit", limit)
                .<MessagePosition>query((row, _) -> {
                    int bucket = row.getInt("bucket");
                    long time = row.getLong("visible_at");
                    long id = row.getLong("id");
                    long sequence = row.getLong("sequence");
                    String text = row.getString("message_group");
                    long lastReceive = Objects.requireNonNullElse(
                            row.getObject("last_receive", Long.class), SelectedMessageLocker.NOT_RECORDED);
                    return archived
                            ? new Archived(bucket, time, id, sequence, Long.parseLong(text))
                            : new Queued(bucket, time, id, sequence, text, lastReceive);
                })
                .list();
    }

    /** The disk space that all tasks and their positions take, including the deleted ones that await a vacuum. */
    long fileBytes() {
        return jdbc.sql(FILE_BYTES).query(Long.class).single();
    }

    /** Deletes the selections of the tasks that have ended. */
    void forgetEnded() {
        jdbc.sql(FORGET_MESSAGES).update();
    }

    /** Deletes messages and returns the ids of those that were there. */
    Set<Long> delete(Queue queue, int consumerGroupId, List<Queued> seen, Archiving archiving, long now) {
        if (!queue.isFifo()) {
            return new HashSet<>(
                    archiving.delete(DELETE, ARCHIVE, text -> sql(text, queue, consumerGroupId, seen), ID));
        }
        return changeFifo(
                queue,
                consumerGroupId,
                seen,
                now,
                () -> archiving.delete(FIFO_DELETE, FIFO_ARCHIVE, text -> sql(text, queue, consumerGroupId, seen), ID));
    }

    /** Makes messages visible and returns the ids of those that were there. */
    Set<Long> release(Queue queue, int consumerGroupId, List<Queued> seen, long now) {
        int maxReceives = queue.consumerGroup(consumerGroupId)
                .map(queue::maxReceiveCount)
                .filter(limit -> limit > 0)
                .orElse(ClaimRequest.ANY_RECEIVES);
        StatementSpec release = sql(queue.isFifo() ? FIFO_RELEASE : RELEASE, queue, consumerGroupId, seen)
                .param("maxReceives", maxReceives)
                .param("attemptChange", PackedAttempts.change(now, End.RELEASED_IN_CONSOLE, now))
                .param("now", now);
        if (queue.isFifo()) {
            return changeFifo(
                    queue, consumerGroupId, seen, now, () -> release.query(ID).list());
        }
        // As after a change of visibility, messages of OCI queues return to their original position.
        boolean toOriginalPosition = queue.settings().bucketing() == Bucketing.CHANNEL;
        List<DeliveryKey> released = release.param("toOriginalPosition", toOriginalPosition)
                .query((row, _) -> new DeliveryKey(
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
     * Moves dead letters back to the group that they come from, as new messages with the same IDs.
     *
     * @param visibleBy leaves out those that are hidden until after this time
     */
    List<Moved> returnToConsumerGroup(
            Queue queue, int consumerGroupId, ConsumerGroup target, List<Queued> seen, long visibleBy, long now) {
        return sql(RETURN_TO_GROUP, queue, consumerGroupId, seen)
                .param("sourceConsumerGroupId", consumerGroupId)
                .param("targetConsumerGroupId", target.id())
                .param("visibleBy", visibleBy)
                .param("now", now)
                .query((row, _) -> {
                    long id = row.getLong("id");
                    return new Moved(
                            id, id, queue, target, 0, null, PackedAttributes.replayOf(row.getBytes("attributes")));
                })
                .list();
    }

    /** Begins a statement that joins message keys. Each key includes the queue, so that Citus uses the index. */
    private StatementSpec sql(String statement, Queue queue, int consumerGroupId, List<Queued> seen) {
        return new QueuePartition<>(seen, queue.id(), false)
                .sql(jdbc, statement)
                .param("queueIds", longs(seen, _ -> queue.id()))
                .param("consumerGroupId", ints(seen, _ -> consumerGroupId))
                .param("bucket", ints(seen, Queued::bucket))
                .param("visibleAt", longs(seen, Queued::visibleAt))
                .param("id", longs(seen, Queued::id))
                .param("messageGroup", texts(seen, Queued::messageGroup))
                .param("sequence", longs(seen, Queued::sequence));
    }

    private Set<Long> changeFifo(
            Queue queue, int consumerGroupId, List<Queued> seen, long now, Supplier<List<Long>> change) {
        List<MessageGroupKey> keys = seen.stream()
                .map(message -> new MessageGroupKey(queue.id(), consumerGroupId, message.messageGroup()))
                .toList();
        Set<Long> changed = new HashSet<>(change.get());
        groups.updateHeads(keys, now);
        return changed;
    }
}
