package dev.polyqueue.api.mns;

import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.QueueSettings;
import dev.polyqueue.engine.queue.QueueSettings.Bucketing;
import dev.polyqueue.engine.queue.QueueSettings.DeduplicationScope;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The queue attributes that a request sets; null for absent ones (contract section 2.1). Durations are in seconds.
 * {@code LoggingEnabled} is stored but has no effect.
 */
public record QueueAttributes(
        @Nullable Integer delay,
        @Nullable Integer maximumMessageSize,
        @Nullable Integer retention,
        @Nullable Integer visibilityTimeout,
        @Nullable Integer pollingWait,
        @Nullable Boolean logging) {

    /** Longest delay of queues and of messages. */
    static final int MAX_DELAY = 604_800;

    /** Longest visibility timeout. */
    static final int MAX_VISIBILITY = 43_200;

    /** Longest wait of a long poll. */
    static final int MAX_WAIT = 30;

    /** Maximum size in bytes of a message with its properties, and of all messages of a batch together. */
    static final int MAX_MESSAGE_BYTES = 65_536;

    static final int MIN_MESSAGE_BYTES = 1_024;
    private static final int MIN_RETENTION = 60;
    private static final int MAX_RETENTION = 604_800;
    private static final int FORMER_MAX_RETENTION = 1_296_000;
    private static final String DELAY = "DelaySeconds";
    private static final String SIZE = "MaximumMessageSize";
    private static final String RETENTION = "MessageRetentionPeriod";
    private static final String VISIBILITY = "VisibilityTimeout";
    private static final String WAIT = "PollingWaitSeconds";
    private static final String LOGGING = "LoggingEnabled";

    /** The names of the attributes. */
    public static final List<String> NAMES = List.of(DELAY, SIZE, RETENTION, VISIBILITY, WAIT, LOGGING);

    private static final QueueDefinition DEFAULTS = new QueueDefinition(
            new QueueSettings(
                    Duration.ZERO,
                    Duration.ofSeconds(30),
                    Duration.ofSeconds(345_600),
                    Duration.ZERO,
                    MAX_MESSAGE_BYTES,
                    null,
                    DeduplicationScope.QUEUE,
                    Bucketing.PRIORITY),
            Map.of(LOGGING, "False"),
            Map.of());

    /**
     * Reads the attributes in a request.
     *
     * @param strict whether to limit the retention to 7 days, as the service does today, and not to the former 15 days
     * @throws MnsException if a value is out of range
     */
    public static QueueAttributes read(XmlElement queue, boolean strict) {
        return new QueueAttributes(
                queue.integer(DELAY, 0, MAX_DELAY),
                queue.integer(SIZE, MIN_MESSAGE_BYTES, MAX_MESSAGE_BYTES),
                queue.integer(RETENTION, MIN_RETENTION, strict ? MAX_RETENTION : FORMER_MAX_RETENTION),
                queue.integer(VISIBILITY, 1, MAX_VISIBILITY),
                queue.integer(WAIT, 0, MAX_WAIT),
                queue.flag(LOGGING));
    }

    /** The definition of a new queue, with defaults for absent attributes. */
    public QueueDefinition definition() {
        return applyTo(DEFAULTS);
    }

    /** Returns a queue definition with these attributes changed. */
    public QueueDefinition applyTo(QueueDefinition before) {
        QueueSettings settings = before.settings();
        QueueSettings changed = new QueueSettings(
                seconds(delay, settings.delay()),
                seconds(visibilityTimeout, settings.visibilityTimeout()),
                seconds(retention, settings.retention()),
                seconds(pollingWait, settings.receiveWait()),
                maximumMessageSize == null ? settings.maximumMessageSize() : maximumMessageSize,
                settings.redrive(),
                settings.deduplicationScope(),
                settings.bucketing());
        QueueDefinition after = before.withSettings(changed);
        return logging == null ? after : after.withAttributes(Map.of(LOGGING, logging ? "True" : "False"));
    }

    private static Duration seconds(@Nullable Integer seconds, Duration defaultValue) {
        return seconds == null ? defaultValue : Duration.ofSeconds(seconds);
    }

    /** The values of {@link #NAMES}. */
    static Map<String, String> of(Queue queue) {
        QueueSettings settings = queue.settings();
        Map<String, String> values = new LinkedHashMap<>();
        values.put(DELAY, String.valueOf(settings.delay().toSeconds()));
        values.put(SIZE, String.valueOf(settings.maximumMessageSize()));
        values.put(RETENTION, String.valueOf(settings.retention().toSeconds()));
        values.put(VISIBILITY, String.valueOf(settings.visibilityTimeout().toSeconds()));
        values.put(WAIT, String.valueOf(settings.receiveWait().toSeconds()));
        values.put(LOGGING, queue.definition().attributes().getOrDefault(LOGGING, "False"));
        return values;
    }

    /** Writes all attributes of a queue into the current element of an answer (contract section 2.4). */
    static XmlWriter write(XmlWriter out, Queue queue, MessageCounts counts) {
        QueueSettings settings = queue.settings();
        return out.text("QueueName", queue.key().name())
                .number("CreateTime", TimeUnit.MILLISECONDS.toSeconds(queue.createdAt()))
                .number("LastModifyTime", TimeUnit.MILLISECONDS.toSeconds(queue.modifiedAt()))
                .number(VISIBILITY, settings.visibilityTimeout().toSeconds())
                .number(SIZE, settings.maximumMessageSize())
                .number(RETENTION, settings.retention().toSeconds())
                .number(DELAY, settings.delay().toSeconds())
                .number(WAIT, settings.receiveWait().toSeconds())
                .number("InactiveMessages", counts.inFlight())
                .number("ActiveMessages", counts.visible())
                .number("DelayMessages", counts.delayed())
                .text(LOGGING, queue.definition().attributes().getOrDefault(LOGGING, "False"));
    }
}
