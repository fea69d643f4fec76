package dev.polyqueue.admin.console.message;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * A message group of a FIFO queue.
 *
 * @param messages the number of messages, counted up to 1,000
 * @param first the message that comes next. If it is hidden, the group is blocked until it is visible or deleted
 * @param holder the client that has the first message; absent if that is not known
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record MessageGroupView(
        String name,
        int messages,
        MessageView first,
        @Nullable String holder) {}
