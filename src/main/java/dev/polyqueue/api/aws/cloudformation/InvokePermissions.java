package dev.polyqueue.api.aws.cloudformation;

import static dev.polyqueue.api.aws.cloudformation.TemplateException.attempt;

import dev.polyqueue.api.aws.Arn;
import dev.polyqueue.platform.yaml.Value;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the functions that are subscribed to a topic, but do not allow it to invoke them. A false warning is worse than
 * a missing one, so a value that is unknown counts as fitting. Topics and functions are compared only by name.
 *
 * @see <a href="https://docs.aws.amazon.com/lambda/latest/dg/with-sns.html">Invoking functions with SNS</a>
 */
final class InvokePermissions {

    private static final String PERMISSION = "AWS::Lambda::Permission";

    /** Stands for a function or topic that is unknown, or is not restricted. */
    private static final String ANY = "";

    /** Macros, modules, custom resources and other stacks can create any permission. Policies are not read. */
    private static final Pattern OPAQUE_TYPE = Pattern.compile("(?!AWS::).*|AWS::Lambda::Resource.*Policy"
            + "|AWS::CloudFormation::(CustomResource|StackSet)|AWS::ServiceCatalog::.*ProvisionedProduct");

    private static final Pattern OTHER_SERVICE = Pattern.compile("(?!sns\\.)[a-z0-9.-]+\\.amazon(aws)?\\.com(\\.cn)?");
    private static final Pattern OTHER_ACTION = Pattern.compile("(?i)lambda:(?!InvokeFunction$)[a-z]+");

    private final Application application;
    private final Exports exports;
    private final Map<String, Resource> functions;

    /** The topics that may invoke each function. */
    private final Map<String, Set<String>> allowed = new HashMap<>();

    /** @param functions the declared functions, by name */
    InvokePermissions(Application application, Exports exports, Map<String, Resource> functions) {
        this.application = application;
        this.exports = exports;
        this.functions = functions;
    }

    /** @param loaded includes the nested stacks whose templates were given */
    void warn(List<Part> parts, Set<Resource> loaded, Findings findings) {
        List<Part.Child> subscriptions = Part.only(Part.Child.class, parts)
                .filter(child -> Value.text(child.entry().at("Protocol")).equalsIgnoreCase("lambda"))
                .toList();
        try {
            if (!subscriptions.isEmpty() && application.templates().stream().noneMatch(it -> isOpaque(it, loaded))) {
                readPermissions(subscriptions);
                subscriptions.forEach(subscription -> check(subscription, findings));
            }
        } catch (TemplateException budgetUsedUp) {
            // Nothing that is created depends on this check, so the templates still load
        }
    }

    /** Whether a template may grant a permission in a way that cannot be read. */
    private static boolean isOpaque(Template template, Set<Resource> loaded) {
        return template.at("Fn::Transform") != null
                || Value.oneOrMore(template.at("Transform")).stream()
                        .anyMatch(name -> !Value.text(name).startsWith("AWS::"))
                || template.resources().stream().anyMatch(each -> isOpaque(each, loaded) && each.mayExist());
    }

    private static boolean isOpaque(Resource resource, Set<Resource> loaded) {
        return resource.isNestedStack() // which does not get the values that its parent passes to it
                ? !loaded.contains(resource) || resource.at("Properties", "Parameters") != null
                : OPAQUE_TYPE.matcher(resource.type()).matches();
    }

    private void readPermissions(List<Part.Child> subscriptions) {
        application.ofType(PERMISSION).stream().filter(Resource::mayExist).forEach(this::readPermission);
        application.ofType(SamTransform.CONNECTOR).stream()
                .filter(Resource::mayExist)
                .forEach(this::readConnector);
        for (Part.Child subscription : subscriptions) {
            if (subscription.source().isDerived()) { // SAM adds a permission for each SNS event
                allow(functionName(endpoint(subscription)), subscription.key().name());
            }
        }
    }

    private void readPermission(Resource permission) {
        if (!OTHER_SERVICE.matcher(property(permission, "Principal")).matches()
                && !OTHER_ACTION.matcher(property(permission, "Action")).matches()) {
            allow(functionName(property(permission, "FunctionName")), topicName(property(permission, "SourceArn")));
        }
    }

    private void readConnector(Resource connector) {
        Value source = connector.at("Properties", "Source");
        if (source != null) {
            Resource declared = connector.template().resource(Value.text(source.at("Id")));
            String type = declared != null ? declared.type() : Value.text(source.at("Type"));
            if (!type.isEmpty() && !type.equals(Resource.TOPIC)) {
                return;
            }
        }
        String topic = topicName(address(connector, source));
        List<Value> destinations = Value.oneOrMore(connector.at("Properties", "Destination"));
        destinations.forEach(destination -> allow(functionName(address(connector, destination)), topic));
        if (destinations.isEmpty()) {
            allow(ANY, topic);
        }
    }

    /** A connector's source or destination has either a logical ID or an ARN. */
    private static String address(Resource connector, @Nullable Value end) {
        if (end == null) {
            return ANY;
        }
        Value id = end.at("Id");
        return text(connector, () -> id == null ? end.at("Arn") : Value.of(id.location(), Map.of("Ref", id)));
    }

    private static String property(Resource resource, String name) {
        return text(resource, () -> resource.property(name));
    }

    private static String text(Resource owner, Supplier<@Nullable Value> value) {
        return attempt(() -> owner.exact().optionalText(value.get())).orElse(ANY);
    }

    private static String functionName(String nameOrArn) {
        return nameOrArn.contains("*") ? ANY : Functions.nameIn(nameOrArn);
    }

    /** A pattern may match the name that AWS generates, and a stand-in's real name is unknown. */
    private String topicName(String arn) {
        return Arn.parse(arn)
                .map(Arn::resource)
                .filter(name -> !name.contains("*") && !name.contains("?") && !exports.isInvented(name))
                .orElse(ANY);
    }

    private void allow(String function, String topic) {
        allowed.computeIfAbsent(function, first -> new HashSet<>()).add(topic);
    }

    private boolean allows(String function, String topic) {
        Set<String> topics = allowed.get(function);
        return topics != null && (topics.contains(topic) || topics.contains(ANY) || exports.isInvented(topic));
    }

    private void check(Part.Child subscription, Findings findings) {
        Translation translation = application.translation();
        String endpoint = translation.ofAddresses(endpoint(subscription));
        String name = functionName(endpoint);
        String topic = subscription.key().name();
        Resource function = functions.get(name);
        boolean isDeclared = function != null
                && function.mustExist()
                && Arn.parse(endpoint).filter(translation::isLocal).isPresent();
        if (isDeclared && !allows(name, topic) && !allows(ANY, topic)) {
            findings.warn(
                    subscription.entry().location(),
                    "on AWS, the topic " + topic + " could not invoke the function " + name + ". Add an " + PERMISSION
                            + " that allows lambda:InvokeFunction for sns.amazonaws.com, with the topic as its"
                            + " SourceArn");
        }
    }

    private static String endpoint(Part.Child subscription) {
        return Value.text(subscription.entry().at("Endpoint"));
    }
}
