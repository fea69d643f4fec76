package dev.polyqueue.api.aws.cloudformation;

import static dev.polyqueue.api.aws.cloudformation.Findings.attempt;
import static dev.polyqueue.api.aws.cloudformation.PropertyReader.words;
import static dev.polyqueue.api.aws.cloudformation.TemplateException.invalid;

import dev.polyqueue.api.aws.cloudformation.Draft.Declaration;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.TemplateResource;
import dev.polyqueue.provisioning.TemplateResource.Kind;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts a template's queues, topics and subscriptions. */
record QueuesAndTopics(
        Template template,
        Draft draft,
        Findings findings,
        PropertyReader properties,
        OtherStacks otherStacks,
        Functions functions) {

    private static final List<String> QUEUE_PROPERTIES = words("""
            QueueName Tags KmsMasterKeyId ContentBasedDeduplication DeduplicationScope DelaySeconds FifoQueue
            FifoThroughputLimit KmsDataKeyReusePeriodSeconds MaximumMessageSize MessageRetentionPeriod
            ReceiveMessageWaitTimeSeconds RedriveAllowPolicy RedrivePolicy SqsManagedSseEnabled VisibilityTimeout""");
    private static final List<String> TOPIC_PROPERTIES = words("""
            TopicName Tags KmsMasterKeyId Subscription ArchivePolicy ContentBasedDeduplication DataProtectionPolicy
            DeliveryStatusLogging DisplayName FifoThroughputScope FifoTopic MaximumMessageSize SignatureVersion
            TracingConfig""");
    private static final List<String> SUBSCRIPTION_PROPERTIES = words("""
            TopicArn Protocol Endpoint DeliveryPolicy FilterPolicy FilterPolicyScope RawMessageDelivery RedrivePolicy
            Region ReplayPolicy SubscriptionRoleArn""");

    void declareQueues() {
        properties.forEach(Resource.QUEUE, queue -> {
            String name = template.name(queue);
            otherStacks.deadLetterQueue(template.property(queue, "RedrivePolicy"), name.endsWith(".fifo"));
            declare(queue, Kind.QUEUE, QUEUE_PROPERTIES, draft.queues);
            draft.externalQueues.remove(name); // an earlier queue has named it as its dead-letter queue
        });
    }

    void declareTopics() {
        properties.forEach(Resource.TOPIC, this::topic);
    }

    /** An imported topic must be FIFO if any subscription to it, in any template, has a FIFO queue. */
    void nameFifoImports() {
        properties.forEach(Resource.SUBSCRIPTION, subscription -> {
            if (isFifo(template.property(subscription, "Endpoint"))) {
                otherStacks.nameImport(properties.required(subscription, "TopicArn"), "sns", true);
            }
        });
    }

    void declareSubscriptions() {
        properties.forEach(Resource.SUBSCRIPTION, this::subscription);
    }

    private void topic(Resource topic) {
        Declaration declaration = declare(topic, Kind.TOPIC, TOPIC_PROPERTIES, draft.topics);
        for (Value item : template.exact.items(template.property(topic, "Subscription"))) {
            findings.report(() -> Stream.ofNullable(template.exact.evaluate(item))
                    .forEach(inline -> {
                        Map<String, Object> keys =
                                properties.copy(inline, "an inline subscription", List.of("Protocol", "Endpoint"));
                        subscribe(declaration, inline.location(), keys, inline.at("Endpoint"));
                    }));
        }
    }

    private Declaration declare(Resource resource, Kind kind, List<String> valid, Map<String, Declaration> all) {
        Declaration declaration = new Declaration(resource.location(), properties.copy(resource, valid));
        declaration.keys().put("tags", properties.tags(resource));
        String name = template.name(resource);
        Declaration first = all.putIfAbsent(name, declaration);
        if (first != null) {
            findings.error(resource.location(), "the name " + name + " is already used at " + first.location());
        }
        draft.queuesAndTopics.add(new TemplateResource(kind, template.stack, resource.id(), name));
        return declaration;
    }

    private void subscription(Resource subscription) {
        Value endpoint = template.property(subscription, "Endpoint");
        Value topicArn = properties.required(subscription, "TopicArn");
        otherStacks.nameImport(topicArn, "sns", false);
        otherStacks.deadLetterQueue(template.property(subscription, "RedrivePolicy"), isFifo(endpoint));
        Map<String, Object> keys = properties.copy(subscription, SUBSCRIPTION_PROPERTIES);
        subscribe(otherStacks.topic(topicArn), subscription.location(), keys, endpoint);
    }

    private boolean isFifo(@Nullable Value endpoint) {
        return attempt(() -> template.exact.optionalText(endpoint)).isEmpty()
                && template.exact.optionalText(endpoint).endsWith(".fifo");
    }

    private void subscribe(Declaration topic, Location location, Map<String, Object> keys, @Nullable Value endpoint) {
        String protocol = Value.text((Value) keys.get("Protocol"));
        boolean isEmulated = protocol.equalsIgnoreCase("sqs") || protocol.equalsIgnoreCase("lambda");
        Resolver resolver = protocol.equalsIgnoreCase("firehose") ? template.withStandIns : template.exact;
        if (!isEmulated && !findings.reportOrSkip("a subscription", () -> resolver.resolve(endpoint))) {
            return; // a test has no use for the real mailbox or web server
        }
        if (protocol.equalsIgnoreCase("sqs") && endpoint != null) {
            otherStacks.queue(endpoint, false);
            if (template.exact.optionalText(endpoint).startsWith("https://")) {
                throw invalid(
                        endpoint.location(),
                        "this must be a queue's ARN, not its URL, which Ref returns. Use !GetAtt <queue>.Arn");
            }
        }
        Value address = resolver.resolve(endpoint);
        if (address != null) {
            boolean isStandIn = attempt(() -> template.exact.resolve(endpoint)).isPresent();
            if (isStandIn && !Value.text(address).contains(":deliverystream/")) {
                findings.warn(location, "skipping a subscription because its delivery stream's ARN is unknown");
                return; // as for a nested stack's or a custom resource's output
            }
            keys.put("Endpoint", address);
            if (protocol.equalsIgnoreCase("lambda")) {
                functions.subscribe(address);
            }
        }
        topic.children().add(Value.of(location, keys));
    }
}
