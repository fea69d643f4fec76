package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.MessageBodies;
import dev.polyqueue.admin.MessageBodies.Content;
import dev.polyqueue.admin.MessageBodies.Wrapper;
import dev.polyqueue.admin.testtools.FailureTexts;
import dev.polyqueue.admin.testtools.check.Difference.Kind;
import dev.polyqueue.api.NearMiss;
import dev.polyqueue.api.aws.Limits;
import dev.polyqueue.api.oci.filter.FilterLanguage;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Attributes.Attribute;
import dev.polyqueue.platform.spelling.Spelling;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.commons.lang3.Strings;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.DecimalNode;
import tools.jackson.databind.node.StringNode;

/**
 * Compares a message's body and attributes with what a check expects. Each method returns the difference, or nothing if
 * the message matches. It never accepts the content of a JSON string, because the consumer would get a string where it
 * expects an object.
 *
 * @param isRaw whether only the body as it was sent counts, and not the content of Base64 or an envelope
 */
record ContentMatcher(boolean isRaw) {

    static final String FIELD = "body.";
    static final String ATTRIBUTE = "attribute.";

    private static final String SNS_ARRAY = "String.Array";
    private static final String MNS_BOOLEAN = "BOOLEAN";

    Optional<Difference> body(byte[] body, String expected) {
        JsonNode json = MessageBodies.literal(expected);
        return compare(MessageBodies.contents(body), expected::equals)
                .map(difference -> !difference.isOnlyInForm() && json.isContainer() && hasJson(body, json)
                        ? new Difference(
                                "the same JSON, but formatted differently (compare its fields instead)", Kind.FORM)
                        : difference);
    }

    private boolean hasJson(byte[] body, JsonNode expected) {
        return field(body, List.of(), expected).isEmpty();
    }

    /**
     * Skips the envelopes of topics unless the check is raw: their IDs and signatures contain short texts by chance.
     */
    Optional<Difference> bodyContains(byte[] body, String part) {
        List<Content<String>> layers = MessageBodies.contents(body);
        List<Wrapper> wrappers = layers.getLast().wrappers();
        int first = isRaw ? 0 : Math.max(wrappers.lastIndexOf(Wrapper.SNS), wrappers.lastIndexOf(Wrapper.MNS)) + 1;
        return compare(layers.subList(first, layers.size()), text -> text.contains(part));
    }

    private Optional<Difference> compare(List<Content<String>> layers, Predicate<String> test) {
        List<Content<String>> matches =
                layers.stream().filter(layer -> test.test(layer.value())).toList();
        if (matches.isEmpty()) {
            return Optional.of(new Difference("a different body"));
        }
        Content<String> outermost = matches.getFirst();
        return accepts(outermost)
                ? Optional.empty()
                : Optional.of(new Difference("that text" + onlyInside(outermost), isRaw ? Kind.OTHER : Kind.FORM));
    }

    /** Compares JSON values: types matter, but spaces, the order of keys and the notation of numbers do not. */
    Optional<Difference> field(byte[] body, List<String> path, JsonNode expected) {
        List<Content<JsonNode>> found = MessageBodies.valuesAt(body, path);
        if (found.stream().anyMatch(each -> accepts(each) && isEqual(each.value(), expected))) {
            return Optional.empty();
        }
        if (found.isEmpty()) {
            return Optional.of(missingField(body, path));
        }
        Optional<Content<JsonNode>> similar = found.stream()
                .filter(each -> isEqualIgnoringQuotes(each.value(), expected))
                .findFirst();
        Content<JsonNode> closest = similar.orElse(found.getFirst());
        String text = FIELD + String.join(".", path) + "="
                + FailureTexts.excerpt(closest.value().toString())
                + (closest.value().getNodeType() == expected.getNodeType()
                        ? ""
                        : " (" + type(closest.value()) + ", not " + type(expected) + ")")
                + (accepts(closest) ? "" : onlyInside(closest));
        return Optional.of(Difference.of(
                text, similar.isPresent() && (!isRaw || accepts(closest)), isNearMiss(closest.value(), expected)));
    }

    /** Null is not a wrong type, because any field may be optional. */
    private static boolean isNearMiss(JsonNode actual, JsonNode expected) {
        return actual.isString()
                        && expected.isString()
                        && NearMiss.isIn(NearMiss.ofValue(actual.stringValue(), expected.stringValue()))
                || actual.getNodeType() != expected.getNodeType() && !actual.isNull() && !expected.isNull();
    }

    /** Compares an attribute as the filters of its API do: it matches the values that a filter would see in it. */
    Optional<Difference> attribute(Attributes attributes, byte[] body, String name, JsonNode expected) {
        Attribute attribute = attributes.find(name);
        if (attribute == null) {
            return Optional.of(missingAttribute(attributes, body, name, expected));
        }
        String value = attribute.textOrBase64();
        if (valuesOf(attribute).anyMatch(each -> isEqual(each, expected))) {
            return Optional.empty();
        }
        String otherType = whyOtherType(attribute, expected);
        return Optional.of(Difference.of(
                ATTRIBUTE + name + "=" + FailureTexts.excerpt(value) + otherType,
                hasValue(value, expected),
                !otherType.isEmpty() || expected.isString() && isNearMiss(StringNode.valueOf(value), expected)));
    }

