package dev.polyqueue.api.aws.cloudformation;

import static dev.polyqueue.api.aws.cloudformation.TemplateException.invalid;

import dev.polyqueue.api.aws.Arn;
import dev.polyqueue.api.aws.cloudformation.TemplateException.Reason;
import dev.polyqueue.platform.http.ErrorMessages;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Section;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.TemplateConverter.Converted;
import dev.polyqueue.provisioning.TemplateResource;
import dev.polyqueue.provisioning.TemplateResource.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns one template's resources into a queue file. Most properties keep their names, and are checked there. */
final class Conversion {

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
    private static final List<String> MAPPING_PROPERTIES = words("""
            EventSourceArn FunctionName Tags KmsKeyArn BatchSize Enabled FilterCriteria FunctionResponseTypes
            MaximumBatchingWindowInSeconds MetricsConfig ProvisionedPollerConfig ScalingConfig""");

    /** The properties that are read separately, and those that have no effect here. */
    private static final Set<String> NOT_COPIED = Set.copyOf(words("""
            QueueName TopicName Subscription TopicArn Endpoint EventSourceArn FunctionName Tags
            DataProtectionPolicy DeliveryStatusLogging KmsKeyArn Region ReplayPolicy"""));

    /** The properties that are stored, but whose values do not matter. */
    private static final Set<String> GUESSED = Set.of("KmsMasterKeyId", "SubscriptionRoleArn", "DisplayName");

    /** Each source other than SQS requires one of these in its mappings. */
    private static final List<String> OF_OTHER_SOURCES =
            List.of("StartingPosition", "Queues", "Topics", "DocumentDBEventSourceConfig");

    private static final int DEFAULT_TIMEOUT_SECONDS = 3;

    /** An entry in the queue file, with its subscriptions or triggers. */
    private record Declaration(Location location, Map<String, Object> keys, List<Value> children) {
        Declaration(Location location, Map<String, Object> keys) {
            this(location, keys, new ArrayList<>());
        }
    }

    private final Template template;
    private final Resolver exact;
    private final String defaultAccount;
    private final Problems problems;
    private final Problems warnings = new Problems();

    // All by their physical names
    private final Map<String, Declaration> queues = new LinkedHashMap<>();
    private final Map<String, Declaration> topics = new LinkedHashMap<>();
    private final Map<String, Declaration> consumers = new LinkedHashMap<>();
    private final Map<String, Resource> functions = new HashMap<>();

    private final List<TemplateResource> named = new ArrayList<>();

    /** The logical IDs of the resources that have left something in the queue file. */
    private final Set<String> used = new HashSet<>();

    /** @param defaultAccount the account whose ARNs a queue file moves to the template's account */
    Conversion(Template template, String defaultAccount, Problems problems) {
        this.template = template;
        this.exact = template.exact;
        this.defaultAccount = defaultAccount;
        this.problems = problems;
    }

    private static List<String> words(String text) {
        return List.of(text.split("\\s+"));
    }

    /** @param givenKeys the keys of the values that were supplied for this template alone */
    Converted run(Location file, Set<String> givenKeys) {
        template.ofType(Resource.FUNCTION, Resource.SAM_FUNCTION).forEach(this::function);
        each(this::queue, Resource.QUEUE);
        each(this::topic, Resource.TOPIC);
        each(this::subscription, Resource.SUBSCRIPTION);
        for (Resource mapping : template.ofType(Resource.MAPPING)) {
            report(() -> mapping(mapping));
        }
        template.ofType(SamTransform.CONNECTOR).forEach(connector -> reportPolicy(connector, this::connector));
        template.ofType(Resource.QUEUE_POLICY, "AWS::SQS::QueueInlinePolicy")
                .forEach(policy -> reportPolicy(policy, each -> policy(each, "Queue", "Queues", queues)));
        template.ofType("AWS::SNS::TopicPolicy", "AWS::SNS::TopicInlinePolicy")
                .forEach(policy -> reportPolicy(policy, each -> policy(each, "TopicArn", "Topics", topics)));
        for (Resource macro : template.ofType(Resource.MACRO)) {
            warnings.add(macro.location(), "skipping " + macro.id() + ", which has no plain Type");
        }
        givenKeys.stream()
                .filter(key -> !template.parameters.containsKey(key) && !template.usedKeys.contains(key))
                .forEach(key -> warnings.add(file, "the template has no parameter named " + key));
        new SourceScanner(template, queues.keySet(), topics.keySet()).warn(warnings);
        Value queueFile = Value.of(
                file,
                Map.of(
                        "sqs", Map.of("queues", values(queues, "")),
                        "sns", Map.of("topics", values(topics, "subscriptions")),
                        "lambda", Map.of("functions", values(consumers, "triggers"))));
        return new Converted(queueFile, named, summary(file), warnings.lines());
    }

