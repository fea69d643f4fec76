package dev.polyqueue.admin.console.queue;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.polyqueue.admin.console.delivery.DeliveryCounts;
import dev.polyqueue.api.QueueAdminAdapter;
import dev.polyqueue.api.QueueAdminAdapter.ConsumerGroupActions;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import org.jspecify.annotations.Nullable;

/**
 * A consumer group.
 *
 * @param id the ID that clients use for the group (its OCID in OCI); absent for a dead-letter group and in other APIs
 * @param displayName the name that its owner chose or, for a dead-letter group, a name such as {@code billing-dlq};
 *     absent if the API has no display names
 * @param deadLettersOf the group whose dead letters it holds; absent unless it is a dead-letter group
 * @param filter selects the group's messages; absent if it receives all messages
 * @param maxReceiveCount absent if the queue's setting applies
 * @param matched how many sent messages went to the group since this server started; absent if the group has no ID
 * @param skipped how many messages skipped the group because of its filter or because it was disabled; absent if it
 *     has no ID
 * @param counts absent while they are being counted, which takes a while with a million messages
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record ConsumerGroupView(
        String name,
        @Nullable String id,
        @Nullable String displayName,
        @Nullable String deadLettersOf,
        boolean enabled,
        @Nullable String filter,
        @Nullable Integer maxReceiveCount,
        @Nullable Long matched,
        @Nullable Long skipped,
        @JsonUnwrapped @Nullable MessageCounts counts) {

    static ConsumerGroupView of(
            Queue queue,
            ConsumerGroup consumerGroup,
            QueueAdminAdapter api,
            DeliveryCounts deliveries,
            @Nullable MessageCounts counts) {
        ConsumerGroupActions actions =
                api instanceof ConsumerGroupActions groups && !consumerGroup.isDeadLetterGroup() ? groups : null;
        return new ConsumerGroupView(
                consumerGroup.name(),
                actions == null ? null : actions.groupId(queue, consumerGroup),
                consumerGroup.isDeadLetterGroup()
                        ? api.deadLetterQueueName(queue, consumerGroup)
                        : actions == null ? null : actions.groupName(queue, consumerGroup),
                consumerGroup.deadLettersOf(),
                consumerGroup.enabled(),
                consumerGroup.filter(),
                consumerGroup.definition().maxReceiveCount(),
                actions == null ? null : deliveries.delivered(),
                actions == null ? null : deliveries.skipped(),
                counts);
    }
}
