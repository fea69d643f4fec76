package dev.polyqueue.api.oci.queue;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.polyqueue.api.oci.OciErrors;
import dev.polyqueue.api.oci.OciException;
import dev.polyqueue.api.oci.resource.DefinedTags;
import dev.polyqueue.api.oci.resource.OciQueue;
import dev.polyqueue.api.oci.resource.ResourceAttributes;
import dev.polyqueue.api.oci.validation.DisplayName;
import dev.polyqueue.api.oci.validation.Tags;
import dev.polyqueue.api.oci.workrequest.Work;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.QueueSettings;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import dev.polyqueue.engine.queue.Revision;
import jakarta.validation.Valid;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.hibernate.validator.constraints.CodePointLength;
import org.hibernate.validator.constraints.Range;
import org.jspecify.annotations.Nullable;

/**
 * The body of UpdateQueue. Fields that are absent or null stay unchanged.
 *
 * @param queueType may only repeat the queue's type
 * @param visibilityInSeconds how long a delivered message stays hidden
 * @param timeoutInSeconds how long GetMessages waits
 * @param deadLetterQueueDeliveryCount the number of deliveries after which a message becomes a dead letter. 0 means
 *     never
 * @param channelConsumptionLimit a percentage. Stored and returned, but has no effect
 * @param customEncryptionKeyId stored and returned, but has no effect. An empty value removes it
 * @param capabilities the complete list. Capabilities that are not in it are removed
 */
public record UpdateQueueDetails(
        @DisplayName @Nullable String displayName,
        @Nullable QueueType queueType,
        @Nullable FifoQueueConfig fifoConfig,
        @Range(min = 1, max = 43_200) @Nullable Integer visibilityInSeconds,
        @Range(min = 0, max = 30) @Nullable Integer timeoutInSeconds,
        @Range(min = 0, max = 20) @Nullable Integer deadLetterQueueDeliveryCount,
        @Range(min = 1, max = 100) @Nullable Integer channelConsumptionLimit,
        @CodePointLength(max = 255) @Nullable String customEncryptionKeyId,
        @Nullable List<@Valid CapabilityDetails> capabilities,

        @JsonSetter(contentNulls = Nulls.SKIP) @Tags @Nullable
        Map<String, String> freeformTags,

        @Tags @Nullable DefinedTags definedTags) {

    /**
     * Applies these attributes to a queue and its primary consumer group.
     *
     * @throws OciException if the consumer group capability is removed while non-primary groups exist, or if the
     *     queue's type rules out the change
     */
    public Revision revise(OciQueue before, Work work) {
        Capabilities requested = Capabilities.of(capabilities);
        FifoQueueConfig.checkRepeats(QueueType.NAME, queueType, QueueType.ofQueue(before));
        if (fifoConfig != null) {
            fifoConfig.checkRepeats(before);
        }
        if (before.isFifo()) {
            requested.checkAllowedForFifo();
        }
        Revision revision = Revision.of(before.engineQueue()).withDefinition(applyTo(before.definition()));
        if (capabilities == null || requested.supportsConsumerGroups() == before.supportsConsumerGroups()) {
            return revision;
        }
        if (before.consumerGroups(work.acceptedAt()).size() > 1) {
            throw OciErrors.conflict(
                    "The queue still has consumer groups other than the primary one; delete them first");
        }
        return revision.withConsumerGroup(ConsumerGroup.PRIMARY, requested.primaryConsumerGroup(work));
    }

    /** Returns a queue definition with these attributes changed. */
    public QueueDefinition applyTo(QueueDefinition before) {
        return new QueueDefinition(
                settings(before.settings()),
                attributes(before.attributes()),
                Objects.requireNonNullElse(freeformTags, before.tags()),
                before.archive());
    }

    private Map<String, String> attributes(Map<String, String> before) {
        Map<String, String> attributes = new HashMap<>(before);
        if (displayName != null) {
            attributes.put(ResourceAttributes.DISPLAY_NAME, displayName);
        }
        if (channelConsumptionLimit != null) {
            attributes.put(ResourceAttributes.CHANNEL_LIMIT, channelConsumptionLimit.toString());
        }
        if (customEncryptionKeyId != null) {
            attributes.put(ResourceAttributes.ENCRYPTION_KEY, customEncryptionKeyId);
            attributes.remove(ResourceAttributes.ENCRYPTION_KEY, "");
        }
        if (capabilities != null) {
            attributes.put(
                    ResourceAttributes.CAPABILITIES,
                    Capabilities.of(capabilities).names());
        }
        if (definedTags != null) {
            definedTags.addTo(attributes);
        }
        return attributes;
    }

    private QueueSettings settings(QueueSettings before) {
        return new QueueSettings(
                before.delay(),
                visibilityInSeconds == null ? before.visibilityTimeout() : Duration.ofSeconds(visibilityInSeconds),
                before.retention(),
                timeoutInSeconds == null ? before.receiveWait() : Duration.ofSeconds(timeoutInSeconds),
                capabilities == null
                        ? before.maximumMessageSize()
                        : Capabilities.of(capabilities).maxMessageBytes(),
                redrive(before.redrive()),
                before.deduplicationScope(),
                before.deduplicationWindow(),
                before.bucketing());
    }

    private @Nullable Redrive redrive(@Nullable Redrive before) {
        if (deadLetterQueueDeliveryCount == null) {
            return before;
        }
        return deadLetterQueueDeliveryCount == 0 ? null : new Redrive(null, deadLetterQueueDeliveryCount);
    }
}
