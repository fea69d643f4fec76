package dev.polyqueue.api.aws.protocol;

import dev.polyqueue.api.aws.error.AwsError;
import dev.polyqueue.api.aws.error.AwsException;
import jakarta.validation.constraints.NotNull;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A form's parameters as a tree (SQS contract section 1.5). Names are words and numbers separated by dots, and each
 * node holds the parameters of a structure.
 */
final class ParameterTree {

    /** The maximum number of parts in a name, reached by the type of a message attribute in an SNS batch entry. */
    static final int MAX_NAME_PARTS = 8;

    /** The maximum number of nodes. One parameter can create several. */
    static final int MAX_NODES = 12_000;

    private static final int MAX_DIGITS = 9;
    private static final ParameterTree ABSENT = new ParameterTree();

    private @Nullable String value;
    private Map<String, ParameterTree> children = Map.of();

    /** The number of nodes below the root. Set only on the root. */
    private int nodes;

    void add(String name, String text) {
        ParameterTree node = this;
        int start = 0;
        for (int step = 0; start >= 0 && step < MAX_NAME_PARTS; step++) {
            int dot = name.indexOf('.', start);
            String part = dot < 0 ? name.substring(start) : name.substring(start, dot);
            if (node.children.isEmpty()) {
                node.children = new LinkedHashMap<>(4);
            }
            node = node.children.computeIfAbsent(part, _ -> newNode());
            start = dot < 0 ? -1 : dot + 1;
        }
        if (start < 0) {
            node.value = text;
        }
    }

    private ParameterTree newNode() {
        if (++nodes > MAX_NODES) {
            throw AwsError.NOT_A_FORM.exception();
        }
        return new ParameterTree();
    }

    /**
     * Binds the parameters to a record, ignoring unknown ones.
     *
     * @throws AwsException if a value has the wrong type, a map has two different values for one key, or a list lacks
     *     the wrapper that the style requires, even an unknown list (SNS contract section 1.2)
     */
    <T> T bind(Class<T> type, QueryStyle style) {
        if (style == QueryStyle.WRAPPED && children.values().stream().anyMatch(ParameterTree::isList)) {
            throw AwsError.UNWRAPPED_LIST.exception();
        }
        Structure structure = Structure.of(type);
        List<@Nullable Object> values = new ArrayList<>(structure.members().size());
        for (Member member : structure.members()) {
            values.add(
                    switch (member.kind()) {
                        case SINGLE -> single(member, style);
                        case LIST -> list(member, style);
                        case MAP -> map(member, style);
                    });
        }
        return type.cast(structure.create(values));
    }

    private @Nullable Object single(Member member, QueryStyle style) {
        ParameterTree child = children.get(member.queryName());
        return child == null ? null : child.as(member, style);
    }

    /**
     * Binds a list. An absent list is empty, except that a required wrapped list is null, so that validation can tell
     * it from one that was sent empty.
     */
    private @Nullable List<Object> list(Member member, QueryStyle style) {
        if (style == QueryStyle.WRAPPED
                && !children.containsKey(member.queryName())
                && member.accessor().isAnnotationPresent(NotNull.class)) {
            return null;
        }
        List<Object> items = new ArrayList<>();
        for (ParameterTree element : elements(member, style)) {
            Object item = element.as(member, style);
            if (item != null) {
                items.add(item);
            }
        }
        return items;
    }

    private Map<String, Object> map(Member member, QueryStyle style) {
        Map<String, Object> entries = new LinkedHashMap<>();
        Set<String> repeated = new HashSet<>();
        for (ParameterTree entry : elements(member, style)) {
            String key = entry.textOrEmpty(style.keyName(member));
            Object content =
                    entry.children.getOrDefault(style.valueName(member), ABSENT).as(member, style);
            Object earlier = entries.put(key, content == null ? "" : content);
            if (earlier == null || key.isEmpty()) { // services have an error of their own for a missing key
                continue;
            }
            if (member.valueType().isRecord()) {
                repeated.add(key);
            } else if (!earlier.equals(entries.get(key))) {
                throw AwsError.CONFLICTING_ENTRIES.exception(member.queryName(), key);
            }
        }
        return repeated.isEmpty() ? entries : new QueryMap(entries, repeated);
    }

    /** Converts this node to the member's value type; null if it is a scalar without a value. */
    private @Nullable Object as(Member member, QueryStyle style) {
        Class<?> type = member.valueType();
        if (type.isRecord()) {
            return bind(type, style);
        }
        if (value == null || type == String.class) {
            return value;
        }
        if (type == Boolean.class) {
            return bool(value);
        }
        return type == byte[].class ? Blobs.decode(value, member.name()) : integer(value);
    }

    private static Boolean bool(String text) {
        if (!text.equalsIgnoreCase("true") && !text.equalsIgnoreCase("false")) {
            throw AwsError.NOT_CONVERTIBLE.exception("STRING_VALUE", "a Boolean");
        }
        return Boolean.valueOf(text);
    }

    private static Integer integer(String text) {
        try {
            return Integer.valueOf(text);
        } catch (NumberFormatException _) {
            throw AwsError.NOT_CONVERTIBLE.exception("STRING_VALUE", "an Integer");
        }
    }

    private String textOrEmpty(String name) {
        String text = children.getOrDefault(name, ABSENT).value;
        return text == null ? "" : text;
    }

    /**
     * The elements of a list, in the order of their numbers, which may have gaps; an element without a number comes
     * first. Also accepts the list's JSON name, which version 1 of the Java SDK sends for the tags of TagQueue.
     */
    private List<ParameterTree> elements(Member member, QueryStyle style) {
        ParameterTree node = children.getOrDefault(member.queryName(), children.get(member.name()));
        if (node != null && style == QueryStyle.WRAPPED) {
            // Some clients wrap a map like a list (SNS contract section 1.2).
            node = node.children.getOrDefault(QueryStyle.itemName(member), node.children.get("member"));
        }
        if (node == null) {
            return List.of();
        }
        Map<Integer, ParameterTree> numbered = new TreeMap<>();
        node.children.forEach((name, child) -> {
            if (isNumber(name)) {
                numbered.put(Integer.valueOf(name), child);
            }
        });
        List<ParameterTree> elements = new ArrayList<>(numbered.values());
        if (node.value != null || node.children.containsKey(member.keyName())) {
            elements.addFirst(node);
        }
        return elements;
    }

    private boolean isList() {
        return children.keySet().stream().anyMatch(ParameterTree::isNumber);
    }

    private static boolean isNumber(String name) {
        return !name.isEmpty()
                && name.length() <= MAX_DIGITS
                && name.chars().allMatch(digit -> digit >= '0' && digit <= '9');
    }
}
