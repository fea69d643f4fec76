package dev.polyqueue.engine.message.standard;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.HashSet;
import java.util.ArrayList;
import dev.polyqueue.engine.queue.ActiveConsumerGroupRepository;
import dev.polyqueue.engine.database.Part;
import dev.polyqueue.engine.database.Distribution;
import static dev.polyqueue.engine.database.SqlArrays.bytes;
import static dev.polyqueue.engine.database.SqlArrays.ints;
import static dev.polyqueue.engine.database.SqlArrays.longs;
import static dev.polyqueue.engine.database.SqlArrays.texts;

import dev.polyqueue.engine.EngineException.QueueChanged;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.ClaimRequest;
import dev.polyqueue.engine.message.DeadLetterTarget;
import dev.polyqueue.engine.message.LockResult;
import dev.polyqueue.engine.message.Watermarks.Scan;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueSettings.Bucketing;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Repository;

/** The statements that change deliveries. Most take arrays, and so serve all requests of a batch, for any number of queues. */
@Repository
public class DeliveryRepository {

    private static final String INSERT = """
            INSERT INTO delivery (queue_id, consumer_group_id, bucket, visible_at, id, sent_at, channel, message_group_hash, attributes, body)
            SELECT queue_id, consumer_group_id, bucket, visible_at, id, sent_at, channel, nullif(message_group_hash, 0), attributes, body
            FROM unnest(:queueIds::int8[], :consumerGroupId::int4[], :bucket::int4[], :visibleAt::int8[], :id::int8[], :sentAt::int8[],
                        :channel::text[], :messageGroupHash::int8[], :attributes::bytea[], :body::bytea[])
                 AS sent(queue_id, consumer_group_id, bucket, visible_at, id, sent_at, channel, message_group_hash, attributes, body)
            """;

    private static final String INSERT_PAYLOADS = """
            INSERT INTO payload (queue_id, id, attributes, body)
            SELECT * FROM unnest(:queueIds::int8[], :id::int8[], :attributes::bytea[], :body::bytea[])
            """;

    // Reads the buckets in the given order until it has enough rows. PostgreSQL knows the size of a body without
    // reading it. If the consumer group is not active, it was purged or removed, perhaps by another server.
    private static final String LOCK_VISIBLE = """
            SELECT visible.*
            FROM unnest(:bucket::int4[], :startVisibleAt::int8[], :startId::int8[]) AS start(bucket, visible_at, id)
            CROSS JOIN LATERAL (
              SELECT bucket, visible_at, id, sent_at, receive_count - previous_receives AS receives,
                     coalesce(octet_length(body) + coalesce(octet_length(attributes), 0),
                              (SELECT octet_length(payload.body) + coalesce(octet_length(payload.attributes), 0)
                               FROM payload WHERE payload.queue_id = :queueId AND payload.id = delivery.id)) AS bytes,
                     message_group_hash
              FROM delivery
              WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND bucket = start.bucket
                AND (visible_at, id) >= (start.visible_at, start.id) AND visible_at <= :now AND (:anyChannel OR channel = :channel)
              ORDER BY visible_at, id LIMIT :limit FOR UPDATE SKIP LOCKED) AS visible
            WHERE EXISTS (SELECT 1 FROM active_consumer_group WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId)
            LIMIT :limit
            """;

    // Unless the buckets have a meaning, received messages move to one of their own.
    private static final String CLAIM = """
            WITH claimed AS (
              UPDATE delivery
              SET bucket = CASE WHEN NOT :receivedApart THEN delivery.bucket WHEN message_group_hash IS NULL THEN -1 ELSE -3 END,
                  visible_at = :hiddenUntil, receive_count = receive_count + 1, first_received_at = coalesce(first_received_at, :now)
              FROM unnest(:consumerGroupId::int4[], :bucket::int4[], :visibleAt::int8[], :id::int8[]) AS key(consumer_group_id, bucket, visible_at, id)
              WHERE (:anyQueue OR delivery.queue_id = :queueId) AND delivery.consumer_group_id = key.consumer_group_id
                AND delivery.bucket = key.bucket AND delivery.visible_at = key.visible_at AND delivery.id = key.id
              RETURNING delivery.*)
            SELECT bucket, visible_at, id, receive_count, first_received_at, sent_at, source, channel,
                   coalesce(claimed.attributes, shared.attributes), coalesce(claimed.body, shared.body)
            FROM claimed LEFT JOIN LATERAL (
              SELECT attributes, body FROM payload
              WHERE claimed.body IS NULL AND payload.queue_id = :queueId AND payload.id = claimed.id LIMIT 1) AS shared ON true
            """;

