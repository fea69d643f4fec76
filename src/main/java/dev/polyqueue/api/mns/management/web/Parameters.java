package dev.polyqueue.api.mns.management.web;

import dev.polyqueue.api.mns.error.ManagementErrors;
import dev.polyqueue.api.mns.error.ManagementException;
import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.api.mns.error.MnsException;
import dev.polyqueue.api.mns.xml.XmlBinder;
import dev.polyqueue.api.mns.xml.XmlElement;
import dev.polyqueue.platform.http.FormDecoder;
import dev.polyqueue.platform.http.JsonBody;
import jakarta.validation.constraints.NotNull;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The parameters of a request, decoded and sorted by name (contract section 2). Routing, signature and binding all read
 * these, so that they cannot disagree.
 *
 * @param query those in the query string
 * @param all those in the query string and in the form
 */
record Parameters(SortedMap<String, String> query, SortedMap<String, String> all) {

    static final Parameters NONE = new Parameters(Collections.emptySortedMap(), Collections.emptySortedMap());

    /**
     * The characters that XML cannot represent. They are refused because the 2015 API must be able to return every
     * stored value.
     */
    private static final Pattern CONTROL = Pattern.compile("[\\x00-\\x08\\x0B\\x0C\\x0E-\\x1F\\uFFFE\\uFFFF]");

    /**
     * Several times what the largest valid request has. The older signature covers the sorted parameters, so they are
     * all kept before the caller is known.
     */
    private static final int MAX_PARAMETERS = 250;

    /** The position in a list, and the member of the item if that is an object. */
    private static final Pattern ITEM = Pattern.compile("([0-9]{1,9})(?:\\.(\\w+))?");

    /**
     * @param form the body. Its content type does not matter, because a signature need not cover it
     * @throws MnsException if they are not properly encoded, there are too many, or one has two values
     */
    static Parameters parse(@Nullable String queryString, byte[] form) {
        SortedMap<String, String> query = new TreeMap<>();
        if (queryString != null) {
            decode(queryString.getBytes(StandardCharsets.ISO_8859_1), query);
        }
        SortedMap<String, String> all = new TreeMap<>(query);
        decode(form, all);
        return new Parameters(query, all);
    }

    private static void decode(byte[] form, Map<String, String> into) {
        new FormDecoder(form, ManagementErrors::invalidEncoding).decode((name, value) -> {
            String other = into.put(name, value);
            if (other != null && !other.equals(value)) {
                throw MnsErrors.invalidArgument("The parameter " + name + " has two values");
            }
            if (into.size() > MAX_PARAMETERS) {
                throw MnsErrors.invalidArgument("A request can have at most " + MAX_PARAMETERS + " parameters");
            }
        });
    }

    /**
     * The value of a parameter; null if it is absent or empty. An empty one must have no effect, because it may be
     * unsigned.
     */
    @Nullable
    String get(String name) {
        String value = all.get(name);
        return StringUtils.hasLength(value) ? value : null;
    }

    /**
     * Converts the parameters of a request record to the XML document that the 2015 API would bind to it. A list comes
     * from numbered parameters, and a nested record from a parameter that holds JSON.
     *
     * @throws ManagementException if a required parameter is absent
     * @throws MnsException if a value has control characters, or is not the required JSON
     */
    XmlElement document(Class<?> record) {
        List<XmlElement> children = new ArrayList<>();
        for (XmlBinder.Property property : XmlBinder.properties(record)) {
            String name = property.element();
            String value = get(name);
            int before = children.size();
            if (property.repeated()) {
                children.addAll(items(name, property.type().isRecord()));
            } else if (value != null) {
                children.add(property.type().isRecord() ? object(name, value) : text(name, value));
            }
            if (children.size() == before && property.accessor().isAnnotationPresent(NotNull.class)) {
                throw ManagementErrors.missing(name);
            }
        }
        return new XmlElement(record.getSimpleName(), "", children);
    }

    private List<XmlElement> items(String name, boolean areObjects) {
        SortedMap<Integer, List<XmlElement>> byPosition = new TreeMap<>();
        all.subMap(name + ".", name + "/").forEach((key, value) -> {
            Matcher item = ITEM.matcher(key.substring(name.length() + 1));
            if (item.matches() && !value.isEmpty() && areObjects == (item.group(2) != null)) {
                byPosition
                        .computeIfAbsent(Integer.valueOf(item.group(1)), _ -> new ArrayList<>())
                        .add(text(areObjects ? item.group(2) : name, value));
            }
        });
        return byPosition.values().stream()
                .map(parts -> areObjects ? new XmlElement(name, "", parts) : parts.getFirst())
                .toList();
    }

    private static XmlElement object(String name, String json) {
        try (JsonParser parser = JsonBody.open(json)) {
            if (JsonMapper.shared().readValue(parser, JsonNode.class) instanceof ObjectNode object) {
                List<XmlElement> members = new ArrayList<>();
                object.forEachEntry((member, value) -> {
                    String text = value.isString() ? value.stringValue() : value.toString();
                    if (!value.isNull() && !text.isEmpty()) {
                        members.add(text(member, text));
                    }
                });
                return new XmlElement(name, "", members);
            }
        } catch (JacksonException _) {
            // refused below
        }
        throw MnsErrors.invalidArgument(name + " must be a JSON object");
    }

    private static XmlElement text(String name, String value) {
        if (CONTROL.matcher(value).find()) {
            throw MnsErrors.invalidArgument(name + " must not contain control characters");
        }
        return XmlElement.of(name, value);
    }
}
