package dev.polyqueue.engine.message.fifo;

import static dev.polyqueue.engine.sql.SqlArrays.booleans;
import static dev.polyqueue.engine.sql.SqlArrays.bytes;
import static dev.polyqueue.engine.sql.SqlArrays.ints;
import static dev.polyqueue.engine.sql.SqlArrays.longs;
import static dev.polyqueue.engine.sql.SqlArrays.texts;

import dev.polyqueue.engine.citus.Distribution;
import dev.polyqueue.engine.citus.QueuePartition;
import dev.polyqueue.engine.message.Attempts;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.archive.ArchiveOutcome;
import dev.polyqueue.engine.message.archive.ArchivePolicy;
import dev.polyqueue.engine.message.archive.ArchiveSql;
import dev.polyqueue.engine.message.archive.Archiving;
import dev.polyqueue.engine.message.fifo.MessageGroupLocks.Tail;
import dev.polyqueue.engine.message.fifo.MessageGroupRepository.NewHead;
import dev.polyqueue.engine.message.fifo.MessageGroupRepository.Ready;
import dev.polyqueue.engine.message.store.ClaimRequest;
import dev.polyqueue.engine.message.store.Confirmation;
import dev.polyqueue.engine.message.store.MessageSql;
import dev.polyqueue.engine.message.store.PurgeStep;
import dev.polyqueue.engine.message.store.RowVersion;
import dev.polyqueue.engine.message.store.Settlement;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Repository;

/**
 * The statements that change the messages of FIFO queues. Their message groups must be locked first. Appending updates
 * the groups' rows; after any other change the caller must do that, see {@link MessageGroupRepository}.
 */
@Repository
public class FifoDeliveryRepository {

    private static final int MAX_PURGED_PER_STEP = 1_000;

    /** Stands for the time in a receipt that stays valid when the visibility is changed. */
    private static final long ANY_TIME = 0;

    /**
     * Takes deduplication IDs, and returns the messages that got theirs. An ID is free if it has no row, or if its row
     * has expired but was not removed yet. A message that is missing from the result is a duplicate.
     */
    private static final String TAKE_DEDUPLICATION_IDS = """
            INSERT INTO fifo_deduplication AS taken
              (queue_id, consumer_group_id, scope, deduplication, id, sequence, expires_at)
            VALUES (:rowQueueId, unnest(:consumerGroupId::int4[]), unnest(:scope::text[]),
                    unnest(:deduplication::text[]), unnest(:id::int8[]), unnest(:sequence::int8[]),
                    unnest(:expiresAt::int8[]))
            ON CONFLICT (consumer_group_id, scope, deduplication, queue_id) DO UPDATE
              SET id = EXCLUDED.id, sequence = EXCLUDED.sequence, expires_at = EXCLUDED.expires_at
              WHERE taken.expires_at <= EXCLUDED.expires_at - :window
            RETURNING id
            """;

    /**
     * Inserts messages. A dead letter arrives with its earlier receives, which also go into {@code previous_receives}.
     */
    private static final String INSERT = """
            INSERT INTO fifo_delivery (queue_id, consumer_group_id, message_group, sequence, visible_at, id, sent_at,
                                       receive_count, previous_receives, first_received_at, source, attributes, body,
                                       attempts, change_id, unconfirmed)
            VALUES (:rowQueueId, unnest(:consumerGroupId::int4[]), unnest(:messageGroup::text[]),
                    unnest(:sequence::int8[]), unnest(:visibleAt::int8[]), unnest(:id::int8[]), unnest(:sentAt::int8[]),
                    unnest(:receives::int4[]), unnest(:receives::int4[]), unnest(:firstReceivedAt::int8[]),
                    unnest(:source::text[]), unnest(:attributes::bytea[]), unnest(:body::bytea[]),
                    unnest(:attempts::bytea[]), DEFAULT, DEFAULT)
            """;

