package dev.polyqueue.engine.message.standard;

import static dev.polyqueue.engine.sql.SqlArrays.ints;
import static dev.polyqueue.engine.sql.SqlArrays.longs;

import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.standard.ClaimRepository.LockedDelivery;
import dev.polyqueue.engine.message.store.ClaimRequest;
import dev.polyqueue.engine.message.store.MessageSql;
import dev.polyqueue.engine.message.store.WatermarkCache.Scan;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/**
 * The statements that a claim on a standard queue needs only if messages have a message group.
 *
 * <p>The index {@code delivery_message_group} is ordered by minute and then by group. Ordered by group alone, it would
 * make a claim visit every group to find a visible message, and watermarks would not work.
 */
@Repository
class FairQueueRepository {

    /** The number of extra candidates to read in each minute, because other servers may have locked some. */
    private static final int SPARE_CANDIDATES = 256;

    /** Only the message groups with the most messages in flight are counted one by one. */
    private static final int MAX_COUNTED_GROUPS = 128;

    /** The index {@code delivery_message_group} has this number in its definition, and statements must use the same. */
    private static final int MINUTE_MILLIS = 60_000;

    /**
     * Counts the messages in flight of the largest message groups. Each row also has the total of the whole queue,
     * because the window function runs before the limit.
     */
    private static final String COUNT_IN_FLIGHT = MessageSql.expand(
            """
            SELECT coalesce(message_group_hash, ${noMessageGroup}) AS message_group_hash, count(*) AS in_flight,
                   sum(count(*)) OVER () AS total
            FROM delivery
            WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
              AND bucket IN (${groupedReceivedBucket}, ${receivedBucket}) AND visible_at > :now AND sent_at > :sentAfter
            GROUP BY delivery.message_group_hash ORDER BY count(*) DESC LIMIT ${maxCountedGroups}
            """, Map.of("noMessageGroup", NewDelivery.NO_MESSAGE_GROUP, "maxCountedGroups", MAX_COUNTED_GROUPS));

    /**
     * Locks the oldest visible deliveries of some message groups, which may lie behind a million messages of a noisy
     * group. The groups are given as ranges of hashes. For each bucket, the statement works in three stages until it
     * has enough rows:
     *
     * <ol>
     *   <li>{@code used} steps through the minutes in which deliveries became visible, the oldest first.
     *   <li>{@code next} reads the candidates of that minute from the index {@code delivery_message_group}, and sorts
     *       them by age. That index is ordered by minute and then by hash, so the other groups' messages are never
     *       read. {@code + 0} selects the index.
     *   <li>{@code visible} locks each candidate by its primary key, unless another claim holds it.
     * </ol>
     *
     * <p>{@code first_visible_at} becomes the next watermark. If the limit on candidates may have cut off an older
     * message, it is the start of the minute. Only SQS queues have such groups, and they never use {@code payload}.
     */
    private static final String LOCK_VISIBLE = MessageSql.expand("""
            SELECT visible.*, next.first_visible_at
            FROM unnest(:bucket::int4[], :startVisibleAt::int8[]) AS start(bucket, visible_at)
            CROSS JOIN LATERAL (
              WITH RECURSIVE walk AS (
                (SELECT visible_at / ${minute} AS minute FROM delivery
                 WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND bucket = start.bucket
                   AND visible_at BETWEEN start.visible_at AND :now ORDER BY visible_at LIMIT 1)
                UNION ALL
                SELECT following.visible_at / ${minute} FROM walk CROSS JOIN LATERAL (
                  SELECT visible_at FROM delivery
                  WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND bucket = start.bucket
                    AND visible_at BETWEEN (walk.minute + 1) * ${minute} AND :now
                  ORDER BY visible_at LIMIT 1) AS following)
              SELECT minute FROM walk) AS used
            CROSS JOIN LATERAL (
              SELECT candidate.*,
                     CASE WHEN count(*) OVER () < :candidates
                               OR wanted.low = wanted.high AND cardinality(:low::int8[]) = 1
                          THEN candidate.visible_at ELSE used.minute * ${minute} END AS first_visible_at
              FROM unnest(:low::int8[], :high::int8[]) AS wanted(low, high)
              CROSS JOIN LATERAL (
                SELECT visible_at, id FROM delivery
                WHERE queue_id = :queueId AND consumer_group_id + 0 = :consumerGroupId AND bucket = start.bucket
                  AND visible_at / ${minute} = used.minute AND message_group_hash BETWEEN wanted.low AND wanted.high
                  AND visible_at BETWEEN start.visible_at AND :now AND receive_count - previous_receives < :maxReceives
                ORDER BY message_group_hash, visible_at, id LIMIT :candidates) AS candidate
              ORDER BY candidate.visible_at, candidate.id) AS next
            CROSS JOIN LATERAL (
              SELECT bucket, visible_at, id, sent_at, receive_count - previous_receives AS receives,
                     ${bytesOf(delivery)} AS bytes, message_group_hash, receive_count, attempts,
                     change_id IS NOT NULL AS has_moved
              FROM delivery
              WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND bucket = start.bucket
                AND visible_at = next.visible_at AND id = next.id AND ${bytesOf(delivery)} <= :maxMessageBytes
              FOR UPDATE SKIP LOCKED) AS visible
            LIMIT :limit
            """, Map.of("minute", MINUTE_MILLIS));

    /**
     * @param firstVisibleAt in the first result of a bucket, a time before which no delivery of the wanted groups
     *     became visible
     */
    record Found(LockedDelivery row, long firstVisibleAt) {}

    private final JdbcClient jdbc;
    private final long maxMessageBytes;

    FairQueueRepository(JdbcClient jdbc, MemoryBudget memory) {
        this.jdbc = jdbc;
        this.maxMessageBytes = memory.maxMessageBytes();
    }

    InFlightCounts countInFlight(ClaimRequest request, long now) {
        Map<Long, Long> byGroup = new HashMap<>();
        List<Long> totals = jdbc.sql(COUNT_IN_FLIGHT)
                .param("queueId", request.queue().id())
                .param("consumerGroupId", request.consumerGroup().id())
                .param("now", now)
                .param("sentAfter", request.queue().expiredUntil(now))
                .query((row, _) -> {
                    byGroup.put(row.getLong("message_group_hash"), row.getLong("in_flight"));
                    return row.getLong("total");
                })
                .list();
        byGroup.remove(NewDelivery.NO_MESSAGE_GROUP);
        return new InFlightCounts(totals.isEmpty() ? 0 : totals.getFirst(), byGroup);
    }

    /**
     * Locks the oldest visible deliveries of some message groups, bucket by bucket. If hundreds from several groups
     * became visible in the same minute, their order within that minute is not kept.
     *
     * @param start gives the time from which to read each bucket
     */
    List<Found> lockVisible(
            ClaimRequest request,
            List<Scan> scans,
            ToLongFunction<Scan> start,
            List<HashRange> groups,
            long now,
            int limit) {
        return jdbc.sql(LOCK_VISIBLE)
                .param("queueId", request.queue().id())
                .param("consumerGroupId", request.consumerGroup().id())
                .param("bucket", ints(scans, Scan::bucket))
                .param("startVisibleAt", longs(scans, start))
                .param("low", longs(groups, HashRange::low))
                .param("high", longs(groups, HashRange::high))
                .param("now", now)
                .param("candidates", limit + SPARE_CANDIDATES)
                .param("maxMessageBytes", maxMessageBytes)
                .param("maxReceives", request.maxReceives())
                .param("limit", limit)
                .query((row, _) -> new Found(LockedDelivery.read(request, row), row.getLong("first_visible_at")))
                .list();
    }
}
