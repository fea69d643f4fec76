package dev.polyqueue.engine.queue;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a queue that the engine acts on. The dialects check the allowed ranges; the engine accepts any
 * non-negative value.
 *
 * @param delay how long a sent message stays hidden unless the sender says otherwise
 * @param visibilityTimeout how long a received message stays hidden unless the receiver says otherwise
 * @param retention how long a message is kept, counted from its sending
 * @param receiveWait how long a receive that finds nothing waits unless the receiver says otherwise
 * @param maximumMessageSize in bytes, enforced by the dialect
 * @param redrive dead-lettering, or null for none
 * @param deduplicationScope of a FIFO queue; ignored on others
 * @param bucketing how messages are divided within a consumer group
 */
public record QueueSettings(
        Duration delay,
        Duration visibilityTimeout,
        Duration retention,
        Duration receiveWait,
        int maximumMessageSize,
        @Nullable Redrive redrive,
        DeduplicationScope deduplicationScope,
        Bucketing bucketing) {

    public QueueSettings withRetention(Duration value) {
        return new QueueSettings(
                delay,
                visibilityTimeout,
                value,
                receiveWait,
                maximumMessageSize,
                redrive,
                deduplicationScope,
                bucketing);
    }

    public QueueSettings withRedrive(@Nullable Redrive value) {
        return new QueueSettings(
                delay,
                visibilityTimeout,
                retention,
                receiveWait,
                maximumMessageSize,
                value,
                deduplicationScope,
                bucketing);
    }

    public QueueSettings withDeduplicationScope(DeduplicationScope value) {
        return new QueueSettings(
                delay, visibilityTimeout, retention, receiveWait, maximumMessageSize, redrive, value, bucketing);
    }

    /** How the messages of a consumer group are divided into buckets. Each bucket is claimed separately. */
    public enum Bucketing {
        /** A single bucket. */
        NONE,
        /** By priority, 1 (first) to 16; a receive takes messages from the first buckets first. */
        PRIORITY,
        /** By channel; a receive takes messages of one channel only, chosen at random unless the request names one. */
        CHANNEL
    }

    /** The scope in which a deduplication id of a FIFO queue is unique. */
    public enum DeduplicationScope {
        QUEUE,
        MESSAGE_GROUP
    }

    /**
     * Where to move messages that were received too often.
     *
     * @param deadLetterQueue name of the dead-letter queue, in the same dialect, account and region; null for the
     *     dead-letter group of the consumer group
     * @param maxReceiveCount deliveries allowed before the next receive moves the message; at least 1
     */
    public record Redrive(@Nullable String deadLetterQueue, int maxReceiveCount) {}
}
