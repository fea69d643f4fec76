package dev.polyqueue.api.oci.queue;

import dev.polyqueue.api.oci.resource.DefinedTags;
import dev.polyqueue.api.oci.resource.LifecycleState;
import dev.polyqueue.api.oci.resource.OciQueue;
import dev.polyqueue.api.oci.resource.QueueCapability;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An item in the ListQueues response.
 *
 * @param messagesEndpoint the endpoint to use for message operations
 * @param systemTags always empty
 */
record QueueSummary(
        String id,
        String displayName,
        String compartmentId,
        QueueType queueType,
        @Nullable FifoQueueConfig fifoConfig,
        Instant timeCreated,
        Instant timeUpdated,
        LifecycleState lifecycleState,
        @Nullable String lifecycleDetails,
        String messagesEndpoint,
        Map<String, String> freeformTags,
        DefinedTags definedTags,
        DefinedTags systemTags,
        List<QueueCapability> capabilities) {

    static QueueSummary of(OciQueue queue, String messagesEndpoint, long now) {
        return new QueueSummary(
                queue.id(),
                queue.displayName(),
                queue.compartment(),
                QueueType.ofQueue(queue),
                FifoQueueConfig.of(queue),
                Instant.ofEpochMilli(queue.timeCreated()),
                Instant.ofEpochMilli(queue.timeUpdated()),
                queue.state(now),
                queue.lifecycleDetails(now),
                messagesEndpoint,
                queue.definition().tags(),
                queue.definedTags(),
                DefinedTags.NONE,
                queue.capabilities());
    }
}
