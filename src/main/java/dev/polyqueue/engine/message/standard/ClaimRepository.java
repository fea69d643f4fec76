package dev.polyqueue.engine.message.standard;

import static dev.polyqueue.engine.message.standard.DeliveryRepository.withKeys;
import static dev.polyqueue.engine.sql.SqlArrays.booleans;
import static dev.polyqueue.engine.sql.SqlArrays.bytes;
import static dev.polyqueue.engine.sql.SqlArrays.ints;
import static dev.polyqueue.engine.sql.SqlArrays.longs;
import static dev.polyqueue.engine.sql.SqlArrays.texts;

import dev.polyqueue.engine.citus.Distribution;
import dev.polyqueue.engine.citus.QueuePartition;
import dev.polyqueue.engine.message.Attempts;
import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.archive.ArchiveOutcome;
import dev.polyqueue.engine.message.archive.ArchivePolicy;
import dev.polyqueue.engine.message.store.ClaimRequest;
import dev.polyqueue.engine.message.store.MessageSql;
import dev.polyqueue.engine.message.store.RowVersion;
import dev.polyqueue.engine.message.store.WatermarkCache.Scan;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/** The statements that claim the messages of standard queues. One execution serves all claims of a batch. */
@Repository
class ClaimRepository {

    /** A fragment of {@link #LOCK_VISIBLE}: the size of a message that several consumer groups share. */
    private static final String PAYLOAD_BYTES = """
            (SELECT ${bytesOf(payload)} FROM payload
             WHERE ${inPartition(queue_id)} AND queue_id = search.queue_id AND id = delivery.id)""";

    /**
     * The first half of a claim: locks the next visible deliveries. For one bucket of one queue, it comes down to this:
     *
     * <pre>{@code
     * SELECT ... FROM delivery
     * WHERE consumer_group_id = ? AND bucket = ? AND visible_at <= now
     * ORDER BY visible_at, id LIMIT wanted FOR UPDATE SKIP LOCKED
     * }</pre>
     *
     * <p>Two servers cannot both get a message. While this transaction holds the row lock, other claims skip the row.
     * Before the lock is released, {@link #CLAIM} has moved {@code visible_at} into the future, so they no longer
     * select it.
     *
     * <p>The rest of the statement adds these things:
     *
     * <ul>
     *   <li>It serves all claims of a batch. Each claim is a row of {@code search}, built from the nine arrays.
     *   <li>A claim reads its buckets one after another, until it has enough rows. The buckets of all claims are in the
     *       array {@code :bucket}; a claim owns the {@code scans} elements that end at {@code last_scan}.
     *   <li>Each bucket is read from its watermark ({@code :startVisibleAt}, {@code :startId}), to skip the index
     *       entries of deleted rows. A message that an OCI consumer releases returns to its old position, so such
     *       queues start at the first released message if that is earlier. {@code + 0} selects the index
     *       {@code delivery_released}.
     *   <li>It returns the size of each message but not its content, so that the claim can keep to the memory budget.
     *       Messages that are too large for this server are skipped.
     *   <li>It skips exhausted messages while they cannot move to their dead-letter queue.
     *   <li>It finds nothing in a consumer group that is paused, or was purged or deleted.
     * </ul>
     */
    private static final String LOCK_VISIBLE = MessageSql.expand("""
            SELECT found.*, search.number
            FROM unnest(:queueIds::int8[], :consumerGroupId::int4[], :channel::text[], :releases::bool[], :now::int8[],
                        :wanted::int4[], :lastScan::int4[], :scans::int4[], :maxReceives::int4[]) WITH ORDINALITY
                 AS search(queue_id, consumer_group_id, channel, releases, now, wanted, last_scan, scans, max_receives,
                           number)
            CROSS JOIN LATERAL (
              SELECT visible.*
              FROM generate_series(search.last_scan - search.scans + 1, search.last_scan) AS scan
              CROSS JOIN LATERAL (
                SELECT bucket, visible_at, id, sent_at, receive_count - previous_receives AS receives,
                       coalesce(${bytesOf(delivery)}, ${payloadBytes}) AS bytes, message_group_hash,
                       receive_count, attempts, change_id IS NOT NULL AS has_moved
                FROM delivery
                WHERE ${inPartition(queue_id)} AND consumer_group_id = search.consumer_group_id
                  AND bucket = (:bucket::int4[])[scan]
                  AND (visible_at, id) >= (
                    least((:startVisibleAt::int8[])[scan], CASE WHEN search.releases THEN (
                      SELECT min(visible_at) FROM delivery
                      WHERE ${inPartition(queue_id)} AND consumer_group_id + 0 = search.consumer_group_id
                        AND bucket = (:bucket::int4[])[scan] AND receive_count > 0 AND visible_at <= sent_at) END),
                    (:startId::int8[])[scan])
                  AND visible_at <= search.now AND (search.channel IS NULL OR channel = search.channel)
                  AND coalesce(${bytesOf(delivery)}, ${payloadBytes}, 0) <= :maxMessageBytes
                  AND receive_count - previous_receives < search.max_receives
                ORDER BY visible_at, id LIMIT search.wanted FOR UPDATE SKIP LOCKED) AS visible
              WHERE EXISTS (
                SELECT 1 FROM active_consumer_group
                WHERE ${inPartition(queue_id)} AND queue_id = search.queue_id
                  AND consumer_group_id = search.consumer_group_id AND paused_until <= search.now)
              LIMIT search.wanted) AS found
            """, Map.of("payloadBytes", PAYLOAD_BYTES));

