package dev.polyqueue.api.mns.management;

import jakarta.validation.Valid;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Which queues to list.
 *
 * @param queueName the beginning of their names
 * @param queueType {@code normal} or {@code fifo}
 * @param tag tags that they all have
 */
record ListQueueRequest(
        @Nullable String queueName, @Nullable String queueType, List<@Valid TagParameter> tag) {}
