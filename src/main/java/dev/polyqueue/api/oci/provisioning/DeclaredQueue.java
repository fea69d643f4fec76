package dev.polyqueue.api.oci.provisioning;

import dev.polyqueue.api.oci.Ocid;
import dev.polyqueue.api.oci.queue.CapabilityDetails;
import dev.polyqueue.api.oci.queue.CreateQueueDetails;
import dev.polyqueue.api.oci.queue.FifoQueueConfig;
import dev.polyqueue.api.oci.queue.UpdateQueueDetails;
import dev.polyqueue.api.oci.resource.DefinedTags;
import dev.polyqueue.api.oci.resource.OciQueue;
import dev.polyqueue.api.oci.resource.QueueCapability;
import dev.polyqueue.api.oci.resource.ResourceAttributes;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.QueueSettings;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.ApiSection.Declared;
import dev.polyqueue.provisioning.ArchivePeriod;
import dev.polyqueue.provisioning.DeclarationId;
import dev.polyqueue.provisioning.DeclaredValues;
import dev.polyqueue.provisioning.Edits;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;

/**
 * A queue that a queue file or a console request declares. Its display name identifies it within its compartment.
 *
 * @param fixedLocations the location of each key whose value cannot be changed later
 * @param ocid the OCID that the queue gets if it is created
 * @param changesByKey for each key in the file, how it changes a queue
 */
record DeclaredQueue(
        Location location,
        Map<String, Location> fixedLocations,
        Ocid ocid,
        CreateQueueDetails details,
        Map<String, Value> values,
        Map<String, UnaryOperator<QueueDefinition>> changesByKey,
        List<DeclaredConsumerGroup> consumerGroups)
        implements Declared {

    static final String KIND = "oci-queue";

    /** The location of a value that cannot be changed later. Those inside {@code fifoConfig} share its location. */
    Location location(String fixedKey) {
        return Objects.requireNonNull(fixedLocations.getOrDefault(fixedKey, fixedLocations.get(FifoQueueConfig.NAME)));
    }

    @Override
    public DeclarationId id() {
        return DeclarationId.of(KIND, ocid.toString());
    }

    /** For each edited key, how it changes a queue. */
    Map<String, UnaryOperator<QueueDefinition>> changesFor(OciQueue present, Edits edits, long now) {
        return edits.select(
                changesByKey,
                key -> key.equals(ArchivePeriod.KEY)
                        ? ArchivePeriod.DEFAULT::applyTo
                        : DeclaredValues.only(key, defaults(present, now))::applyTo);
    }

    /** Gives a definition the declared archive, which {@link #details} cannot hold. */
    QueueDefinition withArchive(QueueDefinition definition) {
        return changesByKey
                .getOrDefault(ArchivePeriod.KEY, ArchivePeriod.DEFAULT::applyTo)
                .apply(definition);
    }

    /** The update of the capabilities, which also concerns the primary consumer group. Empty unless they are edited. */
    UpdateQueueDetails capabilitiesFor(OciQueue present, Edits edits, long now) {
        String key = ResourceAttributes.CAPABILITIES;
        UpdateQueueDetails source = edits.removed().contains(key) ? defaults(present, now) : details.asUpdate();
        return DeclaredValues.only(edits.touches(key) ? key : "", source);
    }

    /** The update that restores every default. Consumer groups are never deleted, so they keep their capability. */
    private static UpdateQueueDetails defaults(OciQueue present, long now) {
        QueueSettings settings = CreateQueueDetails.DEFAULTS;
        List<CapabilityDetails> capabilities = present.consumerGroups(now).size() > 1
                ? List.of(new CapabilityDetails(QueueCapability.CONSUMER_GROUPS, null, null, null, null))
                : List.of();
        return new UpdateQueueDetails(
                null,
                null,
                null,
                Math.toIntExact(settings.visibilityTimeout().toSeconds()),
                Math.toIntExact(settings.receiveWait().toSeconds()),
                0,
                Integer.valueOf(QueueWriter.NO_CHANNEL_LIMIT),
                "",
                capabilities,
                Map.of(),
                DefinedTags.NONE);
    }

    @Override
    public String title() {
        return title(details.displayName());
    }

    static String title(String displayName) {
        return "OCI queue " + displayName;
    }
}