    /**
     * The second half of a claim: hides locked deliveries until their visibility timeout ends, raises their receive
     * count, records the attempt, and returns them. A delivery without a body shares its content with other consumer
     * groups, and gets it from {@code payload}.
     */
    private static final String CLAIM = MessageSql.expand("""
            WITH claimed AS (
              UPDATE delivery
              SET bucket = key.next_bucket, visible_at = key.hidden_until, receive_count = receive_count + 1,
                  first_received_at = coalesce(first_received_at, key.now), change_id = :changeId,
                  unconfirmed = key.unconfirmed, attempts = key.attempts
              FROM unnest(:queueIds::int8[], :consumerGroupId::int4[], :bucket::int4[], :visibleAt::int8[],
                          :id::int8[], :nextBucket::int4[], :hiddenUntil::int8[], :now::int8[], :unconfirmed::bool[],
                          :attempts::bytea[])
                   AS key(queue_id, consumer_group_id, bucket, visible_at, id, next_bucket, hidden_until, now,
                          unconfirmed, attempts)
              WHERE ${deliveryIsAt(key)}
              RETURNING delivery.*)
            SELECT bucket, visible_at, id, receive_count, first_received_at, sent_at, source, channel, attempts,
                   coalesce(claimed.attributes, shared.attributes) AS attributes,
                   coalesce(claimed.body, shared.body) AS body, queue_id, consumer_group_id
            FROM claimed LEFT JOIN LATERAL (
              SELECT attributes, body FROM payload
              WHERE claimed.body IS NULL AND ${inPartition(queue_id)} AND queue_id = claimed.queue_id
                AND id = claimed.id
              LIMIT 1) AS shared ON true
            """);

    /** A jump in the index costs as much as scanning a few hundred entries, so only this many are tried in a span. */
    private static final int MAX_JUMPS = 32;

    /**
     * Lists the next channel buckets that have a visible delivery, for each {@link ChannelSearch}. The spans lead once
     * around the ring, and leave out the default bucket, whose dead entries only a watermark can skip. PostgreSQL walks
     * them only until it has enough rows. A paused consumer group has none, or its claim would try each.
     *
     * <p>A bucket whose first delivery is hidden has no visible one, so the walk jumps over the rest of it. After
     * {@link #MAX_JUMPS} such buckets, they are probably many and small, so it scans for the next visible delivery.
     */
    private static final String VISIBLE_CHANNELS =
            MessageSql.expand("""
            SELECT found.bucket, search.number
            FROM unnest(:queueIds::int8[], :consumerGroupId::int4[], :now::int8[], :after::int8[], :wanted::int4[])
                 WITH ORDINALITY AS search(queue_id, consumer_group_id, now, after, wanted, number)
            CROSS JOIN LATERAL (
              SELECT walked.bucket
              FROM (VALUES (search.after + 1, ${defaultBucket} - 1),
                           (greatest(search.after, ${defaultBucket}) + 1, ${maxBucket}),
                           (${minBucket}, least(search.after, ${defaultBucket} - 1)),
                           (${defaultBucket} + 1, search.after)) AS span(low, high)
              CROSS JOIN LATERAL (
                WITH RECURSIVE walk AS (
                  SELECT span.low::int8 - 1 AS bucket, false AS visible, 0 AS jumps
                  UNION ALL
                  SELECT next.bucket, next.visible, walk.jumps + (NOT next.visible)::int4
                  FROM walk CROSS JOIN LATERAL (
                    SELECT bucket, visible_at <= search.now AS visible FROM delivery
                    WHERE ${inPartition(queue_id)} AND consumer_group_id = search.consumer_group_id
                      AND bucket > walk.bucket AND bucket <= span.high
                      AND visible_at <= CASE WHEN walk.jumps < ${maxJumps} THEN ${anyTime} ELSE search.now END
                    ORDER BY bucket, visible_at LIMIT 1) AS next)
                SELECT bucket::int4 FROM walk WHERE visible) AS walked
              WHERE span.low <= span.high AND EXISTS (
                SELECT 1 FROM active_consumer_group
                WHERE ${inPartition(queue_id)} AND queue_id = search.queue_id
                  AND consumer_group_id = search.consumer_group_id AND paused_until <= search.now)
              LIMIT search.wanted) AS found
            """, Map.of("maxJumps", MAX_JUMPS, "anyTime", Long.MAX_VALUE));

