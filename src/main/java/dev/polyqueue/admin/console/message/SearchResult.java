package dev.polyqueue.admin.console.message;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A message with its queue.
 *
 * @param queue the queue name
 * @param parentQueue the queue's name if {@code queue} is a dead-letter queue that is named after its consumer group
 * @param key identifies the queue in its account
 * @param group identifies the consumer group or dead-letter group in requests; absent if the API has no groups
 * @param consumerGroup the consumer group's display name or, for a dead letter, the name of the group that it came
 *     from; absent if the queue has only one group
 * @param dead whether it is in a dead-letter queue
 * @param now the time on the account's clock
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record SearchResult(
        String api,
        String account,
        String region,
        String queue,
        @Nullable String parentQueue,
        String key,
        @Nullable String group,
        @Nullable String consumerGroup,
        boolean dead,
        Instant now,
        MessageView message) {}