    /** Finds the message that holds each deduplication ID. The lateral {@code LIMIT} forces one index lookup per ID. */
    private static final String ORIGINALS = MessageSql.expand("""
            SELECT duplicate.position, original.id, original.sequence, original.expires_at
            FROM unnest(:consumerGroupId::int4[], :scope::text[], :deduplication::text[])
                 WITH ORDINALITY AS duplicate(consumer_group_id, scope, deduplication, position)
            CROSS JOIN LATERAL (
              SELECT id, sequence, expires_at FROM fifo_deduplication
              WHERE ${inPartition(queue_id)} AND consumer_group_id = duplicate.consumer_group_id
                AND scope = duplicate.scope AND deduplication = duplicate.deduplication
              LIMIT 1) AS original
            """);

    /**
     * Describes the first messages of each locked message group, without reading their content. It starts at the
     * group's first sequence number, to skip the index entries of deleted messages.
     */
    private static final String HEADS = MessageSql.expand("""
            SELECT head.message_group, head.sequence, head.id, head.visible_at, head.sent_at,
                   head.receive_count - head.previous_receives AS receives, ${bytesOf(head)} AS bytes,
                   head.receive_count, head.attempts
            FROM unnest(:messageGroup::text[], :firstSequence::int8[])
                 WITH ORDINALITY AS ready(message_group, first_sequence, position)
            CROSS JOIN LATERAL (
              SELECT * FROM fifo_delivery
              WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId
                AND message_group = ready.message_group AND sequence >= ready.first_sequence
              ORDER BY sequence LIMIT :perGroup) AS head
            ORDER BY ready.position, head.sequence
            """);

    /** Hides messages of locked message groups, raises their receive count, records the attempt, and returns them. */
    private static final String CLAIM = MessageSql.expand("""
            UPDATE fifo_delivery AS message
            SET visible_at = key.hidden_until, receive_count = receive_count + 1,
                first_received_at = coalesce(first_received_at, :now), change_id = :changeId,
                unconfirmed = key.unconfirmed, attempts = key.attempts
            FROM unnest(:queueIds::int8[], :consumerGroupId::int4[], :messageGroup::text[], :sequence::int8[],
                        :hiddenUntil::int8[], :unconfirmed::bool[], :attempts::bytea[])
                 AS key(queue_id, consumer_group_id, message_group, sequence, hidden_until, unconfirmed, attempts)
            WHERE ${fifoMessageIsAt(key)}
            RETURNING message.message_group, message.sequence, message.id, message.receive_count,
                      message.first_received_at, message.sent_at, message.source, message.attributes, message.body,
                      message.attempts
            """);

    /** Confirms the claims of messages in locked message groups. */
    private static final String CONFIRM = MessageSql.expand("""
            UPDATE fifo_delivery AS message SET unconfirmed = false
            FROM unnest(:queueIds::int8[], :consumerGroupId::int4[], :messageGroup::text[], :sequence::int8[],
                        :changeId::int8[])
                 AS key(queue_id, consumer_group_id, message_group, sequence, change_id)
            WHERE ${fifoMessageIsAt(key)} AND message.change_id = key.change_id
            """);

    /**
     * Deletes messages whose receipt is still valid: the message has not been received again, and is hidden beyond
     * {@code hidden_after}. In MNS, it must also be hidden until exactly the time in the receipt.
     */
    private static final String DELETE_RECEIVED = MessageSql.expand("""
            WITH gone AS (
              DELETE FROM fifo_delivery AS message
              USING unnest(:queueIds::int8[], :consumerGroupId::int4[], :messageGroup::text[], :sequence::int8[],
                           :receives::int4[], :visibleAt::int8[], :hiddenAfter::int8[])
                    AS key(queue_id, consumer_group_id, message_group, sequence, receives, visible_at, hidden_after)
              WHERE ${fifoMessageIsAt(key)}
                AND message.receive_count = key.receives AND message.visible_at > key.hidden_after
                AND key.visible_at IN (${anyTime}, message.visible_at)
              RETURNING message.*, key.visible_at AS receipt_time)
            ${finalSelect} queue_id, consumer_group_id, message_group, sequence, receive_count,
                           receipt_time AS visible_at
            FROM gone
            """, Map.of("anyTime", ANY_TIME));

    private static final String ARCHIVE_RECEIVED = ArchiveSql.fifo(DELETE_RECEIVED);

