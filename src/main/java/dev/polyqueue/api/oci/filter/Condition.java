package dev.polyqueue.api.oci.filter;

import dev.polyqueue.api.NearMiss;
import dev.polyqueue.engine.message.AttributeFilter;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Attributes.Attribute;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A condition on the attributes of a message (contract section 4.4). It is either true or false, never "unknown": if
 * the attribute is missing, every comparison is false, even {@code !=}.
 */
sealed interface Condition extends AttributeFilter {

    /** A condition that combines others. */
    sealed interface Junction extends Condition {

        List<Condition> parts();
    }

    /** A condition on one attribute. */
    sealed interface OnAttribute extends Condition {

        String key();

        /** The {@link NearMiss} hint for a value that does not meet the condition; empty if there is none. */
        default String nearMiss(String value) {
            return "";
        }
    }

    /** True if at least one part is true. */
    record Or(List<Condition> parts) implements Junction {

        @Override
        public boolean selects(Attributes attributes) {
            for (Condition part : parts) {
                if (part.selects(attributes)) {
                    return true;
                }
            }
            return false;
        }
    }

    /** True if all parts are true. */
    record And(List<Condition> parts) implements Junction {

        @Override
        public boolean selects(Attributes attributes) {
            for (Condition part : parts) {
                if (!part.selects(attributes)) {
                    return false;
                }
            }
            return true;
        }
    }

    /** True if the part is false. */
    record Not(Condition part) implements Condition {

        @Override
        public boolean selects(Attributes attributes) {
            return !part.selects(attributes);
        }
    }

    /** True if the attribute is present, even if empty. */
    record Present(String key) implements OnAttribute {

        @Override
        public boolean selects(Attributes attributes) {
            return attributes.find(key) != null;
        }
    }

    /** True if the value begins with a text. */
    record Prefix(String key, String text) implements OnAttribute {

        @Override
        public boolean selects(Attributes attributes) {
            String value = value(attributes, key);
            return value != null && value.startsWith(text);
        }

        @Override
        public String nearMiss(String value) {
            return NearMiss.ofPrefix(value, text);
        }
    }

    /** True if the value ends with a text. */
    record Suffix(String key, String text) implements OnAttribute {

        @Override
        public boolean selects(Attributes attributes) {
            String value = value(attributes, key);
            return value != null && value.endsWith(text);
        }

        @Override
        public String nearMiss(String value) {
            return NearMiss.ofSuffix(value, text);
        }
    }

    /** True if the value equals a text or, if {@code equal} is false, differs from it. */
    record TextComparison(String key, boolean equal, String text) implements OnAttribute {

        @Override
        public boolean selects(Attributes attributes) {
            String value = value(attributes, key);
            return value != null && value.equals(text) == equal;
        }

        @Override
        public String nearMiss(String value) {
            return NearMiss.ofValue(value, text);
        }
    }

    /** Compares the value with a number. A value that is not a number satisfies only {@code !=}. */
    record NumberComparison(String key, Relation relation, Decimal number) implements OnAttribute {

        @Override
        public boolean selects(Attributes attributes) {
            String value = value(attributes, key);
            if (value == null) {
                return false;
            }
            Decimal decimal = Decimal.of(value);
            return decimal == null ? relation == Relation.NOT_EQUAL : relation.holds(decimal.compareTo(number));
        }

        @Override
        public String nearMiss(String value) {
            return Decimal.of(value) == null ? NearMiss.hint("only a plain number such as 1000 or -2.5 can match") : "";
        }
    }

    /** The relations between two numbers. */
    enum Relation {
        EQUAL,
        NOT_EQUAL,
        LESS,
        AT_MOST,
        GREATER,
        AT_LEAST;

        /** @param comparison result of comparing the left number with the right, as in {@link Comparable} */
        boolean holds(int comparison) {
            return switch (this) {
                case EQUAL -> comparison == 0;
                case NOT_EQUAL -> comparison != 0;
                case LESS -> comparison < 0;
                case AT_MOST -> comparison <= 0;
                case GREATER -> comparison > 0;
                case AT_LEAST -> comparison >= 0;
            };
        }
    }

    private static @Nullable String value(Attributes attributes, String key) {
        Attribute attribute = attributes.find(key);
        return attribute == null ? null : attribute.text();
    }
}
