package dev.polyqueue.api.oci.provisioning;

import dev.polyqueue.api.oci.Ocid;
import dev.polyqueue.api.oci.queue.CreateQueueDetails;
import dev.polyqueue.api.oci.queue.FifoQueueConfig;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.provisioning.ApiSection.Declared;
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
        Map<String, UnaryOperator<QueueDefinition>> changesByKey,
        List<DeclaredConsumerGroup> consumerGroups)
        implements Declared {

    /** The location of a value that cannot be changed later. Those inside {@code fifoConfig} share its location. */
    Location location(String fixedKey) {
        return Objects.requireNonNull(fixedLocations.getOrDefault(fixedKey, fixedLocations.get(FifoQueueConfig.NAME)));
    }

    @Override
    public Object key() {
        return ocid;
    }

    @Override
    public String title() {
        return "OCI queue " + details.displayName();
    }
}
