package dev.polyqueue.api.mns.description;

import dev.polyqueue.api.mns.Tags;
import dev.polyqueue.api.mns.error.MnsException;
import dev.polyqueue.api.mns.queue.DlqPolicy;
import dev.polyqueue.api.mns.queue.QueueType;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A queue as in a queue file. The components that only the management API can set are null if their fields are absent.
 *
 * @param attributes the name, and the attributes of the 2015 API
 */
record DescribedQueue(
        Map<String, ?> attributes,
        @Nullable QueueType type,
        @Nullable DlqPolicy policy,
        @Nullable Map<String, String> tags) {

    private static final String TAGS = "tags";

    /**
     * @throws InvalidRequestException if the policy or the tags are not objects
     * @throws MnsException if a value is invalid
     */
    static DescribedQueue read(Map<String, ?> fields) {
        Map<String, ?> attributes = new HashMap<>(fields);
        Object type = attributes.remove(QueueType.NAME);
        Object policy = attributes.remove(DlqPolicy.NAME);
        Object tags = attributes.remove(TAGS);
        return new DescribedQueue(
                attributes,
                type == null ? null : QueueType.parse(type.toString()),
                fields.containsKey(DlqPolicy.NAME) ? policy(policy) : null,
                fields.containsKey(TAGS) ? Tags.check(texts(tags, "tags must be like {\"team\": \"shop\"}")) : null);
    }

    private static DlqPolicy policy(@Nullable Object value) {
        String form = "DlqPolicy must be like {\"DeadLetterTargetQueue\": \"failed\", \"MaxReceiveCount\": 5}";
        Map<String, String> members = texts(value, form);
        if (!DlqPolicy.MEMBERS.containsAll(members.keySet())) {
            throw new InvalidRequestException(form);
        }
        return DlqPolicy.declared(members);
    }

    private static Map<String, String> texts(@Nullable Object value, String form) {
        if (!(value instanceof Map<?, ?> given)) {
            throw new InvalidRequestException(form);
        }
        Map<String, String> texts = new HashMap<>();
        given.forEach((name, text) -> texts.put(String.valueOf(name), Objects.toString(text, "")));
        return texts;
    }
}