    /** A delivery after its claim, with the {@code change_id} that the claim has written. */
    record Claimed(DeliveryRow row, long changeId) {}

    /**
     * A visible delivery that this transaction has locked.
     *
     * @param receives how often it was received from its current queue
     * @param bytes the size of its body and attributes
     * @param messageGroupHash see {@link NewDelivery}
     * @param receiveCount includes the receives from the queue that it was dead-lettered from
     * @param hasMoved whether a receive, even one that was taken back, or a release has moved it in this queue
     */
    record LockedDelivery(
            DeliveryKey key,
            long sentAt,
            int receives,
            long bytes,
            long messageGroupHash,
            int receiveCount,
            Attempts attempts,
            boolean hasMoved) {

        static LockedDelivery read(ClaimRequest request, ResultSet row) throws SQLException {
            DeliveryKey key = new DeliveryKey(
                    request.queue().id(),
                    request.consumerGroup().id(),
                    row.getInt("bucket"),
                    row.getLong("visible_at"),
                    row.getLong("id"),
                    DeliveryKey.ANY_COUNT);
            return new LockedDelivery(
                    key,
                    row.getLong("sent_at"),
                    row.getInt("receives"),
                    row.getLong("bytes"),
                    row.getLong("message_group_hash"),
                    row.getInt("receive_count"),
                    Attempts.stored(row.getBytes("attempts")),
                    row.getBoolean("has_moved"));
        }

        boolean hasMessageGroup() {
            return messageGroupHash != NewDelivery.NO_MESSAGE_GROUP;
        }
    }

    private final JdbcClient jdbc;
    private final Distribution distribution;
    private final DeliveryRepository deliveries;
    private final ArchivePolicy archive;
    private final long maxMessageBytes;

    ClaimRepository(
            JdbcClient jdbc,
            Distribution distribution,
            DeliveryRepository deliveries,
            ArchivePolicy archive,
            MemoryBudget memory) {
        this.jdbc = jdbc;
        this.distribution = distribution;
        this.deliveries = deliveries;
        this.archive = archive;
        this.maxMessageBytes = memory.maxMessageBytes();
    }

    /**
     * Locks the next visible deliveries of each search, bucket by bucket, and skips those that other transactions hold.
     * The searches must be of different consumer groups, or they would find the same rows.
     */
    Map<BucketSearch, List<LockedDelivery>> lockVisible(List<BucketSearch> all) {
        Map<BucketSearch, List<LockedDelivery>> locked = new IdentityHashMap<>();
        all.forEach(search -> locked.put(search, new ArrayList<>()));
        for (QueuePartition<BucketSearch> part : distribution.split(all, BucketSearch::queueId)) {
            List<BucketSearch> searches = part.rows();
            List<Scan> scans =
                    searches.stream().flatMap(search -> search.scans().stream()).toList();
            int[] scanCounts = ints(searches, search -> search.scans().size());
            int[] lastScans = scanCounts.clone();
            for (int i = 1; i < lastScans.length; i++) {
                lastScans[i] += lastScans[i - 1];
            }
            part.sql(jdbc, LOCK_VISIBLE)
                    .param("queueIds", longs(searches, BucketSearch::queueId))
                    .param("consumerGroupId", ints(searches, BucketSearch::consumerGroupId))
                    .param("channel", texts(searches, BucketSearch::channelName))
                    .param("releases", booleans(searches, BucketSearch::hasReleases))
                    .param("now", longs(searches, BucketSearch::now))
                    .param("wanted", ints(searches, BucketSearch::limit))
                    .param("lastScan", lastScans)
                    .param("scans", scanCounts)
                    .param(
                            "maxReceives",
                            ints(searches, search -> search.request().maxReceives()))
                    .param("maxMessageBytes", maxMessageBytes)
                    .param("bucket", ints(scans, Scan::bucket))
                    .param("startVisibleAt", longs(scans, Scan::startVisibleAt))
                    .param("startId", longs(scans, Scan::startId))
                    .query(row -> {
                        BucketSearch search = searches.get(row.getInt("number") - 1);
                        Objects.requireNonNull(locked.get(search)).add(LockedDelivery.read(search.request(), row));
                    });
        }
        return locked;
    }

