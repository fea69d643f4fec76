package dev.polyqueue.api.mns.management;

import jakarta.validation.Valid;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The filter for a topic listing.
 *
 * @param topicName a name prefix
 * @param topicType {@code normal}, or {@code fifo}, which matches no topic
 * @param tag a topic must have all these tags
 */
record ListTopicRequest(
        @Nullable String topicName, @Nullable TopicType topicType, List<@Valid TagParameter> tag) {}
