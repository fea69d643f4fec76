package dev.polyqueue.api.aws.filter;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Everything that a document has under one key (SNS contract section 6.1). Arrays within arrays are flattened, and a
 * dot in a name counts as nesting, so one key can have values, members and array items at once.
 */
public final class Element {

    static final Element ABSENT = new Element(Set.of(), List.of(), List.of());

    private static final JsonFactory JSON = new JsonFactory();

    private record Member(String name, Element element) {}

    private final Set<String> values;
    private final List<Member> members;
    private final List<Element> items;

    /** Built on first use: most of a large document is never looked at. */
    private volatile @Nullable Map<String, Element> byName;

    private Element(Set<String> values, List<Member> members, List<Element> items) {
        this.values = values;
        this.members = members;
        this.items = items;
    }

    /** Parses a document; empty if it is not a JSON object. */
    public static Optional<Element> parseObject(String text) {
        return parse(text, JsonToken.START_OBJECT);
    }

    /** Empty if the text is not a JSON array. */
    public static Optional<Element> parseArray(String text) {
        return parse(text, JsonToken.START_ARRAY);
    }

    public static Element ofString(String value) {
        return scalar(quoted(value));
    }

    /** @param value as in JSON */
    public static Element ofNumber(String value) {
        return scalar(value);
    }

    public static Element ofMembers(Map<String, Element> members) {
        return object(members.entrySet().stream()
                .map(member -> new Member(member.getKey(), member.getValue()))
                .toList());
    }

    /** A copy of this object in which a member has another value. */
    public Element with(String name, Element value) {
        return object(members.stream()
                .map(member -> member.name().equals(name) ? new Member(name, value) : member)
                .toList());
    }

    /**
     * The distinct values that are neither objects nor arrays, in Event Ruler's form: strings between quotes but not
     * escaped, everything else as in JSON.
     */
    Set<String> values() {
        return values;
    }

    /** The objects in the array under this key. */
    List<Element> items() {
        return items;
    }

    /** The names of the object's members, as they were written. */
    List<String> names() {
        return members.stream().map(Member::name).toList();
    }

    /** @param name without dots */
    Element member(String name) {
        if (members.isEmpty()) {
            return ABSENT;
        }
        Map<String, Element> index = byName;
        if (index == null) {
            index = index();
            byName = index;
        }
        return index.getOrDefault(name, ABSENT);
    }

    private Map<String, Element> index() {
        Map<String, List<Element>> parts = new HashMap<>();
        for (Member member : members) {
            int dot = member.name().indexOf('.');
            String first = dot < 0 ? member.name() : member.name().substring(0, dot);
            Element element = dot < 0
                    ? member.element()
                    : object(List.of(new Member(member.name().substring(dot + 1), member.element())));
            parts.computeIfAbsent(first, name -> new ArrayList<>(1)).add(element);
        }
        Map<String, Element> index = new HashMap<>();
        parts.forEach((name, elements) -> index.put(name, elements.size() == 1 ? elements.get(0) : merge(elements)));
        return index;
    }

    private static Element merge(List<Element> elements) {
        Element merged = new Element(new LinkedHashSet<>(), new ArrayList<>(), new ArrayList<>());
        for (Element element : elements) {
            merged.values.addAll(element.values);
            merged.members.addAll(element.members);
            merged.items.addAll(element.items);
        }
        return merged;
    }

    private static Optional<Element> parse(String text, JsonToken start) {
        try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), text)) {
            if (parser.nextToken() != start) {
                return Optional.empty();
            }
            Element element = read(parser);
            return parser.nextToken() == null ? Optional.of(element) : Optional.empty();
        } catch (JacksonException notJson) {
            return Optional.empty();
        }
    }

    private static Element read(JsonParser parser) {
        if (parser.isExpectedStartObjectToken()) {
            List<Member> members = new ArrayList<>();
            for (String name = parser.nextName(); name != null; name = parser.nextName()) {
                parser.nextToken();
                members.add(new Member(name, read(parser)));
            }
            return object(members);
        }
        return parser.isExpectedStartArrayToken() ? readArray(parser) : scalar(value(parser));
    }

    private static Element readArray(JsonParser parser) {
        Element array = new Element(new LinkedHashSet<>(), List.of(), new ArrayList<>());
        for (int depth = 1; depth > 0; ) {
            switch (parser.nextToken()) {
                case START_ARRAY -> depth++;
                case END_ARRAY -> depth--;
                case START_OBJECT -> array.items.add(read(parser));
                default -> array.values.add(value(parser));
            }
        }
        return array;
    }

    private static String value(JsonParser parser) {
        return parser.hasToken(JsonToken.VALUE_STRING) ? quoted(parser.getString()) : parser.getString();
    }

    private static String quoted(String text) {
        return '"' + text + '"';
    }

    private static Element scalar(String value) {
        return new Element(Set.of(value), List.of(), List.of());
    }

    private static Element object(List<Member> members) {
        return members.isEmpty() ? ABSENT : new Element(Set.of(), members, List.of());
    }
}
