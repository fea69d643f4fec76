package dev.polyqueue.api.aws.sqs.console;

import dev.polyqueue.api.aws.protocol.Json;
import dev.polyqueue.api.aws.sqs.queue.QueueAttribute;
import dev.polyqueue.api.aws.sqs.queue.RedrivePolicy;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.platform.web.InvalidRequest;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A queue as in a file of queues: values have types, policies can be objects, and the dead-letter queue has a name instead of an ARN.
 *
 * @param attributes as in a request to the API
 * @param tags null if there is nothing about them
 */
record DescribedQueue(
        Map<String, String> attributes, @Nullable Map<String, String> tags) {

    static final String NAME = "name";
    private static final String TAGS = "tags";
    private static final String DEAD_LETTER_QUEUE = "deadLetterQueue";

    /** @throws InvalidRequest if a value has the wrong type. The API checks everything else */
    static DescribedQueue read(QueueKey key, Map<String, ?> fields) {
        Map<String, String> attributes = new LinkedHashMap<>();
        fields.forEach((name, value) -> {
            if (name.equals(DEAD_LETTER_QUEUE)) {
                attributes.put(QueueAttribute.REDRIVE_POLICY.wireName(), redrivePolicy(key, value));
            } else if (!name.equals(NAME) && !name.equals(TAGS)) {
                attributes.put(name, text(value));
            }
        });
        return new DescribedQueue(attributes, fields.containsKey(TAGS) ? tags(fields.get(TAGS)) : null);
    }

    private static String redrivePolicy(QueueKey key, @Nullable Object value) {
        if (value == null) {
            return ""; // removes the policy
        }
        if (value instanceof Map<?, ?> target
                && target.get(NAME) instanceof String name
                && target.get("maxReceiveCount") != null) {
            return RedrivePolicy.unchecked(key.sibling(name), text(target.get("maxReceiveCount")));
        }
        throw new InvalidRequest(
                "deadLetterQueue must be like {\"name\": \"failed\", \"maxReceiveCount\": 5}, or null");
    }

    private static Map<String, String> tags(@Nullable Object value) {
        if (!(value instanceof Map<?, ?> given)) {
            throw new InvalidRequest("tags must be like {\"team\": \"shop\"}");
        }
        Map<String, String> tags = new LinkedHashMap<>();
        given.forEach((name, tag) -> tags.put(String.valueOf(name), text(tag)));
        return tags;
    }

    private static String text(@Nullable Object value) {
        return value == null ? "" : value instanceof Map<?, ?> object ? Json.write(object) : value.toString();
    }
}
