package dev.polyqueue.api.aws.sns.provisioning;

import dev.polyqueue.api.aws.Arn;
import dev.polyqueue.api.aws.error.AwsError;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.sns.TopicAttributes;
import dev.polyqueue.api.aws.sns.subscription.SubscriptionRules;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionStatus;
import dev.polyqueue.engine.topic.LockedTopic;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.platform.push.HttpAddress;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.provisioning.ApiSection.Declared;
import dev.polyqueue.provisioning.Reconciler;
import dev.polyqueue.provisioning.Reconciler.Change;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A subscription that a queue file or a console request declares. Its protocol and endpoint identify it. It is created
 * as confirmed, because the server applies its files before it can answer a confirmation request.
 *
 * @param oneRegion as in {@link SubscriptionRules}
 */
record DeclaredSubscription(
        Location location,
        TopicKey topic,
        String protocol,
        String endpoint,
        Map<String, String> attributes,
        boolean oneRegion)
        implements Declared {

    @Override
    public Object key() {
        return List.of(topic, protocol, endpoint);
    }

    @Override
    public String title() {
        return "SNS subscription of " + HttpAddress.withoutPassword(endpoint) + " (" + protocol + ") to "
                + topic.name();
    }

    /**
     * A new subscription, which belongs to the account of the topic.
     *
     * @throws AwsException if a topic with this definition cannot have it
     */
    Subscription.Draft draft(TopicDefinition definition) {
        Arn root = new Arn(Arn.partitionOf(topic.region()), "iam", "", topic.account(), "root");
        return rules(definition).draft(protocol, endpoint, attributes, topic.account(), root.toString());
    }

    /**
     * @param changed the definition that the topic is about to get
     * @throws AwsException if the subscription can be neither created nor changed as declared
     */
    void check(Topic present, TopicDefinition changed) {
        findConfirmed(present).ifPresentOrElse(existing -> applyTo(existing, changed), () -> draft(changed));
    }

    void apply(TopicService topics, Reconciler reconciler) {
        reconciler.reconcile(
                this,
                () -> topics.find(topic)
                        .filter(present -> findConfirmed(present).isPresent()),
                () -> topics.edit(topic, this::create).flatMap(created -> created),
                present -> new Change<>(
                        differences(present),
                        () -> topics.edit(topic, this::change).flatMap(changed -> changed)),
                AwsError.SERVICE_UNAVAILABLE::exception);
    }

    /** Replaces a pending or ended subscription. Returns empty if another server has just created it. */
    private Optional<Topic> create(LockedTopic locked) {
        Topic present = locked.topic();
        if (findConfirmed(present).isPresent()) {
            return Optional.empty();
        }
        find(present).ifPresent(locked::unsubscribe);
        locked.subscribe(draft(present.definition()));
        return Optional.of(locked.topic());
    }

    /** Returns empty if the subscription has been deleted. */
    private Optional<Topic> change(LockedTopic locked) {
        Topic present = locked.topic();
        return findConfirmed(present).map(existing -> {
            locked.change(existing, applyTo(existing, present.definition()));
            return locked.topic();
        });
    }

    /** The names of the attributes whose values differ. */
    private List<String> differences(Topic present) {
        Subscription existing = findConfirmed(present).orElseThrow();
        Subscription.Definition changed = applyTo(existing, present.definition());
        return attributes.keySet().stream()
                .filter(name -> !SubscriptionRules.agree(existing.definition(), changed, Set.of(name)))
                .toList();
    }

    private Subscription.Definition applyTo(Subscription existing, TopicDefinition definition) {
        return rules(definition).change(existing.endpoint(), existing.definition(), attributes);
    }

    private Optional<Subscription> findConfirmed(Topic present) {
        return find(present)
                .filter(existing -> SubscriptionAttributes.of(existing).status() == SubscriptionStatus.CONFIRMED);
    }

    private Optional<Subscription> find(Topic present) {
        return SubscriptionRules.find(present, protocol, endpoint);
    }

    private SubscriptionRules rules(TopicDefinition definition) {
        return new SubscriptionRules(new TopicAttributes(topic, definition), oneRegion);
    }
}
