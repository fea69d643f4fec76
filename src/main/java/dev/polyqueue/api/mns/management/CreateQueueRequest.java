package dev.polyqueue.api.mns.management;

import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The queue parameters that can be set only at creation.
 *
 * @param queueType {@code normal}, the default, or {@code fifo}
 * @param tag up to 20
 */
record CreateQueueRequest(
        @NotNull String queueName, @Nullable String queueType, List<@Valid TagParameter> tag) {}
