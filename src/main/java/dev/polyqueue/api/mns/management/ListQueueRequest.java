package dev.polyqueue.api.mns.management;

import jakarta.validation.Valid;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The filter for a queue listing.
 *
 * @param queueName a name prefix
 * @param queueType {@code normal} or {@code fifo}
 * @param tag a queue must have all these tags
 */
record ListQueueRequest(
        @Nullable String queueName, @Nullable String queueType, List<@Valid TagParameter> tag) {}
