package dev.polyqueue.api.mns.queue;

import dev.polyqueue.api.mns.Limits;
import dev.polyqueue.api.mns.xml.StrictRetention;
import dev.polyqueue.api.mns.xml.XmlBinder;
import dev.polyqueue.api.mns.xml.XmlRoot;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.QueueSettings;
import dev.polyqueue.engine.queue.QueueSettings.Bucketing;
import dev.polyqueue.engine.queue.QueueSettings.DeduplicationScope;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.hibernate.validator.constraints.Range;
import org.jspecify.annotations.Nullable;

/**
 * The queue attributes that a request can set.
 *
 * @param delaySeconds the delay for messages that do not specify their own; default 0
 * @param maximumMessageSize in bytes, including the message's properties; default 65536
 * @param messageRetentionPeriod in seconds; default 345600. At most 604800 if {@code polyqueue.mns.strict-retention} is
 *     set
 * @param visibilityTimeout how long a received message stays hidden, in seconds; default 30
 * @param pollingWaitSeconds how long a receive without {@code waitseconds} waits; default 0
 * @param loggingEnabled case-insensitive. Stored, but has no effect
 */
@XmlRoot("Queue")
public record QueueAttributes(
        @Range(min = 0, max = Limits.MAX_DELAY) @Nullable Integer delaySeconds,

        @Range(min = Limits.MIN_MESSAGE_BYTES, max = Limits.MAX_MESSAGE_BYTES) @Nullable
        Integer maximumMessageSize,

        @Range(min = Limits.MIN_RETENTION, max = 1_296_000)
        @Range(min = Limits.MIN_RETENTION, max = Limits.MAX_RETENTION, groups = StrictRetention.class)
        @Nullable
        Integer messageRetentionPeriod,

        @Range(min = 1, max = Limits.MAX_VISIBILITY_TIMEOUT) @Nullable
        Integer visibilityTimeout,

        @Range(min = 0, max = Limits.MAX_WAIT) @Nullable Integer pollingWaitSeconds,
        @Nullable Boolean loggingEnabled) {

    public static final QueueAttributes NONE = new QueueAttributes(null, null, null, null, null, null);

    private static final String LOGGING = "LoggingEnabled";

    private static final QueueDefinition DEFAULTS = new QueueDefinition(
            new QueueSettings(
                    Duration.ZERO,
                    Duration.ofSeconds(30),
                    Duration.ofSeconds(345_600),
                    Duration.ZERO,
                    Limits.MAX_MESSAGE_BYTES,
                    null,
                    DeduplicationScope.QUEUE,
                    QueueSettings.DEFAULT_DEDUPLICATION_WINDOW,
                    Bucketing.PRIORITY),
            Map.of(LOGGING, XmlBinder.text(false)),
            Map.of());

    /** All attributes of a queue. */
    public static QueueAttributes of(Queue queue) {
        return of(queue.definition());
    }

    /** All attributes of a queue with this definition. */
    public static QueueAttributes of(QueueDefinition definition) {
        QueueSettings settings = definition.settings();
        return new QueueAttributes(
                (int) settings.delay().toSeconds(),
                settings.maximumMessageSize(),
                (int) settings.retention().toSeconds(),
                (int) settings.visibilityTimeout().toSeconds(),
                (int) settings.receiveWait().toSeconds(),
                Boolean.parseBoolean(definition.attributes().get(LOGGING)));
    }

    static boolean loggingOf(Queue queue) {
        return Boolean.parseBoolean(queue.definition().attributes().get(LOGGING));
    }

    /** The definition of a new queue, with defaults for absent attributes. */
    public QueueDefinition definition() {
        return applyTo(DEFAULTS);
    }

    /** Returns a queue definition with these attributes changed. */
    public QueueDefinition applyTo(QueueDefinition before) {
        QueueSettings settings = before.settings();
        Map<String, String> attributes = new HashMap<>(before.attributes());
        if (loggingEnabled != null) {
            attributes.put(LOGGING, XmlBinder.text(loggingEnabled));
        }
        return before.withAttributes(attributes)
                .withSettings(new QueueSettings(
                        seconds(delaySeconds, settings.delay()),
                        seconds(visibilityTimeout, settings.visibilityTimeout()),
                        seconds(messageRetentionPeriod, settings.retention()),
                        seconds(pollingWaitSeconds, settings.receiveWait()),
                        maximumMessageSize == null ? settings.maximumMessageSize() : maximumMessageSize,
                        settings.redrive(),
                        settings.deduplicationScope(),
                        settings.deduplicationWindow(),
                        settings.bucketing()));
    }

    private static Duration seconds(@Nullable Integer seconds, Duration defaultValue) {
        return seconds == null ? defaultValue : Duration.ofSeconds(seconds);
    }
}
