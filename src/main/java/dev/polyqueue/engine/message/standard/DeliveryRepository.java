package dev.polyqueue.engine.message.standard;

import static dev.polyqueue.engine.sql.SqlArrays.booleans;
import static dev.polyqueue.engine.sql.SqlArrays.bytes;
import static dev.polyqueue.engine.sql.SqlArrays.ints;
import static dev.polyqueue.engine.sql.SqlArrays.longs;
import static dev.polyqueue.engine.sql.SqlArrays.texts;
import static java.util.stream.Collectors.toSet;

import dev.polyqueue.engine.citus.Distribution;
import dev.polyqueue.engine.citus.QueuePartition;
import dev.polyqueue.engine.message.Attempts;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.archive.ArchiveOutcome;
import dev.polyqueue.engine.message.archive.ArchivePolicy;
import dev.polyqueue.engine.message.archive.ArchiveSql;
import dev.polyqueue.engine.message.archive.Archiving;
import dev.polyqueue.engine.message.deadletter.DeadLetterTarget;
import dev.polyqueue.engine.message.deadletter.LockResult;
import dev.polyqueue.engine.message.store.ClaimRequest;
import dev.polyqueue.engine.message.store.Confirmation;
import dev.polyqueue.engine.message.store.MessageSql;
import dev.polyqueue.engine.message.store.PurgeStep;
import dev.polyqueue.engine.message.store.RowVersion;
import dev.polyqueue.engine.message.store.Settlement;
import dev.polyqueue.engine.message.store.WatermarkCache.Scan;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Repository;

/**
 * The statements that send, claim and settle the messages of standard queues. Most take one array for each column, so
 * that one execution serves all requests of a batch, for any number of queues. {@link MessageSql} explains the
 * placeholders.
 */
@Repository
public class DeliveryRepository {

    /**
     * Inserts deliveries, one for each element of the arrays. An array of {@code long} cannot hold null, so a special
     * hash stands for "no message group".
     */
    private static final String INSERT = MessageSql.expand("""
            INSERT INTO delivery (queue_id, consumer_group_id, bucket, visible_at, id, sent_at, channel,
                                  message_group_hash, attributes, body, attempts,
                                  receive_count, previous_receives, first_received_at, source, change_id, unconfirmed)
            VALUES (:rowQueueId, unnest(:consumerGroupId::int4[]), unnest(:bucket::int4[]), unnest(:visibleAt::int8[]),
                    unnest(:id::int8[]), unnest(:sentAt::int8[]), unnest(:channel::text[]),
                    unnest(array_replace(:messageGroupHash::int8[], ${noMessageGroup}, NULL)),
                    unnest(:attributes::bytea[]), unnest(:body::bytea[]), unnest(:attempts::bytea[]),
                    DEFAULT, DEFAULT, DEFAULT, unnest(:sources::text[]), DEFAULT, DEFAULT)
            """, Map.of("noMessageGroup", NewDelivery.NO_MESSAGE_GROUP));

    private static final String INSERT_PAYLOADS = """
            INSERT INTO payload (queue_id, id, attributes, body)
            VALUES (:rowQueueId, unnest(:id::int8[]), unnest(:attributes::bytea[]), unnest(:body::bytea[]))
            """;

    /** Stores the current positions of deliveries, so that receipts with an earlier position still find them. */
    private static final String RECORD_MOVED = """
            INSERT INTO moved_delivery (queue_id, consumer_group_id, bucket, visible_at, id)
            VALUES (:rowQueueId, unnest(:consumerGroupId::int4[]), unnest(:bucket::int4[]), unnest(:visibleAt::int8[]),
                    unnest(:id::int8[]))
            ON CONFLICT (consumer_group_id, id, queue_id) DO UPDATE
              SET bucket = EXCLUDED.bucket, visible_at = EXCLUDED.visible_at
            """;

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
                       receive_count, attempts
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

