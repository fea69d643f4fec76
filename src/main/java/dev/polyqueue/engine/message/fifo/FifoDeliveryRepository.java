package dev.polyqueue.engine.message.fifo;

import static dev.polyqueue.engine.database.SqlArrays.bytes;
import static dev.polyqueue.engine.database.SqlArrays.ints;
import static dev.polyqueue.engine.database.SqlArrays.longs;
import static dev.polyqueue.engine.database.SqlArrays.texts;

import dev.polyqueue.engine.database.Distribution;
import dev.polyqueue.engine.database.Part;
import dev.polyqueue.engine.message.ClaimRequest;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Settlement;
import dev.polyqueue.engine.message.fifo.MessageGroupRepository.Ready;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Repository;

/**
 * The statements that change the messages of FIFO queues, for several queues at once. Their message groups must be locked before, and
 * except after {@link #append} be updated afterwards, see {@link MessageGroupRepository}.
 */
@Repository
public class FifoDeliveryRepository {

    private static final long DEDUPLICATION_MILLIS = 300_000;

    // A message gets the sequence number that its server proposes, unless its message group has reached a higher
    // one through another server: then the messages of the batch are numbered after that. Also counts the queues
    // that are as the sender knows them.
    private static final String APPEND = """
            WITH numbered AS MATERIALIZED (
              SELECT message.*, latest.version, last.sequence IS NULL AS first,
                     CASE WHEN message.first_proposed > greatest(last.sequence, latest.last_sequence, 0) THEN message.proposed
                          ELSE greatest(last.sequence, latest.last_sequence) + message.number END AS sequence
              FROM (
                SELECT *, first_value(proposed) OVER same_group AS first_proposed, row_number() OVER same_group AS number
                FROM unnest(:queueIds::int8[], :consumerGroupId::int4[], :messageGroup::text[], :scope::text[], :deduplication::text[], :visibleAt::int8[],
                            :id::int8[], :proposedSequence::int8[], :sentAt::int8[], :receives::int4[],
                            :firstReceivedAt::int8[], :source::text[], :attributes::bytea[], :body::bytea[])
                     WITH ORDINALITY AS sent(queue_id, consumer_group_id, message_group, scope, deduplication, visible_at, id, proposed,
                                           sent_at, receives, first_received_at, source, attributes, body, position)
                WINDOW same_group AS (PARTITION BY consumer_group_id, message_group ORDER BY position)) AS message
              LEFT JOIN LATERAL (
                SELECT version, ready_at, first_sequence, last_sequence FROM fifo_message_group
                WHERE consumer_group_id = message.consumer_group_id AND message_group = message.message_group
                ORDER BY version DESC LIMIT 1) AS latest ON true
              LEFT JOIN LATERAL (
                SELECT sequence FROM fifo_delivery
                WHERE latest.ready_at < 9000000000000000000 AND consumer_group_id = message.consumer_group_id
                  AND message_group = message.message_group AND sequence >= latest.first_sequence
                ORDER BY sequence DESC LIMIT 1) AS last ON true),
            admitted AS (
              INSERT INTO fifo_deduplication AS taken (queue_id, consumer_group_id, scope, deduplication, id, sequence, expires_at)
              SELECT queue_id, consumer_group_id, scope, deduplication, id, sequence, sent_at + :window FROM numbered
              WHERE deduplication IS NOT NULL
              ON CONFLICT (consumer_group_id, scope, deduplication, queue_id) DO UPDATE
                SET id = EXCLUDED.id, sequence = EXCLUDED.sequence, expires_at = EXCLUDED.expires_at
                WHERE taken.expires_at <= EXCLUDED.expires_at - :window
              RETURNING id),
            accepted AS MATERIALIZED (
              SELECT * FROM numbered WHERE deduplication IS NULL OR id = ANY (ARRAY(SELECT id FROM admitted))),
            heads AS MATERIALIZED (
              SELECT DISTINCT ON (consumer_group_id, message_group) queue_id, consumer_group_id, message_group, version, sequence, visible_at
              FROM accepted WHERE first ORDER BY consumer_group_id, message_group, sequence),
            refilled AS (
              UPDATE fifo_message_group
              SET version = heads.version + 1, ready_at = heads.visible_at, first_sequence = heads.sequence
              FROM heads WHERE fifo_message_group.consumer_group_id = heads.consumer_group_id
                AND fifo_message_group.message_group = heads.message_group AND fifo_message_group.version = heads.version),
            created AS (
              INSERT INTO fifo_message_group (queue_id, consumer_group_id, message_group, version, ready_at, first_sequence)
              SELECT queue_id, consumer_group_id, message_group, sequence, visible_at, sequence FROM heads WHERE version IS NULL),
            inserted AS (
              INSERT INTO fifo_delivery (queue_id, consumer_group_id, message_group, sequence, visible_at, id, sent_at, receive_count,
                                         previous_receives, first_received_at, source, attributes, body)
              SELECT queue_id, consumer_group_id, message_group, sequence, visible_at, id, sent_at, receives, receives,
                     nullif(first_received_at, 0), source, attributes, body
              FROM accepted
              RETURNING id, sequence)
            SELECT id, sequence FROM inserted
            """;

