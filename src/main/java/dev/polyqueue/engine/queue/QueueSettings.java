package dev.polyqueue.engine.queue;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The queue settings that the engine acts on. The APIs check the allowed ranges; the engine accepts any non-negative
 * value.
 *
 * @param delay how long a sent message stays hidden, unless the sender overrides it
 * @param visibilityTimeout how long a received message stays hidden, unless the receiver overrides it
 * @param retention how long a message is kept after it was sent
 * @param receiveWait how long a receive waits for messages, unless the receiver overrides it
 * @param maximumMessageSize in bytes, enforced by the API
 * @param redrive the dead-letter settings, or null for none
 * @param deduplicationScope only used by FIFO queues
 * @param deduplicationWindow how long a FIFO queue remembers a deduplication ID, counted from its first use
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
        Duration deduplicationWindow,
        Bucketing bucketing) {

    /** The window of all three APIs. Only OCI lets users choose another. */
    public static final Duration DEFAULT_DEDUPLICATION_WINDOW = Duration.ofMinutes(5);

    public QueueSettings withRetention(Duration value) {
        return new QueueSettings(
                delay,
                visibilityTimeout,
                value,
                receiveWait,
                maximumMessageSize,
                redrive,
                deduplicationScope,
                deduplicationWindow,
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
                deduplicationWindow,
                bucketing);
    }

    public QueueSettings withDeduplication(DeduplicationScope scope, Duration window) {
        return new QueueSettings(
                delay,
                visibilityTimeout,
                retention,
                receiveWait,
                maximumMessageSize,
                redrive,
                scope,
                window,
                bucketing);
    }

    /** How the messages of a consumer group are divided into buckets. Each bucket is claimed separately. */
    public enum Bucketing {
        /** By whether a message has been received, and whether it has a message group: SQS's four buckets. */
        RECEIVE_STATE,
        /** By priority, from 1 (highest) to 16; a receive takes higher priorities first. */
        PRIORITY,
        /** By channel; a receive takes messages of one channel only, chosen at random unless the request names one. */
        CHANNEL
    }

    /** The scope in which a deduplication ID of a FIFO queue is unique. */
    public enum DeduplicationScope {
        QUEUE,
        MESSAGE_GROUP
    }

    /**
     * Where to move messages that were received too often.
     *
     * @param deadLetterQueue name of the dead-letter queue, in the same provider, account and region; null for the
     *     dead-letter group of the consumer group
     * @param maxReceiveCount deliveries allowed, at least 1; {@link DeadLetterPolicy} says when the message then moves
     */
    public record Redrive(@Nullable String deadLetterQueue, int maxReceiveCount) {}
}
