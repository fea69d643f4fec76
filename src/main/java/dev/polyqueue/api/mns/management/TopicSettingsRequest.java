package dev.polyqueue.api.mns.management;

import dev.polyqueue.api.mns.Limits;
import dev.polyqueue.api.mns.topic.TopicAttributes;
import org.hibernate.validator.constraints.Range;
import org.jspecify.annotations.Nullable;

/**
 * The attributes of a topic that a request sets.
 *
 * @param maxMessageSize in bytes, including the properties of a message; default 65536
 * @param enableLogging it is stored, but has no effect
 */
record TopicSettingsRequest(
        @Range(min = Limits.MIN_MESSAGE_BYTES, max = Limits.MAX_MESSAGE_BYTES) @Nullable
        Integer maxMessageSize,

        @Nullable Boolean enableLogging) {

    TopicAttributes attributes() {
        return new TopicAttributes(maxMessageSize, enableLogging);
    }
}
