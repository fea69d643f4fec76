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
 * @param endpoint its address. A URL has no login, and {@code ****} in place of its path and query
 * @param format the format in which messages are delivered
 * @param filter its filter policy or tag; absent if it receives all messages
 * @param pending whether the subscription is waiting to be confirmed
 * @param note why the subscription receives no messages at all; otherwise absent
 * @param attributes the settable attributes, under the names that the API uses
 * @param queue the subscribed queue; absent for an external endpoint
 * @param deadLetterQueue the queue that receives a message after its last retry fails; absent if there is none
 * @param waiting how many messages are waiting for delivery, counted up to 10,000
 * @param failures the highest number of failed attempts among them
 * @param nextAttempt when the next delivery attempt is due; absent if no messages are waiting
 * @param failure why the latest push from this server failed; absent if it succeeded, or if the queue has been
 *     created or changed since
 * @param failedSecondsAgo how long ago that push failed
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