    private static List<Value> values(Map<String, Declaration> declarations, String childrenKey) {
        List<Value> values = new ArrayList<>();
        declarations.forEach((name, declaration) -> {
            Map<String, Object> keys = new LinkedHashMap<>(Map.of("name", name));
            keys.putAll(declaration.keys);
            if (!declaration.children.isEmpty()) {
                keys.put(childrenKey, declaration.children);
            }
            values.add(Value.of(declaration.location, keys));
        });
        return values;
    }

    private void each(Consumer<Resource> convert, String type) {
        for (Resource resource : template.ofType(type)) {
            report(() -> {
                if (template.exists(resource)) {
                    used.add(resource.id());
                    convert.accept(resource);
                }
            });
        }
    }

    /** Records the step's mistake, so that the others are found too. */
    private void report(Runnable step) {
        attempt(step).ifPresent(e -> problems.add(e.location, e.getMessage()));
    }

    /** Like {@link #report}, but a missing value only leaves something out. Returns whether the step succeeded. */
    private boolean reportOrSkip(String what, Runnable step) {
        Optional<TemplateException> failure = attempt(step);
        failure.ifPresent(e -> {
            if (e.reason == Reason.MISSING) {
                warnings.add(e.location, "skipping " + what + " because " + e.getMessage());
            } else {
                problems.add(e.location, e.getMessage());
            }
        });
        return failure.isEmpty();
    }

    private static Optional<TemplateException> attempt(Runnable step) {
        try {
            step.run();
            return Optional.empty();
        } catch (TemplateException e) {
            if (e.reason == Reason.TOO_LARGE) {
                throw e;
            }
            return Optional.of(e);
        }
    }

    /** Resolves the properties that have the same name in a queue file, and reports the unknown ones. */
    private Map<String, Object> copy(@Nullable Value properties, String what, List<String> valid) {
        Map<String, Object> copied = new LinkedHashMap<>();
        Value mapping = exact.evaluate(properties);
        if (mapping != null && !Value.isNothing(mapping) && !(mapping instanceof Value.Entries)) {
            problems.add(mapping.location(), "the properties of " + what + " must be a mapping");
        }
        template.members(mapping)
                .forEach((key, written) -> report(() -> {
                    Resolver resolver = GUESSED.contains(key) ? template.guessing : exact;
                    Value value = NOT_COPIED.contains(key) ? null : resolver.resolve(written);
                    if (valid.contains(key)) {
                        copied.compute(key, (same, absent) -> Value.isNothing(value) ? null : value);
                    } else if (NOT_COPIED.contains(key) || !isEmpty(value)) {
                        problems.add(written.location(), Section.unknownKey(key, what, valid));
                    }
                }));
        return copied;
    }

    private static boolean isEmpty(@Nullable Value value) {
        return Value.isNothing(value)
                || value instanceof Value.Entries mapping && mapping.entries().isEmpty()
                || value instanceof Value.Items list && list.values().isEmpty();
    }

    private Map<String, Object> copy(Resource resource, List<String> valid) {
        return copy(resource.body().at("Properties"), resource.type(), valid);
    }

