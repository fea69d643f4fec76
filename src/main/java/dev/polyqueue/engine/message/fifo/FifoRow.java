package dev.polyqueue.engine.message.fifo;

import dev.polyqueue.engine.message.Attempts;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.store.PackedAttributes;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code fifo_delivery} that was read.
 *
 * @param firstReceivedAt 0 if it was never received
 * @param source the name of the queue that it was dead-lettered from, or null
 * @param attributes packed
 */
public record FifoRow(
        String messageGroup,
        long sequence,
        long id,
        int receiveCount,
        long firstReceivedAt,
        long sentAt,
        @Nullable String source,
        byte @Nullable [] attributes,
        byte[] body,
        Attempts attempts) {

    /** Maps a row of {@code fifo_delivery}. */
    public static FifoRow read(ResultSet row, int number) throws SQLException {
        return new FifoRow(
                row.getString("message_group"),
                row.getLong("sequence"),
                row.getLong("id"),
                row.getInt("receive_count"),
                row.getLong("first_received_at"),
                row.getLong("sent_at"),
                row.getString("source"),
                row.getBytes("attributes"),
                row.getBytes("body"),
                Attempts.stored(row.getBytes("attempts")));
    }

    public Message message() {
        return new Message(
                id,
                body,
                PackedAttributes.unpack(attributes),
                sentAt,
                0,
                null,
                messageGroup,
                sequence,
                source,
                attempts);
    }
}
