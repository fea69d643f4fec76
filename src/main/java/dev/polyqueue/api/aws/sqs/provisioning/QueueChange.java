package dev.polyqueue.api.aws.sqs.provisioning;

import dev.polyqueue.api.aws.OwnerResolver;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.sqs.queue.DeadLetterCandidate;
import dev.polyqueue.api.aws.sqs.queue.Forwarding;
import dev.polyqueue.api.aws.sqs.queue.QueueAttribute;
import dev.polyqueue.api.aws.sqs.queue.QueueAttributes;
import dev.polyqueue.api.aws.sqs.queue.Tags;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.provisioning.ArchivePeriod;
import dev.polyqueue.provisioning.Difference;
import dev.polyqueue.provisioning.Edits;
import dev.polyqueue.provisioning.Reconciler.Change;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** What the edits of a declaration change in an existing queue. */
final class QueueChange {

    private final DeclaredQueue declared;
    private final Queue present;
    private final Edits edits;
    private final Map<QueueAttribute, String> attributes = new EnumMap<>(QueueAttribute.class);
    private final Map<Forwarding, String> destinations = new EnumMap<>(Forwarding.class);
    private final List<Difference> differences = new ArrayList<>();

    QueueChange(DeclaredQueue queue, Queue present, Edits edits) {
        this.declared = queue.withDefaultsFor(edits);
        this.present = present;
        this.edits = edits;
        compareAttributes();
        compareDestinations();
        compareArchive();
        compareTags();
    }

    private void compareAttributes() {
        Map<QueueAttribute, String> values = QueueAttributes.of(present);
        QueueAttributes.differences(declared.attributes(), present)
                .filter(attribute -> DeclaredQueue.isEdited(attribute, edits))
                .forEach(attribute -> {
                    String wanted = declared.attributes().getOrDefault(attribute, "");
                    attributes.put(attribute, wanted);
                    String note = attribute == QueueAttribute.DEDUPLICATION_SCOPE
                            ? " (takes effect only for new queues)"
                            : "";
                    differences.add(Difference.between(attribute.wireName(), values.get(attribute), wanted + note));
                });
        // What a file declares depends on no key, and setting the policy again removes its owner
        String redrivePolicy = declared.attributes().get(QueueAttribute.REDRIVE_POLICY);
        if (redrivePolicy != null
                && (edits.isUnrecorded() || edits.changedInOwnFile(QueueAttribute.REDRIVE_POLICY.wireName()))
                && OwnerResolver.has(present.definition().attributes())) {
            attributes.put(QueueAttribute.REDRIVE_POLICY, redrivePolicy);
            differences.add(Difference.in("RedrivePolicy no longer depends on a key"));
        }
    }

    private void compareDestinations() {
        Map<Forwarding, String> forwarded = Forwarding.of(present.definition());
        declared.destinationNames().forEach((forwarding, name) -> {
            if (edits.touches(forwarding.key()) && !name.equals(forwarded.getOrDefault(forwarding, ""))) {
                destinations.put(forwarding, name);
                differences.add(Difference.between(forwarding.key(), forwarded.get(forwarding), name));
            }
        });
    }

    private void compareArchive() {
        ArchivePeriod before = ArchivePeriod.of(present.definition());
        ArchivePeriod after = ArchivePeriod.of(withArchive(present.definition()));
        if (!after.equals(before)) {
            differences.add(Difference.between(ArchivePeriod.KEY, before.text(), after.text()));
        }
    }

    private QueueDefinition withArchive(QueueDefinition definition) {
        return edits.touches(ArchivePeriod.KEY)
                ? Objects.requireNonNullElse(declared.archive(), ArchivePeriod.DEFAULT)
                        .applyTo(definition)
                : definition;
    }

    private void compareTags() {
        Map<String, String> before = present.definition().tags();
        Map<String, String> after = edits.applyToTags(before, declared.tags());
        Set<String> names = new TreeSet<>(before.keySet());
        names.addAll(after.keySet());
        names.removeIf(tag -> Objects.equals(before.get(tag), after.get(tag)));
        names.forEach(tag -> differences.add(Difference.between(Edits.tagKey(tag), before.get(tag), after.get(tag))));
    }

    /** @throws AwsException if the queue cannot have the result */
    QueueDefinition applyTo(QueueDefinition definition) {
        Map<String, String> tags = edits.applyToTags(definition.tags(), declared.tags());
        Tags.check(tags, declared.key().name());
        return Forwarding.changed(QueueAttributes.changed(present, withArchive(definition), attributes), destinations)
                .withTags(tags);
    }

    Change<Queue> in(QueueService queues) {
        return new Change<>(differences, () -> apply(queues));
    }

    private Optional<Queue> apply(QueueService queues) {
        if (attributes.containsKey(QueueAttribute.REDRIVE_POLICY)) {
            declared.checkDeadLetterQueue(DeadLetterCandidate.in(queues));
        }
        return queues.change(declared.key(), this::applyTo);
    }
}
