package dev.polyqueue.api.mns.topic;

import dev.polyqueue.api.mns.Limits;
import dev.polyqueue.api.mns.xml.XmlBinder;
import dev.polyqueue.api.mns.xml.XmlRoot;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.engine.topic.TopicHeader;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.hibernate.validator.constraints.Range;
import org.jspecify.annotations.Nullable;

/**
 * The topic attributes that a request can set.
 *
 * @param maximumMessageSize in bytes, including the message's properties; default 65536
 * @param loggingEnabled case-insensitive. Stored, but has no effect
 */
@XmlRoot("Topic")
public record TopicAttributes(
        @Range(min = Limits.MIN_MESSAGE_BYTES, max = Limits.MAX_MESSAGE_BYTES) @Nullable
        Integer maximumMessageSize,

        @Nullable Boolean loggingEnabled) {

    public static final TopicAttributes NONE = new TopicAttributes(null, null);

    private static final String LOGGING = "LoggingEnabled";

    /** The retention of topics is always one day. */
    private static final TopicDefinition DEFAULTS =
            new TopicDefinition(Limits.MAX_MESSAGE_BYTES, Duration.ofDays(1), Map.of(LOGGING, XmlBinder.text(false)));

    static boolean loggingOf(TopicHeader topic) {
        return Boolean.parseBoolean(topic.definition().attributes().get(LOGGING));
    }

    /** The definition of a new topic, with defaults for absent attributes. */
    public TopicDefinition definition() {
        return applyTo(DEFAULTS);
    }

    /** Returns a topic definition with these attributes changed. */
    public TopicDefinition applyTo(TopicDefinition before) {
        Map<String, String> attributes = new HashMap<>(before.attributes());
        if (loggingEnabled != null) {
            attributes.put(LOGGING, XmlBinder.text(loggingEnabled));
        }
        return new TopicDefinition(
                maximumMessageSize == null ? before.maximumMessageSize() : maximumMessageSize,
                before.retention(),
                attributes,
                before.tags(),
                null);
    }

    /** All attributes of a topic with this definition. */
    public static TopicAttributes of(TopicDefinition definition) {
        return new TopicAttributes(
                definition.maximumMessageSize(),
                Boolean.parseBoolean(definition.attributes().get(LOGGING)));
    }
}
