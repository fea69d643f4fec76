package dev.polyqueue.api.aws.sns.provisioning;

import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.DELIVERY_POLICY;
import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.FILTER_POLICY;
import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.FILTER_POLICY_SCOPE;
import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.PROTOCOL;
import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.RAW;
import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.REDRIVE_POLICY;
import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.ROLE_ARN;

import dev.polyqueue.api.aws.Placement;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.lambda.FunctionArn;
import dev.polyqueue.api.aws.protocol.Json;
import dev.polyqueue.api.aws.sns.subscription.RedrivePolicy;
import dev.polyqueue.api.aws.sns.subscription.SubscriptionRules;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionProtocol;
import dev.polyqueue.api.aws.sqs.queue.QueueArn;
import dev.polyqueue.api.aws.sqs.queue.QueueNames;
import dev.polyqueue.engine.function.FunctionKey;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Section;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.DeclaredEndpoint;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the declaration of a subscription, from a queue file or a console request. */
final class SubscriptionReader {

    static final String ENDPOINT = "Endpoint";

    /** Names the subscribed queue: an alternative to protocol and endpoint that needs no ARN. */
    static final String QUEUE = "queue";

    /** Names the subscribed function, in the same way. */
    static final String FUNCTION = "function";

    /** Names the dead-letter queue: an alternative to {@code RedrivePolicy} that needs no ARN. */
    static final String DEAD_LETTER_QUEUE = "deadLetterQueue";

    /** Ordered so that each attribute follows those on which its validity depends. */
    private static final List<String> ATTRIBUTES =
            List.of(RAW, FILTER_POLICY_SCOPE, FILTER_POLICY, DELIVERY_POLICY, REDRIVE_POLICY);

    private static final List<String> KEYS = Stream.concat(
                    Stream.of(QUEUE, FUNCTION, PROTOCOL, ENDPOINT, DEAD_LETTER_QUEUE, ROLE_ARN), ATTRIBUTES.stream())
            .toList();

    private final Section section;
    private final SubscriptionRules rules;
    private final Placement placement;
    private final AttributeReader reader;
    private final Problems problems;

    private SubscriptionReader(Value value, SubscriptionRules rules, Placement placement, Problems problems) {
        this.section = new Section(value, "an SNS subscription", KEYS, problems);
        this.rules = rules;
        this.placement = placement;
        this.reader = new AttributeReader(section, placement, problems);
        this.problems = problems;
    }

    /** Returns null if the declaration has no valid endpoint. */
    static @Nullable DeclaredSubscription read(
            Value value, SubscriptionRules rules, Placement placement, Problems problems) {
        return new SubscriptionReader(value, rules, placement, problems).read();
    }

    /**
     * Reads changes to an existing subscription. They are checked together when they are applied.
     *
     * @param placement has the account that owns the subscription, and therefore its dead-letter queue
     */
    static Map<String, String> readChanges(
            Value value, SubscriptionRules rules, Placement placement, Problems problems) {
        SubscriptionReader reader = new SubscriptionReader(value, rules, placement, problems);
        Map<String, String> changes = new LinkedHashMap<>();
        Stream.concat(Stream.of(ROLE_ARN), ATTRIBUTES.stream()).forEach(name -> {
            String text = reader.attribute(name);
            if (text != null) {
                changes.put(name, text);
            }
        });
        return changes;
    }

    private @Nullable DeclaredSubscription read() {
        boolean hasProtocolOrEndpoint = section.value(PROTOCOL) != null || section.value(ENDPOINT) != null;
        boolean hasQueue = section.value(QUEUE) != null;
        boolean hasFunction = section.value(FUNCTION) != null;
        if (Collections.frequency(List.of(hasProtocolOrEndpoint, hasQueue, hasFunction), true) != 1) {
            problems.add(
                    section.location(),
                    "an SNS subscription requires either queue, function, or Protocol and Endpoint");
            return null;
        }
        if (hasFunction) {
            String function = functionArn();
            return function == null ? null : read("lambda", function, FUNCTION);
        }
        if (hasQueue) {
            String queue = queueArn(QUEUE);
            return queue == null ? null : read("sqs", queue, QUEUE);
        }
        String protocol = section.requiredText(PROTOCOL);
        String endpoint = section.requiredText(ENDPOINT);
        if (protocol == null || endpoint == null) {
            return null;
        }
        DeclaredEndpoint.refuseIfMasked(endpoint, section.location(ENDPOINT), problems);
        String key = SubscriptionProtocol.named(protocol).isPresent() ? ENDPOINT : PROTOCOL;
        return read(protocol.toLowerCase(Locale.ROOT), placement.moveArns(endpoint), key);
    }

