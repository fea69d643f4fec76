package dev.polyqueue.engine.message;

import org.jspecify.annotations.Nullable;

/**
 * A message to be sent, already validated by the API.
 *
 * @param body the payload; text is UTF-8
 * @param attributes user and system attributes
 * @param delayMillis how long it stays hidden; the queue's default is already applied
 * @param priority 1 (first) to 16, or 0 if the queue has no priorities
 * @param channel the channel to put it into, or null
 * @param messageGroup set on FIFO queues; on standard queues without priorities, the tenant of a fair queue, or null
 * @param deduplicationId on FIFO queues, given by the sender or derived from the body; null for no deduplication
 */
public record NewMessage(
        byte[] body,
        Attributes attributes,
        long delayMillis,
        int priority,
        @Nullable Channel channel,
        @Nullable String messageGroup,
        @Nullable String deduplicationId) {

    public static NewMessage standard(byte[] body, Attributes attributes, long delayMillis) {
        return new NewMessage(body, attributes, delayMillis, 0, null, null, null);
    }

    /** A message for a standard queue that keeps noisy message groups from delaying the others. */
    public static NewMessage fair(byte[] body, Attributes attributes, long delayMillis, @Nullable String messageGroup) {
        return new NewMessage(body, attributes, delayMillis, 0, null, messageGroup, null);
    }

    public static NewMessage fifo(
            byte[] body, Attributes attributes, long delayMillis, String messageGroup, String deduplicationId) {
        return new NewMessage(body, attributes, delayMillis, 0, null, messageGroup, deduplicationId);
    }

    /** A message without a delay. */
    public static NewMessage inChannel(byte[] body, Attributes attributes, @Nullable Channel channel) {
        return new NewMessage(body, attributes, 0, 0, channel, null, null);
    }

    /** A message for a FIFO queue whose message groups are channels. */
    public static NewMessage inFifoChannel(
            byte[] body, Attributes attributes, Channel channel, String deduplicationId) {
        return new NewMessage(body, attributes, 0, 0, channel, channel.name(), deduplicationId);
    }

    /** A copy with the given delay. */
    public NewMessage withDelay(long millis) {
        return new NewMessage(body, attributes, millis, priority, channel, messageGroup, deduplicationId);
    }

    /**
     * The approximate memory that it takes. System attributes count too, because a trace header can be far larger than
     * the message.
     */
    public long bytes() {
        long bytes = body.length + attributes.valueBytes();
        for (String value : attributes.system().values()) {
            bytes += value.length();
        }
        return bytes;
    }

    /** The bucket to store it in, see {@link Buckets}. */
    public int bucket() {
        if (channel != null) {
            return channel.bucket();
        }
        return priority == 0 && messageGroup != null ? Buckets.GROUPED : priority;
    }
}
