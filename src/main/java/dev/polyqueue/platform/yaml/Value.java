package dev.polyqueue.platform.yaml;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A value in a file, with its location. */
public sealed interface Value permits Value.Scalar, Value.Items, Value.Entries {

    Location location();

    /** A description for messages, such as {@code a list}. */
    String kind();

    /** The value in the types that JSON libraries write: maps, lists, strings, numbers, booleans and null. */
    @Nullable
    Object plain();

    /** Whether this is {@code ""}, which removes an attribute. */
    default boolean isEmptyText() {
        return this instanceof Scalar scalar
                && scalar.type() == Type.TEXT
                && scalar.text().isEmpty();
    }

    /** Follows keys through nested mappings; null if one of them is absent. */
    default @Nullable Value at(String... keys) {
        Value value = this;
        for (String key : keys) {
            value = value instanceof Entries mapping
                    ? mapping.entries().stream()
                            .filter(entry -> entry.key().equals(key))
                            .map(Entry::value)
                            .findFirst()
                            .orElse(null)
                    : null;
        }
        return value;
    }

    /** A mapping's values by key, in file order; empty for anything else. */
    static Map<String, Value> members(@Nullable Value value) {
        Map<String, Value> members = new LinkedHashMap<>();
        if (value instanceof Entries mapping) {
            mapping.entries().forEach(entry -> members.put(entry.key(), entry.value()));
        }
        return members;
    }

    /** A list's items, or else the value itself; empty if it is absent. */
    static List<Value> oneOrMore(@Nullable Value value) {
        return value instanceof Items list ? list.values() : value == null ? List.of() : List.of(value);
    }

    /** A scalar's text; empty for anything else. */
    static String text(@Nullable Value value) {
        return value instanceof Scalar scalar && !isNothing(scalar) ? scalar.text() : "";
    }

    /** Whether a value is absent, or is YAML's null. */
    static boolean isNothing(@Nullable Value value) {
        return value == null || value instanceof Scalar scalar && scalar.type() == Type.NOTHING;
    }

    /**
     * Builds a value for a converted file.
     *
     * @param plain a map, a list, a value that keeps its own location, or anything else as text
     */
    static Value of(Location location, Object plain) {
        return switch (plain) {
            case Map<?, ?> map -> {
                List<Entry> entries = new ArrayList<>();
                map.forEach((key, each) -> entries.add(new Entry(location, key.toString(), of(location, each))));
                yield new Entries(location, entries);
            }
            case List<?> list ->
                new Items(
                        location, list.stream().map(each -> of(location, each)).toList());
            case Value value -> value;
            default -> new Scalar(location, plain.toString(), Type.TEXT);
        };
    }

    /** The type of a scalar. */
    enum Type {
        TEXT,
        /** Text that another version of YAML may read differently, such as {@code yes}. */
        UNQUOTED_TEXT,
        INTEGER,
        DECIMAL,
        FLAG,
        NOTHING
    }

    /**
     * A scalar value.
     *
     * @param text the value without quotation marks
     * @param secret whether error messages must not quote it
     */
    record Scalar(Location location, String text, Type type, boolean secret) implements Value {

        /** Creates a scalar that error messages show in quotation marks. */
        public Scalar(Location location, String text, Type type) {
            this(location, text, type, false);
        }

        @Override
        public String kind() {
            if (type == Type.NOTHING) {
                return "nothing";
            }
            return secret ? "a single value" : "\"" + Problems.excerpt(text) + "\"";
        }

        @Override
        public @Nullable Object plain() {
            return switch (type) {
                case TEXT, UNQUOTED_TEXT -> text;
                case INTEGER -> integer();
                case DECIMAL -> decimal();
                case FLAG -> Boolean.valueOf(text);
                case NOTHING -> null;
            };
        }

        /**
         * Parses a YAML 1.2 integer: decimal, octal ({@code 0o}) or hexadecimal ({@code 0x}). Any other text tagged
         * {@code !!int} stays a string.
         */
        private Object integer() {
            try {
                BigInteger number = text.startsWith("0x")
                        ? new BigInteger(text.substring(2), 16)
                        : text.startsWith("0o") ? new BigInteger(text.substring(2), 8) : new BigInteger(text);
                return number.bitLength() < Long.SIZE ? (Object) number.longValue() : new BigDecimal(number);
            } catch (NumberFormatException _) {
                return text;
            }
        }

        /** Keeps infinity and NaN as text: YAML has them, JSON does not. */
        private Object decimal() {
            try {
                return new BigDecimal(text);
            } catch (NumberFormatException _) {
                return text;
            }
        }
    }

    /** A list. */
    record Items(Location location, List<Value> values) implements Value {

        public Items {
            values = List.copyOf(values);
        }

        @Override
        public String kind() {
            return "a list";
        }

        @Override
        public Object plain() {
            List<@Nullable Object> plain = new ArrayList<>();
            values.forEach(value -> plain.add(value.plain()));
            return plain;
        }
    }

    /** A mapping without duplicate keys, in file order. */
    record Entries(Location location, List<Entry> entries) implements Value {

        public Entries {
            entries = List.copyOf(entries);
        }

        @Override
        public String kind() {
            return "a mapping";
        }

        @Override
        public Object plain() {
            Map<String, @Nullable Object> plain = new LinkedHashMap<>();
            entries.forEach(entry -> plain.put(entry.key(), entry.value().plain()));
            return plain;
        }
    }

    /**
     * An entry of a mapping.
     *
     * @param location the location of the key
     */
    record Entry(Location location, String key, Value value) {}
}
