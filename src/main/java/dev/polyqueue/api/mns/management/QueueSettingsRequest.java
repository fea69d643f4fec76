package dev.polyqueue.api.mns.management;

import dev.polyqueue.api.mns.Limits;
import dev.polyqueue.api.mns.queue.QueueAttributes;
import org.hibernate.validator.constraints.Range;
import org.jspecify.annotations.Nullable;

/**
 * The attributes of a queue that a request sets.
 *
 * @param delaySeconds the delay of messages without one of their own; default 0
 * @param maximumMessageSize in bytes, including the properties of a message; default 65536
 * @param messageRetentionPeriod in seconds; default 345600
 * @param visibilityTimeout for how many seconds a received message is hidden; default 30
 * @param pollingWaitSeconds how long a receive waits by default; default 0
 * @param enableLogging it is stored, but has no effect
 * @param dlqPolicy JSON with {@code Enabled}, and if that is true, with {@code DeadLetterTargetQueue}, the name of
 *     another existing queue, and {@code MaxReceiveCount}
 */
record QueueSettingsRequest(
        @Range(min = 0, max = Limits.MAX_DELAY) @Nullable Integer delaySeconds,

        @Range(min = Limits.MIN_MESSAGE_BYTES, max = Limits.MAX_MESSAGE_BYTES) @Nullable
        Integer maximumMessageSize,

        @Range(min = Limits.MIN_RETENTION, max = Limits.MAX_RETENTION) @Nullable
        Integer messageRetentionPeriod,

        @Range(min = 1, max = Limits.MAX_VISIBILITY_TIMEOUT) @Nullable
        Integer visibilityTimeout,

        @Range(min = 0, max = Limits.MAX_WAIT) @Nullable Integer pollingWaitSeconds,
        @Nullable Boolean enableLogging,
        @Nullable DlqPolicyParameter dlqPolicy) {

    QueueAttributes attributes() {
        return new QueueAttributes(
                delaySeconds,
                maximumMessageSize,
                messageRetentionPeriod,
                visibilityTimeout,
                pollingWaitSeconds,
                enableLogging);
    }
}
