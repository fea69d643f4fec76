package dev.polyqueue.api.aws.cloudformation;

import static dev.polyqueue.api.aws.cloudformation.TemplateException.invalid;

import dev.polyqueue.api.aws.Arn;
import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.cloudformation.Resolver.Mode;
import dev.polyqueue.platform.yaml.JsonSize;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.CdkManifest;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A template, as if it were deployed to an account. Names and conditions are resolved when they are first needed. */
final class Template {

    /** The longest text that a value may have. No API accepts a longer one. */
    static final int MAX_TEXT_LENGTH = 1 << 20;

    private static final int MAX_ID_LENGTH = 255;

    /** The CDK ends each logical ID with a hash, which a shortened name keeps. */
    private static final int HASH_LENGTH = 8;

    /** CloudFormation's limit for a stack's name. */
    static final int MAX_STACK_LENGTH = 128;

    /** How much of a stack's name goes into the name of a resource. */
    private static final int MAX_PREFIX_LENGTH = 30;

    final Application application;

    /** The stack's name; empty for a single template whose stack is unknown. */
    final String stack;

    /** Where the stack is deployed. Unless that is known, it is the test's account and region. */
    final String account;

    final String region;
    final String partition;
    final Map<String, Resource> resources = new LinkedHashMap<>();
    final Map<String, Value> parameters;

    /** Resolves the values that must be right. */
    final Resolver exact = new Resolver(this, Mode.EXACT);

    final Resolver withStandIns = new Resolver(this, Mode.STAND_INS);
    final Resolver guessing = new Resolver(this, Mode.GUESSES);

    /** The logical IDs of the resources that have left something in the queue file. */
    final Set<String> usedIds = new HashSet<>();

    /** The keys of the supplied values that were asked for. */
    private final Set<String> usedKeys = new HashSet<>();

    private final Value document;
    private final Map<String, String> supplied;
    private final Map<String, Value> conditions;
    private final Map<Object, Object> resolved = new HashMap<>();
    private final Set<Object> resolving = new HashSet<>();

    /**
     * @param synthesized what the CDK says about the stack
     * @param supplied values for parameters, and for whatever else only a deployment knows
     */
    Template(
            Application application,
            Value document,
            String stack,
            CdkManifest.@Nullable Stack synthesized,
            Map<String, String> supplied) {
        this.application = application;
        this.document = document;
        this.stack = stack;
        this.supplied = supplied;
        Translation translation = application.translation;
        String ownAccount = Objects.toString(synthesized == null ? null : synthesized.account(), translation.account);
        String ownRegion = Objects.toString(synthesized == null ? null : synthesized.region(), translation.region);
        this.account = supplied("AWS::AccountId", ownAccount, AwsSettings::isAccount, "12 digits");
        this.region = supplied("AWS::Region", ownRegion, AwsSettings::isRegion, "a region such as eu-west-1");
        this.partition = Arn.partitionOf(region);
        translation.addDeployment(ownAccount, ownRegion); // the CDK has written these out, whatever a test supplies
        translation.addDeployment(account, region);
        this.parameters = Value.members(document.at("Parameters"));
        this.conditions = Value.members(document.at("Conditions"));
        if (!(document.at("Resources") instanceof Value.Entries all)) {
            throw invalid(document.location(), "a template requires a mapping of Resources");
        }
        for (Value.Entry entry : all.entries()) {
            String type = entry.key().startsWith("Fn::")
                    ? Resource.MACRO
                    : Value.text(entry.value().at("Type"));
            Resource resource =
                    new Resource(entry.key(), type.isEmpty() ? Resource.MACRO : type, entry.location(), entry.value());
            add(resource);
            SamTransform.expand(resource).forEach(this::add);
        }
    }

    private void add(Resource resource) {
        if (resource.id().length() > MAX_ID_LENGTH || resource.type().length() > MAX_ID_LENGTH) {
            throw invalid(
                    resource.location(), "a logical ID or type must have at most " + MAX_ID_LENGTH + " characters");
        }
        resources.put(resource.id(), resource);
    }

