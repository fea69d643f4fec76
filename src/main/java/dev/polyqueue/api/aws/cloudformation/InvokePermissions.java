package dev.polyqueue.api.aws.cloudformation;

import static dev.polyqueue.api.aws.cloudformation.Resource.PERMISSION;
import static dev.polyqueue.api.aws.cloudformation.TemplateException.attempt;

import dev.polyqueue.api.aws.Arn;
import dev.polyqueue.api.aws.cloudformation.Resolver.Mode;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.TemplateConverter.BlockedRoute;
import dev.polyqueue.provisioning.TemplateResource.Kind;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;

/**
 * Finds the functions that are subscribed to a topic, but do not allow it to invoke them. They get no messages, so a
 * value that is unknown counts as fitting. Topics and functions are compared only by name.
 *
 * @see <a href="https://docs.aws.amazon.com/lambda/latest/dg/with-sns.html">Invoking functions with SNS</a>
 */
final class InvokePermissions {

    /** Stands for a function or topic that is unknown, or is not restricted. */
    private static final String ANY = "";

    /** Macros, modules, custom resources and other stacks can create any permission. Policies are not read. */
    private static final Pattern OPAQUE_TYPE = Pattern.compile("(?!AWS::).*|AWS::Lambda::Resource.*Policy"
            + "|AWS::CloudFormation::(CustomResource|StackSet)|AWS::ServiceCatalog::.*ProvisionedProduct");

    private static final Set<String> GRANTING_TYPES =
            Set.of(PERMISSION, SamTransform.CONNECTOR, Resource.SAM_FUNCTION, Resource.TOPIC);

    /** Lambda also accepts partial ARNs that look like a name with an alias. */
    private static final Pattern AMBIGUOUS_FUNCTION = Pattern.compile("function:|[0-9]{12}:(?!function:)");

    private static final Pattern OTHER_SERVICE = Pattern.compile("(?!sns\\.)[a-z0-9.-]+\\.amazon(aws)?\\.com(\\.cn)?");
    private static final Pattern OTHER_ACTION = Pattern.compile("(?i)lambda:(?!InvokeFunction$)[a-z]+");

    private final Application application;
    private final Exports exports;
    private final Map<String, Resource> functions;

    private final Set<String> declaredNames = new HashSet<>();

    /** A name is only a guess if it comes from a logical ID or from the stack's name. */
    private final Set<String> wordsInGuessedNames = new HashSet<>();

    /** The topics that may invoke each function. */
    private final Map<String, Set<String>> allowed = new HashMap<>();

    /** @param functions the declared functions, by name */
    InvokePermissions(Application application, Exports exports, Map<String, Resource> functions) {
        this.application = application;
        this.exports = exports;
        this.functions = functions;
    }

    /** @param loaded includes the nested stacks whose templates were given */
    Set<BlockedRoute> blockedRoutes(List<Part> parts, Set<Resource> loaded, Findings findings) {
        Set<BlockedRoute> blocked = new HashSet<>();
        List<Part.Child> subscriptions = Part.only(Part.Child.class, parts)
                .filter(child -> Value.text(child.entry().at("Protocol")).equalsIgnoreCase("lambda"))
                .toList();
        try {
            if (!subscriptions.isEmpty() && application.templates().stream().noneMatch(it -> isOpaque(it, loaded))) {
                readNames();
                readPermissions(subscriptions);
                subscriptions.forEach(subscription -> check(subscription, blocked, findings));
            }
        } catch (TemplateException _) {
            // What cannot be read might grant the permission, and the templates load without it
        }
        return blocked;
    }

    /** Whether a template may grant a permission in a way that cannot be read. */
    static boolean isOpaque(Template template, Set<Resource> loaded) {
        return template.usesMacro()
                || template.resources().stream().anyMatch(each -> isOpaque(each, loaded) && each.mayExist());
    }

    private static boolean isOpaque(Resource resource, Set<Resource> loaded) {
        if (resource.isNestedStack()) { // even if it was given, it does not get the values that its parent passes
            return !loaded.contains(resource) || resource.at("Properties", "Parameters") != null;
        }
        return GRANTING_TYPES.contains(resource.type())
                ? Macros.occurIn(resource.body())
                : OPAQUE_TYPE.matcher(resource.type()).matches();
    }

    private void readNames() {
        for (Resource resource : application.ofType(Resource.TOPIC, Resource.FUNCTION, Resource.SAM_FUNCTION)) {
            String name = resource.nameOrId();
            declaredNames.add(name);
            if (name.equals(resource.uniqueId()) || hasStackName(resource, name)) {
                wordsInGuessedNames.addAll(words(name));
            }
        }
    }

    private void readPermissions(List<Part.Child> subscriptions) {
        application.ofType(PERMISSION).stream().filter(Resource::mayExist).forEach(this::readPermission);
        application.ofType(SamTransform.CONNECTOR).stream()
                .filter(Resource::mayExist)
                .forEach(this::readConnector);
        for (Part.Child subscription : subscriptions) {
            if (subscription.source().isDerived()) { // SAM adds a permission for each SNS event
                allow(Functions.nameIn(endpoint(subscription)), topicOf(subscription));
            }
        }
    }