    /**
     * Deletes the deliveries at the given positions, together with their entries in {@code moved_delivery}. A delivery
     * must have the given receive count, unless that is negative ({@link DeliveryKey#ANY_COUNT}).
     */
    private static final String DELETE = MessageSql.expand("""
            WITH gone AS (
              DELETE FROM delivery
              USING unnest(:queueIds::int8[], :consumerGroupId::int4[], :bucket::int4[], :visibleAt::int8[],
                           :id::int8[], :receives::int4[])
                    AS key(queue_id, consumer_group_id, bucket, visible_at, id, receives)
              WHERE ${deliveryIsAt(key)} AND (key.receives < 0 OR delivery.receive_count = key.receives)
              RETURNING delivery.*),
            forgotten AS (
              DELETE FROM moved_delivery USING gone
              WHERE ${inPartition(moved_delivery.queue_id)} AND moved_delivery.queue_id = gone.queue_id
                AND moved_delivery.consumer_group_id = gone.consumer_group_id AND moved_delivery.id = gone.id)
            ${finalSelect} queue_id, consumer_group_id, id FROM gone
            """);

    private static final String ARCHIVE = ArchiveSql.standard(DELETE);

    /**
     * Changes the visibility of the deliveries that {@link #DELETE} would find, and returns their new positions. One
     * whose receive is taken back stays in its bucket, and so ahead of the messages that were sent after it.
     */
    private static final String HIDE = MessageSql.expand("""
            UPDATE delivery
            SET visible_at = key.hidden_until, receive_count = receive_count - key.takes_back::int4,
                first_received_at = CASE WHEN receive_count > key.takes_back::int4 THEN first_received_at END,
                change_id = :changeId, unconfirmed = false, attempts = ${attemptsAfter(key)}
            FROM unnest(:queueIds::int8[], :consumerGroupId::int4[], :bucket::int4[], :visibleAt::int8[],
                        :id::int8[], :receives::int4[], :hiddenUntil::int8[], :takesBack::bool[],
                        :attempt::int4[], :attemptChange::bytea[])
                 AS key(queue_id, consumer_group_id, bucket, visible_at, id, receives, hidden_until, takes_back,
                        attempt, attempt_change)
            WHERE ${deliveryIsAt(key)} AND (key.receives < 0 OR delivery.receive_count = key.receives)
            RETURNING delivery.queue_id, delivery.consumer_group_id, delivery.bucket, delivery.visible_at, delivery.id
            """);

    /** Confirms claims. It skips the rows that another transaction has locked, to avoid deadlocks. */
    private static final String CONFIRM = MessageSql.expand("""
            UPDATE delivery SET unconfirmed = false
            WHERE change_id = ANY (:changeId::int8[]) AND ${lockedAtPositions}
            """);

    /** Tells the rows that {@link #CONFIRM} has skipped from those that were settled. */
    private static final String FIND_UNCONFIRMED = MessageSql.expand("""
            SELECT found.change_id
            FROM unnest(:queueIds::int8[], :consumerGroupId::int4[], :bucket::int4[], :visibleAt::int8[], :id::int8[])
                 AS key(queue_id, consumer_group_id, bucket, visible_at, id)
            CROSS JOIN LATERAL (
              SELECT change_id FROM delivery WHERE ${deliveryIsAt(key)} AND unconfirmed
              LIMIT 1) AS found
            """);

    /**
     * Waits for the transactions that are writing to the given positions, and returns those that are vacant. Only an
     * insertion can wait for a row that is not committed yet. {@link #DELETE_PLACEHOLDERS} must follow.
     */
    private static final String INSERT_PLACEHOLDERS = """
            INSERT INTO delivery (queue_id, consumer_group_id, bucket, visible_at, id, sent_at, channel,
                                  message_group_hash, attributes, body, attempts,
                                  receive_count, previous_receives, first_received_at, source, change_id, unconfirmed)
            VALUES (:rowQueueId, unnest(:consumerGroupId::int4[]), unnest(:bucket::int4[]), unnest(:visibleAt::int8[]),
                    unnest(:id::int8[]), 0, DEFAULT, DEFAULT, DEFAULT, DEFAULT, DEFAULT,
                    DEFAULT, DEFAULT, DEFAULT, DEFAULT, DEFAULT, DEFAULT)
            ON CONFLICT DO NOTHING
            RETURNING queue_id, consumer_group_id, bucket, visible_at, id
            """;