    /** Changes the visibility of the messages that {@link #DELETE_RECEIVED} would find. */
    private static final String HIDE_RECEIVED = MessageSql.expand("""
            UPDATE fifo_delivery AS message
            SET visible_at = key.hidden_until, receive_count = receive_count - key.takes_back::int4,
                first_received_at = CASE WHEN receive_count > key.takes_back::int4 THEN first_received_at END,
                change_id = :changeId, unconfirmed = false, attempts = ${attemptsAfter(key)}
            FROM unnest(:queueIds::int8[], :consumerGroupId::int4[], :messageGroup::text[], :sequence::int8[],
                        :receives::int4[], :visibleAt::int8[], :hiddenAfter::int8[], :hiddenUntil::int8[],
                        :takesBack::bool[], :receives::int4[], :attemptChange::bytea[])
                 AS key(queue_id, consumer_group_id, message_group, sequence, receives, visible_at, hidden_after,
                        hidden_until, takes_back, attempt, attempt_change)
            WHERE ${fifoMessageIsAt(key)}
              AND message.receive_count = key.receives AND message.visible_at > key.hidden_after
              AND key.visible_at IN (${anyTime}, message.visible_at) AND ${mayChangeVisibility(key)}
            RETURNING message.queue_id, message.consumer_group_id, message.message_group, message.sequence,
                      key.receives AS receive_count, key.visible_at, message.id
            """, Map.of("anyTime", ANY_TIME));

    private static final String DELETE = MessageSql.expand("""
            DELETE FROM fifo_delivery AS message
            USING unnest(:queueIds::int8[], :consumerGroupId::int4[], :messageGroup::text[], :sequence::int8[])
                  AS key(queue_id, consumer_group_id, message_group, sequence)
            WHERE ${fifoMessageIsAt(key)}
            """);

    private static final String EXPIRE =
            MessageSql.expand("WITH gone AS (" + DELETE + "RETURNING message.*) ${finalSelect} id FROM gone");

    private static final String ARCHIVE_EXPIRED = ArchiveSql.fifo(EXPIRE);

    private static final String REMOVE = DELETE + """
            RETURNING message.message_group, message.sequence, message.id, message.receive_count,
                      message.first_received_at, message.sent_at, message.source, message.attributes, message.body,
                      message.attempts
            """;

    private static final String EXISTING = MessageSql.expand("""
            SELECT message.queue_id, message.consumer_group_id, message.message_group, message.sequence,
                   message.visible_at, message.receive_count, message.change_id, message.unconfirmed
            FROM unnest(:queueIds::int8[], :consumerGroupId::int4[], :messageGroup::text[], :sequence::int8[])
                 AS key(queue_id, consumer_group_id, message_group, sequence)
            JOIN fifo_delivery AS message ON ${fifoMessageIsAt(key)}
            """);

    /** Deletes some messages of locked message groups. */
    private static final String PURGE = MessageSql.expand("""
            DELETE FROM fifo_delivery WHERE queue_id = :queueId AND ctid = ANY (ARRAY(
              SELECT next.row_id
              FROM unnest(:consumerGroupId::int4[], :messageGroup::text[]) AS purged(consumer_group_id, message_group)
              CROSS JOIN LATERAL (
                SELECT ctid AS row_id FROM fifo_delivery
                WHERE queue_id = :queueId AND consumer_group_id = purged.consumer_group_id
                  AND message_group = purged.message_group AND id <= :newestId
                ORDER BY sequence LIMIT :limit) AS next
              LIMIT :limit))
            RETURNING consumer_group_id, id
            """);

    /** Deletes some deduplication IDs of locked message groups. */
    private static final String PURGE_DEDUPLICATION_IDS = MessageSql.expand("""
            DELETE FROM fifo_deduplication WHERE queue_id = :queueId AND ctid = ANY (ARRAY(
              SELECT next.row_id
              FROM unnest(:consumerGroupId::int4[], :messageGroup::text[]) AS purged(consumer_group_id, message_group)
              CROSS JOIN LATERAL (
                SELECT ctid AS row_id FROM fifo_deduplication
                WHERE queue_id = :queueId AND consumer_group_id = purged.consumer_group_id
                  AND scope = purged.message_group AND id <= :newestId
                ORDER BY deduplication LIMIT :limit) AS next
              LIMIT :limit))
            """);

    /** A message after its claim, with the {@code change_id} that the claim has written. */
    record Claimed(FifoRow row, long changeId) {}

