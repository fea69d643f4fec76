package dev.polyqueue.admin.console.task;

import jakarta.validation.constraints.NotNull;
import org.hibernate.validator.constraints.Range;
import org.jspecify.annotations.Nullable;

/**
 * An action on all messages that match a filter.
 *
 * @param action the same actions as in {@code changeMessages}
 * @param perSecond the maximum number of messages per second. By default, there is no limit
 * @param start whether to start as soon as all messages are selected. Default: true
 */
record TaskRequest(
        @NotNull(message = "must be delete, release, redrive or replay")
        MessageAction action,

        @Range(min = 1, max = TaskRequest.MAX_PER_SECOND) @Nullable
        Integer perSecond,

        @Nullable Boolean start) {

    static final int MAX_PER_SECOND = 1_000_000;
}
