package dev.polyqueue.api.aws.sns.provisioning;

import dev.polyqueue.api.aws.error.AwsError;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.sns.TopicAttributes;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionProtocol;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionStatus;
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
import dev.polyqueue.provisioning.Reconciler;
import dev.polyqueue.provisioning.Reconciler.Change;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A topic that a queue file or a console request declares. It has passed the checks for a new topic.
 *
 * @param attributes without {@code FifoTopic}, which the name implies
 * @param tags the tags that the topic must have; it may have others
 */
record DeclaredTopic(
        Location location,
        TopicKey key,
        Map<String, String> attributes,
        Map<String, String> tags,
        List<DeclaredSubscription> subscriptions)
        implements Declared {

    @Override
    public String title() {
        return "SNS topic " + key.name();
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
        return new DeclaredTopic(main.location, key, main.attributes, main.tags, all);
    }

    DeclaredTopic withOwnQueues(OwnQueues queues) {
        List<DeclaredSubscription> all = subscriptions.stream()
                .map(each -> each.withAccess(each.access().decidedBy(queues, each.location())))
                .toList();
        return new DeclaredTopic(location, key, attributes, tags, all);
    }

    /** The definition of a new topic without attributes and tags. */
    static TopicDefinition initial(String name) {
        String fifo = Boolean.toString(name.endsWith(QueueNames.FIFO_SUFFIX));
        return TopicDefinitions.create(name, Map.of(TopicAttributes.FIFO_TOPIC, fifo), 0);
    }

    /** The definition of the topic if it is created now. */
    TopicDefinition definition(long now) {
        return applyTo(initial(key.name()), now);
    }

    /** Checks that an existing topic and its subscriptions can be changed as declared. */
    void check(EngineServices engine, Problems problems) {
        long now = engine.clocks().now(key.account());
        engine.topics()
                .find(key)
                .ifPresent(present -> problems.check(location, AwsException.class, () -> {
                    TopicDefinition changed = applyTo(present, now);
                    for (DeclaredSubscription subscription : subscriptions) {
                        problems.check(
                                subscription.location(),
                                AwsException.class,
                                () -> subscription.check(present, changed));
                    }
                }));
    }

    void apply(EngineServices engine, Reconciler reconciler) {
        TopicService topics = engine.topics();
        long now = engine.clocks().now(key.account());
        Topic applied = reconciler.reconcile(
                this,
                () -> topics.find(key),
                () -> topics.create(key, definition(now)),
                present -> new Change<>(
                        differences(present.definition(), now),
                        () -> topics.edit(key, locked -> locked.define(applyTo(locked.topic(), now)))),
                AwsError.SERVICE_UNAVAILABLE::exception);
        subscriptions.forEach(subscription -> subscription.apply(topics, reconciler));
        List<Subscription> undeclared = new ArrayList<>(applied.subscriptions());
        subscriptions.forEach(subscription -> subscription.find(applied).ifPresent(undeclared::remove));
        for (Subscription subscription : undeclared) {
            SubscriptionAttributes actual = SubscriptionAttributes.of(subscription);
            if (actual.protocol() == SubscriptionProtocol.LAMBDA && actual.status() == SubscriptionStatus.CONFIRMED) {
                reconciler.noteUndeclared(
                        this, "a trigger for " + subscription.endpoint().address(), "call Unsubscribe");
            }
        }
    }

    /** @throws AwsException if the subscriptions of the topic do not allow the change */
    private TopicDefinition applyTo(Topic present, long now) {
        TopicDefinition changed = applyTo(present.definition(), now);
        if (!TopicDefinitions.agree(key, present.definition(), changed, TopicReader.MAXIMUM_MESSAGE_SIZE)) {
            TopicDefinitions.checkSubscribers(present, changed, now);
        }
        return changed;
    }

    private TopicDefinition applyTo(TopicDefinition definition, long now) {
        return TopicTags.added(TopicDefinitions.change(definition, attributes, now), tags);
    }

    /** The declared keys whose values differ from the topic's. */
    private List<String> differences(TopicDefinition present, long now) {
        TopicDefinition changed = applyTo(present, now);
        List<String> keys = new ArrayList<>(attributes.keySet());
        keys.removeIf(name -> TopicDefinitions.agree(key, present, changed, name));
        if (!present.tags().equals(changed.tags())) {
            keys.add(TopicReader.TAGS);
        }
        return keys;
    }
}