    /**
     * The message that was accepted with a deduplication ID.
     *
     * @param expiresAt epoch milliseconds from which the ID is free again
     */
    record Original(long id, long sequence, long expiresAt) {}

    /**
     * One of the first messages of a message group.
     *
     * @param receives how often it was received from its current queue
     * @param bytes the size of its body and attributes
     * @param receiveCount includes the receives from the queue that it was dead-lettered from
     */
    record Head(
            FifoKey key,
            long id,
            long visibleAt,
            long sentAt,
            int receives,
            long bytes,
            int receiveCount,
            Attempts attempts) {}

    /**
     * Identifies one receive of a message.
     *
     * @param visibleAt the time until which the message must be hidden, or {@link #ANY_TIME}
     */
    record Received(FifoKey key, int receiveCount, long visibleAt) {

        static Received of(Settlement settlement) {
            Receipt receipt = settlement.receipt();
            long visibleAt = settlement.rule() == ReceiptRule.ONCE ? receipt.visibleAt() : ANY_TIME;
            return new Received(FifoKey.of(receipt), receipt.receiveCount(), visibleAt);
        }

        static Received read(ResultSet row, int number) throws SQLException {
            return new Received(readKey(row), row.getInt("receive_count"), row.getLong("visible_at"));
        }
    }

    private final JdbcClient jdbc;
    private final Distribution distribution;
    private final MessageGroupRepository messageGroups;
    private final ArchivePolicy archive;

    FifoDeliveryRepository(
            JdbcClient jdbc, Distribution distribution, MessageGroupRepository messageGroups, ArchivePolicy archive) {
        this.jdbc = jdbc;
        this.distribution = distribution;
        this.messageGroups = messageGroups;
        this.archive = archive;
    }

    /**
     * Locks the message groups and appends the messages in the given order. The messages must have no deduplication
     * IDs. Returns their sequence numbers, by message ID.
     */
    public Map<Long, Long> append(List<NewFifoDelivery> rows) {
        return append(lock(rows), rows);
    }

    /**
     * Like {@link #append(List)}, but the messages keep their sequence numbers, and so can go in front of others. They
     * must be sorted by these numbers, which their message groups must not have.
     */
    public Map<Long, Long> insertInSequence(List<NewFifoDelivery> rows) {
        return store(lock(rows), rows);
    }

    private MessageGroupLocks lock(List<NewFifoDelivery> rows) {
        return messageGroups.lock(rows.stream().map(NewFifoDelivery::group).toList(), List.of());
    }

    /**
     * Appends the messages whose deduplication IDs are free to their message groups, in the given order. No
     * deduplication ID may occur twice.
     *
     * @return the sequence numbers of the appended messages, by message ID
     */
    Map<Long, Long> append(MessageGroupLocks locks, List<NewFifoDelivery> rows) {
        return store(locks, withoutDuplicates(assignSequences(locks, rows)));
    }

    private Map<Long, Long> store(MessageGroupLocks locks, List<NewFifoDelivery> rows) {
        List<NewHead> heads = new ArrayList<>();
        for (NewFifoDelivery row : rows) {
            Tail tail = locks.tail(row.group());
            long first = tail.firstSequence();
            long readyAt = tail.readyAt();
            if (tail.empty() || row.sequence() < first) {
                first = row.sequence();
                // With its old time, the group could move behind the watermark.
                readyAt = tail.empty() ? row.visibleAt() : Math.max(readyAt, row.visibleAt());
                // A new row gets a higher version than any deleted row of this group that PostgreSQL still keeps.
                long version = tail.version() == 0 ? row.sequence() : tail.version();
                heads.add(new NewHead(row.group(), version, readyAt, first, 0, null));
            }
            locks.setTail(
                    row.group(),
                    new Tail(tail.version(), Math.max(tail.sequence(), row.sequence()), false, first, readyAt));
        }
        split(rows).forEach(this::insert);
        messageGroups.setHeads(heads);
        return rows.stream().collect(Collectors.toMap(NewFifoDelivery::id, NewFifoDelivery::sequence));
    }

