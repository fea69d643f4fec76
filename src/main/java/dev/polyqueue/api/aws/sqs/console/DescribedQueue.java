package dev.polyqueue.api.aws.sqs.console;

import dev.polyqueue.api.aws.Described;
import dev.polyqueue.api.aws.sqs.queue.QueueAttribute;
import dev.polyqueue.api.aws.sqs.queue.RedrivePolicy;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A queue as in a queue file: values have types, policies can be objects, and the dead-letter queue has a name instead
 * of an ARN.
 *
 * @param attributes as in a request to the API
 * @param tags null if the field is absent
 */
record DescribedQueue(
        Map<String, String> attributes, @Nullable Map<String, String> tags) {

    private static final String DEAD_LETTER_QUEUE = "deadLetterQueue";

    /** @throws InvalidRequestException if a value has the wrong type. The API checks everything else */
    static DescribedQueue read(QueueKey key, Map<String, ?> fields) {
        Map<String, String> attributes = Described.attributes(fields);
        if (attributes.remove(DEAD_LETTER_QUEUE) != null) {
            attributes.put(QueueAttribute.REDRIVE_POLICY.wireName(), redrivePolicy(key, fields.get(DEAD_LETTER_QUEUE)));
        }
        return new DescribedQueue(attributes, Described.tags(fields));
    }

    private static String redrivePolicy(QueueKey key, @Nullable Object value) {
        if (value == null) {
            return ""; // removes the policy
        }
        if (value instanceof Map<?, ?> target
                && target.get(Described.NAME) instanceof String name
                && target.get("maxReceiveCount") != null) {
            return RedrivePolicy.unchecked(key.sibling(name), Described.text(target.get("maxReceiveCount")));
        }
        throw new InvalidRequestException(
                "deadLetterQueue must be like {\"name\": \"failed\", \"maxReceiveCount\": 5}, or null");
    }
}
