package dev.polyqueue.api.aws.cloudformation;

import dev.polyqueue.platform.spelling.Spelling;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Section;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.platform.yaml.Value.Entries;
import dev.polyqueue.platform.yaml.Value.Entry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the typos and wrong indentation with which a template would load as something else. It resolves nothing, and
 * accepts unknown types and properties unless they resemble known ones, because AWS may have added them.
 */
record TemplateChecker(Findings findings) {

    private static final String TYPE = "Type";
    private static final String PROPERTIES = "Properties";
    private static final String VARIABLES = "Variables";
    private static final List<String> EVENT_KEYS = List.of(TYPE, PROPERTIES);

    void check(Value template) {
        if (Template.usesMacro(template)) {
            return; // it can turn anything into a valid template
        }
        checkSpelling(template, "a template", Schema.SECTIONS);
        for (Entry parameter : entries(template.at("Parameters"))) {
            if (!reportIfStray(parameter)) {
                checkSpelling(parameter.value(), "a parameter", Schema.PARAMETER);
            }
        }
        for (Entry output : entries(template.at("Outputs"))) {
            if (!reportIfStray(output)) {
                checkSpelling(output.value(), "an output", Schema.OUTPUT);
            }
        }
        checkGlobals(template.at("Globals"));
        entries(template.at("Resources")).forEach(this::checkResource);
    }

    private void checkGlobals(@Nullable Value globals) {
        if (globals != null) {
            checkKeys(globals, "Globals", List.of("Function"), "Function", Schema.SAM_FUNCTION, _ -> false);
            checkProperties(globals.at("Function"), "Globals.Function", Schema.SAM_FUNCTION);
            checkEnvironment(globals.at("Function", "Environment"), "Function");
        }
    }

    private void checkResource(Entry resource) {
        Value body = resource.value();
        if (!hasType(resource, "a resource", Schema.ATTRIBUTES)) {
            return;
        }
        String type = Value.text(body.at(TYPE));
        List<String> properties = Schema.TYPES.get(type);
        if (properties == null) {
            meantType(type).ifPresent(meant -> reportType(body, "resource", meant));
            entries(body).forEach(this::reportIfStray);
            return;
        }
        if (!resource.key().matches("[A-Za-z0-9]+")) {
            findings.error(
                    resource.location(),
                    "the logical ID " + quote(resource.key()) + " must consist of letters and digits");
        }
        boolean isSam = type.startsWith("AWS::Serverless::"); // SAM ignores unknown attributes
        checkKeys(body, "a resource", Schema.ATTRIBUTES, PROPERTIES, properties, _ -> !isSam);
        for (Value given : Resolver.branches(body.at(PROPERTIES))) {
            checkProperties(given, type, properties);
            checkEnvironment(given.at("Environment"), PROPERTIES);
            if (type.equals(Resource.SAM_FUNCTION)) {
                Resolver.branches(given.at("Events")).forEach(this::checkEvents);
            } else if (given.at("Tags") instanceof Value.Items tags) {
                tags.values().forEach(tag -> checkKeys(tag, "a tag", List.of("Key", "Value"), _ -> true));
            }
        }
    }

    /** The service must be one that is emulated, because names as short as SQS and PCS differ little. */
    private static Optional<String> meantType(String type) {
        List<String> parts = List.of(type.split(":+", 4));
        boolean isEmulated = parts.size() > 1
                && Schema.TYPES.keySet().stream()
                        .anyMatch(known -> Spelling.isAlike(parts.get(parts.size() - 2), serviceOf(known)));
        return isEmulated
                ? Spelling.correction(
                        parts.size() == 2 ? "AWS::" + type : type,
                        Schema.TYPES.keySet().stream().sorted())
                : Optional.empty();
    }

    private static String serviceOf(String type) {
        return type.substring("AWS::".length(), type.lastIndexOf("::"));
    }

    private void checkEvents(Value events) {
        checkIsMapping(events, "Events");
        for (Entry written : entries(events)) {
            for (Value branch : Resolver.branches(written.value())) {
                Entry event = new Entry(written.location(), written.key(), branch);
                if (hasType(event, "an event", EVENT_KEYS)) {
                    checkEvent(event);
                }
            }
        }
    }

    private void checkEvent(Entry event) {
        Value body = event.value();
        String type = Value.text(body.at(TYPE));
        List<String> properties = Schema.EVENTS.get(type);
        if (properties == null) {
            if (!type.isEmpty() && !Schema.EVENT_TYPES.contains(type)) {
                Schema.EVENTS.entrySet().stream()
                        .filter(known -> body.at(PROPERTIES, known.getValue().getFirst()) != null)
                        .map(Map.Entry::getKey)
                        .sorted()
                        .findFirst()
                        .or(() -> Spelling.correction(type, Schema.EVENT_TYPES.stream()))
                        .ifPresent(meant -> reportType(body, "event", meant));
            }
            entries(body).forEach(this::reportIfStray);
            return;
        }
        int before = findings.errorCount();
        checkKeys(body, "an event", EVENT_KEYS, PROPERTIES, properties, _ -> false);
        Value given = body.at(PROPERTIES);
        checkProperties(given, "an " + type + " event", properties);
        checkKeys(body.at(PROPERTIES, "SqsSubscription"), "SqsSubscription", Schema.SQS_SUBSCRIPTION, _ -> false);
        String required = properties.getFirst();
        if (findings.errorCount() == before && !isComputed(given) && body.at(PROPERTIES, required) == null) {
            findings.error(event.location(), event.key() + " requires the property " + quote(required));
        }
    }

