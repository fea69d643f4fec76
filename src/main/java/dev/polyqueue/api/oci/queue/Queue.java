package dev.polyqueue.api.oci.queue;

import dev.polyqueue.api.oci.resource.DefinedTags;
import dev.polyqueue.api.oci.resource.LifecycleState;
import dev.polyqueue.api.oci.resource.OciQueue;
import dev.polyqueue.api.oci.resource.QueueCapability;
import dev.polyqueue.api.oci.resource.ResourceAttributes;
import dev.polyqueue.engine.queue.QueueSettings;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The body of GetQueue.
 *
 * @param messagesEndpoint the endpoint to use for message operations
 * @param systemTags always empty
 */
public record Queue(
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
        long retentionInSeconds,
        long visibilityInSeconds,
        long timeoutInSeconds,
        int deadLetterQueueDeliveryCount,
        @Nullable String customEncryptionKeyId,
        Map<String, String> freeformTags,
        DefinedTags definedTags,
        DefinedTags systemTags,
        int channelConsumptionLimit,
        List<Capability> capabilities) {

    /**
     * A queue capability. The primary consumer group fields show the values that were set when the capability was
     * added.
     */
    public record Capability(
            QueueCapability type,
            @Nullable Boolean isPrimaryConsumerGroupEnabled,
            @Nullable String primaryConsumerGroupDisplayName,
            @Nullable Integer primaryConsumerGroupDeadLetterQueueDeliveryCount) {}

    /** @param now epoch milliseconds */
    public static Queue of(OciQueue queue, String messagesEndpoint, long now) {
        QueueSettings settings = queue.settings();
        Redrive redrive = settings.redrive();
        return new Queue(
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
                settings.retention().toSeconds(),
                settings.visibilityTimeout().toSeconds(),
                settings.receiveWait().toSeconds(),
                redrive == null ? 0 : redrive.maxReceiveCount(),
                queue.attribute(ResourceAttributes.ENCRYPTION_KEY),
                queue.definition().tags(),
                queue.definedTags(),
                DefinedTags.NONE,
                Integer.parseInt(queue.attributes().getOrDefault(ResourceAttributes.CHANNEL_LIMIT, "100")),
                Capabilities.ofQueue(queue).toResponse());
    }
}