    /** @param endpointKey the key at which an invalid protocol or endpoint is reported */
    private @Nullable DeclaredSubscription read(String protocol, String endpoint, String endpointKey) {
        Map<String, String> attributes = new LinkedHashMap<>();
        String role = section.text(ROLE_ARN);
        if (role != null) {
            attributes.put(ROLE_ARN, role); // firehose is refused without it
        }
        if (!isValid(endpointKey, declared(protocol, endpoint, attributes))) {
            return null;
        }
        for (String name : ATTRIBUTES) {
            String text = attribute(name);
            if (text != null) {
                attributes.put(name, text);
                if (!isValid(keyOf(name), declared(protocol, endpoint, attributes))) {
                    attributes.remove(name);
                }
            }
        }
        DeclaredSubscription subscription = declared(protocol, endpoint, attributes);
        return subscription.withAccess(
                DeclaredQueueAccess.of(subscription.draft(rules.topic().definition())));
    }

    /** The key under which the declaration has an attribute. */
    private String keyOf(String attribute) {
        return attribute.equals(REDRIVE_POLICY) && section.value(DEAD_LETTER_QUEUE) != null
                ? DEAD_LETTER_QUEUE
                : attribute;
    }

    private @Nullable String attribute(String name) {
        return keyOf(name).equals(DEAD_LETTER_QUEUE) ? redrivePolicy() : reader.text(name);
    }

    private boolean isValid(String key, DeclaredSubscription subscription) {
        return reader.check(key, () -> subscription.draft(rules.topic().definition())) != null;
    }

    private DeclaredSubscription declared(String protocol, String endpoint, Map<String, String> attributes) {
        return new DeclaredSubscription(
                section.location(),
                section.value(FUNCTION) == null ? null : section.location(FUNCTION),
                rules.topic().key(),
                protocol,
                endpoint,
                attributes,
                DeclaredQueueAccess.NO_QUEUES,
                List.of(),
                rules.oneRegion());
    }

    private @Nullable String redrivePolicy() {
        if (section.value(REDRIVE_POLICY) != null) {
            problems.add(
                    section.location(DEAD_LETTER_QUEUE),
                    "RedrivePolicy and deadLetterQueue set the same thing; remove one of them");
        }
        if ("".equals(section.text(DEAD_LETTER_QUEUE))) {
            return "";
        }
        String queue = queueArn(DEAD_LETTER_QUEUE);
        return queue == null ? null : Json.write(Map.of(RedrivePolicy.TARGET, queue));
    }

    /** The ARN of the subscribed function, in the subscription's account and region; null if the name is invalid. */
    private @Nullable String functionArn() {
        String name = section.text(FUNCTION);
        if (name == null) {
            return null;
        }
        String arn = FunctionArn.of(new FunctionKey(placement.account(), placement.region(), name))
                .toString();
        if (FunctionArn.parse(arn).isEmpty()) {
            problems.add(section.location(FUNCTION), "function must be a function name, not \"" + name + "\"");
            return null;
        }
        return arn;
    }

    /** The ARN of the queue that a key names, in the subscription's account and region; null if the name is invalid. */
    private @Nullable String queueArn(String key) {
        String name = section.text(key);
        if (name == null) {
            return null;
        }
        try {
            QueueNames.check(name, name.endsWith(QueueNames.FIFO_SUFFIX) ? QueueKind.FIFO : QueueKind.STANDARD);
        } catch (AwsException _) {
            problems.add(section.location(key), key + " must be a queue name, not \"" + name + "\"");
            return null;
        }
        return QueueArn.of(new QueueKey(Provider.AWS, placement.account(), placement.region(), name))
                .toString();
    }
}
