package dev.polyqueue.api.mns.management;

import dev.polyqueue.api.mns.subscription.NotifyStrategy;
import org.jspecify.annotations.Nullable;

/**
 * The attributes of a subscription that a request sets.
 *
 * @param notifyStrategy {@code BACKOFF_RETRY}, the default: three retries within a minute.
 *     {@code EXPONENTIAL_DECAY_RETRY}: 176 retries within a day
 * @param dlqPolicy JSON with {@code Enabled}, and if that is true, with {@code DeadLetterTargetQueue}, the name of an
 *     existing queue that gets a message when its retries are used up
 */
record SubscriptionSettingsRequest(
        @Nullable NotifyStrategy notifyStrategy, @Nullable DlqPolicyParameter dlqPolicy) {}
