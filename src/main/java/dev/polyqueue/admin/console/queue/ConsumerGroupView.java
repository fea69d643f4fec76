package dev.polyqueue.admin.console.queue;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.queue.ConsumerGroup;
import org.jspecify.annotations.Nullable;

/**
 * A consumer group.
 *
 * @param displayName the name that its owner chose; absent if the API has no display names
 * @param deadLettersOf the group whose dead letters it holds; absent unless it is a dead-letter group
 * @param filter selects its messages; absent if it gets all
 * @param maxReceiveCount absent if the queue's value applies
 * @param counts absent while they are being counted, which takes a while with a million messages
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record ConsumerGroupView(
        String name,
        @Nullable String displayName,
        @Nullable String deadLettersOf,
        boolean enabled,
        @Nullable String filter,
        @Nullable Integer maxReceiveCount,
        @JsonUnwrapped @Nullable MessageCounts counts) {

    static ConsumerGroupView of(
            @Nullable String displayName, ConsumerGroup consumerGroup, @Nullable MessageCounts counts) {
        return new ConsumerGroupView(
                consumerGroup.name(),
                displayName,
                consumerGroup.deadLettersOf(),
                consumerGroup.enabled(),
                consumerGroup.filter(),
                consumerGroup.definition().maxReceiveCount(),
                counts);
    }
}
