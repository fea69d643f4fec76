package dev.polyqueue.api.aws.filter;

import static dev.polyqueue.api.NearMiss.quote;

import dev.polyqueue.api.NearMiss;
import dev.polyqueue.api.aws.filter.Clause.Key;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.commons.lang3.math.NumberUtils;
import org.jspecify.annotations.Nullable;

/**
 * A set of keys that must all match: one combination of a policy's {@code $or} branches. The key paths form a tree, so
 * that keys below an array are matched in the same item, and each part of a document is visited once.
 */
final class Alternative {

    private final List<Key> keys;
    private final Node root = new Node();

    Alternative(Collection<Key> keys) {
        this.keys = List.copyOf(keys);
        for (Key key : keys) {
            Node node = root;
            for (String step : key.steps()) {
                node = node.children.computeIfAbsent(step, name -> new Node());
            }
            node.conditions = key.conditions();
        }
    }

    boolean matches(Element document, FilterDeadline deadline) {
        return root.match(document, deadline) != Match.NONE;
    }

    /** Explains why a document does not match. */
    String explainMismatch(Element document, boolean isBody, FilterDeadline deadline) {
        for (Key key : keys) {
            deadline.check();
            Set<String> values = valuesAt(document, key.steps());
            if (key.conditions().match(values, deadline) == Match.NONE) {
                return "the %s %s is %s, but must match %s%s"
                        .formatted(
                                isBody ? "property" : "attribute",
                                quote(key.path()),
                                describe(values),
                                quote(key.conditions()),
                                values.isEmpty() ? otherNames(document, key, isBody) : nearMiss(values, key));
            }
        }
        return "no single item of an array matches all of "
                + keys.stream().map(key -> quote(key.path())).collect(Collectors.joining(", "));
    }

    /** Names what the message has instead of a missing key: all attributes, or the properties of a similar name. */
    private static String otherNames(Element document, Key key, boolean isBody) {
        Element parent = document;
        List<String> steps = key.steps();
        for (String step : isBody ? steps.subList(0, steps.size() - 1) : List.<String>of()) {
            parent = parent.member(step);
        }
        String wanted = steps.get(steps.size() - 1);
        return isBody ? NearMiss.ofName(wanted, parent.names()) : NearMiss.ofAttribute(wanted, parent.names());
    }

    /** Points out a wrong type, which only the quotes around the value would show, or a value in another case. */
    private static String nearMiss(Set<String> values, Key key) {
        if (key.conditions().needsNumber() && values.stream().allMatch(value -> value.startsWith("\""))) {
            return NearMiss.hint("it was sent as a String, and only a Number can match");
        }
        return key.conditions().needsString() && values.stream().allMatch(NumberUtils::isParsable)
                ? NearMiss.hint("it was sent as a Number, and only a String can match")
                : key.conditions().nearMiss(values);
    }

    private static Set<String> valuesAt(Element document, List<String> steps) {
        List<Element> elements = List.of(document);
        for (String step : steps) {
            List<Element> next = new ArrayList<>();
            for (Element element : elements) {
                next.add(element.member(step));
                element.items().forEach(item -> next.add(item.member(step)));
            }
            next.removeIf(element -> element == Element.ABSENT);
            elements = next;
        }
        Set<String> values = new LinkedHashSet<>();
        elements.forEach(element -> values.addAll(element.values()));
        return values;
    }

    private static String describe(Set<String> values) {
        if (values.isEmpty()) {
            return "missing";
        }
        return quote(values.size() == 1 ? values.iterator().next() : values);
    }

    private static final class Node {

        private final Map<String, Node> children = new LinkedHashMap<>();
        private @Nullable Conditions conditions;

        Match match(Element element, FilterDeadline deadline) {
            Match own = conditions == null ? Match.BY_ABSENCE : conditions.match(element.values(), deadline);
            return own == Match.NONE || children.isEmpty() ? own : own.and(matchChildren(element, deadline));
        }

        private Match matchChildren(Element element, FilterDeadline deadline) {
            Match result = matchMembers(element, deadline);
            for (Element item : element.items()) {
                if (result == Match.BY_VALUE) {
                    break;
                }
                deadline.check();
                Match ofItem = matchMembers(item, deadline);
                result = ofItem == Match.BY_VALUE ? ofItem : result.and(ofItem);
            }
            return result;
        }

        private Match matchMembers(Element object, FilterDeadline deadline) {
            Match result = Match.BY_ABSENCE;
            for (Map.Entry<String, Node> child : children.entrySet()) {
                result = result.and(child.getValue().match(object.member(child.getKey()), deadline));
                if (result == Match.NONE) {
                    break;
                }
            }
            return result;
        }
    }
}