    /** Unlike {@link #DELETE}, it keeps the entries in {@code moved_delivery}, which belong to the real deliveries. */
    private static final String DELETE_PLACEHOLDERS = MessageSql.expand("""
            DELETE FROM delivery
            USING unnest(:queueIds::int8[], :consumerGroupId::int4[], :bucket::int4[], :visibleAt::int8[], :id::int8[])
                  AS key(queue_id, consumer_group_id, bucket, visible_at, id)
            WHERE ${deliveryIsAt(key)}
            """);

    /** Finds deliveries at the positions that {@link #RECORD_MOVED} has stored, or else at the given ones. */
    private static final String LOCATE = MessageSql.expand("""
            SELECT found.queue_id, found.consumer_group_id, found.bucket, found.visible_at, found.id, found.receive_count
            FROM ${locatedDeliveries}
            """);

    /** Locks the deliveries at the given positions, and waits for them if necessary. */
    private static final String LOCK = MessageSql.expand("""
            SELECT found.*
            FROM unnest(:queueIds::int8[], :consumerGroupId::int4[], :bucket::int4[], :visibleAt::int8[], :id::int8[])
                 AS key(queue_id, consumer_group_id, bucket, visible_at, id)
            CROSS JOIN LATERAL (
              SELECT queue_id, consumer_group_id, bucket, visible_at, id, receive_count, change_id, unconfirmed
              FROM delivery WHERE ${deliveryIsAt(key)}
              LIMIT 1 FOR UPDATE) AS found
            """);

    /**
     * Locks a consumer group against a purge, without waiting. {@code SKIP LOCKED} alone cannot tell a locked row from
     * a missing one, so the row is also looked up without a lock.
     */
    private static final String TRY_LOCK_TARGET = MessageSql.expand("""
            ${holdShard}
            SELECT EXISTS (SELECT 1 FROM active_consumer_group
                           WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                           FOR KEY SHARE SKIP LOCKED) AS locked,
                   EXISTS (SELECT 1 FROM active_consumer_group
                           WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId) AS present
            """);

    /**
     * Moves locked deliveries to a dead-letter target, without passing their content through the server. They keep
     * their receive count. {@code previous_receives} records it too, so that the target's own limit counts from zero.
     * They keep their attempts too, behind an entry for this move.
     */
    private static final String DEAD_LETTER = MessageSql.expand("""
            WITH removed AS (
              DELETE FROM delivery
              USING unnest(:queueIds::int8[], :consumerGroupId::int4[], :bucket::int4[], :visibleAt::int8[],
                           :id::int8[]) AS key(queue_id, consumer_group_id, bucket, visible_at, id)
              WHERE ${deliveryIsAt(key)}
              RETURNING delivery.*)
            INSERT INTO delivery (queue_id, consumer_group_id, bucket, visible_at, id, sent_at, receive_count,
                                  previous_receives, first_received_at, source, channel, message_group_hash,
                                  attributes, body, change_id, unconfirmed, attempts)
            SELECT :targetQueueId, :targetConsumerGroupId, removed.bucket, :now, removed.id, removed.sent_at,
                   removed.receive_count, removed.receive_count, removed.first_received_at, :source, removed.channel,
                   removed.message_group_hash, removed.attributes, removed.body, NULL::int8, NULL::bool,
                   :move::bytea || coalesce(removed.attempts, '')
            FROM removed
            """);

    private static final int MAX_PURGED_PER_STEP = 1_000;

