package dev.polyqueue.api.mns.management;

import jakarta.validation.Valid;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Which topics to list.
 *
 * @param topicName the beginning of their names
 * @param topicType {@code normal}, or {@code fifo}, of which there are none
 * @param tag tags that they all have
 */
record ListTopicRequest(
        @Nullable String topicName, @Nullable TopicType topicType, List<@Valid TagParameter> tag) {}
