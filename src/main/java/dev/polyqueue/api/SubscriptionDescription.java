package dev.polyqueue.api;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A subscription as the console shows it, without secrets.
 *
 * @param label its name if the subscriber chose one, else its queue or endpoint
 * @param format the format of its messages
 * @param filter the filter for its messages; null if it gets all
 * @param pending whether it awaits confirmation
 * @param note why it gets no messages at all; null if it does get them
 * @param attributes the settable attributes, keyed by their names in the API
 */
public record SubscriptionDescription(
        String label,
        String endpoint,
        String format,
        @Nullable String filter,
        boolean pending,
        @Nullable String note,
        Map<String, String> attributes) {}
