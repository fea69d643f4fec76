package dev.polyqueue.engine.message.standard;

import org.jspecify.annotations.Nullable;

/**
 * A row of {@code delivery} to be inserted.
 *
 * @param attributes packed; null if there are none, or the message is in {@code payload}
 * @param body null if the message is in {@code payload}
 */
public record NewDelivery(
        int consumerGroupId,
        int bucket,
        long visibleAt,
        long id,
        long sentAt,
        @Nullable String channel,
        byte @Nullable [] attributes,
        byte @Nullable [] body) {}