    /**
     * Assigns sequence numbers. A message keeps the number that this server proposes, unless another server has already
     * taken its group beyond that.
     */
    private static List<NewFifoDelivery> assignSequences(MessageGroupLocks locks, List<NewFifoDelivery> rows) {
        Map<MessageGroupKey, Long> reached = new HashMap<>();
        List<NewFifoDelivery> numbered = new ArrayList<>(rows.size());
        for (NewFifoDelivery row : rows) {
            long last =
                    reached.getOrDefault(row.group(), locks.tail(row.group()).sequence());
            long sequence = Math.max(row.sequence(), last + 1);
            reached.put(row.group(), sequence);
            numbered.add(row.withSequence(sequence));
        }
        return numbered;
    }

    /** Takes the deduplication IDs that are free, and returns the messages that are not duplicates. */
    private List<NewFifoDelivery> withoutDuplicates(List<NewFifoDelivery> rows) {
        Set<Long> admitted = new HashSet<>();
        Map<Long, List<NewFifoDelivery>> byWindow = rows.stream()
                .filter(row -> row.deduplicationId() != null)
                .collect(Collectors.groupingBy(NewFifoDelivery::deduplicationMillis));
        byWindow.forEach((window, withIds) -> {
            for (QueuePartition<NewFifoDelivery> part : split(withIds)) {
                admitted.addAll(withRows(TAKE_DEDUPLICATION_IDS, part)
                        .param("scope", texts(part.rows(), NewFifoDelivery::scope))
                        .param("deduplication", texts(part.rows(), NewFifoDelivery::deduplicationId))
                        .param("expiresAt", longs(part.rows(), row -> row.sentAt() + window))
                        .param("window", window)
                        .query((row, _) -> row.getLong("id"))
                        .list());
            }
        });
        return rows.stream()
                .filter(row -> row.deduplicationId() == null || admitted.contains(row.id()))
                .toList();
    }

    private void insert(QueuePartition<NewFifoDelivery> part) {
        List<NewFifoDelivery> rows = part.rows();
        withRows(INSERT, part)
                .param("messageGroup", texts(rows, row -> row.group().name()))
                .param("visibleAt", longs(rows, NewFifoDelivery::visibleAt))
                .param("sentAt", longs(rows, NewFifoDelivery::sentAt))
                .param("receives", ints(rows, NewFifoDelivery::receives))
                .param(
                        "firstReceivedAt",
                        rows.stream()
                                .map(row -> row.firstReceivedAt() == 0 ? null : row.firstReceivedAt())
                                .toArray(Long[]::new))
                .param("source", texts(rows, NewFifoDelivery::source))
                .param("attributes", bytes(rows, NewFifoDelivery::attributes))
                .param("body", bytes(rows, NewFifoDelivery::body))
                .param("attempts", bytes(rows, row -> row.attempts().packed()))
                .update();
    }

