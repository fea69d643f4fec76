package dev.polyqueue.engine.message.store;

import static java.util.Map.entry;
import static java.util.stream.Collectors.joining;

import dev.polyqueue.engine.citus.CitusSql;
import dev.polyqueue.engine.message.Buckets;
import dev.polyqueue.engine.message.DeliveryAttempt.End;
import dev.polyqueue.engine.message.PackedAttempts;
import dev.polyqueue.engine.queue.DeadLetterPolicy;
import dev.polyqueue.engine.sql.SqlFragments;
import java.util.Map;

/**
 * The placeholders in statements on messages: the constants of {@link Buckets}, and SQL that several statements share.
 * <code>${inPartition}</code>, <code>${inShard}</code> and <code>${holdShard}</code> come from {@link CitusSql}, and
 * change nothing on plain PostgreSQL.
 */
public final class MessageSql {

    /** <code>${finalSelect}</code>: begins a deletion's result. {@code ArchiveSql} extends the statement there. */
    public static final String FINAL_SELECT = "/* final */ SELECT";

    /**
     * Marks an empty message group in {@code fifo_message_group.ready_at}. That column normally holds the time when the
     * group's first message becomes visible. For an empty group, it holds this marker plus the time when the group
     * became empty.
     *
     * <p>The partial indexes of the table are split at the marker. PostgreSQL uses them only if a statement contains
     * <code>${hasMessages(ready_at)}</code> or <code>${isEmpty(ready_at)}</code>, even where other conditions imply it.
     */
    private static final long EMPTY_GROUP_MARKER = 9_000_000_000_000_000_000L;

    /**
     * <code>${bytesOf(table)}</code>: the size of a message's body and attributes. PostgreSQL knows it without reading
     * them. It is null for a delivery whose content is in {@code payload}.
     */
    private static final String BYTES_OF = "octet_length(%s.body) + coalesce(octet_length(%s.attributes), 0)";

    /**
     * <code>${deliveryIsAt(key)}</code>: the delivery is at the position that a row of {@code key} gives. It compares
     * all columns of the primary key, or PostgreSQL might read the whole consumer group.
     */
    private static final String DELIVERY_IS_AT = """
            ${inPartition(delivery.queue_id)} AND delivery.queue_id = %s.queue_id
            AND delivery.consumer_group_id = %s.consumer_group_id AND delivery.bucket = %s.bucket
            AND delivery.visible_at = %s.visible_at AND delivery.id = %s.id""";

    /**
     * <code>${fifoMessageIsAt(key)}</code>: the same for a row of {@code fifo_delivery} with the alias {@code message}.
     */
    private static final String FIFO_MESSAGE_IS_AT = """
            ${inPartition(message.queue_id)} AND message.queue_id = %s.queue_id
            AND message.consumer_group_id = %s.consumer_group_id AND message.message_group = %s.message_group
            AND message.sequence = %s.sequence""";

    /**
     * <code>${lastReceived(group)}</code>: no received message of a row of {@code fifo_message_group} has a higher
     * sequence number. Only for OCI, which keeps {@code first_timeout_at}, and for MNS, which delivers only the first.
     */
    private static final String LAST_RECEIVED =
            "CASE WHEN %s.first_timeout_at IS NULL THEN %s.first_sequence ELSE %s.last_sequence END";

    /**
     * <code>${lockedAtPositions}</code>: the delivery is at one of the positions in the array parameters, and this
     * statement could lock it. {@code DELETE} and {@code UPDATE} have no {@code SKIP LOCKED}, so a subquery takes the
     * locks and passes on the rows' physical addresses.
     */
    private static final String LOCKED_AT_POSITIONS = """
            ${inPartition(queue_id)} AND ctid = ANY (ARRAY(
              SELECT delivery.ctid
              FROM unnest(:queueIds::int8[], :consumerGroupId::int4[], :bucket::int4[], :visibleAt::int8[], :id::int8[])
                   AS key(queue_id, consumer_group_id, bucket, visible_at, id)
              JOIN delivery ON ${deliveryIsAt(key)}
              FOR UPDATE OF delivery SKIP LOCKED))""";