    private Value required(Resource resource, String property) {
        Value value = template.property(resource, property);
        if (value == null) {
            throw invalid(resource.location(), resource.id() + " requires the property " + property);
        }
        return value;
    }

    private Map<String, String> tags(Resource resource) {
        Map<String, String> tags = new LinkedHashMap<>();
        Resolver resolver = template.withStandIns;
        reportOrSkip("the tags", () -> {
            for (Value item : resolver.items(template.property(resource, "Tags"))) {
                reportOrSkip(
                        "a tag",
                        () -> Stream.ofNullable(resolver.evaluate(item))
                                .forEach(tag -> tags.put(
                                        resolver.optionalText(tag.at("Key")), resolver.optionalText(tag.at("Value")))));
            }
        });
        return tags;
    }

    private void queue(Resource queue) {
        declare(queue, Kind.QUEUE, QUEUE_PROPERTIES, queues);
    }

    private void topic(Resource topic) {
        Declaration declaration = declare(topic, Kind.TOPIC, TOPIC_PROPERTIES, topics);
        for (Value item : exact.items(template.property(topic, "Subscription"))) {
            report(() -> Stream.ofNullable(exact.evaluate(item)).forEach(inline -> {
                Map<String, Object> keys = copy(inline, "an inline subscription", List.of("Protocol", "Endpoint"));
                subscribe(declaration, inline.location(), keys, inline.at("Endpoint"));
            }));
        }
    }

    private Declaration declare(Resource resource, Kind kind, List<String> valid, Map<String, Declaration> all) {
        Declaration declaration = new Declaration(resource.location(), copy(resource, valid));
        declaration.keys.put("tags", tags(resource));
        String name = template.name(resource);
        Declaration first = all.putIfAbsent(name, declaration);
        if (first != null) {
            problems.add(resource.location(), "the name " + name + " is already used at " + first.location);
        }
        named.add(new TemplateResource(kind, resource.id(), name, Map.of(), Map.of()));
        return declaration;
    }

    /** A topic from another stack is created too, so that a test can publish to it. */
    private void subscription(Resource subscription) {
        Map<String, Object> keys = copy(subscription, SUBSCRIPTION_PROPERTIES);
        Value topicArn = required(subscription, "TopicArn");
        String name = arn(topicArn, "sns", "a topic").resource();
        Declaration topic = topics.computeIfAbsent(name, external -> {
            warnings.add(topicArn.location(), "the topic " + name + " is not in this template, so it has defaults");
            return new Declaration(topicArn.location(), new HashMap<>(Map.of("FifoTopic", name.endsWith(".fifo"))));
        });
        subscribe(topic, subscription.location(), keys, template.property(subscription, "Endpoint"));
    }

    private void subscribe(Declaration topic, Location location, Map<String, Object> keys, @Nullable Value endpoint) {
        String protocol = Value.text((Value) keys.get("Protocol"));
        boolean isEmulated = protocol.equalsIgnoreCase("sqs") || protocol.equalsIgnoreCase("lambda");
        Resolver resolver = protocol.equalsIgnoreCase("firehose") ? template.withStandIns : exact;
        if (!isEmulated && !reportOrSkip("a subscription", () -> resolver.resolve(endpoint))) {
            return; // a test has no use for the real mailbox or web server
        }
        Value address = resolver.resolve(endpoint);
        if (address != null) {
            boolean isStandIn = attempt(() -> exact.resolve(endpoint)).isPresent();
            if (isStandIn && !Value.text(address).contains(":deliverystream/")) {
                warnings.add(location, "skipping a subscription because its delivery stream's ARN is unknown");
                return; // as for a nested stack's or a custom resource's output
            }
            keys.put("Endpoint", address);
            if (protocol.equalsIgnoreCase("lambda") && functions.containsKey(functionName(address))) {
                consumer(functionName(address), location);
            }
        }
        topic.children.add(Value.of(location, keys));
    }