    private static final String RECORD_MOVED = """
            INSERT INTO moved_delivery (queue_id, consumer_group_id, bucket, visible_at, id)
            SELECT * FROM unnest(:queueIds::int8[], :consumerGroupId::int4[], :bucket::int4[], :visibleAt::int8[], :id::int8[])
            ON CONFLICT (consumer_group_id, id, queue_id) DO UPDATE SET bucket = EXCLUDED.bucket, visible_at = EXCLUDED.visible_at
            """;

    private static final String DELETE = """
            WITH deleted AS (
              DELETE FROM delivery
              USING unnest(:consumerGroupId::int4[], :bucket::int4[], :visibleAt::int8[], :id::int8[], :receives::int4[])
                    AS key(consumer_group_id, bucket, visible_at, id, receives)
              WHERE (:anyQueue OR delivery.queue_id = :queueId) AND delivery.consumer_group_id = key.consumer_group_id
                AND delivery.bucket = key.bucket AND delivery.visible_at = key.visible_at AND delivery.id = key.id
                AND (key.receives < 0 OR delivery.receive_count = key.receives)
              RETURNING delivery.queue_id, delivery.consumer_group_id, delivery.id),
            forgotten AS (
              DELETE FROM moved_delivery USING deleted
              WHERE (:anyQueue OR moved_delivery.queue_id = :queueId)
                AND moved_delivery.consumer_group_id = deleted.consumer_group_id AND moved_delivery.id = deleted.id)
            SELECT queue_id, consumer_group_id, id FROM deleted
            """;

    private static final String HIDE = """
            UPDATE delivery SET visible_at = key.hidden_until
            FROM unnest(:consumerGroupId::int4[], :bucket::int4[], :visibleAt::int8[], :id::int8[], :receives::int4[],
                        :hiddenUntil::int8[]) AS key(consumer_group_id, bucket, visible_at, id, receives, hidden_until)
            WHERE (:anyQueue OR delivery.queue_id = :queueId) AND delivery.consumer_group_id = key.consumer_group_id
              AND delivery.bucket = key.bucket AND delivery.visible_at = key.visible_at AND delivery.id = key.id
              AND (key.receives < 0 OR delivery.receive_count = key.receives)
            RETURNING delivery.queue_id, delivery.consumer_group_id, delivery.bucket, delivery.visible_at, delivery.id
            """;

    private static final String FIND_MOVED = """
            SELECT moved.queue_id, moved.consumer_group_id, moved.bucket, moved.visible_at, moved.id
            FROM unnest(:consumerGroupId::int4[], :id::int8[]) AS wanted(consumer_group_id, id)
            JOIN moved_delivery AS moved ON moved.consumer_group_id = wanted.consumer_group_id AND moved.id = wanted.id
            WHERE :anyQueue OR moved.queue_id = :queueId
            """;

    private static final String TRY_LOCK_TARGET = """
            SELECT EXISTS (SELECT 1 FROM active_consumer_group WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                           FOR KEY SHARE SKIP LOCKED),
                   EXISTS (SELECT 1 FROM active_consumer_group WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId)
            """;

    private static final String DEAD_LETTER = """
            WITH removed AS (
              DELETE FROM delivery
              USING unnest(:consumerGroupId::int4[], :bucket::int4[], :visibleAt::int8[], :id::int8[]) AS key(consumer_group_id, bucket, visible_at, id)
              WHERE (:anyQueue OR delivery.queue_id = :queueId) AND delivery.consumer_group_id = key.consumer_group_id
                AND delivery.bucket = key.bucket AND delivery.visible_at = key.visible_at AND delivery.id = key.id
              RETURNING delivery.*)
            INSERT INTO delivery (queue_id, consumer_group_id, bucket, visible_at, id, sent_at, receive_count, previous_receives,
                                  first_received_at, source, channel, message_group_hash, attributes, body)
            SELECT :targetQueueId, :targetConsumerGroupId, removed.bucket, :now, removed.id, removed.sent_at, removed.receive_count,
                   removed.receive_count, removed.first_received_at, :source, removed.channel, removed.message_group_hash,
                   removed.attributes, removed.body
            FROM removed
            """;

