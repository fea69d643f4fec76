package dev.polyqueue.engine.message;

import java.nio.ByteBuffer;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * A part of a consumer group's messages that can be received separately. It exists as long as it holds messages.
 *
 * @param name unique within the consumer group, and case-sensitive
 * @param bucket a 32-bit hash of the name, never {@link Buckets#DEFAULT} or {@link Buckets#RECEIVED}. Two channels can
 *     share a bucket, so readers must compare the name too
 */
public record Channel(String name, int bucket) {

    /** The channel with the given name. */
    public static Channel named(String name) {
        int bucket = ByteBuffer.wrap(DigestUtils.sha256(name)).getInt();
        return new Channel(name, bucket == Buckets.DEFAULT || bucket == Buckets.RECEIVED ? 1 : bucket);
    }
}
