package dev.polyqueue.api.aws.cloudformation;

import static dev.polyqueue.api.aws.cloudformation.TemplateException.invalid;

import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.cloudformation.Resolver.Mode;
import dev.polyqueue.platform.yaml.JsonSize;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.CdkManifest;
import java.util.ArrayList;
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

    static final String EXTENSIONS = "AWS::LanguageExtensions";

    private static final int MAX_ID_LENGTH = 255;

    /** The CDK ends each logical ID with a hash, which a shortened name keeps. */
    static final int HASH_LENGTH = 8;

    /** CloudFormation's limit for a stack's name. */
    static final int MAX_STACK_LENGTH = 128;

    /** How much of a stack's name goes into the name of a resource. */
    private static final int MAX_PREFIX_LENGTH = 30;

    private final Application application;
    private final Budget budget;
    private final Exports exports;
    private final String stack;
    private final String givenName;
    private final Deployment deployment;
    private final Map<String, Resource> resources = new LinkedHashMap<>();
    private final Map<String, Value> parameters;
    private final boolean samSeesFunctions;

    /** The keys of the supplied values that were asked for. */
    private final Set<String> usedKeys = new HashSet<>();

    private final Value document;
    private final Map<String, String> supplied;
    private final Map<String, Value> conditions;
    private final Map<Object, Object> resolved = new HashMap<>();
    private final Set<Object> resolving = new HashSet<>();

    /**
     * @param stack differs from the names of all other stacks
     * @param givenName the name from the CDK or the file, which stacks in different regions may share
     * @param synthesized where the CDK deploys the stack, or else the test's account and region
     * @param supplied values for parameters, and for whatever else only a deployment knows
     */
    Template(
            Application application,
            Budget budget,
            Exports exports,
            Value document,
            String stack,
            String givenName,
            Deployment synthesized,
            Map<String, String> supplied) {
        this.application = application;
        this.budget = budget;
        this.exports = exports;
        this.document = document;
        this.stack = stack;
        this.givenName = givenName;
        this.supplied = supplied;
        this.deployment = new Deployment(
                supplied("AWS::AccountId", synthesized.account(), AwsSettings::isAccount, "12 digits"),
                supplied("AWS::Region", synthesized.region(), AwsSettings::isRegion, "a region such as eu-west-1"));
        this.parameters = Value.members(document.at("Parameters"));
        this.conditions = Value.members(document.at("Conditions"));
        if (!(document.at("Resources") instanceof Value.Entries all)) {
            throw invalid(document.location(), "a template requires a mapping of Resources");
        }
        for (Value.Entry entry : all.entries()) {
            String type = entry.key().startsWith("Fn::")
                    ? Resource.MACRO
                    : Value.text(entry.value().at("Type"));
            add(new Resource(
                    this, entry.key(), type.isEmpty() ? Resource.MACRO : type, entry.location(), entry.value()));
        }
        List<Value> transforms = Value.oneOrMore(document.at("Transform"));
        this.samSeesFunctions = transforms.stream()
                .takeWhile(each -> !Macros.isCustom(each) && !Value.text(each).equals(EXTENSIONS))
                .anyMatch(each -> Value.text(each).startsWith("AWS::Serverless-"));
    }

    /** Adds what SAM generates, each after the resource that it comes from. */
    void addDerivedResources(Findings findings) {
        Map<String, Resource> written = new LinkedHashMap<>(resources);
        List<Resource> all = new ArrayList<>();
        for (Resource resource : written.values()) {
            all.add(resource);
            for (Resource derived : SamTransform.expand(resource, findings)) {
                Resource other = written.get(derived.id());
                if (other == null) {
                    all.add(derived);
                } else {
                    findings.error(derived.location(), clash(derived, other) + ". Rename one of them");
                }
            }
        }
        resources.clear();
        for (Resource resource : all) {
            Resource replaced = resources.get(resource.id());
            if (replaced != null) { // SAM compares only with the resources that were written
                findings.warn(resource.location(), clash(resource, replaced) + ". As in SAM, only this one is kept");
            }
            add(resource);
        }
    }

    private static String clash(Resource derived, Resource other) {
        return "SAM generates an " + derived.type() + " with the logical ID " + Problems.excerpt(derived.id())
                + " here, but that ID is already used at " + other.location();
    }

    /** Whether SAM gets the intrinsic functions as they are written, because no transform resolves them before it. */
    boolean samSeesFunctions() {
        return samSeesFunctions;
    }

    /** Whether a macro that is not one of AWS's rewrites a whole template. */
    static boolean usesMacro(Value document) {
        return document.at("Fn::Transform") != null
                || Value.oneOrMore(document.at("Transform")).stream().anyMatch(Macros::isCustom);
    }

    boolean usesMacro() {
        return usesMacro(document);
    }

    private void add(Resource resource) {
        if (resource.id().length() > MAX_ID_LENGTH || resource.type().length() > MAX_ID_LENGTH) {
            throw invalid(
                    resource.location(), "a logical ID or type must have at most " + MAX_ID_LENGTH + " characters");
        }
        resources.put(resource.id(), resource);
    }

    /** The stack's name; empty for a single template whose stack is unknown. */
    String stack() {
        return stack;
    }

    /** The value of {@code AWS::StackName}. */
    String stackName() {
        return Objects.requireNonNullElse(supplied("AWS::StackName"), stack.isEmpty() ? "stack" : stack);
    }

    /** Whether {@code Fn::GetStackOutput} finds this stack under a name. */
    boolean isNamed(String name) {
        spend(document.location(), 0);
        return name.equals(supplied("AWS::StackName")) || name.equals(givenName);
    }

    Deployment deployment() {
        return deployment;
    }

    Resolver resolver(Mode mode) {
        return new Resolver(this, deployment, exports, mode);
    }

    List<Resource> resources() {
        return List.copyOf(resources.values());
    }

    @Nullable
    Resource resource(String id) {
        return resources.get(id);
    }

    @Nullable
    Value parameter(String name) {
        return parameters.get(name);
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
        return parameters.containsKey(key) && application.isSharedParameter(key) ? stack + "." + key : key;
    }

    /** The keys under which a supplied value means something to this template. */
    Stream<String> knownKeys() {
        return Stream.concat(parameters.keySet().stream(), usedKeys.stream())
                .flatMap(key -> Stream.of(key, stack + "." + key));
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
        return once("the condition " + name, usedAt, () -> resolver(Mode.EXACT).test(definition));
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
    <T> T once(String what, Location location, Supplier<T> resolve) {
        return once(what, what, location, resolve);
    }

    /** Like {@link #once(String, Location, Supplier)}, for something that has a result for each key. */
    <T> T once(Object key, String what, Location location, Supplier<T> resolve) {
        @SuppressWarnings("unchecked") // a key always has the same type of result
        T result = (T) resolved.get(key);
        if (result != null) {
            return result;
        }
        if (!resolving.add(key)) {
            throw invalid(location, what + " depends on itself");
        }
        try {
            result = budget.follow(what, location, resolve);
            resolved.put(key, result);
            return result;
        } finally {
            resolving.remove(key);
        }
    }

    /** Charges for a step and for the characters that it is about to produce. */
    void spend(Location location, long characters) {
        budget.spend(location, characters);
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

    List<Resource> ofType(String... types) {
        List<String> wanted = List.of(types);
        return resources.values().stream()
                .filter(resource -> wanted.contains(resource.type()))
                .toList();
    }
}
