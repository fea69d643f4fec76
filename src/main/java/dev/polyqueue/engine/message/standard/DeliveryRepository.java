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
import dev.polyqueue.engine.message.archive.ArchiveSql;
import dev.polyqueue.engine.message.archive.Archiving;
import dev.polyqueue.engine.message.deadletter.DeadLetterTarget;
import dev.polyqueue.engine.message.deadletter.LockResult;
import dev.polyqueue.engine.message.store.Confirmation;
import dev.polyqueue.engine.message.store.MessageSql;
import dev.polyqueue.engine.message.store.PurgeStep;
import dev.polyqueue.engine.message.store.RowVersion;
import dev.polyqueue.engine.message.store.Settlement;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Repository;

/**
 * The statements that send, settle and move the messages of standard queues. {@link ClaimRepository} claims them. Most
 * take one array for each column, so that one execution serves all requests of a batch, for any number of queues.
 * {@link MessageSql} explains the placeholders.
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
              AND ${mayChangeVisibility(key)}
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

    /** The content of a message that went to several consumer groups, which is stored once. */
    record Payload(long queueId, long id, byte @Nullable [] attributes, byte[] body) {}

    private final JdbcClient jdbc;
    private final Distribution distribution;

    DeliveryRepository(JdbcClient jdbc, Distribution distribution) {
        this.jdbc = jdbc;
        this.distribution = distribution;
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

    private StatementSpec withKeys(String sql, QueuePartition<DeliveryKey> part) {
        return withKeys(part.sql(jdbc, sql), part.rows());
    }

    static StatementSpec withKeys(StatementSpec statement, List<DeliveryKey> keys) {
        return statement
                .param("queueIds", longs(keys, DeliveryKey::queueId))
                .param("consumerGroupId", ints(keys, DeliveryKey::consumerGroupId))
                .param("bucket", ints(keys, DeliveryKey::bucket))
                .param("visibleAt", longs(keys, DeliveryKey::visibleAt))
                .param("id", longs(keys, DeliveryKey::id));
    }
}