    // Locks the row of the dead-letter group, because messages moved there during a purge would be lost.
    private static final String MOVE_EXHAUSTED = """
            WITH removed AS (
              DELETE FROM delivery
              USING (SELECT ctid AS row_id FROM delivery
                     WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND visible_at <= :now
                       AND receive_count >= :maxReceiveCount
                       AND EXISTS (SELECT 1 FROM active_consumer_group
                                   WHERE queue_id = :queueId AND consumer_group_id = :targetConsumerGroupId FOR KEY SHARE)
                     LIMIT :limit FOR UPDATE SKIP LOCKED) AS exhausted
              WHERE (:anyQueue OR delivery.queue_id = :queueId) AND delivery.ctid = exhausted.row_id
              RETURNING delivery.*)
            INSERT INTO delivery (queue_id, consumer_group_id, bucket, visible_at, id, sent_at, receive_count, first_received_at,
                                  channel, attributes, body)
            SELECT queue_id, :targetConsumerGroupId, bucket, visible_at, id, sent_at, receive_count, first_received_at,
                   channel, attributes, body
            FROM removed
            RETURNING id
            """;

    private static final String PURGE_CHANNEL = """
            DELETE FROM delivery
            USING unnest(:consumerGroupId::int4[]) AS consumer_group(consumer_group_id),
                  unnest(:bucket::int4[], :channel::text[]) AS channel(bucket, name)
            WHERE (:anyQueue OR delivery.queue_id = :queueId) AND delivery.consumer_group_id = consumer_group.consumer_group_id
              AND delivery.bucket = channel.bucket AND delivery.channel = channel.name
            """;

    // Steps through the index from the first entry of one bucket to that of the next, however many deliveries each has.
    private static final String VISIBLE_BUCKETS = """
            SELECT used.bucket FROM (
              WITH RECURSIVE walk AS (
                (SELECT bucket FROM delivery WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId ORDER BY bucket LIMIT 1)
                UNION ALL
                SELECT (SELECT bucket FROM delivery
                        WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND bucket > walk.bucket
                        ORDER BY bucket LIMIT 1)
                FROM walk WHERE walk.bucket IS NOT NULL)
              SELECT bucket FROM walk WHERE bucket IS NOT NULL) AS used(bucket)
            WHERE EXISTS (
              SELECT 1 FROM delivery
              WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND bucket = used.bucket AND visible_at <= :now)
            """;

    /** A message that went to two or more consumer groups, and is stored once. */
    record Payload(long queueId, long id, byte @Nullable [] attributes, byte[] body) {}

    /**
     * A visible delivery that this transaction has locked.
     *
     * @param receives how often it was received from the queue that it is in
     * @param bytes the size of its body and attributes
     * @param messageGroupHash as in {@link NewDelivery}
     */
    record Locked(DeliveryKey key, long sentAt, int receives, long bytes, long messageGroupHash) {

        static Locked read(ClaimRequest request, ResultSet row) throws SQLException {
            DeliveryKey key = keyIn(request, row.getInt(1), row.getLong(2), row.getLong(3));
            return new Locked(key, row.getLong(4), row.getInt(5), row.getLong(6), row.getLong(7));
        }

        boolean hasMessageGroup() {
            return messageGroupHash != NewDelivery.NO_MESSAGE_GROUP;
        }
    }

    private final JdbcClient jdbc;
    private final Distribution distribution;
    private final ActiveConsumerGroupRepository active;

    DeliveryRepository(JdbcClient jdbc, Distribution distribution, ActiveConsumerGroupRepository active) {
        this.jdbc = jdbc;
        this.distribution = distribution;
        this.active = active;
    }

