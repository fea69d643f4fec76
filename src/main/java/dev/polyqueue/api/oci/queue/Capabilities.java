package dev.polyqueue.api.oci.queue;

import dev.polyqueue.api.oci.resource.QueueCapability;
import dev.polyqueue.api.oci.resource.ResourceAttributes;
import dev.polyqueue.api.oci.workrequest.Work;
import dev.polyqueue.engine.queue.ConsumerGroup.ConsumerGroupDefinition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What the capabilities in a request mean for a queue.
 *
 * @param primaryEnabled whether a new primary consumer group is enabled
 * @param primaryName the display name of a new primary consumer group
 * @param primaryDeliveryCount the dead-letter delivery count of a new primary consumer group; null for the queue's
 */
public record Capabilities(
        Set<QueueCapability> types,
        boolean primaryEnabled,
        String primaryName,
        @Nullable Integer primaryDeliveryCount) {

    static final Capabilities NONE = new Capabilities(Set.of(), true, "Primary Consumer Group", null);

    private static final int MESSAGE_BYTES = 256 * 1024;
    private static final int LARGE_MESSAGE_BYTES = 512 * 1024;

    /** @param requested null for none. Of several entries of the same type, the last one counts */
    public static Capabilities of(@Nullable List<CapabilityDetails> requested) {
        if (requested == null) {
            return NONE;
        }
        Set<QueueCapability> types =
                requested.stream().map(CapabilityDetails::type).collect(Collectors.toSet());
        Optional<CapabilityDetails> primary = requested.stream()
                .filter(capability -> capability.type() == QueueCapability.CONSUMER_GROUPS)
                .reduce((earlier, later) -> later);
        return new Capabilities(
                types,
                primary.map(CapabilityDetails::isPrimaryConsumerGroupEnabled).orElse(NONE.primaryEnabled),
                primary.map(CapabilityDetails::primaryConsumerGroupDisplayName)
                        .filter(name -> !name.isEmpty()) // what Terraform sends for a name that is not set
                        .orElse(NONE.primaryName),
                primary.map(CapabilityDetails::primaryConsumerGroupDeadLetterQueueDeliveryCount)
                        .orElse(null));
    }

    public boolean supportsConsumerGroups() {
        return types.contains(QueueCapability.CONSUMER_GROUPS);
    }

    /** The types as they are stored: in alphabetical order, separated by commas. */
    String names() {
        return types.stream().map(QueueCapability::name).sorted().collect(Collectors.joining(","));
    }

    int maxMessageBytes() {
        return types.contains(QueueCapability.LARGE_MESSAGES) ? LARGE_MESSAGE_BYTES : MESSAGE_BYTES;
    }

    /** The initial definition of the primary consumer group, which the engine has even without the capability. */
    ConsumerGroupDefinition primaryConsumerGroup(Work work) {
        if (!supportsConsumerGroups()) {
            return ConsumerGroupDefinition.ALL;
        }
        Map<String, String> attributes =
                ResourceAttributes.created(Map.of(ResourceAttributes.DISPLAY_NAME, primaryName), work);
        return new ConsumerGroupDefinition(primaryEnabled, null, primaryDeliveryCount, attributes, Map.of());
    }
}
