package dev.polyqueue.api.aws.filter;

import dev.polyqueue.api.aws.filter.MemberIndex.LargeMember;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.json.JsonFactory;

/**
 * A document, or a part of one. JSON stays text, because a tree can take forty times the memory. A large document is
 * parsed once for a {@link MemberIndex}, and each visitor then parses only the members that it wants. Thread-safe.
 */
public final class Element {

    /** Event Ruler's limit. The parser needs memory for each level. */
    private static final int MAX_NESTING = 1_000;

    /** If a visitor wants more members of an object, one parser for all of them is faster than one for each. */
    private static final int MAX_SEPARATE_MEMBERS = 64;

    /** The message's size limits names and numbers. Canonicalizing names would collect them all in a table. */
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(MAX_NESTING)
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxNumberLength(Integer.MAX_VALUE)
                    .build())
            .build();

    private final BiConsumer<Visitor, FilterDeadline> content;
    private final List<String> names;

    private Element(BiConsumer<Visitor, FilterDeadline> content, List<String> names) {
        this.content = content;
        this.names = names;
    }

    /** Empty if the text is not a JSON object. */
    public static Optional<Element> ofObject(String json) {
        return ofJson(json, start -> start == JsonToken.START_OBJECT);
    }

    /** Empty if the text is not JSON, or is an object. */
    public static Optional<Element> ofArrayOrScalar(String json) {
        return ofJson(json, start -> start != null && start != JsonToken.START_OBJECT);
    }

    public static Element ofString(String value) {
        return ofValue(JsonScalar.ofString(value));
    }

    /** @param value as in JSON */
    public static Element ofNumber(String value) {
        return ofValue(JsonScalar.ofNumber(value));
    }

    public static Element ofMembers(Map<String, Element> members) {
        return new Element(
                (visitor, deadline) -> members.forEach((name, element) -> element.showAs(name, visitor, deadline)),
                List.copyOf(members.keySet()));
    }

    /**
     * A JSON object in which one member has another value.
     *
     * @param json must be valid
     */
    public static Element replacing(String json, String name, Element value) {
        return new Element(
                (visitor, deadline) -> {
                    try (JsonParser parser = atValue(json)) {
                        readMembers(parser, name, visitor, deadline);
                    }
                    value.showAs(name, visitor, deadline);
                },
                List.of());
    }

    /** @throws FilterDeadline.ExceededException if the time is up */
    void showTo(Visitor visitor, FilterDeadline deadline) {
        deadline.check();
        content.accept(visitor, deadline);
    }

    /** The names that were given to {@link #ofMembers}; empty for any other element. */
    List<String> names() {
        return names;
    }

    private void showAs(String name, Visitor parent, FilterDeadline deadline) {
        Visitor visitor = descend(parent, name);
        if (visitor != null) {
            showTo(visitor, deadline);
        }
    }

    private static Element ofValue(JsonScalar value) {
        return new Element((visitor, _) -> visitor.value(value), List.of());
    }

    private static Optional<Element> ofJson(String json, Predicate<JsonToken> start) {
        try (JsonParser parser = parser(json)) {
            if (!start.test(parser.nextToken())) {
                return Optional.empty();
            }
            int levels = json.length() < MemberIndex.LARGE ? 0 : MemberIndex.MAX_LEVELS;
            MemberIndex index = MemberIndex.read(parser, levels);
            return parser.nextToken() == null
                    ? Optional.of(indexed(json, index, ofText(() -> atValue(json))))
                    : Optional.empty();
        } catch (JacksonException _) {
            return Optional.empty();
        }
    }

    /** @param open returns a new parser that is at the value */
    private static Element ofText(Supplier<JsonParser> open) {
        return new Element(
                (visitor, deadline) -> {
                    try (JsonParser parser = open.get()) {
                        read(parser, visitor, deadline);
                    }
                },
                List.of());
    }

    /** @param whole the value that the index belongs to */
    private static Element indexed(String json, @Nullable MemberIndex index, Element whole) {
        if (index == null) {
            return whole;
        }
        Map<Integer, Map.Entry<String, Element>> large = new HashMap<>();
        index.large()
                .forEach((start, member) -> large.put(start, Map.entry(member.name(), ofLarge(json, start, member))));
        return new Element(
                (visitor, deadline) -> {
                    Set<String> wanted = visitor.wantedMembers();
                    int[] starts = wanted == null ? null : index.offsetsOf(wanted, MAX_SEPARATE_MEMBERS);
                    if (starts == null) {
                        whole.showTo(visitor, deadline);
                        return;
                    }
                    for (int start : starts) {
                        Map.Entry<String, Element> member = large.get(start);
                        if (member == null) {
                            showSmallMember(json, start, visitor, deadline);
                        } else {
                            member.getValue().showAs(member.getKey(), visitor, deadline);
                        }
                    }
                },
                List.of());
    }

    /** A long string or number is decoded once, when the first visitor wants it. */
    private static Element ofLarge(String json, int start, LargeMember member) {
        int end = member.end();
        Supplier<JsonParser> open = () -> {
            JsonParser parser = atMember(json, start, end);
            parser.nextToken();
            return parser;
        };
        if (!member.isScalar()) {
            return indexed(json, member.index(), ofText(open));
        }
        SingletonSupplier<JsonScalar> value = SingletonSupplier.of(() -> {
            try (JsonParser parser = open.get()) {
                return value(parser);
            }
        });
        return new Element((visitor, _) -> visitor.value(value.obtain()), List.of());
    }

    private static void showSmallMember(String json, int start, Visitor parent, FilterDeadline deadline) {
        deadline.check();
        try (JsonParser parser = atMember(json, start, Math.min(json.length(), start + MemberIndex.LARGE))) {
            Visitor visitor = descend(parent, parser.currentName());
            if (visitor != null) {
                parser.nextToken();
                read(parser, visitor, deadline);
            }
        }
    }

    private static JsonParser atValue(String json) {
        JsonParser parser = parser(json);
        parser.nextToken();
        return parser;
    }

    /** A parser that is at a member's name. It can read no further than that member's value. */
    private static JsonParser atMember(String json, int start, int end) {
        JsonParser parser = atValue("{" + json.substring(start, end));
        parser.nextToken();
        return parser;
    }

    private static JsonParser parser(String json) {
        return JSON.createParser(ObjectReadContext.empty(), json);
    }

    /** Recurses only as deep as the visitor's paths go. */
    private static void read(JsonParser parser, Visitor visitor, FilterDeadline deadline) {
        if (parser.isExpectedStartObjectToken()) {
            readMembers(parser, null, visitor, deadline);
        } else if (parser.isExpectedStartArrayToken()) {
            readArray(parser, visitor, deadline);
        } else {
            visitor.value(value(parser));
        }
    }

    private static void readMembers(
            JsonParser parser, @Nullable String skipped, Visitor parent, FilterDeadline deadline) {
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            deadline.check();
            Visitor visitor = name.equals(skipped) ? null : descend(parent, name);
            parser.nextToken();
            if (visitor == null) {
                parser.skipChildren();
            } else {
                read(parser, visitor, deadline);
            }
        }
    }

    private static void readArray(JsonParser parser, Visitor visitor, FilterDeadline deadline) {
        for (int depth = 1; depth > 0; ) {
            deadline.check();
            switch (parser.nextToken()) {
                case START_ARRAY -> depth++;
                case END_ARRAY -> depth--;
                case START_OBJECT -> visitor.item(item -> readMembers(parser, null, item, deadline));
                default -> visitor.value(value(parser));
            }
        }
    }

    /** Follows the parts of a dotted name. */
    private static @Nullable Visitor descend(Visitor parent, String name) {
        Visitor visitor = parent;
        for (int start = 0; visitor != null && start <= name.length(); ) {
            int dot = name.indexOf('.', start);
            int end = dot < 0 ? name.length() : dot;
            visitor = visitor.member(name.substring(start, end));
            start = end + 1;
        }
        return visitor;
    }

    private static JsonScalar value(JsonParser parser) {
        return switch (parser.currentToken()) {
            case VALUE_STRING -> JsonScalar.ofString(parser.getString());
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> JsonScalar.ofNumber(parser.getString());
            default -> JsonScalar.ofKeyword(parser.getString());
        };
    }
}
