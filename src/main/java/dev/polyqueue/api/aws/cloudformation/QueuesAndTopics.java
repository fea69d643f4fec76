package dev.polyqueue.api.aws.cloudformation;

import static dev.polyqueue.api.aws.cloudformation.TemplateException.attempt;
import static dev.polyqueue.api.aws.cloudformation.TemplateException.invalid;

import dev.polyqueue.api.aws.SubscriptionSyntax;
import dev.polyqueue.api.aws.cloudformation.Part.Key;
import dev.polyqueue.api.aws.cloudformation.Resolver.Mode;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.TemplateResource.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Converts queues, topics and subscriptions. */
record QueuesAndTopics(PropertyReader properties, OtherStacks otherStacks, Functions functions, Findings findings) {

    List<Part> read(Application application) {
        List<Part> parts = new ArrayList<>(readEach(application.ofType(Resource.QUEUE), this::queue));
        parts.addAll(readEach(application.ofType(Resource.TOPIC), this::topic));
        List<Resource> subscriptions = application.ofType(Resource.SUBSCRIPTION);
        // An imported topic must be FIFO if any subscription to it has a FIFO queue, so those name it first
        subscriptions.forEach(each -> findings.report(() -> each.exists() && isFifo(each) ? topicOf(each) : null));
        parts.addAll(readEach(subscriptions, this::subscription));
        return parts;
    }

    private List<Part> readEach(List<Resource> resources, Function<Resource, List<Part>> read) {
        return findings.reportEach(resources, each -> each.exists() ? read.apply(each) : List.of());
    }

    private List<Part> queue(Resource queue) {
        boolean isFifo = queue.name().endsWith(".fifo");
        List<Part> parts = new ArrayList<>(otherStacks.deadLetterQueue(queue, isFifo));
        Part.Declared declared = declare(queue, Kind.QUEUE, Schema.QUEUE);
        parts.add(declared);
        if (!queue.isDerived()
                && Value.text(declared.settings().at("FifoQueue")).equalsIgnoreCase("false")) {
            findings.warn( // aws/aws-cdk#8550
                    queue.required("FifoQueue").location(),
                    queue.id() + " has FifoQueue: false, for which CloudFormation reportedly fails with \"Unknown"
                            + " Attribute FifoQueue\". Leave it out, or use Fn::If with AWS::NoValue");
        }
        return parts;
    }

    private List<Part> topic(Resource topic) {
        Part declared = declare(topic, Kind.TOPIC, Schema.TOPIC);
        List<Part> parts = new ArrayList<>(List.of(declared));
        findings.report(() -> topic.exact().items(topic.property("Subscription")))
                .map(items -> findings.reportEach(items, item -> inline(topic, declared.key(), item)))
                .ifPresent(parts::addAll);
        return parts;
    }

    private Part.Declared declare(Resource resource, Kind kind, List<String> valid) {
        Map<String, Object> settings = properties.copy(resource, valid);
        settings.put("tags", properties.tags(resource));
        return new Part.Declared(new Key(kind, resource.name()), resource, Value.of(resource.location(), settings));
    }

    private List<Part> inline(Resource topic, Key key, Value item) {
        Value inline = topic.exact().evaluate(item);
        if (inline == null) {
            return List.of();
        }
        var keys = properties.copy(topic.template(), inline, "an inline subscription", List.of("Protocol", "Endpoint"));
        return subscribe(topic, key, Value.of(inline.location(), keys), inline.at("Endpoint"));
    }

    private List<Part> subscription(Resource subscription) {
        Value topicArn = topicOf(subscription);
        List<Part> parts = new ArrayList<>(otherStacks.deadLetterQueue(subscription, isFifo(subscription)));
        Value settings = Value.of(subscription.location(), properties.copy(subscription, Schema.SUBSCRIPTION));
        findings.report(() -> otherStacks.topic(subscription, topicArn)).ifPresent(topic -> {
            parts.add(topic);
            parts.addAll(subscribe(subscription, topic.key(), settings, subscription.property("Endpoint")));
        });
        return parts;
    }

    private Value topicOf(Resource subscription) {
        return otherStacks.withStandIn(subscription, subscription.required("TopicArn"), "sns", isFifo(subscription));
    }

    private static boolean isFifo(Resource subscription) {
        Value endpoint = subscription.property("Endpoint");
        return attempt(() -> subscription.exact().optionalText(endpoint).endsWith(".fifo"))
                .orElse(false);
    }

    private List<Part> subscribe(Resource owner, Key topic, Value settings, @Nullable Value endpoint) {
        String protocol = Value.text(settings.at("Protocol")).toLowerCase(Locale.ROOT);
        Supplier<List<Part>> step = () -> subscribe(owner, topic, settings, protocol, endpoint);
        // A test has no use for the real mailbox or web server
        return (isEmulated(protocol) ? findings.report(step) : findings.reportOrSkip("a subscription", step))
                .orElse(List.of());
    }

    private static boolean isEmulated(String protocol) {
        return protocol.equals("sqs") || protocol.equals("lambda");
    }

    private List<Part> subscribe(Resource owner, Key topic, Value settings, String protocol, @Nullable Value endpoint) {
        List<Part> parts = new ArrayList<>();
        if (protocol.equals("sqs") && endpoint != null) {
            parts.addAll(otherStacks.localQueue(owner, endpoint, false));
            if (owner.exact().optionalText(endpoint).startsWith("https://")) {
                throw invalid(
                        endpoint.location(),
                        "this must be a queue's ARN, not its URL, which Ref returns. Use !GetAtt <queue>.Arn");
            }
        }
        Location location = settings.location();
        Map<String, Value> keys = Value.members(settings);
        Resolver resolver = owner.resolver(protocol.equals("firehose") ? Mode.STAND_INS : Mode.EXACT);
        Value address = resolver.resolve(endpoint);
        if (address != null) {
            boolean isStandIn = attempt(() -> owner.exact().resolve(endpoint)).isEmpty();
            if (isStandIn && !Value.text(address).contains(":deliverystream/")) {
                findings.warn(location, "skipping a subscription because its delivery stream's ARN is unknown");
                return List.of(); // as for a nested stack's or a custom resource's output
            }
            if (!isEmulated(protocol) && SubscriptionSyntax.isMalformed(protocol, Value.text(address))) {
                // Skips it if it comes from a default. Otherwise it is refused when the queue file is read
                var _ = owner.resolver(Mode.NO_DEFAULTS).resolve(endpoint);
            }
            keys.put("Endpoint", address);
            if (protocol.equals("lambda")) {
                functions.consumer(Functions.keyOf(owner, address)).ifPresent(parts::add);
            }
        }
        parts.add(new Part.Child(topic, owner, Value.of(location, keys)));
        return parts;
    }
}
