package dev.polyqueue.api.oci.queue;

import dev.polyqueue.api.oci.OciErrors;
import dev.polyqueue.api.oci.OciException;
import dev.polyqueue.api.oci.resource.OciQueue;
import dev.polyqueue.api.oci.resource.QueueCapability;
import dev.polyqueue.api.oci.resource.ResourceAttributes;
import dev.polyqueue.api.oci.workrequest.Work;
import dev.polyqueue.engine.queue.ConsumerGroup.ConsumerGroupDefinition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The capabilities of a queue, as a request specifies them (contract section 2.3). The fields for a new primary
 * consumer group are null if the request omits them.
 *
 * @param types in request order, because Terraform compares the order
 * @param primaryDeliveryCount the primary consumer group's dead-letter delivery count
 */
public record Capabilities(
        List<QueueCapability> types,
        @Nullable Boolean primaryEnabled,
        @Nullable String primaryDisplayName,
        @Nullable Integer primaryDeliveryCount) {

    public static final String DEFAULT_PRIMARY_NAME = "Primary Consumer Group";

    // The attributes in which the primary consumer group keeps its initial settings
    private static final String INITIALLY_ENABLED = "initiallyEnabled";
    private static final String INITIAL_NAME = "initialDisplayName";
    private static final String INITIAL_DELIVERY_COUNT = "initialDeliveryCount";

    private static final int MESSAGE_BYTES = 256 * 1024;
    private static final int LARGE_MESSAGE_BYTES = 512 * 1024;

    /** @param requested null for none. Of several entries of the same type, the last one counts */
    public static Capabilities of(@Nullable List<CapabilityDetails> requested) {
        List<CapabilityDetails> all = requested == null ? List.of() : requested;
        List<QueueCapability> types =
                all.stream().map(CapabilityDetails::type).distinct().toList();
        return all.stream()
                .filter(capability -> capability.type() == QueueCapability.CONSUMER_GROUPS)
                .reduce((_, later) -> later)
                .map(primary -> new Capabilities(
                        types,
                        primary.isPrimaryConsumerGroupEnabled(),
                        primary.primaryConsumerGroupDisplayName(),
                        primary.primaryConsumerGroupDeadLetterQueueDeliveryCount()))
                .orElseGet(() -> new Capabilities(types, null, null, null));
    }

    /** The capabilities of a queue as they were added, ignoring later changes to its primary consumer group. */
    static Capabilities ofQueue(OciQueue queue) {
        Map<String, String> primary = queue.engineQueue().primary().definition().attributes();
        String enabled = primary.get(INITIALLY_ENABLED);
        String count = primary.get(INITIAL_DELIVERY_COUNT);
        return new Capabilities(
                queue.capabilities(),
                enabled == null ? null : Boolean.valueOf(enabled),
                primary.get(INITIAL_NAME),
                count == null ? null : Integer.valueOf(count));
    }

    public boolean supportsConsumerGroups() {
        return types.contains(QueueCapability.CONSUMER_GROUPS);
    }

    /** @throws OciException if a FIFO queue cannot have these capabilities */
    public void checkAllowedForFifo() {
        if (supportsConsumerGroups()) {
            throw OciErrors.noConsumerGroups("remove the capability " + QueueCapability.CONSUMER_GROUPS);
        }
    }

    /** The display name of a new primary consumer group. Terraform sends an empty one if none is set. */
    public String primaryName() {
        return primaryDisplayName == null || primaryDisplayName.isEmpty() ? DEFAULT_PRIMARY_NAME : primaryDisplayName;
    }

    /** The types as they are stored: separated by commas. */
    String names() {
        return types.stream().map(QueueCapability::name).collect(Collectors.joining(","));
    }

    /** The capabilities as GetQueue returns them. */
    List<Queue.Capability> toResponse() {
        return types.stream()
                .map(type -> type == QueueCapability.CONSUMER_GROUPS
                        ? new Queue.Capability(type, primaryEnabled, primaryDisplayName, primaryDeliveryCount)
                        : new Queue.Capability(type, null, null, null))
                .toList();
    }

    int maxMessageBytes() {
        return types.contains(QueueCapability.LARGE_MESSAGES) ? LARGE_MESSAGE_BYTES : MESSAGE_BYTES;
    }

    /** The initial definition of the primary consumer group, which the engine has even without the capability. */
    ConsumerGroupDefinition primaryConsumerGroup(Work work) {
        if (!supportsConsumerGroups()) {
            return ConsumerGroupDefinition.ALL;
        }
        Map<String, String> attributes = new HashMap<>(Map.of(ResourceAttributes.DISPLAY_NAME, primaryName()));
        if (primaryEnabled != null) {
            attributes.put(INITIALLY_ENABLED, primaryEnabled.toString());
        }
        if (primaryDisplayName != null) {
            attributes.put(INITIAL_NAME, primaryDisplayName);
        }
        if (primaryDeliveryCount != null) {
            attributes.put(INITIAL_DELIVERY_COUNT, primaryDeliveryCount.toString());
        }
        return new ConsumerGroupDefinition(
                primaryEnabled == null || primaryEnabled,
                null,
                primaryDeliveryCount,
                ResourceAttributes.created(attributes, work),
                Map.of());
    }
}
