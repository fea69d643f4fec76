package dev.polyqueue.testing;

import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.ConsumerGroup.ConsumerGroupDefinition;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueSettings;
import dev.polyqueue.engine.queue.QueueSettings.Bucketing;
import dev.polyqueue.engine.queue.QueueSettings.DeduplicationScope;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A queue without special settings. */
public final class PlainQueue {

    public static final QueueSettings SETTINGS = new QueueSettings(
            Duration.ZERO,
            Duration.ofSeconds(30),
            Duration.ofDays(4),
            Duration.ZERO,
            1 << 20,
            null,
            DeduplicationScope.QUEUE,
            QueueSettings.DEFAULT_DEDUPLICATION_WINDOW,
            Bucketing.RECEIVE_STATE);

    private PlainQueue() {}

    /** The settings of a queue that moves messages elsewhere when they were received too often. */
    public static QueueSettings withRedrive(Redrive redrive) {
        return new QueueSettings(
                SETTINGS.delay(),
                SETTINGS.visibilityTimeout(),
                SETTINGS.retention(),
                SETTINGS.receiveWait(),
                SETTINGS.maximumMessageSize(),
                redrive,
                SETTINGS.deduplicationScope(),
                SETTINGS.deduplicationWindow(),
                SETTINGS.bucketing());
    }

    /** The settings of a queue that delays new messages. */
    public static QueueSettings withDelay(Duration delay) {
        return new QueueSettings(
                delay,
                SETTINGS.visibilityTimeout(),
                SETTINGS.retention(),
                SETTINGS.receiveWait(),
                SETTINGS.maximumMessageSize(),
                SETTINGS.redrive(),
                SETTINGS.deduplicationScope(),
                SETTINGS.deduplicationWindow(),
                SETTINGS.bucketing());
    }

    /** The settings of a queue with channels or priorities. */
    public static QueueSettings withBucketing(Bucketing bucketing) {
        return new QueueSettings(
                SETTINGS.delay(),
                SETTINGS.visibilityTimeout(),
                SETTINGS.retention(),
                SETTINGS.receiveWait(),
                SETTINGS.maximumMessageSize(),
                SETTINGS.redrive(),
                SETTINGS.deduplicationScope(),
                SETTINGS.deduplicationWindow(),
                bucketing);
    }

    /** A queue of SQS whose only consumer group has the same id. */
    public static Queue of(int id, String name) {
        QueueKey key = new QueueKey(Provider.AWS, "000000000000", "us-east-1", name);
        ConsumerGroup group =
                new ConsumerGroup(id, id, ConsumerGroup.PRIMARY, true, null, ConsumerGroupDefinition.ALL, 0, 0);
        QueueDefinition definition = new QueueDefinition(SETTINGS, Map.of(), Map.of());
        return new Queue(id, key, QueueKind.STANDARD, definition, List.of(group), 0, 0, 1);
    }
}