    private static final String ORIGINALS = """
            SELECT original.queue_id, original.consumer_group_id, original.scope, original.deduplication, original.id, original.sequence
            FROM unnest(:consumerGroupId::int4[], :scope::text[], :deduplication::text[]) AS duplicate(consumer_group_id, scope, deduplication)
            JOIN fifo_deduplication AS original ON original.consumer_group_id = duplicate.consumer_group_id
              AND original.scope = duplicate.scope AND original.deduplication = duplicate.deduplication
            WHERE :anyQueue OR original.queue_id = :queueId
            """;

    private static final String HEADS = """
            SELECT head.message_group, head.sequence, head.id, head.visible_at, head.sent_at,
                   head.receive_count - head.previous_receives, octet_length(head.body) + coalesce(octet_length(head.attributes), 0)
            FROM unnest(:messageGroup::text[], :firstSequence::int8[]) WITH ORDINALITY AS ready(message_group, first_sequence, position)
            CROSS JOIN LATERAL (
              SELECT * FROM fifo_delivery
              WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                AND message_group = ready.message_group AND sequence >= ready.first_sequence
              ORDER BY sequence LIMIT :perGroup) AS head
            ORDER BY ready.position, head.sequence
            """;

    private static final String CLAIM = """
            UPDATE fifo_delivery AS message
            SET visible_at = :hiddenUntil, receive_count = receive_count + 1, first_received_at = coalesce(first_received_at, :now)
            FROM unnest(:consumerGroupId::int4[], :messageGroup::text[], :sequence::int8[]) AS key(consumer_group_id, message_group, sequence)
            WHERE (:anyQueue OR message.queue_id = :queueId) AND message.consumer_group_id = key.consumer_group_id
              AND message.message_group = key.message_group AND message.sequence = key.sequence
            RETURNING message.message_group, message.sequence, message.id, message.receive_count,
                      message.first_received_at, message.sent_at, message.source, message.attributes, message.body
            """;

    private static final String DELETE_IN_FLIGHT = """
            DELETE FROM fifo_delivery AS message
            USING unnest(:consumerGroupId::int4[], :messageGroup::text[], :sequence::int8[], :receives::int4[], :visibleAt::int8[],
                         :now::int8[]) AS key(consumer_group_id, message_group, sequence, receives, visible_at, now)
            WHERE (:anyQueue OR message.queue_id = :queueId) AND message.consumer_group_id = key.consumer_group_id
              AND message.message_group = key.message_group AND message.sequence = key.sequence
              AND message.receive_count = key.receives AND message.visible_at > key.now AND key.visible_at IN (0, message.visible_at)
            RETURNING message.queue_id, message.consumer_group_id, message.message_group, message.sequence, message.receive_count, key.visible_at
            """;

    private static final String HIDE_IN_FLIGHT = """
            UPDATE fifo_delivery AS message SET visible_at = key.hidden_until
            FROM unnest(:consumerGroupId::int4[], :messageGroup::text[], :sequence::int8[], :receives::int4[], :visibleAt::int8[],
                        :now::int8[], :hiddenUntil::int8[])
                 AS key(consumer_group_id, message_group, sequence, receives, visible_at, now, hidden_until)
            WHERE (:anyQueue OR message.queue_id = :queueId) AND message.consumer_group_id = key.consumer_group_id
              AND message.message_group = key.message_group AND message.sequence = key.sequence
              AND message.receive_count = key.receives AND message.visible_at > key.now AND key.visible_at IN (0, message.visible_at)
            RETURNING message.queue_id, message.consumer_group_id, message.message_group, message.sequence, message.receive_count, key.visible_at
            """;

