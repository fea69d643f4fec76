package dev.polyqueue.api.aws.sns.provisioning;

import static dev.polyqueue.api.aws.SubscriptionSyntax.DEFAULTS;

import dev.polyqueue.api.aws.Arn;
import dev.polyqueue.api.aws.DeclaredPolicies;
import dev.polyqueue.api.aws.error.AwsError;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.lambda.FunctionArn;
import dev.polyqueue.api.aws.sns.TopicAttributes;
import dev.polyqueue.api.aws.sns.subscription.SubscriptionRules;
import dev.polyqueue.api.aws.sns.subscription.attribute.EndpointBlocklist;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionStatus;
import dev.polyqueue.api.aws.sqs.queue.QueueArn;
import dev.polyqueue.engine.function.FunctionKey;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.platform.push.HttpAddress;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.provisioning.ApiSection.OwnQueues;
import dev.polyqueue.provisioning.DeclarationId;
import dev.polyqueue.provisioning.DeclaredValues;
import dev.polyqueue.provisioning.Difference;
import dev.polyqueue.provisioning.Edits;
import dev.polyqueue.provisioning.FileCheck;
import dev.polyqueue.provisioning.Losses;
import dev.polyqueue.provisioning.SubscriptionReconciler;
import dev.polyqueue.provisioning.TemplateConverter.BlockedRoute;
import dev.polyqueue.provisioning.TemplateResource.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A subscription that a queue file or a console request declares. Its protocol and endpoint identify it. It is created
 * as confirmed, because the server applies its files before it can answer a confirmation request.
 *
 * @param functionLocation the location of the key {@code function}; null if the declaration has none
 * @param blocked the ARNs of its {@link EndpointBlocklist}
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
        List<String> blocked,
        boolean oneRegion)
        implements SubscriptionReconciler.Subscriber {

    static final SubscriptionReconciler RECONCILER = new SubscriptionReconciler(
            Provider.AWS,
            DeclarationId.SNS_TOPIC,
            subscription -> name(subscription.format(), subscription.endpoint().address()),
            DeclaredSubscription::title,
            AwsError.SERVICE_UNAVAILABLE::exception);

    /** The key of {@link #access} among the declared values. */
    private static final String ACCESS = "whether its queues need a policy";

    /** A digest, because an endpoint may contain a password. */
    private static String name(String protocol, String endpoint) {
        return DeclaredValues.digest(List.of(protocol, endpoint));
    }

    /** Adds the ID if the endpoint is not shown in full, since two subscriptions could then look the same. */
    private static String title(TopicKey topic, Subscription existing) {
        String endpoint = existing.endpoint().address();
        return title(topic, existing.format(), endpoint)
                + (HttpAddress.withoutSecrets(endpoint).equals(endpoint) ? "" : " with the ID " + existing.name());
    }

    private static String title(TopicKey topic, String protocol, String endpoint) {
        return "SNS subscription for " + HttpAddress.withoutSecrets(endpoint) + " (" + protocol + ") to "
                + topic.name();
    }

    @Override
    public String name() {
        return name(protocol, endpoint);
    }

    @Override
    public DeclarationId id() {
        return RECONCILER.id(topic).child(name());
    }

    @Override
    public String title() {
        return title(topic, protocol, endpoint);
    }

    @Override
    public Map<String, Object> values() {
        Map<String, Object> values = new HashMap<>();
        attributes.forEach((name, text) -> values.put(name, DeclaredPolicies.parseIfPolicy(name, text)));
        values.put(ACCESS, access.names());
        if (!blocked.isEmpty()) {
            values.put(Losses.UNREACHABLE, blocked);
        }
        return values;
    }

    DeclaredSubscription withAccess(DeclaredQueueAccess changed) {
        return new DeclaredSubscription(
                location, functionLocation, topic, protocol, endpoint, attributes, changed, blocked, oneRegion);
    }

    /** The same subscription, with what all the files together say about its queues and its function. */
    DeclaredSubscription decidedBy(OwnQueues own) {
        BiPredicate<Kind, String> isBlocked =
                (kind, name) -> own.blockedRoutes().contains(new BlockedRoute(location, topic.name(), kind, name));
        Stream<String> queues = access.queues().stream()
                .filter(queue -> own.isDeclared().test(queue) && isBlocked.test(Kind.QUEUE, queue.name()))
                .map(queue -> QueueArn.of(queue).toString());
        Stream<String> function = FunctionArn.parse(endpoint).stream()
                .filter(arn -> isBlocked.test(Kind.FUNCTION, arn.name()))
                .map(_ -> endpoint);
        return new DeclaredSubscription(
                location,
                functionLocation,
                topic,
                protocol,
                endpoint,
                attributes,
                access.decidedBy(own, location),
                Stream.concat(queues, function).toList(),
                oneRegion);
    }

    /**
     * A new subscription, which belongs to the account of the topic.
     *
     * @throws AwsException if a topic with this definition cannot have it
     */
    @Override
    public Subscription.Draft draft(TopicDefinition definition) {
        Arn root = new Arn(Arn.partitionOf(topic.region()), "iam", "", topic.account(), "root");
        Subscription.Draft draft =
                rules(definition).draft(protocol, endpoint, attributes, topic.account(), root.toString());
        Subscription.Definition decided = EndpointBlocklist.assign(access.applyTo(draft.definition()), blocked);
        return new Subscription.Draft(draft.name(), draft.endpoint(), draft.format(), decided);
    }

    /**
     * @param existing null if the topic has none for this endpoint
     * @param changed the definition that the topic is about to get
     * @throws AwsException if the subscription can be neither created nor changed as declared
     */
    void check(@Nullable Subscription existing, TopicDefinition changed, Edits edits) {
        if (existing == null || replaces(existing, edits)) {
            draft(changed);
        } else {
            applyTo(existing, changed, edits);
        }
    }

    /** Checks the function that the key {@code function} names. As in Subscribe, an ARN is not looked up. */
    void checkFunction(Predicate<FunctionKey> hasEndpoint, FileCheck check) {
        if (functionLocation == null) {
            return;
        }
        FunctionKey function = FunctionArn.parse(endpoint).orElseThrow().key();
        String warning = "no file declares the function \"" + function.name() + "\", so it must already exist";
        if (!hasEndpoint.test(function) && !check.assumes(functionLocation, warning)) {
            check.problems()
                    .add(
                            functionLocation,
                            "the function " + function.name() + " has no endpoint in this account and region;"
                                    + " declare it, or set POLYQUEUE_LAMBDA_ENDPOINT");
        }
    }

    /** Replaces a pending or ended subscription. */
    @Override
    public boolean replaces(Subscription existing, Edits edits) {
        return SubscriptionAttributes.of(existing).status() != SubscriptionStatus.CONFIRMED;
    }

    @Override
    public Subscription.Definition applyTo(Subscription existing, TopicDefinition definition, Edits edits) {
        Map<String, String> selected = edits.select(attributes, DEFAULTS::get);
        Subscription.Definition changed =
                rules(definition).change(existing.endpoint(), existing.definition(), selected);
        return EndpointBlocklist.assign(setsAccess(existing, edits) ? access.applyTo(changed) : changed, blocked);
    }

    /** No API sets the access, so a subscription without it has no choice of an operator to keep. */
    private boolean setsAccess(Subscription existing, Edits edits) {
        return edits.touches(ACCESS) || access.isUndecidedIn(existing.definition());
    }

    /** Compares with a new subscription, because the declared values need not suit the others that this one has. */
    @Override
    public List<Difference> differences(Subscription existing, TopicDefinition definition, Edits edits) {
        Set<String> names =
                new TreeSet<>(edits.select(attributes, DEFAULTS::get).keySet());
        List<Difference> differences = new ArrayList<>();
        if (!names.isEmpty()) {
            Subscription.Definition present = existing.definition();
            Subscription.Definition declared =
                    rules(definition).change(existing.endpoint(), withoutSettings(present), attributes);
            names.removeIf(name -> SubscriptionRules.agree(present, declared, Set.of(name)));
            names.forEach(
                    name -> differences.add(Difference.between(name, valueOf(present, name), valueOf(declared, name))));
        }
        if (setsAccess(existing, edits)
                && !access.applyTo(existing.definition()).equals(existing.definition())) {
            differences.add(Difference.in(ACCESS));
        }
        List<String> blockedBefore = EndpointBlocklist.of(existing.definition());
        if (!blockedBefore.equals(blocked)) {
            differences.add(Difference.between(Losses.UNREACHABLE, blockedBefore, blocked));
        }
        return differences;
    }

    private static @Nullable String valueOf(Subscription.Definition definition, String name) {
        return definition.attributes().getOrDefault(name, DEFAULTS.get(name));
    }

    private static Subscription.Definition withoutSettings(Subscription.Definition definition) {
        Map<String, String> rest = new HashMap<>(definition.attributes());
        rest.keySet().removeAll(DEFAULTS.keySet());
        return definition.withAttributes(rest);
    }

    private SubscriptionRules rules(TopicDefinition definition) {
        return new SubscriptionRules(new TopicAttributes(topic, definition), oneRegion);
    }
}