    /**
     * <code>${locatedDeliveries}</code>: joins each position in the array parameters, {@code wanted}, with its
     * delivery, {@code found}. It looks where {@code moved_delivery} points, and then at the given position, because
     * that entry can be missing or from before a redrive.
     */
    private static final String LOCATED_DELIVERIES = """
            unnest(:queueIds::int8[], :consumerGroupId::int4[], :bucket::int4[], :visibleAt::int8[], :id::int8[])
              WITH ORDINALITY AS wanted(queue_id, consumer_group_id, bucket, visible_at, id, number)
            LEFT JOIN LATERAL (
              SELECT bucket, visible_at FROM moved_delivery
              WHERE ${inPartition(queue_id)} AND queue_id = wanted.queue_id
                AND consumer_group_id = wanted.consumer_group_id AND id = wanted.id
              LIMIT 1) AS moved ON true
            CROSS JOIN LATERAL (
              SELECT stored.*
              FROM unnest(ARRAY[moved.bucket, wanted.bucket], ARRAY[moved.visible_at, wanted.visible_at])
                   AS place(bucket, visible_at)
              CROSS JOIN LATERAL (
                SELECT queue_id, consumer_group_id, bucket, visible_at, id, receive_count, attempts FROM delivery
                WHERE ${inPartition(queue_id)} AND queue_id = wanted.queue_id
                  AND consumer_group_id = wanted.consumer_group_id AND bucket = place.bucket
                  AND visible_at = place.visible_at AND id = wanted.id
                LIMIT 1) AS stored
              LIMIT 1) AS found""";

    /**
     * Lists the buckets from {@code span.low} to {@code span.high} that have a delivery. The argument is the condition
     * that selects the consumer group.
     *
     * <p>{@code SELECT DISTINCT bucket} would read every index entry. This recursion jumps from the first entry of one
     * bucket to the first entry of the next, however many deliveries each has.
     */
    private static final String WALK_BUCKETS = """
            CROSS JOIN LATERAL (
              WITH RECURSIVE walk AS (
                SELECT span.low::int8 - 1 AS bucket
                UNION ALL
                SELECT following.bucket FROM walk CROSS JOIN LATERAL (
                  SELECT bucket FROM delivery
                  WHERE %s AND bucket > walk.bucket AND bucket <= span.high
                  ORDER BY bucket LIMIT 1) AS following)
              SELECT bucket::int4 FROM walk WHERE bucket >= span.low) AS walked""";

    /** <code>${allBuckets(condition)}</code>: a table of a consumer group's buckets that have a delivery. */
    private static final String ALL_BUCKETS = """
            (SELECT walked.bucket FROM (VALUES (${minBucket}, ${maxBucket})) AS span(low, high)
             ${walkBuckets(%s)})""";

    /**
     * <code>${channelBuckets(condition)}</code>: the same without the default bucket. Its first live entry may lie
     * behind a million dead ones, which only a watermark can skip.
     */
    private static final String CHANNEL_BUCKETS = """
            (SELECT walked.bucket
             FROM (VALUES (${minBucket}, ${defaultBucket} - 1), (${defaultBucket} + 1, ${maxBucket})) AS span(low, high)
             ${walkBuckets(%s)})""";

    /**
     * <code>${ifDeadLetterQueue(value)}</code>: a value if the messages of {@code queue} move to another queue on
     * timeout and that queue, {@code target}, exists. Otherwise null. An OCI dead-letter group does not count, because
     * its messages expire at the same time as in their source.
     */
    private static final String IF_DEAD_LETTER_QUEUE = """
            (SELECT %s FROM queue AS target
             WHERE queue.provider IN (${movingToOtherQueues})
               AND (target.provider, target.account, target.region, target.name)
                 = (queue.provider, queue.account, queue.region, queue.dead_letter_queue))""";

    /** <code>${deadLetterAfter}</code>: the receive count at which such a message moves; else one that none reaches. */
    private static final String DEAD_LETTER_AFTER =
            "coalesce(${ifDeadLetterQueue(queue.max_receive_count)}, " + Integer.MAX_VALUE + ")";

    /**
     * <code>${isDeadLetter(kept)}</code>: the message's last visibility timeout ends within its retention period, so it
     * must not expire in its source, however late it moves. {@code kept} has the columns {@code retention} and
     * {@code dead_letter_after}, from {@link #DEAD_LETTER_AFTER}.
     */
    private static final String IS_DEAD_LETTER =
            "(receive_count - previous_receives >= %s.dead_letter_after AND visible_at < sent_at + %s.retention)";

    /**
     * <code>${hasCurrentAttempt}</code>: the newest entry in {@code attempts} is the row's latest receive, which
     * therefore is not from before attempts were stored. {@link PackedAttempts} has the format.
     */
    private static final String HAS_CURRENT_ATTEMPT =
            "substring(attempts FROM " + PackedAttempts.NUMBER_POSITION + " FOR 4) = int4send(receive_count)";

