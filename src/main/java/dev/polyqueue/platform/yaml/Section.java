package dev.polyqueue.platform.yaml;

import dev.polyqueue.platform.spelling.Spelling;
import dev.polyqueue.platform.yaml.Value.Entries;
import dev.polyqueue.platform.yaml.Value.Entry;
import dev.polyqueue.platform.yaml.Value.Items;
import dev.polyqueue.platform.yaml.Value.Scalar;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A YAML mapping with a fixed set of valid keys. Mistakes are recorded as problems; an invalid value reads as absent.
 */
public final class Section {

    private final String what;
    private final Value section;
    private final List<String> keys;
    private final Problems problems;
    private final Map<String, Entry> entries = new LinkedHashMap<>();

    /**
     * Reads a mapping and reports its unknown keys.
     *
     * @param section a mapping or an empty value; any other value is a mistake
     * @param what the section's name in messages, such as {@code an SQS queue}
     * @param keys the valid keys
     */
    public Section(Value section, String what, List<String> keys, Problems problems) {
        this.what = what;
        this.section = section;
        this.keys = keys;
        this.problems = problems;
        if (section instanceof Entries mapping) {
            mapping.entries().forEach(this::add);
        } else if (!Value.isNothing(section)) {
            problems.add(section.location(), what + " must be a mapping, not " + section.kind());
        }
    }

    private void add(Entry entry) {
        if (keys.contains(entry.key())) {
            entries.put(entry.key(), entry);
        } else {
            problems.add(entry.location(), unknownKey(entry.key(), what, keys));
        }
    }

    /**
     * Builds the error message for an unknown key, suggesting the closest valid one.
     *
     * @param what the name of the mapping in messages, such as {@code a queue}
     * @param keys the valid keys, at least one
     */
    public static String unknownKey(String key, String what, List<String> keys) {
        String meant = meantBy(key, keys);
        String unknown = "unknown key \"" + Problems.excerpt(key) + "\"; ";
        return meant != null
                ? unknown + "did you mean \"" + meant + "\"?"
                : unknown + "valid keys for " + what + " are " + String.join(", ", keys);
    }

    /** The valid key that an unknown one is probably a misspelling of, or null. */
    private static @Nullable String meantBy(String key, List<String> keys) {
        return Spelling.suggestion(key, keys.stream()).orElse(null);
    }

    /** The start of the section. */
    public Location location() {
        return section.location();
    }

    /** The location of a key's value, or of the section if the key is absent. */
    public Location location(String key) {
        Entry entry = entries.get(key);
        return entry == null ? location() : entry.value().location();
    }

    public @Nullable Value value(String key) {
        Entry entry = entries.get(key);
        return entry == null ? null : entry.value();
    }

    /** Whether the mapping has a key, even an unknown one. */
    public boolean mentions(String key) {
        return section.at(key) != null;
    }

    /** Like {@link #value}, but if the key is absent, takes the unknown key that was reported as its misspelling. */
    public @Nullable Value valueOrMisspelled(String key) {
        return entries.containsKey(key)
                ? value(key)
                : Value.members(section).entrySet().stream()
                        .filter(other -> key.equals(meantBy(other.getKey(), keys)))
                        .map(Map.Entry::getValue)
                        .findFirst()
                        .orElse(null);
    }

    /** The text of a key's scalar value; null if absent. */
    public @Nullable String text(String key) {
        Value value = value(key);
        return value == null ? null : text(key, value);
    }

    /** Like {@link #text}, but a mapping is written as JSON. */
    public @Nullable String textOrJson(String key) {
        return textOrJson(key, UnaryOperator.identity());
    }

    /** @param adjust changes a mapping before it is written */
    public @Nullable String textOrJson(String key, UnaryOperator<Value> adjust) {
        if (!(value(key) instanceof Entries mapping)) {
            return text(key);
        }
        String json = JsonSize.writeAtMost(
                YamlFile.MAX_REQUEST_CHARS, adjust.apply(mapping).plain());
        if (json == null) {
            problems.add(mapping.location(), key + " is too large or nested too deeply");
        }
        return json;
    }

    /** Like {@link #text}, but reports a missing key. */
    public @Nullable String requiredText(String key) {
        if (value(key) == null && (section instanceof Entries || Value.isNothing(section))) {
            problems.add(location(), what + " requires the key \"" + key + "\"");
        }
        return text(key);
    }

    /**
     * The text of a key's value, or the default if it is absent or invalid. Records a problem if it is invalid.
     *
     * @param rule completes the error message "key must ..."
     */
    public String text(String key, String defaultValue, Predicate<String> isValid, String rule) {
        String text = text(key);
        if (text != null && !isValid.test(text)) {
            problems.add(location(key), key + " must " + rule + ", not \"" + Problems.excerpt(text) + "\"");
            return defaultValue;
        }
        return text == null ? defaultValue : text;
    }

    /**
     * Reads the given keys one by one, so that each mistake is reported at its own location. Absent and invalid keys
     * are left out of the result.
     *
     * @param refusal the type of exception that the reader throws for an invalid value
     */
    public <T> Map<String, T> readEach(
            List<String> keys, Class<? extends RuntimeException> refusal, Function<String, T> reader) {
        Map<String, T> byKey = new LinkedHashMap<>();
        for (String key : keys) {
            T read = value(key) == null ? null : problems.check(location(key), refusal, () -> reader.apply(key));
            if (read != null) {
                byKey.put(key, read);
            }
        }
        return byKey;
    }

    /** The elements of a key's list; empty if absent. */
    public List<Value> items(String key) {
        Value value = value(key);
        if (value instanceof Items items) {
            return items.values();
        }
        if (value != null && !Value.isNothing(value)) {
            problems.add(value.location(), key + " must be a list, not " + value.kind());
        }
        return List.of();
    }

    /** The texts of all keys that are present. Their values must be scalars. */
    public Map<String, String> texts() {
        Map<String, String> texts = new LinkedHashMap<>();
        for (String key : entries.keySet()) {
            String text = text(key);
            if (text != null) {
                texts.put(key, text);
            }
        }
        return texts;
    }

    /** The texts in a key's mapping, in file order; null if the key is absent. */
    public @Nullable Map<String, String> texts(String key) {
        Value value = value(key);
        if (value == null) {
            return null;
        }
        Map<String, String> texts = new LinkedHashMap<>();
        if (value instanceof Entries mapping) {
            for (Entry entry : mapping.entries()) {
                String text = text(entry.key(), entry.value());
                if (text != null) {
                    texts.put(entry.key(), text);
                }
            }
        } else if (!Value.isNothing(value)) {
            problems.add(value.location(), key + " must be a mapping, not " + value.kind());
        }
        return texts;
    }

    private @Nullable String text(String key, Value value) {
        if (Value.isNothing(value)) {
            problems.add(value.location(), key + " has no value; set one or remove the key");
            return null;
        }
        if (value instanceof Scalar scalar) {
            if (scalar.text().indexOf('\0') < 0) { // PostgreSQL cannot store a null character
                return scalar.text();
            }
            problems.add(value.location(), key + " must not contain a null character");
            return null;
        }
        problems.add(value.location(), key + " must be a single value, not " + value.kind());
        return null;
    }
}
