package dev.polyqueue.engine.message.standard;

import dev.polyqueue.engine.message.Attempts;
import dev.polyqueue.engine.message.Buckets;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.store.PackedAttributes;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A delivery that was read, with the content of its payload if it has one.
 *
 * @param firstReceivedAt 0 if it was never received
 * @param source the name of the queue that it was dead-lettered from, or null
 * @param attributes packed
 */
public record DeliveryRow(
        int bucket,
        long visibleAt,
        long id,
        int receiveCount,
        long firstReceivedAt,
        long sentAt,
        @Nullable String source,
        @Nullable String channel,
        byte @Nullable [] attributes,
        byte[] body,
        Attempts attempts) {

    /**
     * Maps a row of {@code delivery}. Claims, peeks, browsing, redrives and the dead-lettering of MNS share this
     * mapper, so each of their statements must return every column that it reads.
     */
    public static DeliveryRow read(ResultSet row, int number) throws SQLException {
        return new DeliveryRow(
                row.getInt("bucket"),
                row.getLong("visible_at"),
                row.getLong("id"),
                row.getInt("receive_count"),
                row.getLong("first_received_at"),
                row.getLong("sent_at"),
                row.getString("source"),
                row.getString("channel"),
                row.getBytes("attributes"),
                Objects.requireNonNullElse(row.getBytes("body"), new byte[0]),
                Attempts.stored(row.getBytes("attempts")));
    }

    public Message message() {
        return new Message(
                id,
                body,
                PackedAttributes.unpack(attributes),
                sentAt,
                Buckets.priority(bucket, channel),
                channel == null ? null : new Channel(channel, bucket),
                null,
                0,
                source,
                attempts);
    }
}
