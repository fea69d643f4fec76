package dev.polyqueue.api.oci.queue;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.polyqueue.api.oci.OciException;
import dev.polyqueue.api.oci.Ocid;
import dev.polyqueue.api.oci.resource.DefinedTags;
import dev.polyqueue.api.oci.resource.ResourceAttributes;
import dev.polyqueue.api.oci.validation.DisplayName;
import dev.polyqueue.api.oci.validation.Identifier;
import dev.polyqueue.api.oci.validation.Tags;
import dev.polyqueue.api.oci.workrequest.Work;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.ConsumerGroup.ConsumerGroupDraft;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.Queue.QueueDraft;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.queue.QueueSettings;
import dev.polyqueue.engine.queue.QueueSettings.Bucketing;
import dev.polyqueue.engine.queue.QueueSettings.DeduplicationScope;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.hibernate.validator.constraints.CodePointLength;
import org.hibernate.validator.constraints.Range;
import org.jspecify.annotations.Nullable;

/**
 * The body of CreateQueue.
 *
 * @param displayName does not have to be unique
 * @param compartmentId any string
 * @param queueType cannot be changed later. Default: STANDARD
 * @param retentionInSeconds cannot be changed later. Default: 86400
 * @param visibilityInSeconds how long a delivered message stays hidden. Default: 30
 * @param timeoutInSeconds how long GetMessages waits. Default: 30
 * @param deadLetterQueueDeliveryCount the number of deliveries after which a message becomes a dead letter. 0 means
 *     never
 * @param channelConsumptionLimit a percentage. Stored and returned, but has no effect
 * @param customEncryptionKeyId stored and returned, but has no effect
 */
public record CreateQueueDetails(
        @NotNull @DisplayName String displayName,
        @NotNull @Identifier String compartmentId,
        @Nullable QueueType queueType,
        @Nullable FifoQueueConfig fifoConfig,
        @Range(min = 10, max = 604_800) @Nullable Integer retentionInSeconds,
        @Range(min = 1, max = 43_200) @Nullable Integer visibilityInSeconds,
        @Range(min = 0, max = 30) @Nullable Integer timeoutInSeconds,
        @Range(min = 0, max = 20) @Nullable Integer deadLetterQueueDeliveryCount,
        @Range(min = 1, max = 100) @Nullable Integer channelConsumptionLimit,
        @CodePointLength(max = 255) @Nullable String customEncryptionKeyId,
        @Nullable List<@Valid CapabilityDetails> capabilities,

        @JsonSetter(contentNulls = Nulls.SKIP) @Tags @Nullable
        Map<String, String> freeformTags,

        @Tags @Nullable DefinedTags definedTags) {

    /** The settings of a queue that is created without any attributes. */
    public static final QueueSettings DEFAULTS = new QueueSettings(
            Duration.ZERO,
            Duration.ofSeconds(30),
            Duration.ofDays(1),
            Duration.ofSeconds(30),
            Capabilities.of(null).maxMessageBytes(),
            null,
            DeduplicationScope.QUEUE,
            QueueSettings.DEFAULT_DEDUPLICATION_WINDOW,
            Bucketing.CHANNEL);

    /** The attributes that can also be changed later. */
    public UpdateQueueDetails asUpdate() {
        return new UpdateQueueDetails(
                displayName,
                null,
                null,
                visibilityInSeconds,
                timeoutInSeconds,
                deadLetterQueueDeliveryCount,
                channelConsumptionLimit,
                customEncryptionKeyId,
                capabilities,
                freeformTags,
                definedTags);
    }

    /**
     * Returns the queue for the engine to create.
     *
     * @throws OciException if a FIFO queue cannot have these settings or capabilities
     */
    public QueueDraft toDraft(Ocid ocid, Work work) {
        ConsumerGroupDraft primary = new ConsumerGroupDraft(
                ConsumerGroup.PRIMARY, true, Capabilities.of(capabilities).primaryConsumerGroup(work));
        Map<String, String> attributes =
                ResourceAttributes.created(Map.of(ResourceAttributes.COMPARTMENT, compartmentId), work);
        QueueSettings settings =
                retentionInSeconds == null ? DEFAULTS : DEFAULTS.withRetention(Duration.ofSeconds(retentionInSeconds));
        QueueDefinition definition = asUpdate().applyTo(new QueueDefinition(settings, attributes, Map.of()));
        return queueType == QueueType.FIFO
                ? new QueueDraft(ocid.key(work.account()), QueueKind.FIFO, asFifo(definition), primary)
                : new QueueDraft(ocid.key(work.account()), QueueKind.STANDARD, definition, primary);
    }

    private QueueDefinition asFifo(QueueDefinition definition) {
        Capabilities.of(capabilities).checkAllowedForFifo();
        return Objects.requireNonNullElse(fifoConfig, FifoQueueConfig.NONE).applyTo(definition);
    }
}