    private static final String REMOVE = """
            DELETE FROM fifo_delivery AS message
            USING unnest(:consumerGroupId::int4[], :messageGroup::text[], :sequence::int8[]) AS key(consumer_group_id, message_group, sequence)
            WHERE (:anyQueue OR message.queue_id = :queueId) AND message.consumer_group_id = key.consumer_group_id
              AND message.message_group = key.message_group AND message.sequence = key.sequence
            RETURNING message.message_group, message.sequence, message.id, message.receive_count,
                      message.first_received_at, message.sent_at, message.source, message.attributes, message.body
            """;

    private static final String EXISTING = """
            SELECT message.queue_id, message.consumer_group_id, message.message_group, message.sequence
            FROM unnest(:consumerGroupId::int4[], :messageGroup::text[], :sequence::int8[]) AS key(consumer_group_id, message_group, sequence)
            JOIN fifo_delivery AS message ON message.consumer_group_id = key.consumer_group_id AND message.message_group = key.message_group
              AND message.sequence = key.sequence
            WHERE :anyQueue OR message.queue_id = :queueId
            """;

    /** The message that was accepted with a deduplication ID. */
    record Original(long id, long sequence) {}

    /**
     * One of the first messages of a message group.
     *
     * @param receives how often it was received from the queue that it is in
     * @param bytes the size of its body and attributes
     */
    record Head(FifoKey key, long id, long visibleAt, long sentAt, int receives, long bytes) {}

    /**
     * A message during one of its receives.
     *
     * @param visibleAt the time until which it must be hidden, or 0 for any in the future
     */
    record Received(FifoKey key, int receiveCount, long visibleAt) {

        static Received of(Settlement settlement) {
            Receipt receipt = settlement.receipt();
            long visibleAt = settlement.rule() == ReceiptRule.ONCE ? receipt.visibleAt() : 0;
            return new Received(FifoKey.of(receipt), receipt.receiveCount(), visibleAt);
        }
    }

    private final JdbcClient jdbc;
    private final Distribution distribution;

    FifoDeliveryRepository(JdbcClient jdbc, Distribution distribution) {
        this.jdbc = jdbc;
        this.distribution = distribution;
    }

    /**
     * Appends the messages whose deduplication IDs are free to their message groups, in the given order. Proposed sequence numbers must
     * increase within a message group, and no deduplication ID may occur twice.
     *
     * @return the sequence numbers of the appended messages, by message ID
     */
    public Map<Long, Long> append(Collection<NewFifoDelivery> rows) {
        Map<Long, Long> sequences = new HashMap<>();
        jdbc.sql(APPEND)
                .param("queueIds", longs(rows, row -> row.group().queueId()))
                .param("consumerGroupId", ints(rows, row -> row.group().consumerGroupId()))
                .param("messageGroup", texts(rows, row -> row.group().name()))
                .param("scope", texts(rows, NewFifoDelivery::scope))
                .param("deduplication", texts(rows, NewFifoDelivery::deduplicationId))
                .param("visibleAt", longs(rows, NewFifoDelivery::visibleAt))
                .param("id", longs(rows, NewFifoDelivery::id))
                .param("proposedSequence", longs(rows, NewFifoDelivery::sequence))
                .param("sentAt", longs(rows, NewFifoDelivery::sentAt))
                .param("receives", ints(rows, NewFifoDelivery::receives))
                .param("firstReceivedAt", longs(rows, NewFifoDelivery::firstReceivedAt))
                .param("source", texts(rows, NewFifoDelivery::source))
                .param("attributes", bytes(rows, NewFifoDelivery::attributes))
                .param("body", bytes(rows, NewFifoDelivery::body))
                .param("window", DEDUPLICATION_MILLIS)
                .query(row -> {
                    sequences.put(row.getLong(1), row.getLong(2));
                });
        return sequences;
    }

    /** Finds the messages that hold the given deduplication IDs. */
    Map<DeduplicationKey, Original> originals(List<DeduplicationKey> keys) {
        Map<DeduplicationKey, Original> originals = new HashMap<>();
        for (Part<DeduplicationKey> part : distribution.split(keys, DeduplicationKey::queueId)) {
            part.sql(jdbc, ORIGINALS)
                    .param("consumerGroupId", ints(part.rows(), DeduplicationKey::consumerGroupId))
                    .param("scope", texts(part.rows(), DeduplicationKey::scope))
                    .param("deduplication", texts(part.rows(), DeduplicationKey::deduplicationId))
                    .query(row -> {
                        originals.put(
                                new DeduplicationKey(row.getLong(1), row.getInt(2), row.getString(3), row.getString(4)),
                                new Original(row.getLong(5), row.getLong(6)));
                    });
        }
        return originals;
    }

