package dev.polyqueue.api.oci.resource;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.polyqueue.api.oci.OciErrors;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * The defined tags of a resource. They are stored and returned, and have no other effect.
 *
 * @param namespaces for each namespace, strings, numbers and booleans by key
 */
public record DefinedTags(@JsonValue Map<String, Map<String, Object>> namespaces) {

    public static final DefinedTags NONE = new DefinedTags(Map.of());

    private static final TypeReference<Map<String, Map<String, Object>>> STORED = new TypeReference<>() {};

    /** Reads the tags of a request, in which null counts as absent. */
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static DefinedTags of(Map<String, @Nullable Map<String, @Nullable Object>> sent) {
        Map<String, Map<String, Object>> namespaces = new LinkedHashMap<>();
        sent.forEach((namespace, tags) -> {
            if (tags != null) {
                namespaces.put(namespace, scalars(tags));
            }
        });
        return new DefinedTags(namespaces);
    }

    private static Map<String, Object> scalars(Map<String, @Nullable Object> tags) {
        Map<String, Object> scalars = new LinkedHashMap<>();
        tags.forEach((key, value) -> {
            switch (value) {
                case null -> {}
                case String _, Number _, Boolean _ -> scalars.put(key, value);
                default -> throw OciErrors.cannotParse(key + " must be a string, a number, true or false");
            }
        });
        return scalars;
    }

    /** Parses the text that {@link #addTo} stored; null means no tags. */
    static DefinedTags parse(@Nullable String stored) {
        return stored == null ? NONE : new DefinedTags(JsonMapper.shared().readValue(stored, STORED));
    }

    /** Stores the tags among the attributes of a resource. */
    public void addTo(Map<String, String> attributes) {
        attributes.put(ResourceAttributes.DEFINED_TAGS, JsonMapper.shared().writeValueAsString(namespaces));
    }
}
