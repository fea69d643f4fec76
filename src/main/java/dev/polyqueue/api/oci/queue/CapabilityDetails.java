package dev.polyqueue.api.oci.queue;

import dev.polyqueue.api.oci.resource.QueueCapability;
import dev.polyqueue.api.oci.validation.DisplayName;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Null;
import jakarta.validation.constraints.Size;
import org.jspecify.annotations.Nullable;

/**
 * A capability that a request asks for. The SDKs have fields for a filter and a delivery count,
 * but a primary consumer group supports neither.
 *
 * @param isPrimaryConsumerGroupEnabled for {@code CONSUMER_GROUPS}. Default: true
 * @param primaryConsumerGroupDisplayName for {@code CONSUMER_GROUPS}. Default: {@code Primary Consumer Group}
 */
public record CapabilityDetails(
        @NotNull QueueCapability type,
        @Nullable Boolean isPrimaryConsumerGroupEnabled,
        @DisplayName @Nullable String primaryConsumerGroupDisplayName,

        @Schema(hidden = true)
        @Size(max = 0, message = "must be empty: the primary consumer group cannot have a filter")
        @Nullable
        String primaryConsumerGroupFilter,

        @Schema(hidden = true)
        @Null(message = "cannot be set: the primary consumer group has the count of its queue")
        @Nullable
        Integer primaryConsumerGroupDeadLetterQueueDeliveryCount) {}