    /**
     * <code>${mayChangeVisibility(key)}</code>: an operator has not released the message since its latest receive, or
     * else the next heartbeat would undo that. A take-back is the server's own, and only makes the message visible.
     */
    private static final String MAY_CHANGE_VISIBILITY = """
            (%s.takes_back OR (${hasCurrentAttempt}
              AND substring(attempts FROM ${endPosition} FOR 1) = decode('${releasedInConsole}', 'hex')) IS NOT TRUE)""";

    /** <code>${changedAttempts(bytes)}</code>: the attempts after a {@linkplain PackedAttempts#change change}. */
    private static final String CHANGED_ATTEMPTS = "overlay(attempts PLACING %s FROM ${changePosition})";

    /**
     * <code>${attemptsAfter(key)}</code>: the attempts after the visibility change in a row of {@code key}. A take-back
     * removes the newest entry, which begins with its length. An earlier receive's receipt changes only the timeout,
     * because it says nothing about the current consumer.
     */
    private static final String ATTEMPTS_AFTER = """
            CASE WHEN (${hasCurrentAttempt}) IS NOT TRUE THEN attempts
                 WHEN %s.takes_back
                   THEN nullif(substring(attempts FROM 256 * get_byte(attempts, 0) + get_byte(attempts, 1) + 1), '')
                 WHEN receive_count = %s.attempt THEN ${changedAttempts(%s.attempt_change)}
                 ELSE overlay(attempts PLACING substring(%s.attempt_change FOR ${timeoutBytes}) FROM ${changePosition}) END""";

    private static final SqlFragments FRAGMENTS = CitusSql.FRAGMENTS
            .with(PackedAttributes.REPLAY_SQL)
            .with(Map.ofEntries(
                    entry("defaultBucket", Buckets.DEFAULT),
                    entry("receivedBucket", Buckets.RECEIVED),
                    entry("groupedBucket", Buckets.GROUPED),
                    entry("groupedReceivedBucket", Buckets.GROUPED_RECEIVED),
                    entry("maxPriority", Buckets.MAX_PRIORITY),
                    entry("minBucket", Integer.MIN_VALUE),
                    entry("maxBucket", Integer.MAX_VALUE),
                    entry("walkBuckets", WALK_BUCKETS),
                    entry("allBuckets", ALL_BUCKETS),
                    entry("channelBuckets", CHANNEL_BUCKETS),
                    entry("hasMessages", "%s < " + EMPTY_GROUP_MARKER),
                    entry("isEmpty", "%s >= " + EMPTY_GROUP_MARKER),
                    entry("emptySince", EMPTY_GROUP_MARKER + " + %s"),
                    entry("lastReceived", LAST_RECEIVED),
                    entry("finalSelect", FINAL_SELECT),
                    entry("bytesOf", BYTES_OF),
                    entry("deliveryIsAt", DELIVERY_IS_AT),
                    entry("locatedDeliveries", LOCATED_DELIVERIES),
                    entry("lockedAtPositions", LOCKED_AT_POSITIONS),
                    entry("fifoMessageIsAt", FIFO_MESSAGE_IS_AT),
                    entry(
                            "movingToOtherQueues",
                            DeadLetterPolicy.ON_TIMEOUT_AS_NEW_MESSAGE.providers().stream()
                                    .map(provider -> "'" + provider.name() + "'")
                                    .collect(joining(", "))),
                    entry("ifDeadLetterQueue", IF_DEAD_LETTER_QUEUE),
                    entry("hasCurrentAttempt", HAS_CURRENT_ATTEMPT),
                    entry("mayChangeVisibility", MAY_CHANGE_VISIBILITY),
                    entry("endPosition", PackedAttempts.END_POSITION),
                    entry("releasedInConsole", "%02x".formatted(End.RELEASED_IN_CONSOLE.ordinal())),
                    entry("changePosition", PackedAttempts.CHANGE_POSITION),
                    entry("timeoutBytes", PackedAttempts.TIMEOUT_BYTES),
                    entry("changedAttempts", CHANGED_ATTEMPTS),
                    entry("attemptsAfter", ATTEMPTS_AFTER),
                    entry("deadLetterAfter", DEAD_LETTER_AFTER),
                    entry("isDeadLetter", IS_DEAD_LETTER)));

    private MessageSql() {}

    /** Replaces the placeholders in a statement. */
    public static String expand(String statement) {
        return FRAGMENTS.expand(statement);
    }

    /** Replaces the placeholders in a statement that also has fragments of its own. */
    public static String expand(String statement, Map<String, ?> ownFragments) {
        return FRAGMENTS.with(ownFragments).expand(statement);
    }
}
