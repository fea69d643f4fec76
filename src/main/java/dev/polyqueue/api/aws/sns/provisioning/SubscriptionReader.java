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
import dev.polyqueue.api.aws.protocol.Json;
import dev.polyqueue.api.aws.sns.subscription.SubscriptionRules;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionProtocol;
import dev.polyqueue.api.aws.sqs.queue.QueueArn;
import dev.polyqueue.api.aws.sqs.queue.QueueNames;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Section;
import dev.polyqueue.platform.yaml.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the declaration of a subscription. */
final class SubscriptionReader {

    private static final String ENDPOINT = "Endpoint";

    /** Names the subscribed queue: an alternative to protocol and endpoint that needs no ARN. */
    private static final String QUEUE = "queue";

    /** Names the dead-letter queue: an alternative to {@code RedrivePolicy} that needs no ARN. */
    private static final String DEAD_LETTER_QUEUE = "deadLetterQueue";

    /** Each after those that decide whether it is valid. */
    private static final List<String> ATTRIBUTES =
            List.of(RAW, FILTER_POLICY_SCOPE, FILTER_POLICY, DELIVERY_POLICY, REDRIVE_POLICY);

    private static final List<String> KEYS = Stream.concat(
                    Stream.of(QUEUE, PROTOCOL, ENDPOINT, DEAD_LETTER_QUEUE, ROLE_ARN), ATTRIBUTES.stream())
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

    private @Nullable DeclaredSubscription read() {
        boolean hasProtocolOrEndpoint = section.value(PROTOCOL) != null || section.value(ENDPOINT) != null;
        if (hasProtocolOrEndpoint == (section.value(QUEUE) != null)) {
            problems.add(section.location(), "an SNS subscription requires either queue, or Protocol and Endpoint");
            return null;
        }
        if (!hasProtocolOrEndpoint) {
            String queue = queueArn(QUEUE);
            return queue == null ? null : read("sqs", queue, QUEUE);
        }
        String protocol = section.requiredText(PROTOCOL);
        String endpoint = section.requiredText(ENDPOINT);
        if (protocol == null || endpoint == null) {
            return null;
        }
        String key = SubscriptionProtocol.named(protocol).isPresent() ? ENDPOINT : PROTOCOL;
        return read(protocol.toLowerCase(Locale.ROOT), placement.moveArns(endpoint), key);
    }

    /** @param endpointKey where a refusal of protocol or endpoint is reported */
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
            boolean byName = name.equals(REDRIVE_POLICY) && section.value(DEAD_LETTER_QUEUE) != null;
            String text = byName ? redrivePolicy() : reader.text(name);
            if (text != null) {
                attributes.put(name, text);
                if (!isValid(byName ? DEAD_LETTER_QUEUE : name, declared(protocol, endpoint, attributes))) {
                    attributes.remove(name);
                }
            }
        }
        return declared(protocol, endpoint, attributes);
    }

    private boolean isValid(String key, DeclaredSubscription subscription) {
        return reader.check(key, () -> subscription.draft(rules.topic().definition())) != null;
    }

    private DeclaredSubscription declared(String protocol, String endpoint, Map<String, String> attributes) {
        return new DeclaredSubscription(
                section.location(), rules.topic().key(), protocol, endpoint, attributes, rules.oneRegion());
    }

    private @Nullable String redrivePolicy() {
        if (section.value(REDRIVE_POLICY) != null) {
            problems.add(
                    section.location(DEAD_LETTER_QUEUE),
                    "RedrivePolicy and deadLetterQueue have the same meaning; remove one of them");
        }
        if ("".equals(section.text(DEAD_LETTER_QUEUE))) {
            return "";
        }
        String queue = queueArn(DEAD_LETTER_QUEUE);
        return queue == null ? null : Json.write(Map.of("deadLetterTargetArn", queue));
    }

    /** The ARN of the queue that a key names, in the account and region of the topic; null if the name is invalid. */
    private @Nullable String queueArn(String key) {
        String name = section.text(key);
        if (name == null) {
            return null;
        }
        try {
            QueueNames.check(name, name.endsWith(QueueNames.FIFO_SUFFIX) ? QueueKind.FIFO : QueueKind.STANDARD);
        } catch (AwsException refused) {
            problems.add(section.location(key), key + " must be the name of a queue, not \"" + name + "\"");
            return null;
        }
        return QueueArn.of(rules.topic().key().queue(name)).toString();
    }
}
