package dev.polyqueue.engine.message.standard;

import dev.polyqueue.engine.message.Buckets;
import dev.polyqueue.engine.message.NewMessage;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.springframework.util.DigestUtils;

/**
 * A row of {@code delivery} to be inserted.
 *
 * @param messageGroupHash stands for the message group on a fair queue; {@link #NO_MESSAGE_GROUP} if there is none
 * @param attributes packed; null if there are none, or the message is in {@code payload}
 * @param body null if the message is in {@code payload}
 */
public record NewDelivery(
        long queueId,
        int consumerGroupId,
        int bucket,
        long visibleAt,
        long id,
        long sentAt,
        @Nullable String channel,
        long messageGroupHash,
        byte @Nullable [] attributes,
        byte @Nullable [] body) {

    public static final long NO_MESSAGE_GROUP = 0;

    /**
     * Hashes a message's group to a number from 1 to 2^62. A collision would only make two groups share their turn in a
     * fair queue.
     */
    static long messageGroupHash(NewMessage message) {
        String group = message.messageGroup();
        if (group == null || message.bucket() != Buckets.GROUPED) {
            return NO_MESSAGE_GROUP;
        }
        byte[] digest = DigestUtils.md5Digest(group.getBytes(StandardCharsets.UTF_8));
        return (ByteBuffer.wrap(digest).getLong() >>> 2) + 1;
    }
}
