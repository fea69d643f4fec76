package dev.polyqueue.engine.message;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * A part of a consumer group's messages that can be received separately. It exists as long as it holds messages.
 *
 * @param name unique within the consumer group, case-sensitive
 * @param bucket where its messages are stored, never {@link Buckets#DEFAULT} or {@link Buckets#RECEIVED}. It is a 32-bit hash of the name, so two
 *     channels may share a bucket, and readers of a bucket must compare names too
 */
public record Channel(String name, int bucket) {

    

    /** The channel with the given name. */
    public static Channel named(String name) {
        int bucket = ByteBuffer.wrap(sha256(name)).getInt();
        return new Channel(name, bucket == Buckets.DEFAULT || bucket == Buckets.RECEIVED ? 1 : bucket);
    }

    private static byte[] sha256(String text) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
