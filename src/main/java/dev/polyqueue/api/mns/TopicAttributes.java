package dev.polyqueue.api.mns;

import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The topic attributes that a request sets; null for absent ones (contract section 4.1). */
public record TopicAttributes(
        @Nullable Integer maximumMessageSize, @Nullable Boolean logging) {

    private static final String SIZE = "MaximumMessageSize";
    private static final String LOGGING = "LoggingEnabled";

    /** The names of the attributes. */
    public static final List<String> NAMES = List.of(SIZE, LOGGING);

    /** The retention of topics is always one day. */
    private static final TopicDefinition DEFAULTS = new TopicDefinition(
            QueueAttributes.MAX_MESSAGE_BYTES, Duration.ofSeconds(86_400), Map.of(LOGGING, "False"));

    /** @throws MnsException if a value is out of range */
    public static TopicAttributes read(XmlElement topic) {
        return new TopicAttributes(
                topic.integer(SIZE, QueueAttributes.MIN_MESSAGE_BYTES, QueueAttributes.MAX_MESSAGE_BYTES),
                topic.flag(LOGGING));
    }

    /** The definition of a new topic, with defaults for absent attributes. */
    public TopicDefinition definition() {
        return applyTo(DEFAULTS);
    }

    /** Returns a topic definition with these attributes changed. */
    public TopicDefinition applyTo(TopicDefinition before) {
        return new TopicDefinition(
                maximumMessageSize == null ? before.maximumMessageSize() : maximumMessageSize,
                before.retention(),
                logging == null ? before.attributes() : Map.of(LOGGING, logging ? "True" : "False"));
    }

    /**
     * Writes all attributes of a topic into the current element of an answer.
     *
     * @param messages number of undelivered messages
     */
    static XmlWriter write(XmlWriter out, Topic topic, long messages) {
        TopicDefinition definition = topic.definition();
        return out.text("TopicName", topic.key().name())
                .number("CreateTime", TimeUnit.MILLISECONDS.toSeconds(topic.createdAt()))
                .number("LastModifyTime", TimeUnit.MILLISECONDS.toSeconds(topic.modifiedAt()))
                .number(SIZE, definition.maximumMessageSize())
                .number("MessageRetentionPeriod", definition.retention().toSeconds())
                .number("MessageCount", messages)
                .text(LOGGING, definition.attributes().getOrDefault(LOGGING, "False"));
    }
}
