package dev.polyqueue.api.oci.provisioning;

import dev.polyqueue.api.oci.Ocid;
import dev.polyqueue.api.oci.consumergroup.CreateConsumerGroupDetails;
import dev.polyqueue.api.oci.consumergroup.UpdateConsumerGroupDetails;
import dev.polyqueue.api.oci.resource.DefinedTags;
import dev.polyqueue.engine.queue.ConsumerGroup.ConsumerGroupDefinition;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.ApiSection.Declared;
import dev.polyqueue.provisioning.DeclarationId;
import dev.polyqueue.provisioning.DeclaredValues;
import dev.polyqueue.provisioning.Edits;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * A consumer group that a queue file or a console request declares. Its display name identifies it within its queue,
 * ignoring case. The group that it has created keeps belonging to it if somebody renames that.
 *
 * @param queue display name of the queue
 * @param details in a file, with the OCID that its queue's declaration derives
 * @param changesByKey for each key in the file, how it changes a consumer group
 */
record DeclaredConsumerGroup(
        Location location,
        String queue,
        CreateConsumerGroupDetails details,
        Map<String, Value> values,
        Map<String, UnaryOperator<ConsumerGroupDefinition>> changesByKey)
        implements Declared {

    /** The update that restores every default. A count of -1 lets the queue's apply. */
    private static final UpdateConsumerGroupDetails DEFAULTS =
            new UpdateConsumerGroupDetails(null, "", true, -1, Map.of(), DefinedTags.NONE);

    DeclaredConsumerGroup in(Ocid declaredQueue) {
        return new DeclaredConsumerGroup(
                location, queue, details.forQueue(declaredQueue.toString()), values, changesByKey);
    }

    /** For each edited key, how it changes a consumer group. */
    Map<String, UnaryOperator<ConsumerGroupDefinition>> changesFor(Edits edits) {
        return edits.select(changesByKey, key -> DeclaredValues.only(key, DEFAULTS)::applyTo);
    }

    String displayName() {
        return details.displayName();
    }

    @Override
    public DeclarationId id() {
        return DeclarationId.of(DeclaredQueue.KIND, details.queueId())
                .child(displayName().toLowerCase(Locale.ROOT));
    }

    @Override
    public String title() {
        return title(displayName(), queue);
    }

    static String title(String displayName, String queue) {
        return "OCI consumer group " + displayName + " in " + queue;
    }
}