    private Arn arn(Value value, String service, String what) {
        String text = exact.text(value);
        return Arn.parse(text)
                .filter(arn -> arn.service().equals(service))
                .orElseThrow(() -> invalid(value.location(), "this must be the ARN of " + what + ", not " + text));
    }

    private void mapping(Resource mapping) {
        if (!template.mayExist(mapping) || hasOtherSource(mapping) || !template.exists(mapping)) {
            return;
        }
        Value source = required(mapping, "EventSourceArn");
        Arn queue = arn(source, "sqs", "a queue");
        if (!queues.containsKey(queue.resource())
                && !List.of(template.account, defaultAccount).contains(queue.account())) {
            warnings.add(
                    source.location(), "skipping " + mapping.id() + " because " + queue + " is in another account");
            return;
        }
        Map<String, Object> keys = copy(mapping, MAPPING_PROPERTIES);
        keys.put("queue", Value.of(source.location(), queue.resource()));
        keys.put("Tags", tags(mapping));
        consumer(functionName(required(mapping, "FunctionName")), mapping.location())
                .children
                .add(Value.of(mapping.location(), keys));
        used.add(mapping.id());
    }

    /** Whether a mapping reads a stream or a broker. None of its values are needed then, not even its condition. */
    private boolean hasOtherSource(Resource mapping) {
        Value source = template.property(mapping, "EventSourceArn");
        return OF_OTHER_SOURCES.stream().anyMatch(key -> template.property(mapping, key) != null)
                && !template.guessing.optionalText(source).contains(":sqs:");
    }

    /** Reads a name or an ARN, with or without a version or alias. */
    private String functionName(Value function) {
        return exact.text(function).replaceFirst("^.*?:function:", "").split(":", 2)[0];
    }

    /** Declares a function that a queue or topic invokes. Others would only slow down the creation of an account. */
    private Declaration consumer(String name, Location usedAt) {
        Resource function = functions.get(name);
        Declaration declaration = new Declaration(
                function == null ? usedAt : function.location(), new LinkedHashMap<>(Map.of("endpoint", "")));
        if (consumers.putIfAbsent(name, declaration) == null && function != null) {
            used.add(function.id());
            Value timeout = exact.resolve(template.property(function, "Timeout"));
            timeout = timeout != null ? timeout : exact.resolve(template.global(function, "Timeout"));
            declaration.keys.put("Timeout", Objects.requireNonNullElse(timeout, DEFAULT_TIMEOUT_SECONDS));
        }
        return Objects.requireNonNull(consumers.get(name));
    }

    /** Never fails: a test may not need this function, or all of its variables. */
    private void function(Resource function) {
        if (!template.mayExist(function)) {
            return;
        }
        String name = attempt(() -> template.name(function)).isEmpty() ? template.name(function) : function.id();
        Map<String, String> variables = new TreeMap<>();
        Map<String, String> unresolved = new TreeMap<>();
        Resolver resolver = template.withStandIns;
        Map<String, Value> written = new HashMap<>();
        attempt(() -> Stream.of(template.global(function, "Environment"), template.property(function, "Environment"))
                        .flatMap(environment -> Stream.ofNullable(resolver.evaluate(environment)))
                        .forEach(environment ->
                                written.putAll(Value.members(resolver.evaluate(environment.at("Variables"))))))
                .ifPresent(e -> unresolved.put(TemplateResource.ALL_VARIABLES, explain(e)));
        written.forEach((key, value) -> {
            template.spend(value.location(), key);
            attempt(() -> Stream.ofNullable(resolver.evaluate(value))
                            .forEach(result -> variables.put(key, resolver.text(result))))
                    .ifPresent(e -> unresolved.put(key, explain(e)));
        });
        functions.put(name, function);
        named.add(new TemplateResource(Kind.FUNCTION, function.id(), name, variables, unresolved));
    }

