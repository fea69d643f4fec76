package dev.polyqueue.api.aws.cloudformation;

import static dev.polyqueue.api.aws.cloudformation.TemplateException.attempt;
import static dev.polyqueue.api.aws.cloudformation.TemplateException.invalid;

import dev.polyqueue.api.aws.cloudformation.Resolver.Mode;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Value;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An entry of a template's {@code Resources} or {@code Outputs}, or a resource that SAM derives from another.
 *
 * @param id the logical ID
 * @param body has {@code Properties}, {@code Condition} and the other resource attributes, all unresolved
 * @param isDerived whether the template's author did not write it
 */
record Resource(Template template, String id, String type, Location location, Value body, boolean isDerived) {

    static final String QUEUE = "AWS::SQS::Queue";
    static final String QUEUE_POLICY = "AWS::SQS::QueuePolicy";
    static final String QUEUE_INLINE_POLICY = "AWS::SQS::QueueInlinePolicy";
    static final String TOPIC = "AWS::SNS::Topic";
    static final String TOPIC_POLICY = "AWS::SNS::TopicPolicy";
    static final String TOPIC_INLINE_POLICY = "AWS::SNS::TopicInlinePolicy";
    static final String SUBSCRIPTION = "AWS::SNS::Subscription";
    static final String MAPPING = "AWS::Lambda::EventSourceMapping";
    static final String FUNCTION = "AWS::Lambda::Function";
    static final String PERMISSION = "AWS::Lambda::Permission";
    static final String SAM_FUNCTION = "AWS::Serverless::Function";

    /** Stands for the type of a loop, an included file or a module, which can become any resources. */
    static final String MACRO = "macro";

    Resource(Template template, String id, String type, Location location, Value body) {
        this(template, id, type, location, body, false);
    }

    boolean isNestedStack() {
        return type.equals("AWS::CloudFormation::Stack") || type.equals("AWS::Serverless::Application");
    }

    boolean isFunction() {
        return type.equals(FUNCTION) || type.equals(SAM_FUNCTION);
    }

    /** Whether Polyqueue creates the resource under a name. */
    boolean hasName() {
        return type.equals(QUEUE) || type.equals(TOPIC) || isFunction();
    }

    /** Resolves the values that must be right. */
    Resolver exact() {
        return resolver(Mode.EXACT);
    }

    Resolver resolver(Mode mode) {
        return template.resolver(mode);
    }

    @Nullable
    Value at(String... path) {
        return body.at(path);
    }

    Value required(String property) {
        Value value = property(property);
        if (value == null) {
            throw invalid(location, id + " requires the property \"" + property + "\"");
        }
        return value;
    }

    /** A property that is not resolved yet; null if it is absent. */
    @Nullable
    Value property(String name) {
        Value properties = exact().evaluate(body.at("Properties"));
        Value value = properties == null ? null : properties.at(name);
        return Value.isNothing(value) ? null : value;
    }

    /** What SAM's {@code Globals} set for a function's property; null if they do not apply. */
    @Nullable
    Value global(String name) {
        Value ignored = body.at("IgnoreGlobals");
        boolean isIgnored = ignored instanceof Value.Items names
                ? names.values().stream().map(Value::text).anyMatch(name::equals)
                : ignored != null;
        Value globals = type.equals(SAM_FUNCTION) && !isIgnored
                ? exact().evaluate(Macros.without(template.at("Globals", "Function")))
                : null;
        Value global = globals == null ? null : globals.at(name);
        return template.samSeesFunctions() && replaces(at("Properties", name), global) ? null : global;
    }

    /** SAM merges only plain mappings. Otherwise the function's own value wins, even if it turns out to be none. */
    private static boolean replaces(@Nullable Value own, @Nullable Value global) {
        return own != null
                && global != null
                && (!isMerged(own) || !isMerged(global) || replaces(own.at("Variables"), global.at("Variables")));
    }

    /** An included file has become a plain mapping before SAM sees it. */
    private static boolean isMerged(Value value) {
        return Resolver.isPlainMapping(Objects.requireNonNull(Macros.without(value)));
    }

    /** Whether the resource has no condition, or a true one. */
    boolean exists() {
        Value condition = body.at("Condition");
        return condition == null || template.condition(Value.text(condition), condition.location());
    }

    /** Like {@link #exists}, but true if the condition cannot be resolved. */
    boolean mayExist() {
        try {
            return exists();
        } catch (TemplateException _) {
            return true;
        }
    }

    /** Like {@link #exists}, but false if the condition cannot be resolved. */
    boolean mustExist() {
        return attempt(this::exists).orElse(false);
    }

    /** The physical name of a queue, topic or function. Without one, it is named after its logical ID. */
    String name() {
        return template.once("the name of " + id, location, () -> switch (type) {
            case QUEUE -> name("QueueName", "FifoQueue", 80);
            case TOPIC -> name("TopicName", "FifoTopic", 256);
            default -> name("FunctionName", "", 64);
        });
    }

    /** Like {@link #name}, but never fails, because a test may not need this resource. */
    String nameOrId() {
        return attempt(this::name).orElseGet(this::uniqueId);
    }

    private String name(String property, String fifoProperty, int maxLength) {
        String name = exact().optionalText(property(property));
        if (!name.isEmpty()) {
            return name;
        }
        String suffix = Yaml11.isTrue(exact().evaluate(property(fifoProperty))) ? ".fifo" : "";
        String unique = uniqueId();
        int excess = unique.length() + suffix.length() - maxLength;
        int hash = unique.length() - Template.HASH_LENGTH;
        return (excess <= 0 ? unique : unique.substring(0, hash - excess) + unique.substring(hash)) + suffix;
    }

    String uniqueId() {
        return template.uniqueId(id);
    }

    Deployment deployment() {
        return template.deployment();
    }
}