    /** OCI's attributes have no type: each is a string, and also a number if it is written like one. */
    private static Stream<JsonNode> valuesOf(Attribute attribute) {
        String value = attribute.textOrBase64();
        Optional<JsonNode> number = Limits.number(value).map(DecimalNode::valueOf);
        if (isOfNumberType(attribute) && number.isPresent()) {
            return number.stream();
        }
        JsonNode json =
                MessageBodies.literal(attribute.type().equals(MNS_BOOLEAN) ? value.toLowerCase(Locale.ROOT) : value);
        Stream.Builder<JsonNode> values = Stream.<JsonNode>builder().add(StringNode.valueOf(value));
        if (attribute.type().isEmpty() && FilterLanguage.isNumber(value)) {
            number.ifPresent(values);
        }
        if (attribute.type().equals(SNS_ARRAY)) {
            MessageBodies.scalarElements(value).forEach(values);
            values.add(json);
        } else if (!json.isNumber() && !json.isString()) { // no filter has these, so the text of any type will do
            values.add(json);
        }
        return values.build();
    }

    private static boolean isOfNumberType(Attribute attribute) {
        return Strings.CI.startsWith(attribute.type(), "Number");
    }

    private static String whyOtherType(Attribute attribute, JsonNode expected) {
        String type = attribute.type();
        if (type.isEmpty()) {
            return expected.isNumber() && !FilterLanguage.isNumber(attribute.text())
                    ? " (which a filter does not read as a number)"
                    : "";
        }
        boolean differs =
                isOfNumberType(attribute) ? expected.isString() : expected.isNumber() && !type.equals(SNS_ARRAY);
        return differs
                ? " (of type " + FailureTexts.excerpt(type) + ", not " + (expected.isNumber() ? "Number" : "String")
                        + ")"
                : "";
    }

    /** Whether the attribute's text has the expected value, whatever its type. */
    private static boolean hasValue(String attribute, JsonNode expected) {
        if (expected.isNumber()) {
            return Limits.number(attribute.strip())
                    .filter(number -> number.compareTo(expected.decimalValue()) == 0)
                    .isPresent();
        }
        return expected.isString()
                ? attribute.equals(expected.stringValue())
                : isEqual(MessageBodies.literal(attribute), expected);
    }

    private static Difference missingAttribute(Attributes attributes, byte[] body, String name, JsonNode expected) {
        return MessageBodies.valuesAt(body, List.of("MessageAttributes", name, "Value")).stream()
                .map(Content::value)
                .filter(JsonNode::isString)
                .findFirst()
                .map(value -> new Difference(
                        ATTRIBUTE + name
                                + " only inside an SNS envelope (its subscription does not use raw message delivery)",
                        hasValue(value.stringValue(), expected) ? Kind.FORM : Kind.NEAR_MISS))
                .orElseGet(() -> missing(
                        ATTRIBUTE + name,
                        similarName(name, attributes.user().stream().map(Attribute::name))
                                .map(similar -> ATTRIBUTE + similar)));
    }

    /** Looks for another spelling of the first step of the path that the body lacks. */
    private static Difference missingField(byte[] body, List<String> path) {
        String field = FIELD + String.join(".", path);
        List<Content<JsonNode>> parents = MessageBodies.valuesAt(body, List.of());
        if (parents.isEmpty()) {
            return new Difference("no " + field + " (the body is not a JSON object)");
        }
        String prefix = FIELD;
        int step = 0;
        for (; step < path.size() - 1; step++) {
            List<Content<JsonNode>> children = MessageBodies.valuesAt(body, path.subList(0, step + 1));
            if (children.isEmpty()) {
                break;
            }
            parents = children;
            prefix += path.get(step) + ".";
        }
        Stream<String> siblings = parents.stream().flatMap(parent -> parent.value().propertyNames().stream());
        return missing(field, similarName(path.get(step), siblings).map(prefix::concat));
    }

    private static Optional<String> similarName(String name, Stream<String> names) {
        return Spelling.nearest(name, names.filter(each -> !each.equals(name) && Spelling.isAlike(each, name)));
    }

    private static Difference missing(String name, Optional<String> similar) {
        return similar.map(other -> new Difference("no " + name + " (but it has " + other + ")", Kind.NEAR_MISS))
                .orElseGet(() -> new Difference("no " + name));
    }

    private boolean accepts(Content<?> content) {
        return isRaw ? content.wrappers().isEmpty() : !content.wrappers().contains(Wrapper.JSON_STRING);
    }

    private static String onlyInside(Content<?> content) {
        return " only " + MessageDescriber.inside(content.wrappers())
                + (content.wrappers().contains(Wrapper.JSON_STRING) ? " (it was serialized twice)" : "");
    }

    private static boolean isEqual(JsonNode actual, JsonNode expected) {
        return actual.equals(ContentMatcher::compareScalars, expected);
    }

    private static boolean isEqualIgnoringQuotes(JsonNode actual, JsonNode expected) {
        return actual.isString() == expected.isString()
                ? actual.equals(ContentMatcher::compareIgnoringQuotes, expected)
                : compareIgnoringQuotes(actual, expected) == 0;
    }

    /** Two strings stay texts, because "1.10" is not "1.1". */
    private static int compareIgnoringQuotes(JsonNode one, JsonNode other) {
        return one.isString() == other.isString()
                ? compareScalars(one, other)
                : compareScalars(unquoted(one), unquoted(other));
    }

    private static JsonNode unquoted(JsonNode value) {
        return value.isString() ? MessageBodies.literal(value.stringValue()) : value;
    }

    private static int compareScalars(JsonNode one, JsonNode other) {
        if (one.isNumber() && other.isNumber()) {
            return one.decimalValue().compareTo(other.decimalValue());
        }
        return one.equals(other) ? 0 : 1;
    }

    private static String type(JsonNode value) {
        String type = value.getNodeType().name().toLowerCase(Locale.ROOT);
        return value.isNull() ? type : (value.isContainer() ? "an " : "a ") + type;
    }
}