    /** @param parent the key that a function's properties belong under */
    private void checkEnvironment(@Nullable Value environment, String parent) {
        checkIsMapping(environment, "Environment");
        for (Entry entry : entries(environment)) {
            if (entry.key().equals(VARIABLES)) {
                checkIsMapping(entry.value(), VARIABLES);
                entries(entry.value()).forEach(variable -> checkVariable(variable, parent));
            } else if (Spelling.isAlike(entry.key(), VARIABLES)) {
                checkKey(entry, "Environment", List.of(VARIABLES), _ -> true);
            } else if (!reportIfStray(entry)) {
                reportIndentation(entry, Schema.SAM_FUNCTION.contains(entry.key()) ? parent : VARIABLES);
            }
        }
    }

    /** A variable may have a property's name, but its value cannot be a list or a mapping. */
    private void checkVariable(Entry variable, String parent) {
        if (!reportIfStray(variable)
                && Schema.SAM_FUNCTION.contains(variable.key())
                && !(variable.value() instanceof Value.Scalar)
                && !isComputed(variable.value())) {
            reportIndentation(variable, parent);
        }
    }

    /** Reports a resource or event without a type, unless a function may supply it. */
    private boolean hasType(Entry entry, String what, List<String> keys) {
        Value body = entry.value();
        if (body.at(TYPE) != null) {
            return true;
        }
        int before = findings.errorCount();
        checkSpelling(body, what, keys);
        if (findings.errorCount() == before && !isComputed(body)) {
            findings.error(
                    entry.location(),
                    quote(entry.key()) + " is read as " + what + ", but has no Type; check its indentation");
        }
        return false;
    }

    private void checkProperties(@Nullable Value properties, String what, List<String> valid) {
        checkIsMapping(properties, "the properties of " + what);
        checkKeys(properties, what, valid, key -> !Schema.mayBeNew(key));
    }

    private void checkSpelling(Value mapping, String what, List<String> valid) {
        checkKeys(mapping, what, valid, _ -> false);
    }

    private void checkKeys(@Nullable Value mapping, String what, List<String> valid, Predicate<String> isWrong) {
        entries(mapping).forEach(entry -> checkKey(entry, what, valid, isWrong));
    }

    /** Also finds the keys that belong one level deeper, under {@code parent}. */
    private void checkKeys(
            Value mapping,
            String what,
            List<String> valid,
            String parent,
            List<String> children,
            Predicate<String> isWrong) {
        for (Entry entry : entries(mapping)) {
            if (!valid.contains(entry.key())
                    && Spelling.correction(entry.key(), children.stream()).isPresent()) {
                reportIndentation(entry, parent);
            } else {
                checkKey(entry, what, valid, isWrong);
            }
        }
    }

    /** @param isWrong whether an unknown key is a mistake even if it resembles no valid one */
    private void checkKey(Entry entry, String what, List<String> valid, Predicate<String> isWrong) {
        String key = entry.key();
        if (!valid.contains(key)
                && !reportIfStray(entry)
                && (isWrong.test(key)
                        || Spelling.correction(key, valid.stream()).isPresent())) {
            findings.error(entry.location(), Section.unknownKey(key, what, valid));
        }
    }

    /** Reports a resource or event that is in another place, and returns whether the entry is one. */
    private boolean reportIfStray(Entry entry) {
        String type = Value.text(entry.value().at(TYPE));
        boolean isEvent = Schema.EVENTS.containsKey(type) && entry.value().at(PROPERTIES) != null;
        boolean isStray = (isEvent || Schema.TYPES.containsKey(type))
                && !Schema.ATTRIBUTES.contains(entry.key()) // a property may name a type too
                && entries(entry.value()).stream().allMatch(inner -> Schema.ATTRIBUTES.contains(inner.key()));
        if (isStray) {
            reportIndentation(entry, isEvent ? "Events" : "Resources");
        }
        return isStray;
    }

    private void reportIndentation(Entry entry, String parent) {
        findings.error(entry.location(), quote(entry.key()) + " must be indented directly under " + parent);
    }

    private void reportType(Value body, String kind, String meant) {
        Value type = Value.members(body).getOrDefault(TYPE, body);
        findings.error(
                type.location(),
                "unknown " + kind + " type " + quote(Value.text(type)) + "; did you mean " + quote(meant) + "?");
    }

    private void checkIsMapping(@Nullable Value value, String what) {
        if (value != null && !Value.isNothing(value) && !(value instanceof Entries)) {
            findings.error(value.location(), what + " must be a mapping, not " + value.kind());
        }
    }

    /** A mapping's entries, without the calls of functions. */
    private static List<Entry> entries(@Nullable Value value) {
        return value instanceof Entries mapping
                ? mapping.entries().stream().filter(entry -> !isCall(entry)).toList()
                : List.of();
    }

    private static boolean isComputed(@Nullable Value value) {
        return value instanceof Entries mapping && mapping.entries().stream().anyMatch(TemplateChecker::isCall);
    }

    private static boolean isCall(Entry entry) {
        return Resolver.functionOf(new Entries(entry.location(), List.of(entry))) != null;
    }

    private static String quote(String name) {
        return "\"" + Problems.excerpt(name) + "\"";
    }
}