    private void readPermission(Resource permission) {
        if (!OTHER_SERVICE.matcher(property(permission, "Principal")).matches()
                && !OTHER_ACTION.matcher(property(permission, "Action")).matches()) {
            allow(
                    functionName(permission, property(permission, "FunctionName")),
                    topicName(permission, property(permission, "SourceArn")));
        }
    }

    private void readConnector(Resource connector) {
        for (Value source : SamTransform.ends(connector, "Source")) {
            if (!mayHaveType(connector, source, Resource.TOPIC)) {
                continue;
            }
            String topic = topicName(connector, address(connector, source));
            for (Value destination : SamTransform.ends(connector, "Destination")) {
                if (mayHaveType(connector, destination, Resource.FUNCTION, Resource.SAM_FUNCTION)) {
                    allow(functionName(connector, address(connector, destination)), topic);
                }
            }
        }
    }

    /** @param end a connector's source or destination, which has either a logical ID, or a type and an ARN */
    static boolean mayHaveType(Resource connector, Value end, String... types) {
        Resource declared = connector.template().resource(Value.text(end.at("Id")));
        String type = declared != null ? declared.type() : Value.text(end.at("Type"));
        return type.isEmpty() || List.of(types).contains(type);
    }

    private String address(Resource connector, Value end) {
        Value id = end.at("Id");
        return text(connector, () -> id == null ? end.at("Arn") : Value.of(id.location(), Map.of("Ref", id)));
    }

    private String property(Resource resource, String name) {
        return text(resource, () -> resource.property(name));
    }

    /** A parameter's default may be a placeholder, so it counts only if it names a declared function or topic. */
    private String text(Resource owner, Supplier<@Nullable Value> value) {
        return attempt(() -> owner.resolver(Mode.NO_DEFAULTS).optionalText(value.get()))
                .or(() -> attempt(() -> owner.exact().optionalText(value.get())).filter(this::namesDeclared))
                .orElse(ANY);
    }

    private boolean namesDeclared(String nameOrArn) {
        return declaredNames.contains(Functions.nameIn(nameOrArn))
                || declaredNames.contains(StringUtils.substringAfterLast(nameOrArn, ':'));
    }

    private String functionName(Resource owner, String nameOrArn) {
        return AMBIGUOUS_FUNCTION.matcher(nameOrArn).lookingAt() ? ANY : certain(owner, Functions.nameIn(nameOrArn));
    }

    private String topicName(Resource owner, String arn) {
        return Arn.parse(arn).map(topic -> certain(owner, topic.resource())).orElse(ANY);
    }

    private String topicOf(Part.Child subscription) {
        Resource source = subscription.source();
        boolean isGuess = source.type().equals(Resource.SUBSCRIPTION)
                && property(source, "TopicArn").equals(ANY);
        return isGuess ? ANY : certain(source, subscription.key().name());
    }

    /** Returns {@link #ANY} if a name may mean something on AWS that has another name here. */
    private String certain(Resource owner, String name) {
        boolean isUncertain = name.contains("*")
                || name.contains("?")
                || exports.isInvented(name)
                || hasStackName(owner, name)
                || !Collections.disjoint(wordsInGuessedNames, words(name));
        return isUncertain && !declaredNames.contains(name) ? ANY : name;
    }

    private static boolean hasStackName(Resource owner, String name) {
        return words(name).containsAll(words(owner.template().stackName()));
    }

    /** Shortens a very long name first, to bound the work. */
    private static List<String> words(String name) {
        return List.of(StringUtils.split(Problems.excerpt(name), "-_"));
    }

    private void allow(String function, String topic) {
        allowed.computeIfAbsent(function, _ -> new HashSet<>()).add(topic);
    }

    private boolean allows(String function, String topic) {
        Set<String> topics = allowed.get(function);
        return topics != null && (topic.equals(ANY) || topics.contains(ANY) || topics.contains(topic));
    }

    private void check(Part.Child subscription, Set<BlockedRoute> blocked, Findings findings) {
        Translation translation = application.translation();
        String endpoint = translation.ofAddresses(endpoint(subscription));
        String name = Functions.nameIn(endpoint);
        String topic = topicOf(subscription);
        Resource function = functions.get(name);
        boolean isDeclared = function != null
                && function.mustExist()
                && Arn.parse(endpoint).filter(translation::isLocal).isPresent();
        if (isDeclared && !allows(name, topic) && !allows(ANY, topic)) {
            Location at = subscription.entry().location();
            blocked.add(new BlockedRoute(at, subscription.key().name(), Kind.FUNCTION, name));
            findings.warn(
                    at,
                    "on AWS, the topic " + subscription.key().name() + " could not invoke the function " + name
                            + ", because no " + PERMISSION + " allows it. It needs one for lambda:InvokeFunction and"
                            + " sns.amazonaws.com, with the topic as its SourceArn");
        }
    }

    private static String endpoint(Part.Child subscription) {
        return Value.text(subscription.entry().at("Endpoint"));
    }
}
