package dev.polyqueue.api.oci;

import dev.polyqueue.api.oci.Lifecycle.State;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The body of GetConsumerGroup, and an entry of ListConsumerGroups. */
record GroupView(
        String id,
        String displayName,
        String timeCreated,
        String timeUpdated,
        State lifecycleState,
        String filter,
        String queueId,
        @Nullable Integer deadLetterQueueDeliveryCount,
        Map<String, String> freeformTags,
        JsonNode definedTags) {

    /** @param deadLetterCount null in a list, whose entries omit it */
    static GroupView of(OciGroup group, @Nullable Integer deadLetterCount, long now) {
        return new GroupView(
                group.id(),
                group.displayName(),
                OciResponse.time(group.timeCreated()),
                OciResponse.time(group.timeUpdated()),
                group.state(now),
                Objects.requireNonNullElse(group.group().filter(), ""),
                group.queue().id(),
                deadLetterCount,
                group.group().definition().tags(),
                Tags.defined(group));
    }
}
