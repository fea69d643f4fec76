package dev.polyqueue.provisioning;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** A mapping in an exported queue file, such as a queue. Leaves out values that are null, empty or the default. */
public final class FileEntry {

    private static final JsonMapper PASCAL_CASE = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.UPPER_CAMEL_CASE)
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .changeDefaultPropertyInclusion(inclusion -> inclusion.withValueInclusion(JsonInclude.Include.NON_NULL))
            .build();

    /** Depends only on the content, so the order in which objects were created does not show. */
    private static final Comparator<Map<String, Object>> BY_NAME = Comparator.<Map<String, Object>, String>comparing(
                    entry -> entry.values().iterator().next().toString())
            .thenComparing(Object::toString);

    private final Map<String, Object> values = new LinkedHashMap<>();

    /** Adds a value unless it is null or an empty collection. Sorts a map by its keys. */
    public FileEntry put(String key, @Nullable Object value) {
        switch (value) {
            case null -> {}
            case FileEntry nested -> values.put(key, nested.values);
            case Map<?, ?> map when map.isEmpty() -> {}
            case Map<?, ?> map -> values.put(key, new TreeMap<>(map));
            case Collection<?> items when items.isEmpty() -> {}
            default -> values.put(key, value);
        }
        return this;
    }

    /** Adds a value unless it is the default. */
    public FileEntry put(String key, @Nullable Object value, @Nullable Object defaultValue) {
        return Objects.equals(value, defaultValue) ? this : put(key, value);
    }

    /** Adds an attribute that its API keeps as text, so that a number or a flag appears without quotes. */
    public FileEntry putAttribute(String key, String text) {
        if (text.matches("0|[1-9][0-9]{0,8}")) {
            return put(key, Integer.valueOf(text));
        }
        return text.matches("true|false") ? put(key, Boolean.valueOf(text)) : put(key, text);
    }

    /** Adds the components in which a record differs from the defaults, with names such as {@code BatchSize}. */
    public <R extends Record> FileEntry putDifferences(R actual, R defaults) {
        TypeReference<Map<String, Object>> type = new TypeReference<>() {};
        Map<String, Object> defaultValues = PASCAL_CASE.convertValue(defaults, type);
        PASCAL_CASE.convertValue(actual, type).forEach((key, value) -> put(key, value, defaultValues.get(key)));
        return this;
    }

    /** A record's component by its name in a file, such as {@code BatchSize}; null if it has no value. */
    public static @Nullable Object component(Record record, String key) {
        return PASCAL_CASE.convertValue(record, Map.class).get(key);
    }

    static String toJson(Object value) {
        return PASCAL_CASE.writeValueAsString(value);
    }

    /** Adds a list of entries, sorted by their first values. */
    public FileEntry putEntries(String key, Stream<FileEntry> entries) {
        List<Map<String, Object>> sorted =
                entries.map(FileEntry::values).sorted(BY_NAME).toList();
        return put(key, sorted);
    }

    Map<String, Object> values() {
        return values;
    }
}