    @Nullable
    Value at(String... path) {
        return document.at(path);
    }

    /** Whether a transform may add a resource with this ID, as SAM adds {@code BillingRole} for {@code Billing}. */
    boolean mayGenerate(String id) {
        spend(document.location(), resources.size());
        return resources.values().stream()
                .anyMatch(resource -> resource.type().equals(Resource.MACRO)
                        || resource.type().startsWith("AWS::Serverless::")
                                && (id.startsWith(resource.id())
                                        || id.startsWith("Serverless")
                                        || id.startsWith("CodeDeploy")));
    }

    String file() {
        return document.location().file();
    }

    /** Whether the template's file has a path that ends like this one. */
    boolean isAt(String path) {
        return ("/" + CdkManifest.normalize(file())).endsWith("/" + path);
    }

    /** A value for this stack alone, such as {@code orders.Stage}, or else one for all stacks. */
    @Nullable
    String supplied(String key) {
        usedKeys.add(key);
        return supplied.getOrDefault(stack + "." + key, supplied.get(key));
    }

    private String supplied(String key, String fallback, Predicate<String> isValid, String what) {
        String value = Objects.requireNonNullElse(supplied(key), fallback);
        if (!isValid.test(value)) {
            throw invalid(Location.of(file()), key + " must be " + what + ", not " + Problems.excerpt(value));
        }
        return value;
    }

    boolean hasDefault(String parameter) {
        return parameters.containsKey(parameter) && parameters.get(parameter).at("Default") != null;
    }

    /** A key with the stack's name in front if it is a parameter that another template has too. */
    String ownKey(String key) {
        boolean isShared = parameters.containsKey(key)
                && application.templates.stream().anyMatch(other -> other != this && other.parameters.containsKey(key));
        return isShared ? stack + "." + key : key;
    }

    /** The keys under which a supplied value means something to this template. */
    Stream<String> knownKeys() {
        return Stream.concat(parameters.keySet().stream(), usedKeys.stream())
                .flatMap(key -> Stream.of(key, stack + "." + key));
    }

    static String urlSuffix(String region) {
        return Arn.partitionOf(region).equals("aws-cn") ? "amazonaws.com.cn" : "amazonaws.com";
    }

    /** A property that is not resolved yet; null if it is absent. */
    @Nullable
    Value property(Resource resource, String name) {
        Value properties = exact.evaluate(resource.body().at("Properties"));
        Value value = properties == null ? null : properties.at(name);
        return Value.isNothing(value) ? null : value;
    }

    /** What SAM's {@code Globals} set for a function's property; null if they do not apply. */
    @Nullable
    Value global(Resource function, String name) {
        Value ignored = function.body().at("IgnoreGlobals");
        boolean isIgnored = ignored instanceof Value.Items names
                ? names.values().stream().map(Value::text).anyMatch(name::equals)
                : ignored != null;
        return function.type().equals(Resource.SAM_FUNCTION) && !isIgnored ? at("Globals", "Function", name) : null;
    }

    /** Whether a resource has no condition, or a true one. */
    boolean exists(Resource resource) {
        Value condition = resource.body().at("Condition");
        return condition == null || condition(Value.text(condition), condition.location());
    }

    /** Like {@link #exists}, but true if the condition cannot be resolved. */
    boolean mayExist(Resource resource) {
        try {
            return exists(resource);
        } catch (TemplateException unknown) {
            return true;
        }
    }

    /** Like {@link #exists}, but false if the condition cannot be resolved. */
    boolean mustExist(Resource resource) {
        return Findings.attempt(() -> exists(resource)).isEmpty() && exists(resource);
    }