    /** @throws QueueChanged if one of the queues is outdated; the transaction must then roll back */
    public void insert(Collection<Queue> queues, List<NewDelivery> rows) {
        active.requireCurrent(queues);
        jdbc.sql(INSERT)
                .param("queueIds", longs(rows, NewDelivery::queueId))
                .param("consumerGroupId", ints(rows, NewDelivery::consumerGroupId))
                .param("bucket", ints(rows, NewDelivery::bucket))
                .param("visibleAt", longs(rows, NewDelivery::visibleAt))
                .param("id", longs(rows, NewDelivery::id))
                .param("sentAt", longs(rows, NewDelivery::sentAt))
                .param("channel", texts(rows, NewDelivery::channel))
                .param("messageGroupHash", longs(rows, NewDelivery::messageGroupHash))
                .param("attributes", bytes(rows, NewDelivery::attributes))
                .param("body", bytes(rows, NewDelivery::body))
                .update();
    }

    void insertPayloads(List<Payload> rows) {
        jdbc.sql(INSERT_PAYLOADS)
                .param("queueIds", longs(rows, Payload::queueId))
                .param("id", longs(rows, Payload::id))
                .param("attributes", bytes(rows, Payload::attributes))
                .param("body", bytes(rows, Payload::body))
                .update();
    }

    /** Locks visible deliveries that nobody else has locked: the first bucket first, each in the order in which they became visible. */
    List<Locked> lockVisible(ClaimRequest request, List<Scan> scans, long now, int limit) {
        Channel channel = request.channel();
        return jdbc.sql(LOCK_VISIBLE)
                .param("queueId", request.queue().id())
                .param("consumerGroupId", request.consumerGroup().id())
                .param("bucket", ints(scans, Scan::bucket))
                .param("startVisibleAt", longs(scans, Scan::startVisibleAt))
                .param("startId", longs(scans, Scan::startId))
                .param("anyChannel", channel == null)
                .param("channel", channel == null ? "" : channel.name())
                .param("now", now)
                .param("limit", limit)
                .query((row, n) -> Locked.read(request, row))
                .list();
    }

    /** Hides locked deliveries for the visibility timeout and counts the receive. Returns them in any order. */
    List<DeliveryRow> claim(ClaimRequest request, List<DeliveryKey> keys, long now) {
        List<DeliveryRow> rows = withKeys(CLAIM, keys)
                .flatMap(statement -> statement
                        .param("receivedApart", request.queue().settings().bucketing() == Bucketing.NONE)
                        .param("hiddenUntil", now + request.visibilityTimeoutMillis())
                        .param("now", now)
                        .query(DeliveryRow::read)
                        .list()
                        .stream())
                .toList();
        recordMoved(rows.stream()
                .filter(row -> row.receiveCount() > 1)
                .map(row -> keyIn(request, row.bucket(), row.visibleAt(), row.id()))
                .toList());
        return rows;
    }

    /** Stores where deliveries are now, so that the receipts of earlier receives still find them. */
    public void recordMoved(Collection<DeliveryKey> keys) {
        for (Part<DeliveryKey> part : distribution.split(keys, DeliveryKey::queueId)) {
            withKeys(RECORD_MOVED, part)
                    .param("queueIds", longs(part.rows(), DeliveryKey::queueId))
                    .update();
        }
    }

    /** Deletes the deliveries with the given keys and returns those that were found. */
    public Set<DeliveryId> delete(Collection<DeliveryKey> keys) {
        Set<DeliveryId> deleted = new HashSet<>();
        for (Part<DeliveryKey> part : distribution.split(keys, DeliveryKey::queueId)) {
            deleted.addAll(withKeys(DELETE, part)
                    .param("receives", ints(part.rows(), DeliveryKey::receiveCount))
                    .query((row, n) -> new DeliveryId(row.getLong(1), row.getInt(2), row.getLong(3)))
                    .list());
        }
        return deleted;
    }

    /** Sets new times until which the deliveries with the given keys are hidden, and returns those that were found. */
    Set<DeliveryId> hide(Collection<DeliveryKey> keys, ToLongFunction<DeliveryKey> hiddenUntil) {
        List<DeliveryKey> hidden = new ArrayList<>();
        for (Part<DeliveryKey> part : distribution.split(keys, DeliveryKey::queueId)) {
            hidden.addAll(withKeys(HIDE, part)
                    .param("receives", ints(part.rows(), DeliveryKey::receiveCount))
                    .param("hiddenUntil", longs(part.rows(), hiddenUntil))
                    .query(DeliveryKey::read)
                    .list());
        }
        recordMoved(hidden);
        return hidden.stream().map(DeliveryKey::deliveryId).collect(Collectors.toSet());
    }

