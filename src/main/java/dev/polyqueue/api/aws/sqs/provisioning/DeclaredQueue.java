package dev.polyqueue.api.aws.sqs.provisioning;

import dev.polyqueue.api.aws.DeclaredPolicies;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.sqs.queue.DeadLetterCandidate;
import dev.polyqueue.api.aws.sqs.queue.Forwarding;
import dev.polyqueue.api.aws.sqs.queue.QueueAttribute;
import dev.polyqueue.api.aws.sqs.queue.QueueAttributes;
import dev.polyqueue.api.aws.sqs.queue.RedrivePolicy;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.Queue.QueueDraft;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.provisioning.ApiSection.Declared;
import dev.polyqueue.provisioning.ArchivePeriod;
import dev.polyqueue.provisioning.DeclarationId;
import dev.polyqueue.provisioning.Edits;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A queue that a queue file or a console request declares. Each attribute is valid by itself; their combination may not
 * be.
 *
 * @param redriveLocation where the file names the dead-letter queue
 * @param policyLocation where the policy is declared, which may be in another template
 * @param attributes the checked attributes
 * @param destinations the queues that messages are copied and moved to
 * @param archive null if it is not declared
 * @param tags the declared tags. A file adds them to the existing ones; a console request replaces those
 */
record DeclaredQueue(
        Location location,
        Location redriveLocation,
        Location policyLocation,
        QueueKey key,
        QueueKind kind,
        Map<QueueAttribute, String> attributes,
        Map<Forwarding, Destination> destinations,
        @Nullable ArchivePeriod archive,
        Map<String, String> tags)
        implements Declared {

    private static final String KIND = "sqs-queue";

    @Override
    public String title() {
        return title(key);
    }

    private static String title(QueueKey key) {
        return "SQS queue " + key.name();
    }

    @Override
    public DeclarationId id() {
        return DeclarationId.of(KIND, key.account(), key.region(), key.name());
    }

    static Optional<String> titleIfExists(QueueService queues, DeclarationId id) {
        return id.isOf(KIND) ? queues.find(id.queue(Provider.AWS)).map(queue -> title(queue.key())) : Optional.empty();
    }

    @Override
    public Map<String, Object> values() {
        Map<String, Object> values = new HashMap<>();
        attributes.forEach((attribute, text) ->
                values.put(attribute.wireName(), DeclaredPolicies.parseIfPolicy(attribute.wireName(), text)));
        destinationNames().forEach((forwarding, name) -> values.put(forwarding.key(), name));
        if (archive != null) {
            values.put(ArchivePeriod.KEY, Objects.toString(archive.text(), ""));
        }
        tags.forEach((tag, value) -> values.put(Edits.tagKey(tag), value));
        return values;
    }

    @Override
    public String fileOf(String name) {
        return (name.equals(QueueAttribute.POLICY.wireName()) ? policyLocation : location).file();
    }

    /** A copy that declares the defaults of the removed attributes and destinations. */
    DeclaredQueue withDefaultsFor(Edits edits) {
        if (edits.removed().isEmpty()) {
            return this;
        }
        Map<QueueAttribute, String> ofNewQueue = QueueAttributes.ofNewQueue(kind, attributes);
        Map<QueueAttribute, String> all = new EnumMap<>(QueueAttribute.class);
        for (QueueAttribute attribute : QueueAttribute.values()) {
            if (attributes.containsKey(attribute) || isEdited(attribute, edits)) {
                all.put(attribute, attributes.getOrDefault(attribute, ofNewQueue.getOrDefault(attribute, "")));
            }
        }
        Map<Forwarding, Destination> targets = new HashMap<>(destinations);
        for (Forwarding forwarding : Forwarding.values()) {
            if (edits.removed().contains(forwarding.key())) {
                targets.put(forwarding, new Destination(location, ""));
            }
        }
        return new DeclaredQueue(location, redriveLocation, policyLocation, key, kind, all, targets, archive, tags);
    }

    /** Setting a KMS key has turned off SQS's own encryption, so removing the key resets both. */
    static boolean isEdited(QueueAttribute attribute, Edits edits) {
        return edits.touches(attribute.wireName())
                || (attribute == QueueAttribute.SQS_MANAGED_SSE_ENABLED
                        && edits.removed().contains(QueueAttribute.KMS_MASTER_KEY_ID.wireName()));
    }

    /** The dead-letter queue, or null for none. */
    @Nullable
    QueueKey deadLetterQueue() {
        String policy = attributes.getOrDefault(QueueAttribute.REDRIVE_POLICY, "");
        return policy.isEmpty() ? null : RedrivePolicy.parse(policy).target().key();
    }

    /** The dead-letter queue, if there is one, with the location that names it. */
    Map<QueueKey, Location> deadLetterLocations() {
        QueueKey target = deadLetterQueue();
        return target == null ? Map.of() : Map.of(target, redriveLocation);
    }

    /** The queues that messages are copied and moved to, with the locations that name them. */
    Map<QueueKey, Location> destinationLocations() {
        Map<QueueKey, Location> locations = new HashMap<>();
        destinations
                .values()
                .forEach(destination -> locations.putIfAbsent(key.sibling(destination.name()), destination.location()));
        return locations;
    }

    /** @throws AwsException if the queue may not use its dead-letter queue */
    void checkDeadLetterQueue(Function<QueueKey, Optional<DeadLetterCandidate>> targets) {
        String policy = attributes.getOrDefault(QueueAttribute.REDRIVE_POLICY, "");
        RedrivePolicy.check(Map.of(QueueAttribute.REDRIVE_POLICY.wireName(), policy), key, kind, targets);
    }

    /** The names of the queues that messages are copied and moved to; an empty name removes the setting. */
    Map<Forwarding, String> destinationNames() {
        Map<Forwarding, String> names = new EnumMap<>(Forwarding.class);
        destinations.forEach((forwarding, destination) -> names.put(forwarding, destination.name()));
        return names;
    }

    /** @throws AwsException if the attributes contradict each other */
    QueueDraft draft() {
        QueueDefinition definition = QueueAttributes.newQueue(kind, attributes, tags);
        return new QueueDraft(
                key,
                kind,
                Forwarding.changed(definition, destinationNames())
                        .withArchive(archive == null ? null : archive.period()));
    }

    /** This queue as a possible dead-letter queue of others. */
    DeadLetterCandidate target() {
        String allowed = attributes.getOrDefault(QueueAttribute.REDRIVE_ALLOW_POLICY, "");
        return new DeadLetterCandidate(
                kind, allowed.isEmpty() ? Map.of() : Map.of(QueueAttribute.REDRIVE_ALLOW_POLICY.wireName(), allowed));
    }

    /**
     * A queue that another one copies or moves its messages to.
     *
     * @param name the name of a queue in the same account and region; empty to remove the setting
     */
    record Destination(Location location, String name) {}
}