    /**
     * Deletes some deliveries of the given channels from the given consumer groups. Channels can share a bucket, so
     * names count too. It misses a delivery that a consumer moves meanwhile, so it also says how many it has found.
     */
    private static final String PURGE_CHANNEL = MessageSql.expand("""
            WITH found AS MATERIALIZED (
              SELECT next.row_id
              FROM unnest(:consumerGroupId::int4[]) AS consumer_group(id),
                   unnest(:bucket::int4[], :channel::text[]) AS wanted(bucket, name),
                   LATERAL (SELECT ctid AS row_id FROM delivery
                            WHERE ${inPartition(queue_id)} AND consumer_group_id = consumer_group.id
                              AND bucket = wanted.bucket AND channel = wanted.name AND id <= :newestId
                            LIMIT :limit) AS next
              LIMIT :limit),
            purged AS (
              DELETE FROM delivery WHERE ${inPartition(queue_id)} AND ctid = ANY (ARRAY(TABLE found))
              RETURNING consumer_group_id, id)
            SELECT (SELECT count(*) FROM found) AS found,
                   ARRAY(SELECT consumer_group_id FROM purged ORDER BY consumer_group_id, id) AS consumer_group_ids,
                   ARRAY(SELECT id FROM purged ORDER BY consumer_group_id, id) AS ids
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

    /** The content of a message that went to several consumer groups, which is stored once. */
    record Payload(long queueId, long id, byte @Nullable [] attributes, byte[] body) {}

    /**
     * A visible delivery that this transaction has locked.
     *
     * @param receives how often it was received from its current queue
     * @param bytes the size of its body and attributes
     * @param messageGroupHash see {@link NewDelivery}
     * @param receiveCount includes the receives from the queue that it was dead-lettered from
     */
    record LockedDelivery(
            DeliveryKey key,
            long sentAt,
            int receives,
            long bytes,
            long messageGroupHash,
            int receiveCount,
            Attempts attempts) {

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
                    Attempts.stored(row.getBytes("attempts")));
        }

        boolean hasMessageGroup() {
            return messageGroupHash != NewDelivery.NO_MESSAGE_GROUP;
        }
    }

    private final JdbcClient jdbc;
    private final Distribution distribution;
    private final ArchivePolicy archive;
    private final long maxMessageBytes;

    DeliveryRepository(JdbcClient jdbc, Distribution distribution, ArchivePolicy archive, MemoryBudget memory) {
        this.jdbc = jdbc;
        this.distribution = distribution;
        this.archive = archive;
        this.maxMessageBytes = memory.maxMessageBytes();
    }

    /**
     * Inserts deliveries. The caller must have locked their consumer groups, or must check afterwards that their queues
     * have not changed.
     */
    public void insert(List<NewDelivery> deliveries) {
        for (QueuePartition<NewDelivery> part : distribution.split(deliveries, NewDelivery::queueId)) {
            List<NewDelivery> rows = part.rows();
            part.insert(jdbc, INSERT, longs(rows, NewDelivery::queueId))
                    .param("consumerGroupId", ints(rows, NewDelivery::consumerGroupId))
                    .param("bucket", ints(rows, NewDelivery::bucket))
                    .param("visibleAt", longs(rows, NewDelivery::visibleAt))
                    .param("id", longs(rows, NewDelivery::id))
                    .param("sentAt", longs(rows, NewDelivery::sentAt))
                    .param("channel", texts(rows, NewDelivery::channel))
                    .param("messageGroupHash", longs(rows, NewDelivery::messageGroupHash))
                    .param("attributes", bytes(rows, NewDelivery::attributes))
                    .param("body", bytes(rows, NewDelivery::body))
                    .param("sources", texts(rows, NewDelivery::source))
                    .param("attempts", bytes(rows, row -> row.attempts().packed()))
                    .update();
        }
    }

    void insertPayloads(List<Payload> payloads) {
        for (QueuePartition<Payload> part : distribution.split(payloads, Payload::queueId)) {
            List<Payload> rows = part.rows();
            part.insert(jdbc, INSERT_PAYLOADS, longs(rows, Payload::queueId))
                    .param("id", longs(rows, Payload::id))
                    .param("attributes", bytes(rows, Payload::attributes))
                    .param("body", bytes(rows, Payload::body))
                    .update();
        }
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
                        // A dead letter has a recorded address, even if MNS has made it a new message.
                        if (row.receiveCount() > 1 || row.source() != null) {
                            receivedAgain.add(key);
                        }
                    });
        }
        recordMoved(receivedAgain);
        return claimed;
    }

    /** Stores where deliveries are now, so that the receipts of earlier receives still find them. */
    public void recordMoved(Collection<DeliveryKey> keys) {
        for (QueuePartition<DeliveryKey> part : distribution.split(keys, DeliveryKey::queueId)) {
            withKeys(part.insert(jdbc, RECORD_MOVED, longs(part.rows(), DeliveryKey::queueId)), part.rows())
                    .update();
        }
    }

    /** Deletes the deliveries with the given keys and returns those that were found. */
    public Set<DeliveryId> delete(Collection<DeliveryKey> keys) {
        return delete(keys, Archiving.NONE);
    }

    /** Deletes the expired deliveries that a claim has locked. */
    void expire(ClaimRequest request, List<DeliveryKey> keys, long now) {
        if (!keys.isEmpty()) {
            delete(keys, archive.archiving(ArchiveOutcome.EXPIRED, request.queue(), request.consumerGroup(), now));
        }
    }

    Set<DeliveryId> delete(Collection<DeliveryKey> keys, Archiving archiving) {
        Set<DeliveryId> deleted = new HashSet<>();
        for (QueuePartition<DeliveryKey> part : distribution.split(keys, DeliveryKey::queueId)) {
            deleted.addAll(archiving
                    .in(part)
                    .delete(
                            DELETE,
                            ARCHIVE,
                            sql -> withKeys(sql, part).param("receives", ints(part.rows(), DeliveryKey::receiveCount)),
                            (row, _) -> new DeliveryId(
                                    row.getLong("queue_id"), row.getInt("consumer_group_id"), row.getLong("id"))));
        }
        return deleted;
    }

    /** Sets new times until which the deliveries with the given keys are hidden, and returns those that were found. */
    Set<DeliveryId> hide(Collection<DeliveryKey> keys, Function<DeliveryKey, Settlement> change) {
        List<DeliveryKey> hidden = new ArrayList<>();
        for (QueuePartition<DeliveryKey> part : distribution.split(keys, DeliveryKey::queueId)) {
            hidden.addAll(withKeys(HIDE, part)
                    .param("receives", ints(part.rows(), DeliveryKey::receiveCount))
                    .param(
                            "hiddenUntil",
                            longs(part.rows(), key -> change.apply(key).hiddenUntil()))
                    .param(
                            "takesBack",
                            booleans(part.rows(), key -> change.apply(key).takesBackReceive()))
                    .param(
                            "attempt",
                            ints(part.rows(), key -> change.apply(key).receipt().receiveCount()))
                    .param(
                            "attemptChange",
                            bytes(part.rows(), change.andThen(each -> each.attemptChange(each.hiddenUntil()))))
                    .param("changeId", RowVersion.newChangeId())
                    .query(DeliveryKey::read)
                    .list());
        }
        recordMoved(hidden);
        return hidden.stream().map(DeliveryKey::deliveryId).collect(toSet());
    }

    /** Finds the current keys and receive counts of deliveries, which may have moved since their receipts. */
    Map<DeliveryId, DeliveryKey> locate(List<DeliveryKey> inReceipts) {
        Map<DeliveryId, DeliveryKey> keys = new HashMap<>();
        for (QueuePartition<DeliveryKey> part : distribution.split(inReceipts, DeliveryKey::queueId)) {
            withKeys(LOCATE, part).query(row -> {
                DeliveryKey key = DeliveryKey.read(row, 0).withReceiveCount(row.getInt("receive_count"));
                keys.put(key.deliveryId(), key);
            });
        }
        return keys;
    }

    /** Returns the change IDs of the rows that are still unconfirmed. */
    Set<Long> confirm(List<Confirmation> all) {
        Set<Long> skipped = new HashSet<>();
        for (QueuePartition<Confirmation> part :
                distribution.split(all, each -> each.receipt().queueId())) {
            List<DeliveryKey> keys = part.rows().stream()
                    .map(each -> DeliveryKey.of(each.receipt()))
                    .toList();
            int confirmed = withKeys(part.sql(jdbc, CONFIRM), keys)
                    .param("changeId", longs(part.rows(), Confirmation::changeId))
                    .update();
            if (confirmed < keys.size()) {
                skipped.addAll(withKeys(part.sql(jdbc, FIND_UNCONFIRMED), keys)
                        .query((row, _) -> row.getLong("change_id"))
                        .list());
            }
        }
        return skipped;
    }

    /** Waits until the transactions have ended that are moving a delivery to or from one of the given positions. */
    void awaitWriters(Collection<DeliveryKey> keys) {
        List<DeliveryKey> sorted = keys.stream().sorted(DeliveryKey.ORDER).toList();
        List<DeliveryKey> vacant = new ArrayList<>();
        for (QueuePartition<DeliveryKey> part : distribution.split(sorted, DeliveryKey::queueId)) {
            StatementSpec insert = part.insert(jdbc, INSERT_PLACEHOLDERS, longs(part.rows(), DeliveryKey::queueId));
            vacant.addAll(withKeys(insert, part.rows()).query(DeliveryKey::read).list());
        }
        for (QueuePartition<DeliveryKey> part : distribution.split(vacant, DeliveryKey::queueId)) {
            withKeys(DELETE_PLACEHOLDERS, part).update();
        }
    }

    /** Reads the state of deliveries that this transaction has locked. */
    public Collection<RowVersion> versions(List<DeliveryKey> keys) {
        return lock(keys).values();
    }

    /** Locks the deliveries with the given keys, whatever their receive count, and returns those that were found. */
    Map<DeliveryId, RowVersion> lock(Collection<DeliveryKey> keys) {
        Map<DeliveryId, RowVersion> rows = new HashMap<>();
        List<DeliveryKey> sorted = keys.stream().sorted(DeliveryKey.ORDER).toList();
        for (QueuePartition<DeliveryKey> part : distribution.split(sorted, DeliveryKey::queueId)) {
            withKeys(LOCK, part).query(row -> {
                rows.put(DeliveryKey.read(row, 0).deliveryId(), RowVersion.read(row));
            });
        }
        return rows;
    }

    /** Locks a dead-letter target against a purge, which would lose the messages that this transaction moves there. */
    public LockResult tryLock(DeadLetterTarget target) {
        return jdbc.sql(TRY_LOCK_TARGET)
                .param("queueId", target.queue().id())
                .param("consumerGroupId", target.consumerGroupId())
                .query(LockResult::read)
                .single();
    }

    /** Moves locked deliveries to a locked dead-letter target, where they are visible at once. */
    public void deadLetter(List<DeliveryKey> keys, DeadLetterTarget target, long now) {
        for (QueuePartition<DeliveryKey> part : distribution.split(keys, DeliveryKey::queueId)) {
            withKeys(DEAD_LETTER, part)
                    .param("targetQueueId", target.queue().id())
                    .param("targetConsumerGroupId", target.consumerGroupId())
                    .param("source", target.source(), Types.VARCHAR)
                    .param("move", Attempts.NONE.deadLettered(now).packed())
                    .param("now", now)
                    .update();
        }
    }

    /** Deletes some deliveries of the given channels from the given consumer groups. */
    public PurgeStep purgeSome(Queue queue, List<ConsumerGroup> consumerGroups, List<Channel> channels, long newestId) {
        List<Channel> distinct = channels.stream().distinct().toList();
        return QueuePartition.of(queue.id(), List.of())
                .sql(jdbc, PURGE_CHANNEL)
                .param("consumerGroupId", ints(consumerGroups, ConsumerGroup::id))
                .param("bucket", ints(distinct, Channel::bucket))
                .param("channel", texts(distinct, Channel::name))
                .param("newestId", newestId)
                .param("limit", MAX_PURGED_PER_STEP)
                .query((row, _) -> {
                    Integer[] groups =
                            (Integer[]) row.getArray("consumer_group_ids").getArray();
                    Long[] ids = (Long[]) row.getArray("ids").getArray();
                    Map<Integer, List<Long>> byGroup = new HashMap<>();
                    for (int i = 0; i < ids.length; i++) {
                        byGroup.computeIfAbsent(groups[i], _ -> new ArrayList<>())
                                .add(ids[i]);
                    }
                    int found = row.getInt("found");
                    return new PurgeStep(byGroup, found == ids.length && found < MAX_PURGED_PER_STEP);
                })
                .single();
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

    private StatementSpec withKeys(String sql, QueuePartition<DeliveryKey> part) {
        return withKeys(part.sql(jdbc, sql), part.rows());
    }

    private static StatementSpec withKeys(StatementSpec statement, List<DeliveryKey> keys) {
        return statement
                .param("queueIds", longs(keys, DeliveryKey::queueId))
                .param("consumerGroupId", ints(keys, DeliveryKey::consumerGroupId))
                .param("bucket", ints(keys, DeliveryKey::bucket))
                .param("visibleAt", longs(keys, DeliveryKey::visibleAt))
                .param("id", longs(keys, DeliveryKey::id));
    }
}
