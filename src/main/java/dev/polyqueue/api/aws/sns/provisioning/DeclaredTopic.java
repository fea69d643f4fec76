package dev.polyqueue.api.aws.sns.provisioning;

import dev.polyqueue.api.aws.DeclaredPolicies;
import dev.polyqueue.api.aws.error.AwsError;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.sns.TopicAttributes;
import dev.polyqueue.api.aws.sns.topic.TopicDefinitions;
import dev.polyqueue.api.aws.sns.topic.TopicTags;
import dev.polyqueue.api.aws.sqs.queue.QueueNames;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.provisioning.ApiSection.Declared;
import dev.polyqueue.provisioning.ApiSection.EngineServices;
import dev.polyqueue.provisioning.ApiSection.OwnQueues;
import dev.polyqueue.provisioning.DeclarationId;
import dev.polyqueue.provisioning.Difference;
import dev.polyqueue.provisioning.Edits;
import dev.polyqueue.provisioning.FileCheck;
import dev.polyqueue.provisioning.Reconciler;
import dev.polyqueue.provisioning.Reconciler.Change;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A topic that a queue file or a console request declares. It has passed the checks for a new topic.
 *
 * @param policyLocation where the policy is declared, which may be in another template
 * @param attributes without {@code FifoTopic}, which the name implies
 * @param tags the tags that the topic must have; it may have others
 */
record DeclaredTopic(
        Location location,
        Location policyLocation,
        TopicKey key,
        Map<String, String> attributes,
        Map<String, String> tags,
        List<DeclaredSubscription> subscriptions)
        implements Declared {

    @Override
    public String title() {
        return "SNS topic " + key.name();
    }

    @Override
    public DeclarationId id() {
        return DeclaredSubscription.RECONCILER.id(key);
    }

    @Override
    public Map<String, Object> values() {
        Map<String, Object> values = new HashMap<>();
        attributes.forEach((name, text) -> values.put(name, DeclaredPolicies.parseIfPolicy(name, text)));
        tags.forEach((tag, value) -> values.put(Edits.tagKey(tag), value));
        return values;
    }

    @Override
    public String fileOf(String name) {
        return (name.equals(TopicAttributes.POLICY) ? policyLocation : location).file();
    }

    /** Whether one of the two only adds subscriptions from another file, as one stack does to another's topic. */
    boolean canMergeWith(DeclaredTopic other) {
        return !location.file().equals(other.location.file()) && (onlySubscribes() || other.onlySubscribes());
    }

    private boolean onlySubscribes() {
        return attributes.isEmpty() && tags.isEmpty() && !subscriptions.isEmpty();
    }

    DeclaredTopic mergeWith(DeclaredTopic other) {
        DeclaredTopic main = onlySubscribes() ? other : this;
        List<DeclaredSubscription> all = Stream.concat(subscriptions.stream(), other.subscriptions.stream())
                .toList();
        return new DeclaredTopic(main.location, main.policyLocation, key, main.attributes, main.tags, all);
    }

    DeclaredTopic withOwnQueues(OwnQueues queues) {
        List<DeclaredSubscription> all =
                subscriptions.stream().map(each -> each.decidedBy(queues)).toList();
        return new DeclaredTopic(location, policyLocation, key, attributes, tags, all);
    }

    /** The definition of a new topic without attributes and tags. */
    static TopicDefinition initial(String name) {
        String fifo = Boolean.toString(name.endsWith(QueueNames.FIFO_SUFFIX));
        return TopicDefinitions.create(name, Map.of(TopicAttributes.FIFO_TOPIC, fifo), 0);
    }

    /** The definition of the topic if it is created now. */
    TopicDefinition definition(long now) {
        return TopicTags.added(TopicDefinitions.change(initial(key.name()), attributes, now), tags);
    }

    /** Checks that the topic and its subscriptions, which may be from several files, can become as declared. */
    void check(FileCheck check) {
        long now =
                check.server().map(server -> server.clocks().now(key.account())).orElse(0L);
        Optional<Topic> present = check.topic(key);
        Problems problems = check.problems();
        problems.check(location, AwsException.class, () -> {
            TopicDefinition changed = planned(present, check.editsOf(this), now);
            Map<String, Subscription> existing =
                    present.map(DeclaredSubscription.RECONCILER::byName).orElse(Map.of());
            for (DeclaredSubscription each : subscriptions) {
                problems.check(
                        each.location(),
                        AwsException.class,
                        () -> each.check(existing.get(each.name()), changed, check.editsOf(each)));
            }
        });
    }

    private TopicDefinition planned(Optional<Topic> present, Edits edits, long now) {
        return present.map(topic -> applyTo(topic, edits, now)).orElseGet(() -> definition(now));
    }

    void apply(EngineServices engine, Reconciler reconciler) {
        TopicService topics = engine.topics();
        long now = engine.clocks().now(key.account());
        Optional<Topic> applied = reconciler.reconcile(
                this,
                () -> topics.find(key),
                () -> topics.create(key, definition(now)),
                (present, edits) -> new Change<>(
                        differences(present.definition(), edits, now),
                        () -> topics.edit(key, locked -> locked.define(applyTo(locked.topic(), edits, now)))),
                AwsError.SERVICE_UNAVAILABLE::exception);
        if (applied.isPresent() || !reconciler.skips(this)) {
            Supplier<TopicDefinition> planned =
                    () -> planned(applied, reconciler.changes().editsOf(this), now);
            DeclaredSubscription.RECONCILER.apply(topics, key, planned, subscriptions, reconciler);
        }
    }

    /** @throws AwsException if the topic would have too many tags, or its subscriptions do not allow the change */
    private TopicDefinition applyTo(Topic present, Edits edits, long now) {
        TopicDefinition changed = withAttributes(present.definition(), edits, now);
        if (!TopicDefinitions.agree(key, present.definition(), changed, TopicReader.MAXIMUM_MESSAGE_SIZE)) {
            TopicDefinitions.checkSubscribers(present, changed, now);
        }
        return TopicTags.added(changed.withTags(edits.applyToTags(changed.tags(), tags)), Map.of());
    }

    private TopicDefinition withAttributes(TopicDefinition present, Edits edits, long now) {
        TopicDefinition reset = present;
        for (String name : TopicReader.ATTRIBUTES) {
            reset = edits.removed().contains(name) ? TopicDefinitions.without(reset, name) : reset;
        }
        return TopicDefinitions.change(reset, edits.select(attributes, _ -> null), now);
    }

    private List<Difference> differences(TopicDefinition present, Edits edits, long now) {
        TopicDefinition changed = withAttributes(present, edits, now);
        List<Difference> differences = new ArrayList<>();
        for (String name : TopicReader.ATTRIBUTES) {
            if (edits.touches(name) && !TopicDefinitions.agree(key, present, changed, name)) {
                differences.add(Difference.between(
                        name,
                        present.attributes().get(name),
                        changed.attributes().get(name)));
            }
        }
        Map<String, String> allTags = edits.applyToTags(present.tags(), tags);
        Stream.concat(present.tags().keySet().stream(), allTags.keySet().stream())
                .distinct()
                .sorted()
                .filter(tag -> !Objects.equals(present.tags().get(tag), allTags.get(tag)))
                .forEach(tag -> differences.add(
                        Difference.between(Edits.tagKey(tag), present.tags().get(tag), allTags.get(tag))));
        return differences;
    }
}
