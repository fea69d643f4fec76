package dev.polyqueue.api.oci;

import dev.polyqueue.engine.queue.QueueSettings;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import dev.polyqueue.api.oci.Lifecycle.State;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The body of GetQueue. */
record QueueView(
        String id,
        String displayName,
        String compartmentId,
        String timeCreated,
        String timeUpdated,
        State lifecycleState,
        @Nullable String lifecycleDetails,
        String messagesEndpoint,
        long retentionInSeconds,
        long visibilityInSeconds,
        long timeoutInSeconds,
        int deadLetterQueueDeliveryCount,
        @Nullable String customEncryptionKeyId,
        Map<String, String> freeformTags,
        JsonNode definedTags,
        @Nullable Integer channelConsumptionLimit,
        @Nullable List<Capability> capabilities) {

    /** A capability. The other fields that a request can set for it are never returned. */
    record Capability(String type) {}

    /** @param endpoint base URL of the message operations */
    static QueueView of(OciQueue queue, String endpoint, long now) {
        QueueSettings settings = queue.queue().settings();
        Redrive redrive = settings.redrive();
        String limit = queue.attribute(OciQueue.CHANNEL_LIMIT);
        List<Capability> capabilities =
                queue.capabilities().stream().sorted().map(Capability::new).toList();
        return new QueueView(
                queue.id(),
                queue.displayName(),
                queue.compartment(),
                OciResponse.time(queue.timeCreated()),
                OciResponse.time(queue.timeUpdated()),
                queue.state(now),
                details(queue, now),
                endpoint,
                settings.retention().toSeconds(),
                settings.visibilityTimeout().toSeconds(),
                settings.receiveWait().toSeconds(),
                redrive == null ? 0 : redrive.maxReceiveCount(),
                queue.attribute(OciQueue.ENCRYPTION_KEY),
                queue.queue().definition().tags(),
                Tags.defined(queue),
                Integer.valueOf(Objects.requireNonNullElse(limit, "100")),
                capabilities.isEmpty() ? null : capabilities);
    }

    private static @Nullable String details(OciQueue queue, long now) {
        return queue.lifecycle().isInProgress(now) ? queue.lifecycle().details() : null;
    }

    /** An entry of ListQueues. */
    record Summary(
            String id,
            String displayName,
            String compartmentId,
            String timeCreated,
            String timeUpdated,
            State lifecycleState,
            @Nullable String lifecycleDetails,
            String messagesEndpoint,
            Map<String, String> freeformTags,
            JsonNode definedTags,
            @Nullable List<String> capabilities) {

        /** @param endpoint base URL of the message operations */
        static Summary of(OciQueue queue, String endpoint, long now) {
            List<String> capabilities = queue.capabilities().stream().sorted().toList();
            return new Summary(
                    queue.id(),
                    queue.displayName(),
                    queue.compartment(),
                    OciResponse.time(queue.timeCreated()),
                    OciResponse.time(queue.timeUpdated()),
                    queue.state(now),
                    details(queue, now),
                    endpoint,
                    queue.queue().definition().tags(),
                    Tags.defined(queue),
                    capabilities.isEmpty() ? null : capabilities);
        }
    }
}
