package dev.polyqueue.admin.console.topic;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.polyqueue.admin.console.delivery.DeliveryCounts;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A subscription.
 *
 * @param name in SNS, the last part of its ARN
 * @param label its name if the subscriber chose one, otherwise its queue or endpoint
 * @param format the format in which messages are delivered
 * @param filter its filter policy or tag; absent if it gets all messages
 * @param pending whether it waits for its confirmation
 * @param note why it gets no messages at all; absent if it gets some
 * @param attributes the settable attributes, by their names in the API
 * @param queue the subscribed queue; absent for an external endpoint
 * @param deadLetterQueue the queue that gets a message when its retries are used up; absent if there is none
 * @param waiting how many messages wait for delivery, counted up to 10,000
 * @param failures the highest number of failed attempts among them
 * @param nextAttempt when the next of them is due; absent if none waits
 * @param failure why the latest push from this server failed; absent if it succeeded
 * @param failedSecondsAgo how long ago that was
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record SubscriptionView(
        String name,
        String label,
        String endpoint,
        String format,
        @Nullable String filter,
        boolean pending,
        @Nullable String note,
        Map<String, String> attributes,
        @Nullable LinkedQueue queue,
        @Nullable LinkedQueue deadLetterQueue,
        DeliveryCounts counts,
        int waiting,
        int failures,
        @Nullable Instant nextAttempt,
        @Nullable String failure,
        @Nullable Long failedSecondsAgo) {}
