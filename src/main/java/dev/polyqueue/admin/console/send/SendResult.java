package dev.polyqueue.admin.console.send;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of sending a valid message.
 *
 * @param id the message ID that API clients see. For a duplicate, the original's ID
 * @param key identifies the message in requests; absent if it is not in this queue
 * @param stored whether the message is now in a queue
 * @param problem why it was not stored; absent if it was
 * @param consumerGroups which groups the message went to; absent if the queue has only one group and the message went
 *     to it, or if the request chose the group
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record SendResult(
        String id,
        @Nullable String key,
        boolean stored,
        @Nullable String problem,
        @Nullable List<GroupOutcome> consumerGroups) {

    /**
     * Whether the message went to a consumer group.
     *
     * @param name identifies the group in requests
     * @param reason why the message did not go to the group; absent if it did
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record GroupOutcome(
            String name, String displayName, @Nullable String reason) {}
}
