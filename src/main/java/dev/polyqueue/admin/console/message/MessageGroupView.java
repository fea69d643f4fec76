package dev.polyqueue.admin.console.message;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A message group in a FIFO queue. In OCI Queue, it is a channel.
 *
 * @param messages the number of messages, counted up to 1,000
 * @param first the message that comes next. If it is hidden, the group is blocked until the message becomes visible or
 *     is deleted
 * @param blockedUntil when the group becomes available again; absent if it is not blocked. An OCI channel is busy while
 *     any of its messages is in flight, even if the first one is visible
 * @param blocker the first message that is in flight or delayed; absent if the group is not blocked
 * @param holder the consumer that is blocking the group, named as in a message's attempts; absent if unknown
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record MessageGroupView(
        String name,
        int messages,
        MessageView first,
        @Nullable Instant blockedUntil,
        @Nullable MessageView blocker,
        @Nullable String holder) {}
