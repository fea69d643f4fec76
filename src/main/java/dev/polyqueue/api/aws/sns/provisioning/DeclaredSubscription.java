package dev.polyqueue.api.aws.sns.provisioning;

import dev.polyqueue.api.aws.Arn;
import dev.polyqueue.api.aws.error.AwsError;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.lambda.FunctionArn;
import dev.polyqueue.api.aws.sns.TopicAttributes;
import dev.polyqueue.api.aws.sns.subscription.SubscriptionRules;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionStatus;
import dev.polyqueue.engine.function.FunctionKey;
import dev.polyqueue.engine.topic.LockedTopic;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.platform.push.HttpAddress;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.provisioning.ApiSection.Declared;
import dev.polyqueue.provisioning.Reconciler;
import dev.polyqueue.provisioning.Reconciler.Change;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A subscription that a queue file or a console request declares. Its protocol and endpoint identify it. It is created
 * as confirmed, because the server applies its files before it can answer a confirmation request.
 *
 * @param functionLocation the location of the key {@code function}; null if the declaration has none
 * @param oneRegion as in {@link SubscriptionRules}
 */
record DeclaredSubscription(
        Location location,
        @Nullable Location functionLocation,
        TopicKey topic,
        String protocol,
        String endpoint,
        Map<String, String> attributes,
        DeclaredQueueAccess access,
        boolean oneRegion)
        implements Declared {

    @Override
    public Object key() {
        return List.of(topic, protocol, endpoint);
    }

    @Override
    public String title() {
        return "SNS subscription for " + HttpAddress.withoutPassword(endpoint) + " (" + protocol + ") to "
                + topic.name();
    }

    DeclaredSubscription withAccess(DeclaredQueueAccess changed) {
        return new DeclaredSubscription(
                location, functionLocation, topic, protocol, endpoint, attributes, changed, oneRegion);
    }

    /**
     * A new subscription, which belongs to the account of the topic.
     *
     * @throws AwsException if a topic with this definition cannot have it
     */
    Subscription.Draft draft(TopicDefinition definition) {
        Arn root = new Arn(Arn.partitionOf(topic.region()), "iam", "", topic.account(), "root");
        Subscription.Draft draft =
                rules(definition).draft(protocol, endpoint, attributes, topic.account(), root.toString());
        return new Subscription.Draft(
                draft.name(), draft.endpoint(), draft.format(), access.applyTo(draft.definition()));
    }

    /**
     * @param changed the definition that the topic is about to get
     * @throws AwsException if the subscription can be neither created nor changed as declared
     */
    void check(Topic present, TopicDefinition changed) {
        findConfirmed(present).ifPresentOrElse(existing -> applyTo(existing, changed), () -> draft(changed));
    }

    /** Checks the function that the key {@code function} names. As in Subscribe, an ARN is not looked up. */
    void checkFunction(Predicate<FunctionKey> hasEndpoint, Problems problems) {
        if (functionLocation == null) {
            return;
        }
        FunctionKey function = FunctionArn.parse(endpoint).orElseThrow().key();
        if (!hasEndpoint.test(function)) {
            problems.add(
                    functionLocation,
                    "the function " + function.name() + " has no endpoint in this account and region;"
                            + " declare it, or set POLYQUEUE_LAMBDA_ENDPOINT");
        }
    }

    void apply(TopicService topics, Reconciler reconciler) {
        Topic applied = reconciler.reconcile(
                this,
                () -> topics.find(topic)
                        .filter(present -> findConfirmed(present).isPresent()),
                () -> topics.edit(topic, this::create).flatMap(created -> created),
                present -> new Change<>(
                        differences(present),
                        () -> topics.edit(topic, this::change).flatMap(changed -> changed)),
                AwsError.SERVICE_UNAVAILABLE::exception);
        findConfirmed(applied).map(SubscriptionAttributes::of).ifPresent(actual -> {
            noteIfUndeclared(SubscriptionAttributes.FILTER_POLICY, "a filter", actual, reconciler);
            noteIfUndeclared(SubscriptionAttributes.REDRIVE_POLICY, "a dead-letter policy", actual, reconciler);
        });
    }

    private void noteIfUndeclared(String name, String what, SubscriptionAttributes actual, Reconciler reconciler) {
        if (actual.stored().containsKey(name) && !attributes.containsKey(name)) {
            reconciler.noteUndeclared(
                    this, what, "set " + name + ": \"\" in a YAML queue file or with SetSubscriptionAttributes");
        }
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
        List<String> names = new ArrayList<>(attributes.keySet());
        names.removeIf(name -> SubscriptionRules.agree(existing.definition(), changed, Set.of(name)));
        if (!access.applyTo(existing.definition()).equals(existing.definition())) {
            names.add("whether its queues need a policy");
        }
        return names;
    }

    private Subscription.Definition applyTo(Subscription existing, TopicDefinition definition) {
        return access.applyTo(rules(definition).change(existing.endpoint(), existing.definition(), attributes));
    }

    private Optional<Subscription> findConfirmed(Topic present) {
        return find(present)
                .filter(existing -> SubscriptionAttributes.of(existing).status() == SubscriptionStatus.CONFIRMED);
    }

    Optional<Subscription> find(Topic present) {
        return SubscriptionRules.find(present, protocol, endpoint);
    }

    private SubscriptionRules rules(TopicDefinition definition) {
        return new SubscriptionRules(new TopicAttributes(topic, definition), oneRegion);
    }
}