    /** Finds the messages that hold the given deduplication IDs. */
    Map<DeduplicationKey, Original> originals(List<DeduplicationKey> keys) {
        Map<DeduplicationKey, Original> originals = new HashMap<>();
        for (QueuePartition<DeduplicationKey> part : distribution.split(keys, DeduplicationKey::queueId)) {
            part.sql(jdbc, ORIGINALS)
                    .param("consumerGroupId", ints(part.rows(), DeduplicationKey::consumerGroupId))
                    .param("scope", texts(part.rows(), DeduplicationKey::scope))
                    .param("deduplication", texts(part.rows(), DeduplicationKey::deduplicationId))
                    .query(row -> {
                        originals.put(
                                part.rows().get(row.getInt("position") - 1),
                                new Original(row.getLong("id"), row.getLong("sequence"), row.getLong("expires_at")));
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
                .param("messageGroup", texts(groups, ready -> ready.group().name()))
                .param("firstSequence", longs(groups, Ready::firstSequence))
                .param("consumerGroupId", consumerGroupId)
                .param("perGroup", perGroup)
                .query((row, _) -> new Head(
                        new FifoKey(queueId, consumerGroupId, row.getString("message_group"), row.getLong("sequence")),
                        row.getLong("id"),
                        row.getLong("visible_at"),
                        row.getLong("sent_at"),
                        row.getInt("receives"),
                        row.getLong("bytes"),
                        row.getInt("receive_count"),
                        Attempts.stored(row.getBytes("attempts"))))
                .list();
    }

    /** Hides messages, raises their receive count, and returns them in any order. */
    List<Claimed> claim(
            List<Head> heads,
            long now,
            ToLongFunction<Head> hiddenUntil,
            Predicate<Head> unconfirmed,
            Function<Head, Attempts> attempts) {
        long changeId = RowVersion.newChangeId();
        List<Claimed> claimed = new ArrayList<>();
        for (QueuePartition<Head> part :
                distribution.split(heads, head -> head.key().queueId())) {
            claimed.addAll(withKeys(
                            part.sql(jdbc, CLAIM),
                            part.rows().stream().map(Head::key).toList())
                    .param("hiddenUntil", longs(part.rows(), hiddenUntil))
                    .param("unconfirmed", booleans(part.rows(), unconfirmed))
                    .param(
                            "attempts",
                            bytes(part.rows(), head -> attempts.apply(head).packed()))
                    .param("changeId", changeId)
                    .param("now", now)
                    .query((row, n) -> new Claimed(FifoRow.read(row, n), changeId))
                    .list());
        }
        return claimed;
    }

    void confirm(List<Confirmation> all) {
        for (QueuePartition<Confirmation> part :
                distribution.split(all, each -> each.receipt().queueId())) {
            List<FifoKey> keys =
                    part.rows().stream().map(each -> FifoKey.of(each.receipt())).toList();
            withKeys(part.sql(jdbc, CONFIRM), keys)
                    .param("changeId", longs(part.rows(), Confirmation::changeId))
                    .update();
        }
    }

    /** Deletes the messages whose receipts are still valid, and returns those receives. */
    Set<Received> deleteReceived(Collection<Settlement> deletions, Archiving archiving) {
        Set<Received> deleted = new HashSet<>();
        for (QueuePartition<Settlement> part :
                distribution.split(deletions, each -> each.receipt().queueId())) {
            deleted.addAll(archiving
                    .in(part)
                    .delete(DELETE_RECEIVED, ARCHIVE_RECEIVED, sql -> withReceipts(sql, part), Received::read));
        }
        return deleted;
    }

    /** Changes the visibility of the messages whose receipts are still valid, and returns their IDs by receive. */
    Map<Received, Long> hideReceived(Collection<Settlement> changes, ToLongFunction<Settlement> hiddenUntil) {
        Map<Received, Long> hidden = new HashMap<>();
        for (QueuePartition<Settlement> part :
                distribution.split(changes, each -> each.receipt().queueId())) {
            withReceipts(HIDE_RECEIVED, part)
                    .param("hiddenUntil", longs(part.rows(), hiddenUntil))
                    .param("takesBack", booleans(part.rows(), Settlement::takesBackReceive))
                    .param(
                            "attemptChange",
                            bytes(part.rows(), each -> each.attemptChange(hiddenUntil.applyAsLong(each))))
                    .param("changeId", RowVersion.newChangeId())
                    .query(row -> {
                        hidden.put(Received.read(row, 0), row.getLong("id"));
                    });
        }
        return hidden;
    }

    /** Deletes the expired messages that a claim has met. */
    void expire(ClaimRequest request, List<FifoKey> keys, long now) {
        for (QueuePartition<FifoKey> part : distribution.split(keys, FifoKey::queueId)) {
            archive.archiving(ArchiveOutcome.EXPIRED, request.queue(), request.consumerGroup(), now)
                    .delete(EXPIRE, ARCHIVE_EXPIRED, sql -> withKeys(sql, part), (row, _) -> row.getLong("id"));
        }
    }

    /** Deletes messages, in flight or not, without reading them. */
    public void delete(List<FifoKey> keys) {
        for (QueuePartition<FifoKey> part : distribution.split(keys, FifoKey::queueId)) {
            withKeys(DELETE, part).update();
        }
    }

    /** Deletes messages, in flight or not, and returns them in the order of their sequence numbers. */
    public List<FifoRow> remove(List<FifoKey> keys) {
        List<FifoRow> removed = new ArrayList<>();
        for (QueuePartition<FifoKey> part : distribution.split(keys, FifoKey::queueId)) {
            removed.addAll(withKeys(REMOVE, part).query(FifoRow::read).list());
        }
        removed.sort(Comparator.comparingLong(FifoRow::sequence));
        return removed;
    }

    /**
     * Deletes some messages of the given channels from the given consumer groups. Like the purge of a whole queue, it
     * also forgets their deduplication IDs.
     */
    public PurgeStep purgeSome(
            Queue queue, List<ConsumerGroup> consumerGroups, List<Channel> channels, long newestId, long now) {
        List<MessageGroupKey> groups = consumerGroups.stream()
                .flatMap(owner -> channels.stream().map(channel -> MessageGroupKey.of(queue, owner, channel.name())))
                .distinct()
                .toList();
        messageGroups.lock(groups);
        Function<String, StatementSpec> purge = sql -> jdbc.sql(sql)
                .param("queueId", queue.id())
                .param("consumerGroupId", ints(groups, MessageGroupKey::consumerGroupId))
                .param("messageGroup", texts(groups, MessageGroupKey::name))
                .param("newestId", newestId)
                .param("limit", MAX_PURGED_PER_STEP);
        Map<Integer, List<Long>> ids = new HashMap<>();
        purge.apply(PURGE).query(row -> {
            ids.computeIfAbsent(row.getInt("consumer_group_id"), _ -> new ArrayList<>())
                    .add(row.getLong("id"));
        });
        int messages = ids.values().stream().mapToInt(List::size).sum();
        int deduplicationIds = purge.apply(PURGE_DEDUPLICATION_IDS).update();
        messageGroups.updateHeads(groups, now);
        return new PurgeStep(ids, Math.max(messages, deduplicationIds) < MAX_PURGED_PER_STEP);
    }

    /** Reads the state of messages in locked message groups. */
    public Collection<RowVersion> versions(List<FifoKey> keys) {
        return existing(keys).values();
    }

    /** Finds the messages that exist, in flight or not. */
    Map<FifoKey, RowVersion> existing(List<FifoKey> keys) {
        Map<FifoKey, RowVersion> existing = new HashMap<>();
        for (QueuePartition<FifoKey> part : distribution.split(keys, FifoKey::queueId)) {
            withKeys(EXISTING, part).query(row -> {
                existing.put(readKey(row), RowVersion.read(row));
            });
        }
        return existing;
    }

    private List<QueuePartition<NewFifoDelivery>> split(List<NewFifoDelivery> rows) {
        return distribution.split(rows, row -> row.group().queueId());
    }

    private StatementSpec withRows(String insert, QueuePartition<NewFifoDelivery> part) {
        List<NewFifoDelivery> rows = part.rows();
        return part.insert(jdbc, insert, longs(rows, row -> row.group().queueId()))
                .param("consumerGroupId", ints(rows, row -> row.group().consumerGroupId()))
                .param("id", longs(rows, NewFifoDelivery::id))
                .param("sequence", longs(rows, NewFifoDelivery::sequence));
    }

    private StatementSpec withReceipts(String sql, QueuePartition<Settlement> part) {
        List<Settlement> rows = part.rows();
        List<FifoKey> keys =
                rows.stream().map(each -> FifoKey.of(each.receipt())).toList();
        return withKeys(part.sql(jdbc, sql), keys)
                .param("receives", ints(rows, each -> each.receipt().receiveCount()))
                .param("visibleAt", longs(rows, each -> Received.of(each).visibleAt()))
                .param(
                        "hiddenAfter",
                        longs(
                                rows,
                                each -> each.rule() == ReceiptRule.LATEST || each.takesBackReceive()
                                        ? Long.MIN_VALUE
                                        : each.now()));
    }

    private StatementSpec withKeys(String sql, QueuePartition<FifoKey> part) {
        return withKeys(part.sql(jdbc, sql), part.rows());
    }

    private static StatementSpec withKeys(StatementSpec statement, List<FifoKey> keys) {
        return statement
                .param("queueIds", longs(keys, FifoKey::queueId))
                .param("consumerGroupId", ints(keys, FifoKey::consumerGroupId))
                .param("messageGroup", texts(keys, FifoKey::messageGroup))
                .param("sequence", longs(keys, FifoKey::sequence));
    }

    private static FifoKey readKey(ResultSet row) throws SQLException {
        return new FifoKey(
                row.getLong("queue_id"),
                row.getInt("consumer_group_id"),
                row.getString("message_group"),
                row.getLong("sequence"));
    }
}