    /** Hides locked deliveries and returns them. */
    Map<DeliveryId, Claimed> claim(List<SelectedDelivery> all) {
        Map<DeliveryId, Claimed> claimed = new HashMap<>();
        List<DeliveryKey> receivedAgain = new ArrayList<>();
        Set<DeliveryId> movedBefore = all.stream()
                .filter(selected -> selected.row().hasMoved())
                .map(selected -> selected.key().deliveryId())
                .collect(Collectors.toSet());
        long changeId = RowVersion.newChangeId();
        for (QueuePartition<SelectedDelivery> part :
                distribution.split(all, selected -> selected.key().queueId())) {
            List<SelectedDelivery> rows = part.rows();
            withKeys(
                            part.sql(jdbc, CLAIM),
                            rows.stream().map(SelectedDelivery::key).toList())
                    .param("nextBucket", ints(rows, SelectedDelivery::nextBucket))
                    .param("hiddenUntil", longs(rows, SelectedDelivery::hiddenUntil))
                    .param("now", longs(rows, SelectedDelivery::now))
                    .param("unconfirmed", booleans(rows, SelectedDelivery::unconfirmed))
                    .param("attempts", bytes(rows, row -> row.attempts().packed()))
                    .param("changeId", changeId)
                    .query(result -> {
                        DeliveryRow row = DeliveryRow.read(result, 0);
                        DeliveryKey key = new DeliveryKey(
                                result.getLong("queue_id"),
                                result.getInt("consumer_group_id"),
                                row.bucket(),
                                row.visibleAt(),
                                row.id(),
                                row.receiveCount());
                        claimed.put(key.deliveryId(), new Claimed(row, changeId));
                        // A dead letter has a recorded address, even if MNS has made it a new message. A search relies
                        // on a recorded position to stay current
                        if (row.receiveCount() > 1 || row.source() != null || movedBefore.contains(key.deliveryId())) {
                            receivedAgain.add(key);
                        }
                    });
        }
        deliveries.recordMoved(receivedAgain);
        return claimed;
    }

    /** Deletes the expired deliveries that a claim has locked. */
    void expire(ClaimRequest request, List<DeliveryKey> keys, long now) {
        if (!keys.isEmpty()) {
            deliveries.delete(
                    keys, archive.archiving(ArchiveOutcome.EXPIRED, request.queue(), request.consumerGroup(), now));
        }
    }

    /** Returns the channel buckets that each search finds, in no particular order. */
    Map<ChannelSearch, List<Integer>> visibleChannels(List<ChannelSearch> all) {
        Map<ChannelSearch, List<Integer>> buckets = new IdentityHashMap<>();
        all.forEach(search -> buckets.put(search, new ArrayList<>()));
        for (QueuePartition<ChannelSearch> part : distribution.split(all, ChannelSearch::queueId)) {
            List<ChannelSearch> searches = part.rows();
            part.sql(jdbc, VISIBLE_CHANNELS)
                    .param("queueIds", longs(searches, ChannelSearch::queueId))
                    .param("consumerGroupId", ints(searches, ChannelSearch::consumerGroupId))
                    .param("now", longs(searches, ChannelSearch::now))
                    .param("after", longs(searches, ChannelSearch::after))
                    .param("wanted", ints(searches, ChannelSearch::limit))
                    .query(row -> {
                        ChannelSearch search = searches.get(row.getInt("number") - 1);
                        Objects.requireNonNull(buckets.get(search)).add(row.getInt("bucket"));
                    });
        }
        return buckets;
    }
}
