package dev.polyqueue.api.oci;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The tags that a request sets.
 *
 * @param freeform values by key
 * @param defined JSON text: namespaces with values by key
 */
record Tags(
        @Nullable Map<String, String> freeform, @Nullable String defined) {

    private static final JsonMapper JSON = JsonMapper.shared();

    static Tags read(JsonFields in) {
        return new Tags(in.map("freeformTags"), defined(in.object(OciQueue.DEFINED_TAGS)));
    }

    private static @Nullable String defined(@Nullable JsonFields namespaces) {
        if (namespaces == null) {
            return null;
        }
        Map<String, Map<String, Object>> tags = new LinkedHashMap<>();
        for (String namespace : namespaces.names()) {
            JsonFields values = namespaces.object(namespace);
            if (values != null) {
                tags.put(JsonFields.wellFormed("A key of definedTags", namespace), values.scalars());
            }
        }
        return JSON.writeValueAsString(tags);
    }

    /** The freeform tags after a change. */
    Map<String, String> freeformOr(Map<String, String> before) {
        return freeform == null ? before : freeform;
    }

    void addTo(Map<String, String> attributes) {
        if (defined != null) {
            attributes.put(OciQueue.DEFINED_TAGS, defined);
        }
    }

    /** The defined tags stored with a resource. */
    static JsonNode defined(OciResource resource) {
        String stored = resource.attribute(OciQueue.DEFINED_TAGS);
        return stored == null ? JSON.valueToTree(Map.of()) : JSON.readTree(stored);
    }
}