    /** Says where and why a value is missing. The text is stored with the account, so it is charged for. */
    private String explain(TemplateException failure) {
        String text = failure.location + ": " + failure.getMessage();
        template.spend(failure.location, text);
        return text;
    }

    private void reportPolicy(Resource policy, Consumer<Resource> convert) {
        reportOrSkip("the policy " + policy.id(), () -> {
            if (template.exists(policy)) {
                convert.accept(policy);
            }
        });
    }

    /** A connector from a topic to a queue gives the queue a policy. */
    private void connector(Resource connector) {
        Resource topic = template.resources.get(Value.text(connector.body().at("Properties", "Source", "Id")));
        Value destination = template.property(connector, "Destination");
        if (topic == null || !topic.type().equals(Resource.TOPIC) || destination == null) {
            return;
        }
        for (Value each : destination instanceof Value.Items list ? list.values() : List.of(destination)) {
            Resource queue = template.resources.get(Value.text(each.at("Id")));
            if (queue != null && queue.type().equals(Resource.QUEUE)) {
                Object policy = SamTransform.policy(Map.of("Ref", topic.id()), SamTransform.arnOf(queue.id()));
                setPolicy(connector, queues.get(template.name(queue)), Value.of(connector.location(), policy));
            }
        }
    }

    private void policy(Resource policy, String one, String many, Map<String, Declaration> targets) {
        Value single = template.property(policy, one);
        for (Value target : single != null ? List.of(single) : exact.items(required(policy, many))) {
            String address = exact.optionalText(target);
            if (one.equals("Queue") && address.startsWith("arn:")) {
                throw invalid(target.location(), "this must be a queue's URL, which Ref returns, not its ARN");
            }
            String name = address.substring(Math.max(address.lastIndexOf('/'), address.lastIndexOf(':')) + 1);
            setPolicy(policy, targets.get(name), required(policy, "PolicyDocument"));
        }
    }

    /** Leaves out a statement with a missing value only if it allows something, so that access is never widened. */
    private void setPolicy(Resource policy, @Nullable Declaration target, Value written) {
        Resolver resolver = template.withStandIns;
        Value document = resolver.evaluate(written);
        if (target == null || document == null) {
            return;
        }
        if (resolver.evaluate(document.at("Statement")) instanceof Value.Items statements) {
            List<Value> kept = new ArrayList<>();
            for (Value statement : statements.values()) {
                if (!Value.text(statement.at("Effect")).equals("Allow")
                        || reportOrSkip("a policy statement", () -> resolver.resolve(statement))) {
                    kept.add(statement);
                }
            }
            if (kept.isEmpty()) {
                return;
            }
            Map<String, Object> members = new LinkedHashMap<>(Value.members(document));
            members.put("Statement", kept);
            document = Value.of(document.location(), members);
        }
        if (target.keys.put("Policy", Objects.requireNonNull(resolver.resolve(document))) != null) {
            warnings.add(policy.location(), policy.id() + " replaces another policy. On AWS, only one of them applies");
        }
        used.add(policy.id());
    }

    private String summary(Location file) {
        List<String> created = Stream.of(
                        count(queues.size(), "queue"),
                        count(topics.size(), "topic"),
                        count(children(topics.values()), "subscription"),
                        count(consumers.size(), "function"),
                        count(children(consumers.values()), "trigger"))
                .filter(text -> !text.startsWith("0 "))
                .toList();
        String skipped = template.resources.values().stream()
                .filter(resource -> !used.contains(resource.id()))
                .collect(Collectors.groupingBy(Resource::type, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(type -> type.getValue() + " " + type.getKey())
                .collect(Collectors.joining(", "));
        return "Loaded " + (created.isEmpty() ? "no queues or topics" : String.join(", ", created)) + " from " + file
                + (skipped.isEmpty() ? "" : ". Skipped " + ErrorMessages.abbreviate(skipped));
    }

    private static int children(Collection<Declaration> declarations) {
        return declarations.stream().mapToInt(each -> each.children.size()).sum();
    }

    private static String count(int number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
