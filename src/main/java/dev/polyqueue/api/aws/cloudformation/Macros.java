package dev.polyqueue.api.aws.cloudformation;

import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.platform.yaml.Value.Entries;
import dev.polyqueue.platform.yaml.Value.Entry;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the macros, included files and loops in a template. None of them is run, so each gets a warning. */
final class Macros {

    private static final Pattern KEY = Pattern.compile("(Fn::|!)(Transform|ForEach)");

    private Macros() {}

    private static boolean isMacro(Entry entry) {
        return KEY.matcher(entry.key()).lookingAt();
    }

    /** Whether an item of {@code Transform} is not one of AWS's. */
    static boolean isCustom(Value transform) {
        return !Value.text(transform).startsWith("AWS::");
    }

    static boolean occurIn(Value value) {
        return switch (value) {
            case Entries mapping ->
                mapping.entries().stream().anyMatch(entry -> isMacro(entry) || occurIn(entry.value()));
            case Value.Items list -> list.values().stream().anyMatch(Macros::occurIn);
            case Value.Scalar _ -> false;
        };
    }

    /** A mapping without its macros. Any other value stays as it is. */
    static @Nullable Value without(@Nullable Value value) {
        return value instanceof Entries mapping && mapping.entries().stream().anyMatch(Macros::isMacro)
                ? new Entries(
                        mapping.location(),
                        mapping.entries().stream()
                                .filter(entry -> !isMacro(entry))
                                .toList())
                : value;
    }

    /** Warns of the macros among a mapping's keys. */
    static void warn(@Nullable Value value, Findings findings) {
        List<Entry> entries = value instanceof Entries mapping ? mapping.entries() : List.of();
        entries.stream()
                .filter(Macros::isMacro)
                .forEach(entry -> findings.warn(entry.location(), skipping(entry.key())));
    }

    /** Warns of the macros that could change what a template creates, in places where nothing else reports them. */
    static void warnOfAll(Template template, Findings findings) {
        for (Value transform : Value.oneOrMore(template.at("Transform"))) {
            if (isCustom(transform) && !Value.isNothing(transform)) {
                String name = Value.text(transform instanceof Entries ? transform.at("Name") : transform);
                findings.warn(transform.location(), skipping("the macro " + name));
            }
        }
        warn(template.at(), findings);
        warn(template.at("Mappings"), findings);
        warn(template.at("Globals"), findings);
        warn(template.at("Globals", "Function"), findings);
        for (Resource resource : template.resources()) {
            if (resource.type().equals(Resource.MACRO)) {
                findings.warn(resource.location(), "skipping " + resource.id() + ", which has no plain Type");
            } else if (Schema.TYPES.containsKey(resource.type())) {
                warn(resource.body(), findings);
                warn(resource.at("Properties"), findings);
            }
        }
    }

    private static String skipping(String what) {
        return "skipping " + Problems.excerpt(what) + ", because Polyqueue runs no macros. If it adds or changes"
                + " queues, topics or functions, load the processed template instead";
    }
}
