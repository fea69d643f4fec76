package dev.polyqueue.api.oci.queue;

import dev.polyqueue.api.oci.OciErrors;
import dev.polyqueue.api.oci.OciException;
import dev.polyqueue.api.oci.resource.OciQueue;
import dev.polyqueue.api.oci.resource.ResourceAttributes;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.QueueSettings;
import dev.polyqueue.engine.queue.QueueSettings.DeduplicationScope;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a FIFO queue, which cannot be changed later (contract section 3.8). A standard queue ignores them at
 * its creation.
 *
 * @param isContentBasedDedupEnabled whether the content stands in for a missing deduplication ID. Default: FALSE
 * @param deduplicationWindowSeconds how long a duplicate is recognized. Default: 300
 * @param maxInflightPerChannel how many batches of a channel can be in flight. Only 1 is allowed
 */
public record FifoQueueConfig(
        @Schema(
                types = "string",
                allowableValues = {FifoQueueConfig.TRUE, FifoQueueConfig.FALSE})
        @Nullable
        Object isContentBasedDedupEnabled,

        @Schema(types = "integer", minimum = "1", maximum = "" + FifoQueueConfig.MAX_WINDOW_SECONDS) @Nullable
        Object deduplicationWindowSeconds,

        @Schema(types = "integer", minimum = "1", maximum = "1") @Nullable
        Object maxInflightPerChannel) {

    public static final String NAME = "fifoConfig";
    public static final String CONTENT_BASED = "isContentBasedDedupEnabled";
    public static final String WINDOW = "deduplicationWindowSeconds";
    private static final String MAX_IN_FLIGHT = "maxInflightPerChannel";
    public static final String TRUE = "TRUE";
    public static final String FALSE = "FALSE";
    static final int MAX_WINDOW_SECONDS = 604_800;
    static final FifoQueueConfig NONE = new FifoQueueConfig(null, null, null);

    /** Returns null for a standard queue. */
    public static @Nullable FifoQueueConfig of(OciQueue queue) {
        return queue.isFifo()
                ? new FifoQueueConfig(
                        queue.deduplicatesByContent() ? TRUE : FALSE,
                        (int) queue.settings().deduplicationWindow().toSeconds(),
                        1)
                : null;
    }

    /** The values that are set, by their names in the API. */
    public Map<String, Object> byName() {
        Map<String, Object> values = new LinkedHashMap<>();
        values.compute(CONTENT_BASED, (_, _) -> isContentBasedDedupEnabled);
        values.compute(WINDOW, (_, _) -> deduplicationWindowSeconds);
        values.compute(MAX_IN_FLIGHT, (_, _) -> maxInflightPerChannel);
        return values;
    }

    /**
     * Returns the definition of a new FIFO queue with these settings.
     *
     * @throws OciException if a value is invalid
     */
    public QueueDefinition applyTo(QueueDefinition definition) {
        if (maxInflightPerChannel != null && !maxInflightPerChannel.equals(1)) {
            throw OciErrors.invalid("maxInflightPerChannel can only be 1; set it to 1 or leave it out");
        }
        Map<String, String> attributes = new HashMap<>(definition.attributes());
        attributes.put(ResourceAttributes.CONTENT_BASED_DEDUPLICATION, String.valueOf(isContentBased()));
        return definition
                .withAttributes(attributes)
                .withSettings(definition.settings().withDeduplication(DeduplicationScope.MESSAGE_GROUP, window()));
    }

    private boolean isContentBased() {
        if (isContentBasedDedupEnabled == null || isContentBasedDedupEnabled.equals(FALSE)) {
            return false;
        }
        if (isContentBasedDedupEnabled.equals(TRUE)) {
            return true;
        }
        throw OciErrors.invalid("isContentBasedDedupEnabled must be the string \"TRUE\" or \"FALSE\", in capitals");
    }

    private Duration window() {
        if (deduplicationWindowSeconds == null) {
            return QueueSettings.DEFAULT_DEDUPLICATION_WINDOW;
        }
        if (deduplicationWindowSeconds instanceof Integer seconds && seconds >= 1 && seconds <= MAX_WINDOW_SECONDS) {
            return Duration.ofSeconds(seconds);
        }
        throw OciErrors.invalid("deduplicationWindowSeconds must be an integer from 1 to " + MAX_WINDOW_SECONDS);
    }

    /** @throws OciException if any of these values differs from the queue's */
    void checkRepeats(OciQueue queue) {
        FifoQueueConfig stored = of(queue);
        if (stored != null) {
            byName().forEach((name, value) ->
                    checkRepeats(name, value, stored.byName().get(name)));
        } else if (!equals(NONE)) {
            throw OciErrors.invalid("A standard queue has no fifoConfig; leave it out, or create a FIFO queue");
        }
    }

    static void checkRepeats(String name, @Nullable Object requested, @Nullable Object stored) {
        if (requested != null && !requested.equals(stored)) {
            throw OciErrors.invalid(
                    name + " is " + stored + " and cannot be changed; leave it out, or create another queue");
        }
    }
}
