package dev.polyqueue.api.aws.cloudformation;

import static dev.polyqueue.api.aws.cloudformation.TemplateException.invalid;

import dev.polyqueue.api.aws.Arn;
import dev.polyqueue.api.aws.cloudformation.TemplateException.Reason;
import dev.polyqueue.platform.yaml.JsonSize;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.platform.yaml.Value.Entries;
import dev.polyqueue.platform.yaml.Value.Entry;
import dev.polyqueue.platform.yaml.Value.Items;
import dev.polyqueue.platform.yaml.Value.Scalar;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates intrinsic functions. Null stands for {@code AWS::NoValue} and for an absent value. All methods throw
 * {@link TemplateException}.
 */
record Resolver(Template template, Deployment deployment, Exports exports, Mode mode) {

    /** What to do about a value that only a deployment knows, unless the user has supplied it. */
    enum Mode {
        EXACT,
        /** Like {@link #EXACT}, but takes the parameters' defaults for placeholders. */
        NO_DEFAULTS,
        /** Invents the names and ARNs of resources that are not emulated. */
        STAND_INS,
        /** Invents everything. */
        GUESSES
    }

    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([^${}]*+)}");
    private static final Pattern DYNAMIC_REFERENCE = Pattern.compile("\\{\\{resolve:([^{}]*+)}}");

    /** What SAM generates for a function, but is not emulated: its destinations, and its version's number. */
    private static final Pattern GENERATED = Pattern.compile("Destination(Topic|Queue)(\\..+)?|Version\\.Version");

    /** Evaluates every function in a value, and leaves out the members that have no value. */
    @Nullable
    Value resolve(@Nullable Value value) {
        Value top = evaluate(value);
        if (top instanceof Entries mapping) {
            List<Entry> entries = new ArrayList<>();
            for (Entry entry : mapping.entries()) {
                template.spend(entry.location(), entry.key());
                Value member = resolve(entry.value());
                if (member != null) {
                    entries.add(new Entry(entry.location(), entry.key(), member));
                }
            }
            return new Entries(top.location(), entries);
        }
        if (top instanceof Items list) {
            List<Value> items = new ArrayList<>();
            for (Value item : list.values()) {
                Value resolved = resolve(item);
                if (resolved != null) {
                    items.add(resolved);
                }
            }
            return new Items(top.location(), items);
        }
        return top;
    }

    /** Evaluates a value if it is a function, but none of the functions inside the result. */
    @Nullable
    Value evaluate(@Nullable Value value) {
        if (value == null) {
            return null;
        }
        String function = functionOf(value);
        Value result = function == null ? value : call(function, argumentOf(value), value.location());
        template.spend(value.location(), Value.text(result));
        if (result instanceof Scalar scalar
                && DYNAMIC_REFERENCE.matcher(scalar.text()).find()) {
            Location at = value.location();
            return replace(scalar.text(), DYNAMIC_REFERENCE, at, key -> external(key, "the value of " + key, at));
        }
        return result;
    }

    String text(Value value) {
        if (evaluate(value) instanceof Scalar scalar) {
            return scalar.type() == Value.Type.FLAG ? scalar.text().toLowerCase(Locale.ROOT) : scalar.text();
        }
        throw invalid(value.location(), "this must be a single value");
    }

    /** Like {@link #text}, but empty if there is no value. */
    String optionalText(@Nullable Value value) {
        Value result = evaluate(value);
        return result == null ? "" : text(result);
    }

    /** The items of a list, which are not evaluated yet; none if there is no value. */
    List<Value> items(@Nullable Value value) {
        Value result = evaluate(value);
        if (result instanceof Items list) {
            return list.values();
        }
        if (result != null) {
            throw invalid(result.location(), "this must be a list, not " + result.kind());
        }
        return List.of();
    }

    /** The long name of the function that a value calls; null if it is no call. */
    static @Nullable String functionOf(Value value) {
        if (!(value instanceof Entries mapping) || mapping.entries().size() != 1) {
            return null;
        }
        String key = mapping.entries().getFirst().key();
        if (key.equals("Ref") || key.equals("!Ref")) {
            return "Ref";
        }
        return key.startsWith("!") ? "Fn::" + key.substring(1) : key.startsWith("Fn::") ? key : null;
    }

    static Value argumentOf(Value call) {
        return ((Entries) call).entries().getFirst().value();
    }

    static boolean isPlainMapping(Value value) {
        return value instanceof Entries && functionOf(value) == null;
    }

    /** What a value may be if no condition is evaluated: the branches of its {@code Fn::If}s, or else itself. */
    static List<Value> branches(@Nullable Value value) {
        List<Value> branches = new ArrayList<>();
        Deque<Value> open = new ArrayDeque<>(value == null ? List.of() : List.of(value));
        while (!open.isEmpty()) {
            Value next = open.remove();
            String function = functionOf(next);
            if ("Fn::If".equals(function)
                    && argumentOf(next) instanceof Items list
                    && list.values().size() == 3) {
                open.addAll(list.values().subList(1, 3));
            } else if (!"Ref".equals(function) || !Value.text(argumentOf(next)).equals("AWS::NoValue")) {
                branches.add(next);
            }
        }
        return branches;
    }

    private @Nullable Value call(String function, Value argument, Location at) {
        return switch (function) {
            case "Ref" -> ref(text(argument), at);
            case "Fn::GetAtt" -> {
                String path = argument instanceof Items ? join(".", argument, at) : text(argument);
                yield Value.of(at, attribute(path, at));
            }
            case "Fn::Sub" -> sub(argument, at);
            case "Fn::Join" -> {
                List<Value> arguments = arguments(function, argument, 2);
                yield Value.of(at, join(text(arguments.get(0)), arguments.get(1), at));
            }
            case "Fn::Select" -> select(arguments(function, argument, 2));
            case "Fn::Split" -> {
                List<Value> arguments = arguments(function, argument, 2);
                yield split(text(arguments.get(1)), Pattern.quote(text(arguments.get(0))), at);
            }
            case "Fn::FindInMap" -> findInMap(arguments(function, argument, 3), at);
            case "Fn::If" -> evaluate(chosenBranch(argument, at));
            case "Fn::ToJsonString" -> toJsonString(resolve(argument), at);
            default -> {
                Import wanted = importOf(function, argument);
                if (wanted != null) {
                    yield Value.of(at, importValue(wanted, at));
                }
                template.spend(at, function);
                throw new TemplateException(
                        Reason.MISSING, at, function + " is not supported here. Use a parameter instead");
            }
        };
    }

    /** The branch that an {@code Fn::If} with this argument chooses, which is not evaluated yet. */
    Value chosenBranch(Value argument, Location at) {
        List<Value> arguments = arguments("Fn::If", argument, 3);
        return arguments.get(template.condition(text(arguments.get(0)), at) ? 1 : 2);
    }

    /** What a function reads from another stack; null if it is another kind of function. */
    @Nullable
    Import importOf(String function, Value argument) {
        return switch (function) {
            case "Fn::ImportValue" -> exports.export(text(argument));
            case "Fn::GetStackOutput" -> stackOutput(argument);
            default -> null;
        };
    }

    private Import stackOutput(Value argument) {
        Map<String, Value> members = template.members(argument);
        Value stack = members.get("StackName");
        Value output = members.get("OutputName");
        if (stack == null || output == null) {
            throw invalid(argument.location(), "Fn::GetStackOutput requires a StackName and an OutputName");
        }
        Resolver guessing = template.resolver(Mode.GUESSES); // the stack is usually found without these
        String region = guessing.optionalText(members.get("Region"));
        String account = Arn.parse(guessing.optionalText(members.get("RoleArn")))
                .map(Arn::account)
                .orElse(deployment.account());
        Deployment where = new Deployment(account, region.isEmpty() ? deployment.region() : region);
        return exports.output(template, text(stack), where, text(output));
    }

    /** A supplied value wins over an output. */
    private String importValue(Import wanted, Location at) {
        String key = wanted.key();
        String value = template.supplied(key) == null ? exports.valueOf(wanted, mode, at) : null;
        String cause = wanted.mayStandIn() ? "" : ", which is not among that stack's outputs,";
        return value != null ? value : external(key, "the imported value " + key + cause, at);
    }

    /** @param resolved has been charged for at its size in JSON */
    private static @Nullable Value toJsonString(@Nullable Value resolved, Location at) {
        if (resolved == null) {
            return null;
        }
        String json = JsonSize.writeAtMost(Template.MAX_TEXT_LENGTH, resolved.plain());
        if (json == null) {
            throw TemplateException.tooLarge(at);
        }
        return Value.of(at, json);
    }

    private static List<Value> arguments(String function, Value argument, int count) {
        if (argument instanceof Items list && list.values().size() >= count) {
            return list.values();
        }
        throw invalid(argument.location(), function + " requires a list of " + count + " arguments");
    }

    /** Evaluates a condition. {@code Fn::And} and {@code Fn::Or} stop as soon as the result is certain. */
    boolean test(Value value) {
        template.spend(value.location(), 0);
        String function = value.at("Condition") != null ? "Fn::Condition" : Objects.toString(functionOf(value));
        return switch (function) {
            case "Fn::Condition" -> template.condition(text(argumentOf(value)), value.location());
            case "Fn::Not" -> !test(arguments(function, argumentOf(value), 1).get(0));
            case "Fn::And" -> arguments(function, argumentOf(value), 2).stream().allMatch(this::test);
            case "Fn::Or" -> arguments(function, argumentOf(value), 2).stream().anyMatch(this::test);
            case "Fn::Equals" -> {
                List<Value> sides = arguments(function, argumentOf(value), 2);
                Value left = evaluate(sides.get(0));
                Value right = evaluate(sides.get(1));
                yield comparable(left).equals(comparable(right))
                        || left != null
                                && right != null
                                && comparable(Yaml11.read(left)).equals(comparable(Yaml11.read(right)));
            }
            default -> {
                Value result = evaluate(value);
                if (result instanceof Scalar && template.at("Conditions", Value.text(result)) != null) {
                    throw invalid(value.location(), "to use this condition, write !Condition " + Value.text(result));
                }
                yield Yaml11.flag(Objects.requireNonNullElse(result, value));
            }
        };
    }

    private Object comparable(@Nullable Value result) {
        return result instanceof Items list
                ? list.values().stream().map(this::text).toList()
                : optionalText(result);
    }

    private String join(String delimiter, Value list, Location at) {
        StringBuilder joined = new StringBuilder();
        String separator = "";
        for (Value item : items(list)) {
            Value part = evaluate(item);
            if (part != null) {
                template.append(joined, separator + text(part), at);
                separator = delimiter;
            }
        }
        return joined.toString();
    }

    private Value split(String text, String delimiter, Location at) {
        template.spend(at, (long) delimiter.length() * (delimiter.length() + text.length())); // the slowest search
        List<Value> parts = new ArrayList<>();
        Matcher next = Pattern.compile(delimiter).matcher(text);
        int start = 0;
        for (; next.find(); start = next.end()) {
            template.spend(at, 0);
            parts.add(Value.of(at, text.substring(start, next.start())));
        }
        parts.add(Value.of(at, text.substring(start)));
        return new Items(at, parts);
    }

    private @Nullable Value select(List<Value> arguments) {
        String index = text(arguments.get(0));
        List<Value> items = items(arguments.get(1));
        if (!index.matches("[0-9]{1,9}") || Integer.parseInt(index) >= items.size()) {
            throw invalid(
                    arguments.get(0).location(), "Fn::Select has no item " + index + " in a list of " + items.size());
        }
        return evaluate(items.get(Integer.parseInt(index)));
    }

    private @Nullable Value findInMap(List<Value> arguments, Location at) {
        List<String> keys = arguments.subList(0, 3).stream().map(this::text).toList();
        Value found = template.at("Mappings");
        for (String key : keys) {
            template.spend(
                    at, found instanceof Entries mapping ? mapping.entries().size() : 0);
            found = found == null ? null : found.at(key);
            if (found == null && arguments.size() > 3) {
                Value fallback = arguments.get(3).at("DefaultValue");
                if (fallback == null) {
                    throw invalid(arguments.get(3).location(), "this must be a mapping with a DefaultValue");
                }
                return evaluate(fallback);
            }
            if (found == null) {
                String cause = key.contains(deployment.account())
                        ? "AWS::AccountId"
                        : key.contains(deployment.region()) ? "AWS::Region" : "";
                String advice = cause.isEmpty() ? "" : ". Set " + cause + " in the template parameters";
                throw invalid(at, "Mappings has no value for " + String.join(" / ", keys) + advice);
            }
        }
        Value value = found;
        return template.once(
                "the mapping " + keys,
                at,
                () -> Objects.requireNonNullElse(template.resolver(Mode.EXACT).resolve(value), Value.of(at, "")));
    }

    private Value sub(Value argument, Location at) {
        Value text =
                argument instanceof Items ? arguments("Fn::Sub", argument, 1).get(0) : argument;
        Map<String, Value> variables = template.members(
                argument instanceof Items list && list.values().size() > 1
                        ? evaluate(list.values().get(1))
                        : null);
        return replace(text(text), VARIABLE, at, written -> {
            String name = written.strip();
            if (name.startsWith("!")) {
                return "${" + written.replaceFirst("!", "") + "}";
            }
            if (variables.containsKey(name)) {
                return optionalText(variables.get(name));
            }
            return name.contains(".") ? attribute(name, at) : optionalText(ref(name, at));
        });
    }

    private Value replace(String text, Pattern placeholder, Location at, Function<String, String> valueOf) {
        StringBuilder replaced = new StringBuilder();
        Matcher next = placeholder.matcher(text);
        int start = 0;
        for (; next.find(); start = next.end()) {
            replaced.append(text, start, next.start()); // the caller has been charged for it
            template.append(replaced, valueOf.apply(next.group(1)), at);
        }
        return Value.of(at, replaced.append(text, start, text.length()));
    }

    private @Nullable Value ref(String name, Location at) {
        Value parameter = template.parameter(name);
        if (parameter != null) {
            return parameter(name, parameter, at);
        }
        return switch (name) {
            case "AWS::NoValue" -> null;
            case "AWS::NotificationARNs" -> new Items(at, List.of());
            case "AWS::AccountId" -> Value.of(at, deployment.account());
            case "AWS::Region" -> Value.of(at, deployment.region());
            case "AWS::Partition" -> Value.of(at, deployment.partition());
            case "AWS::URLSuffix" -> Value.of(at, deployment.urlSuffix());
            case "AWS::StackName" -> Value.of(at, template.stackName());
            case "AWS::StackId" ->
                Value.of(
                        at,
                        deployment.arn(
                                "cloudformation",
                                "stack/" + template.stackName() + "/00000000-0000-0000-0000-000000000000"));
            default -> Value.of(at, attribute(name, at));
        };
    }

    private Value parameter(String name, Value parameter, Location at) {
        String type = Value.text(parameter.at("Type"));
        List<Value> allowed = parameter.at("AllowedValues") instanceof Items list ? list.values() : List.of();
        template.spend(
                at,
                type.length()
                        + allowed.size()
                        + (parameter instanceof Entries keys ? keys.entries().size() : 0));
        Value fallback = parameter.at("Default");
        String value = template.supplied(name);
        if (type.startsWith("AWS::SSM::Parameter::Value")) { // its default is only a key in the Parameter Store
            value = external(name, "the Parameter Store value " + name, at);
        } else if (value == null && fallback == null) {
            value = external(name, "the parameter " + name + ", which has no default,", at);
        } else if (value != null) {
            for (String item : type.contains("List") ? listItems(value, at) : List.of(value)) {
                checkAllowed(name, item, allowed, at);
            }
        } else if (mode == Mode.NO_DEFAULTS) {
            value = external(name, "the parameter " + name + ", whose default is only a placeholder,", at);
        } else {
            value = defaultOf(name, fallback);
        }
        if (type.contains("List")) {
            return Value.of(at, listItems(value, at));
        }
        boolean isUnquoted = isUnquotedIn(Value.oneOrMore(fallback), value) || isUnquotedIn(allowed, value);
        return new Scalar(at, value, isUnquoted ? Value.Type.UNQUOTED_TEXT : Value.Type.TEXT);
    }

    private String defaultOf(String parameter, @Nullable Value fallback) {
        if (fallback == null || Value.isNothing(fallback)) {
            return "";
        }
        if (!(fallback instanceof Scalar)) {
            throw invalid(
                    fallback.location(),
                    "the default of " + parameter + " must be a plain value, with commas between a list's items");
        }
        return text(fallback);
    }

    /** CloudFormation trims each item of a list parameter, unlike those of {@code Fn::Split}. */
    private List<String> listItems(String value, Location at) {
        return items(split(value, ",", at)).stream()
                .map(item -> Value.text(item).strip())
                .toList();
    }

    /** A parameter's value means what the template's own spelling of it means, even if it was supplied. */
    private static boolean isUnquotedIn(List<Value> written, String value) {
        return written.stream()
                .anyMatch(each -> each instanceof Scalar scalar
                        && scalar.type() == Value.Type.UNQUOTED_TEXT
                        && scalar.text().equals(value));
    }

    private void checkAllowed(String name, String value, List<Value> allowedValues, Location at) {
        if (!allowedValues.isEmpty()) {
            List<Value> scalars =
                    allowedValues.stream().filter(Scalar.class::isInstance).toList();
            List<String> allowed = scalars.stream().map(this::text).toList();
            if (!allowed.contains(value)
                    && scalars.stream().map(Yaml11::read).map(Value::text).noneMatch(value::equals)) {
                throw invalid(
                        at,
                        "the parameter " + name + " must be one of " + allowed + ", not " + Problems.excerpt(value));
            }
        }
    }

    /** @param path a logical ID for what {@code Ref} returns, or a logical ID, a dot and an attribute's name */
    private String attribute(String path, Location at) {
        String[] parts = path.split("\\.", 2);
        String attribute = parts.length == 1 ? "Ref" : parts[1];
        Resource resource = template.resource(parts[0]);
        if (resource == null && !template.mayGenerate(parts[0])) {
            throw invalid(at, "the template has no parameter or resource named " + parts[0]);
        }
        if (resource != null && resource.type().matches("AWS::Lambda::(Alias|Version)")) {
            return template.once("the function of " + resource.id(), at, () -> functionArn(resource));
        }
        if (resource == null || !resource.hasName()) {
            return standIn(path, resource, attribute, at);
        }
        if (resource.type().equals(Resource.SAM_FUNCTION)
                && GENERATED.matcher(attribute).matches()) {
            return notEmulated(path, at); // a handler could do nothing with a stand-in
        }
        if (!resource.exists()) {
            throw invalid(at, resource.id() + " does not exist, because its condition is false");
        }
        String name = resource.name();
        return switch ((resource.isFunction() ? Resource.FUNCTION : resource.type()) + "." + attribute) {
            case Resource.QUEUE + ".Ref", Resource.QUEUE + ".QueueUrl" -> deployment.queueUrlPrefix() + "/" + name;
            case Resource.QUEUE + ".Arn" -> deployment.arn("sqs", name).toString();
            case Resource.TOPIC + ".Ref", Resource.TOPIC + ".TopicArn" ->
                deployment.arn("sns", name).toString();
            case Resource.FUNCTION + ".Arn",
                    Resource.FUNCTION + ".Alias",
                    Resource.FUNCTION + ".Alias.AliasArn",
                    Resource.FUNCTION + ".Version",
                    Resource.FUNCTION + ".Version.FunctionArn" ->
                deployment.arn("lambda", "function:" + name).toString();
            case Resource.QUEUE + ".QueueName", Resource.TOPIC + ".TopicName", Resource.FUNCTION + ".Ref" -> name;
            default -> throw invalid(at, resource.type() + " has no attribute " + attribute);
        };
    }

    /** A function has only one version here, so its aliases and versions have its own ARN. */
    private String functionArn(Resource version) {
        String function = version.exact().optionalText(version.property("FunctionName"));
        return function.startsWith("arn:")
                ? function
                : deployment.arn("lambda", "function:" + function).toString();
    }

    private String standIn(String path, @Nullable Resource resource, String attribute, Location at) {
        boolean isArn = attribute.endsWith("Arn");
        boolean isName = attribute.equals("Ref") || attribute.endsWith("Id");
        boolean invents = mode == Mode.STAND_INS || mode == Mode.GUESSES;
        if (!invents || !isArn && !isName || template.supplied(path) != null) {
            return notEmulated(path, at);
        }
        String id = resource == null ? path.split("\\.", 2)[0] : declaredName(resource, at);
        if (isName) {
            return id;
        }
        // Resources that SAM adds, and the outputs of nested stacks, are mostly roles where an ARN is needed
        String type = resource == null || path.contains(".Outputs.") ? "AWS::IAM::Role" : resource.type();
        String[] words = (type.replace("KinesisFirehose", "Firehose") + "::resource::resource")
                .toLowerCase(Locale.ROOT)
                .split("::", -1);
        String region = words[1].equals("iam") ? "" : deployment.region();
        return words[1].equals("s3")
                ? "arn:" + deployment.partition() + ":s3:::" + id.toLowerCase(Locale.ROOT)
                : new Arn(deployment.partition(), words[1], region, deployment.account(), words[2] + "/" + id)
                        .toString();
    }

    /** The name that a resource gives itself, as a table does in {@code TableName}, or else its logical ID. */
    private String declaredName(Resource resource, Location at) {
        String kind = resource.type().substring(resource.type().lastIndexOf(':') + 1);
        Value written = resource.property(kind.replace("SimpleTable", "Table") + "Name");
        try {
            String name = template.once(
                    "the name of " + resource.id(), at, () -> resource.exact().optionalText(written));
            return name.isEmpty() ? resource.uniqueId() : name;
        } catch (TemplateException _) {
            return resource.uniqueId();
        }
    }

    private String notEmulated(String path, Location at) {
        return external(path, "the value of " + path + ", a resource that is not emulated,", at);
    }

    /** A value from outside the template, which the user must supply under the key. */
    private String external(String key, String what, Location at) {
        String value = template.supplied(key);
        if (value == null && mode != Mode.GUESSES) {
            String own = template.ownKey(key);
            throw new TemplateException(
                    Reason.MISSING,
                    at,
                    what + " is unknown. Set " + key + (own.equals(key) ? "" : " (or " + own + " for this stack alone)")
                            + " in the test's template parameters, or start the server with POLYQUEUE_AWS_TEMPLATE_PARAMETERS="
                            + key + "=<value>",
                    own);
        }
        return value == null ? key : value;
    }
}
