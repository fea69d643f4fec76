package dev.polyqueue.engine.message;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * A part of a consumer group's messages that can be received separately. It exists as long as it holds messages.
 *
 * @param name unique within the consumer group, case-sensitive
 * @param bucket where its messages are stored, never {@link #NO_BUCKET} or {@link #RECEIVED_BUCKET}. It is a 32-bit hash of the name, so two
 *     channels may share a bucket, and readers of a bucket must compare names too
 */
public record Channel(String name, int bucket) {

    /** The bucket of messages without a channel. */
    public static final int NO_BUCKET = 0;
    /** The bucket of received messages without a channel or a priority. Claims read it before the new messages. */
    public static final int RECEIVED_BUCKET = -1;
    /** Takes the place of {@link #NO_BUCKET} for messages with a message group, on standard queues without channels. */
    public static final int GROUPED_BUCKET = -2;
    /** Takes the place of {@link #RECEIVED_BUCKET} for those messages. */
    public static final int GROUPED_RECEIVED_BUCKET = -3;

    /** The channel with the given name. */
    public static Channel named(String name) {
        int bucket = ByteBuffer.wrap(sha256(name)).getInt();
        return new Channel(name, bucket == NO_BUCKET || bucket == RECEIVED_BUCKET ? 1 : bucket);
    }

    private static byte[] sha256(String text) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
