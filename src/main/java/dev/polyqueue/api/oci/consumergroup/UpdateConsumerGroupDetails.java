package dev.polyqueue.api.oci.consumergroup;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.polyqueue.api.oci.resource.DefinedTags;
import dev.polyqueue.api.oci.resource.ResourceAttributes;
import dev.polyqueue.api.oci.validation.DisplayName;
import dev.polyqueue.api.oci.validation.FilterExpression;
import dev.polyqueue.api.oci.validation.Tags;
import dev.polyqueue.engine.queue.ConsumerGroup.ConsumerGroupDefinition;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.hibernate.validator.constraints.Range;
import org.jspecify.annotations.Nullable;

/**
 * The body of UpdateConsumerGroup. Fields that are absent or null stay unchanged.
 *
 * @param filter the same syntax as in CreateConsumerGroup. An empty filter matches all messages
 * @param deadLetterQueueDeliveryCount 0 means no dead letters, and -1 means that the queue's setting applies
 */
public record UpdateConsumerGroupDetails(
        @DisplayName @Nullable String displayName,
        @FilterExpression @Nullable String filter,
        @Nullable Boolean isEnabled,
        @Range(min = -1, max = 20) @Nullable Integer deadLetterQueueDeliveryCount,

        @JsonSetter(contentNulls = Nulls.SKIP) @Tags @Nullable
        Map<String, String> freeformTags,

        @Tags @Nullable DefinedTags definedTags) {

    public static final int INHERIT_QUEUE_COUNT = -1;

    /** Returns the definition of a consumer group with these attributes changed. */
    public ConsumerGroupDefinition applyTo(ConsumerGroupDefinition before) {
        Map<String, String> attributes = new HashMap<>(before.attributes());
        if (displayName != null) {
            attributes.put(ResourceAttributes.DISPLAY_NAME, displayName);
        }
        if (definedTags != null) {
            definedTags.addTo(attributes);
        }
        return new ConsumerGroupDefinition(
                Objects.requireNonNullElse(isEnabled, before.enabled()),
                filter == null ? before.filter() : filter.isBlank() ? null : filter,
                maxReceiveCount(before.maxReceiveCount()),
                attributes,
                Objects.requireNonNullElse(freeformTags, before.tags()));
    }

    private @Nullable Integer maxReceiveCount(@Nullable Integer before) {
        if (deadLetterQueueDeliveryCount == null) {
            return before;
        }
        return deadLetterQueueDeliveryCount == INHERIT_QUEUE_COUNT ? null : deadLetterQueueDeliveryCount;
    }
}