    /** @param usedAt where an unknown name is reported */
    boolean condition(String name, Location usedAt) {
        if (name.length() > MAX_ID_LENGTH) { // SAM copies the name to each of a function's events
            throw invalid(usedAt, "a condition's name must have at most " + MAX_ID_LENGTH + " characters");
        }
        Value definition = conditions.get(name);
        if (definition == null) {
            throw invalid(usedAt, "the template has no condition named " + name);
        }
        return (Boolean) once("the condition " + name, usedAt, () -> exact.test(definition));
    }

    /** The physical name of a queue, topic or function. Without one, it is named after its logical ID. */
    String name(Resource resource) {
        return (String) once("the name of " + resource.id(), resource.location(), () -> switch (resource.type()) {
            case Resource.QUEUE -> name(resource, "QueueName", "FifoQueue", 80);
            case Resource.TOPIC -> name(resource, "TopicName", "FifoTopic", 256);
            default -> name(resource, "FunctionName", "", 64);
        });
    }

    private String name(Resource resource, String property, String fifoProperty, int maxLength) {
        String name = exact.optionalText(property(resource, property));
        if (!name.isEmpty()) {
            return name;
        }
        String suffix = Boolean.parseBoolean(exact.optionalText(property(resource, fifoProperty))) ? ".fifo" : "";
        String id = uniqueId(resource.id());
        int room = maxLength - suffix.length();
        return id.length() <= room
                ? id + suffix
                : id.substring(0, room - HASH_LENGTH) + id.substring(id.length() - HASH_LENGTH) + suffix;
    }

    /** A logical ID, with the stack's name in front if another template has the same ID. */
    String uniqueId(String id) {
        return application.isShared(id) ? shorten(stack, MAX_PREFIX_LENGTH) + "-" + id : id;
    }

    /** Cuts a name off, and ends it with a hash so that it still differs from others. */
    static String shorten(String name, int maxLength) {
        return name.length() <= maxLength
                ? name
                : name.substring(0, maxLength - HASH_LENGTH) + "%08x".formatted(name.hashCode());
    }

    /** Remembers a result, and detects one that depends on itself. */
    Object once(String what, Location location, Supplier<Object> resolve) {
        return once(what, what, location, resolve);
    }

    /** Like {@link #once(String, Location, Supplier)}, for something that has a result for each key. */
    Object once(Object key, String what, Location location, Supplier<Object> resolve) {
        Object result = resolved.get(key);
        if (result != null) {
            return result;
        }
        if (!resolving.add(key)) {
            throw invalid(location, what + " depends on itself");
        }
        try {
            result = application.budget.follow(what, location, resolve);
            resolved.put(key, result);
            return result;
        } finally {
            resolving.remove(key);
        }
    }

    /** Charges for a step and for the characters that it is about to produce. */
    void spend(Location location, long characters) {
        application.budget.spend(location, characters);
    }

    /** Charges for a step and for a text, which may end up in a JSON document. */
    void spend(Location location, String text) {
        if (text.length() > MAX_TEXT_LENGTH) {
            throw TemplateException.tooLarge(location);
        }
        spend(location, JsonSize.of(text));
    }

    /** Like {@link Value#members}, but charges for the keys, because one mapping can be read many times. */
    Map<String, Value> members(@Nullable Value mapping) {
        if (mapping instanceof Value.Entries keys) {
            keys.entries().forEach(entry -> spend(entry.location(), entry.key()));
        }
        return Value.members(mapping);
    }

    /** Adds a part to a text that a function is building, if the budget and the limit for one value allow it. */
    void append(StringBuilder text, String part, Location location) {
        if (part.length() > MAX_TEXT_LENGTH - text.length()) {
            throw TemplateException.tooLarge(location);
        }
        spend(location, part);
        text.append(part);
    }

    Arn arn(String service, String resource) {
        return new Arn(partition, service, region, account, resource);
    }

    List<Resource> ofType(String... types) {
        List<String> wanted = List.of(types);
        return resources.values().stream()
                .filter(resource -> wanted.contains(resource.type()))
                .toList();
    }
}