    /** The first messages of each message group, in the order of the groups. */
    List<Head> heads(ClaimRequest request, List<Ready> groups, int perGroup) {
        long queueId = request.queue().id();
        int consumerGroupId = request.consumerGroup().id();
        return jdbc.sql(HEADS)
                .param("queueId", queueId)
                .param("messageGroup", texts(groups, Ready::name))
                .param("firstSequence", longs(groups, Ready::firstSequence))
                .param("consumerGroupId", consumerGroupId)
                .param("perGroup", perGroup)
                .query((row, n) -> new Head(
                        new FifoKey(queueId, consumerGroupId, row.getString(1), row.getLong(2)),
                        row.getLong(3),
                        row.getLong(4),
                        row.getLong(5),
                        row.getInt(6),
                        row.getLong(7)))
                .list();
    }

    /** Hides messages until the given time and counts the receive. Returns them in any order. */
    List<FifoRow> claim(List<FifoKey> keys, long now, long hiddenUntil) {
        return withKeys(CLAIM, keys)
                .flatMap(statement -> statement
                        .param("hiddenUntil", hiddenUntil)
                        .param("now", now)
                        .query(FifoRow::read)
                        .list()
                        .stream())
                .toList();
    }

    /** Deletes the messages that are still in flight from the receives of the receipts, and returns those. */
    Set<Received> deleteInFlight(Collection<Settlement> deletions) {
        Set<Received> deleted = new HashSet<>();
        for (Part<Settlement> part : split(deletions)) {
            deleted.addAll(settle(withReceipts(DELETE_IN_FLIGHT, part)));
        }
        return deleted;
    }

    /** Hides the messages that are still in flight from the receives of the receipts, and returns those. */
    Set<Received> hideInFlight(Collection<Settlement> changes, ToLongFunction<Settlement> hiddenUntil) {
        Set<Received> hidden = new HashSet<>();
        for (Part<Settlement> part : split(changes)) {
            hidden.addAll(
                    settle(withReceipts(HIDE_IN_FLIGHT, part).param("hiddenUntil", longs(part.rows(), hiddenUntil))));
        }
        return hidden;
    }

    /** Deletes messages, in flight or not, and returns them in the order of their sequence numbers. */
    public List<FifoRow> remove(List<FifoKey> keys) {
        return withKeys(REMOVE, keys)
                .flatMap(statement -> statement.query(FifoRow::read).list().stream())
                .sorted(Comparator.comparingLong(FifoRow::sequence))
                .toList();
    }

    /** Finds the messages that exist, in flight or not. */
    Set<FifoKey> existing(List<FifoKey> keys) {
        return withKeys(EXISTING, keys)
                .flatMap(statement -> statement.query((row, n) -> key(row)).list().stream())
                .collect(Collectors.toSet());
    }

    private static Set<Received> settle(StatementSpec statement) {
        return statement
                .query((row, n) -> new Received(key(row), row.getInt(5), row.getLong(6)))
                .set();
    }

    private List<Part<Settlement>> split(Collection<Settlement> settlements) {
        return distribution.split(settlements, each -> each.receipt().queueId());
    }

    private StatementSpec withReceipts(String sql, Part<Settlement> part) {
        List<Settlement> rows = part.rows();
        List<FifoKey> keys =
                rows.stream().map(each -> FifoKey.of(each.receipt())).toList();
        return withKeys(part.sql(jdbc, sql), keys)
                .param("receives", ints(rows, each -> each.receipt().receiveCount()))
                .param("visibleAt", longs(rows, each -> Received.of(each).visibleAt()))
                .param("now", longs(rows, Settlement::now));
    }

    private Stream<StatementSpec> withKeys(String sql, List<FifoKey> keys) {
        return distribution.split(keys, FifoKey::queueId).stream()
                .map(part -> withKeys(part.sql(jdbc, sql), part.rows()));
    }

    private static StatementSpec withKeys(StatementSpec statement, List<FifoKey> keys) {
        return statement
                .param("consumerGroupId", ints(keys, FifoKey::consumerGroupId))
                .param("messageGroup", texts(keys, FifoKey::messageGroup))
                .param("sequence", longs(keys, FifoKey::sequence));
    }

    private static FifoKey key(ResultSet row) throws SQLException {
        return new FifoKey(row.getLong(1), row.getInt(2), row.getString(3), row.getLong(4));
    }
}
