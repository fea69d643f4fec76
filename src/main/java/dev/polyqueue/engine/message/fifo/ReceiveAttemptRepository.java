package dev.polyqueue.engine.message.fifo;

import static dev.polyqueue.engine.sql.SqlArrays.ints;
import static dev.polyqueue.engine.sql.SqlArrays.longs;
import static dev.polyqueue.engine.sql.SqlArrays.texts;

import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.citus.QueuePartition;
import dev.polyqueue.engine.message.Buckets;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.store.MessageSql;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/** Stores the results of FIFO receives by their attempt IDs. */
@Repository
class ReceiveAttemptRepository {

    private static final long KEPT_MILLIS = 300_000;

    private static final String FIND = MessageSql.expand("""
            ${holdShard}
            SELECT receipts FROM receive_attempt
            WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND attempt_id = :attemptId
              AND expires_at > :now
            FOR UPDATE
            """);

    private static final String SAVE = """
            INSERT INTO receive_attempt (queue_id, consumer_group_id, attempt_id, expires_at, receipts)
            VALUES (:queueId, :consumerGroupId, :attemptId, :expiresAt, :receipts)
            ON CONFLICT (consumer_group_id, attempt_id, queue_id) DO UPDATE
              SET expires_at = EXCLUDED.expires_at, receipts = EXCLUDED.receipts
            """;

    /**
     * Makes an attempt expire, unless a later receive has reused its ID. It is an insert so that it waits for a
     * {@link #SAVE} whose commit is still running.
     */
    private static final String FORGET = """
            INSERT INTO receive_attempt AS known (queue_id, consumer_group_id, attempt_id, expires_at, receipts)
            VALUES (:queueId, :consumerGroupId, :attemptId, 0, :receipts)
            ON CONFLICT (consumer_group_id, attempt_id, queue_id) DO UPDATE
              SET expires_at = 0, receipts = known.receipts WHERE known.receipts = EXCLUDED.receipts
            """;

    /**
     * Reads the messages of an earlier receive, in its order. A message is missing if it was deleted, received again or
     * hidden for another time. If the messages together are too large, only their total size is returned.
     */
    private static final String READ = MessageSql.expand("""
            SELECT message_group, sequence, id, receive_count, first_received_at, sent_at, source, attempts,
                   CASE WHEN bytes <= :maxBytes THEN attributes END AS attributes,
                   CASE WHEN bytes <= :maxBytes THEN body ELSE '' END AS body, bytes
            FROM (
              SELECT message.*, receipt.position, sum(${bytesOf(message)}) OVER () AS bytes
              FROM unnest(:queueIds::int8[], :consumerGroupId::int4[], :messageGroup::text[], :sequence::int8[],
                          :receives::int4[])
                   WITH ORDINALITY AS receipt(queue_id, consumer_group_id, message_group, sequence, receives, position)
              JOIN fifo_delivery AS message ON ${fifoMessageIsAt(receipt)}
                AND message.receive_count = receipt.receives AND message.visible_at = :hiddenUntil) AS untouched
            ORDER BY position
            """);

    /**
     * The result of a receive.
     *
     * @param hiddenUntil when its messages become visible again, unless their visibility was changed since
     * @param receipts the receipts as they were returned
     */
    record Stored(long hiddenUntil, List<Receipt> receipts) {}

    private final JdbcClient jdbc;

    ReceiveAttemptRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    Optional<Stored> lock(long queueId, int consumerGroupId, String attemptId, long now) {
        return jdbc.sql(FIND)
                .param("queueId", queueId)
                .param("consumerGroupId", consumerGroupId)
                .param("attemptId", attemptId)
                .param("now", now)
                .query((row, _) -> unpack(row.getBytes("receipts")))
                .optional();
    }

    void save(long queueId, int consumerGroupId, String attemptId, Stored attempt, long now) {
        jdbc.sql(SAVE)
                .param("queueId", queueId)
                .param("consumerGroupId", consumerGroupId)
                .param("attemptId", attemptId)
                .param("expiresAt", now + KEPT_MILLIS)
                .param("receipts", pack(attempt))
                .update();
    }

    void forget(long queueId, int consumerGroupId, String attemptId, Stored attempt) {
        jdbc.sql(FORGET)
                .param("queueId", queueId)
                .param("consumerGroupId", consumerGroupId)
                .param("attemptId", attemptId)
                .param("receipts", pack(attempt))
                .update();
    }

    /**
     * The messages of an attempt that nobody has changed since, in its order.
     *
     * @throws OverloadedException if they are larger than the given number of bytes
     */
    List<FifoRow> untouched(Stored attempt, long maxBytes) {
        List<Receipt> receipts = attempt.receipts();
        return QueuePartition.of(receipts.getFirst().queueId(), receipts)
                .sql(jdbc, READ)
                .param("queueIds", longs(receipts, Receipt::queueId))
                .param("consumerGroupId", ints(receipts, Receipt::consumerGroupId))
                .param("messageGroup", texts(receipts, Receipt::messageGroup))
                .param("sequence", longs(receipts, Receipt::id))
                .param("receives", ints(receipts, Receipt::receiveCount))
                .param("hiddenUntil", attempt.hiddenUntil())
                .param("maxBytes", maxBytes)
                .query((row, n) -> {
                    if (row.getLong("bytes") > maxBytes) {
                        throw new OverloadedException();
                    }
                    return FifoRow.read(row, n);
                })
                .list();
    }

    private static byte[] pack(Stored attempt) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeLong(attempt.hiddenUntil());
            out.writeInt(attempt.receipts().size());
            for (Receipt receipt : attempt.receipts()) {
                out.writeLong(receipt.queueId());
                out.writeInt(receipt.consumerGroupId());
                out.writeLong(receipt.visibleAt());
                out.writeLong(receipt.id());
                out.writeInt(receipt.receiveCount());
                out.writeLong(receipt.receivedAt());
                out.writeLong(receipt.sentAt());
                out.writeUTF(Objects.requireNonNull(receipt.messageGroup()));
            }
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return bytes.toByteArray();
    }

    private static Stored unpack(byte[] packed) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(packed))) {
            long hiddenUntil = in.readLong();
            int count = in.readInt();
            List<Receipt> receipts = new ArrayList<>(count);
            for (int i = 0; i < count; i++) {
                receipts.add(new Receipt(
                        in.readLong(),
                        in.readInt(),
                        Buckets.DEFAULT,
                        in.readLong(),
                        in.readLong(),
                        in.readInt(),
                        in.readLong(),
                        in.readLong(),
                        in.readUTF()));
            }
            return new Stored(hiddenUntil, receipts);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
