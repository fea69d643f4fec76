package dev.polyqueue.admin.console.send;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of sending a valid message.
 *
 * @param id the ID that clients of its API see. For a duplicate, the ID of the original
 * @param key identifies the message in requests; absent if it is not in this queue
 * @param stored whether the message is now in a queue
 * @param problem why it was not stored; absent if it was
 * @param consumerGroups which groups got it; absent if the queue has only one, which did
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record SendResult(
        String id,
        @Nullable String key,
        boolean stored,
        @Nullable String problem,
        @Nullable List<GroupOutcome> consumerGroups) {

    /**
     * Whether a consumer group got the message.
     *
     * @param name selects the group in requests
     * @param reason why it did not get the message; absent if it did
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record GroupOutcome(
            String name, String displayName, @Nullable String reason) {}
}