    /** Finds the current keys of deliveries that are no longer where their receipts say. */
    List<DeliveryKey> findMoved(Collection<DeliveryId> ids) {
        List<DeliveryKey> keys = new ArrayList<>();
        for (Part<DeliveryId> part : distribution.split(ids, DeliveryId::queueId)) {
            keys.addAll(part.sql(jdbc, FIND_MOVED)
                    .param("consumerGroupId", ints(part.rows(), DeliveryId::consumerGroupId))
                    .param("id", longs(part.rows(), DeliveryId::id))
                    .query(DeliveryKey::read)
                    .list());
        }
        return keys;
    }

    /** Keeps a dead-letter target from being purged until the end of the transaction, because messages moved there would be lost. */
    public LockResult tryLock(DeadLetterTarget target) {
        return jdbc.sql(TRY_LOCK_TARGET)
                .param("queueId", target.queue().id())
                .param("consumerGroupId", target.consumerGroupId())
                .query(LockResult::read)
                .single();
    }

    /** Moves locked deliveries to a locked dead-letter target, where they are visible at once. */
    void deadLetter(List<DeliveryKey> keys, DeadLetterTarget target, long now) {
        withKeys(DEAD_LETTER, keys).forEach(statement -> statement
                .param("targetQueueId", target.queue().id())
                .param("targetConsumerGroupId", target.consumerGroupId())
                .param("source", target.source(), Types.VARCHAR)
                .param("now", now)
                .update());
    }

    /**
     * Moves visible deliveries that were received at least the given number of times to the dead-letter group of their consumer group,
     * and returns their IDs. May read all visible deliveries.
     */
    public List<Long> moveExhausted(
            Queue queue, int consumerGroupId, int deadLetterGroupId, int maxReceiveCount, long now, int limit) {
        return jdbc.sql(MOVE_EXHAUSTED)
                .param("queueId", queue.id())
                .param("anyQueue", false)
                .param("targetConsumerGroupId", deadLetterGroupId)
                .param("consumerGroupId", consumerGroupId)
                .param("now", now)
                .param("maxReceiveCount", maxReceiveCount)
                .param("limit", limit)
                .query((row, n) -> row.getLong(1))
                .list();
    }

    /** Deletes the deliveries of the given channels from the given consumer groups; returns how many. */
    public int purge(Queue queue, List<ConsumerGroup> consumerGroups, List<Channel> channels) {
        return jdbc.sql(PURGE_CHANNEL)
                .param("queueId", queue.id())
                .param("anyQueue", false)
                .param("consumerGroupId", ints(consumerGroups, ConsumerGroup::id))
                .param("bucket", ints(channels, Channel::bucket))
                .param("channel", texts(channels, Channel::name))
                .update();
    }

    /** The buckets of a consumer group that have a visible delivery. */
    List<Integer> visibleBuckets(ClaimRequest request, long now) {
        return jdbc.sql(VISIBLE_BUCKETS)
                .param("queueId", request.queue().id())
                .param("consumerGroupId", request.consumerGroup().id())
                .param("now", now)
                .query((row, n) -> row.getInt(1))
                .list();
    }

    private Stream<StatementSpec> withKeys(String sql, Collection<DeliveryKey> keys) {
        return distribution.split(keys, DeliveryKey::queueId).stream().map(part -> withKeys(sql, part));
    }

    private StatementSpec withKeys(String sql, Part<DeliveryKey> part) {
        List<DeliveryKey> keys = part.rows();
        return part.sql(jdbc, sql)
                .param("consumerGroupId", ints(keys, DeliveryKey::consumerGroupId))
                .param("bucket", ints(keys, DeliveryKey::bucket))
                .param("visibleAt", longs(keys, DeliveryKey::visibleAt))
                .param("id", longs(keys, DeliveryKey::id));
    }

    private static DeliveryKey keyIn(ClaimRequest request, int bucket, long visibleAt, long id) {
        return new DeliveryKey(
                request.queue().id(), request.consumerGroup().id(), bucket, visibleAt, id, DeliveryKey.ANY_COUNT);
    }
}
