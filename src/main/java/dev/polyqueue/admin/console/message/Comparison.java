package dev.polyqueue.admin.console.message;

import dev.polyqueue.admin.MessageBodies;
import dev.polyqueue.admin.MessageBodies.Field;
import dev.polyqueue.engine.message.Attributes.Attribute;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.search.NumberSpellings;
import dev.polyqueue.platform.condition.Condition;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.security.ConditionRedactor;
import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * Applies a typed condition to a JSON field, an attribute, the source or the message group. A message without that
 * value matches no operator, not even {@code !=}, so that a misspelled name deletes nothing.
 */
public final class Comparison {

    private static final Pattern INDEX = Pattern.compile("\\[([0-9]+)]");

    /** How JSONPath and jq begin a path. */
    private static final Pattern ROOT = Pattern.compile("^\\$?\\.");

    private static final Pattern WILDCARD_OR_GAP = Pattern.compile("[\\[\\]]|(?:^|\\.)\\*?(?:\\.|$)");

    private final Condition condition;
    private final @Nullable BigDecimal number;

    /** The name after its prefix. */
    private final String name;

    /** That name with dots only, such as {@code items.0.sku} for {@code $.items[0].sku}. */
    private final String path;

    /** @throws InvalidRequestException if no message could match */
    public Comparison(Condition condition) {
        this.condition = condition;
        this.number = NumberSpellings.parse(condition.value());
        this.name = condition.name().substring(condition.name().indexOf('.') + 1);
        this.path = ROOT.matcher(INDEX.matcher(name).replaceAll(".$1")).replaceFirst("");
        if (isOnBody() && WILDCARD_OR_GAP.matcher(path).find()) {
            throw condition.refusal("Its path must lead to one field, as body.items[0].sku does");
        }
        // A stored selection's conditions are read again for their state, with digests as values
        if (condition.operator().isOrdering() && number == null && !ConditionRedactor.isDigest(condition.value())) {
            throw condition.refusal(
                    "The operator " + condition.operator() + " needs a number, such as 1000, -2.5 or 1e3");
        }
    }

    Condition condition() {
        return condition;
    }

    public boolean isOnBody() {
        return condition.name().startsWith(Condition.FIELD);
    }

    /** The name of the attribute that it is about. */
    public String attribute() {
        return name;
    }

    boolean test(Message message) {
        if (isOnBody()) {
            return testBody(message.body());
        }
        if (!condition.isOnContent()) {
            return testText(name.equals("source") ? message.deadLetterSource() : MessageView.messageGroup(message));
        }
        Attribute attribute = message.attributes().find(name);
        return attribute != null
                && test(List.of(new Field(
                        attribute.textOrBase64(), !StringUtils.startsWithIgnoreCase(attribute.type(), "Number"))));
    }

    /** A member's name can also be {@code $} or {@code items[0]}, so the name as it was typed comes first. */
    public boolean testBody(byte[] body) {
        List<Field> values = MessageBodies.typedFields(body, name);
        return test(values.isEmpty() && !path.equals(name) ? MessageBodies.typedFields(body, path) : values);
    }

    /** @param text null if the message has none */
    public boolean testText(@Nullable String text) {
        return text != null && test(List.of(new Field(text, true)));
    }

    /** @param values one for each layer of the body that has the field */
    private boolean test(List<Field> values) {
        return switch (condition.operator()) {
            case EQUAL -> values.stream().anyMatch(this::isEqual);
            case NOT_EQUAL ->
                values.stream().anyMatch(this::isComparable) && values.stream().noneMatch(this::isEqual);
            case LESS, AT_MOST, GREATER, AT_LEAST -> values.stream().anyMatch(this::isInOrder);
        };
    }

    /** A string is compared as text, because "007" and "7" can be different IDs. */
    private boolean isEqual(Field field) {
        if (field.text().equals(condition.value())) {
            return true;
        }
        BigDecimal actual = number == null || field.isString() ? null : NumberSpellings.parse(field.text());
        return actual != null && actual.compareTo(number) == 0;
    }

    /** A null says no more than a missing field, and a path that stops at an array or object is probably a slip. */
    private boolean isComparable(Field field) {
        char first = field.isString() ? '"' : field.text().charAt(0);
        return first == '[' || first == '{' ? condition.value().indexOf(first) == 0 : first != 'n';
    }

    /** Takes numbers in strings too, which is how amounts of money are often sent. */
    private boolean isInOrder(Field field) {
        BigDecimal actual = NumberSpellings.parse(field.text());
        return actual != null && number != null && condition.operator().accepts(actual.compareTo(number));
    }
}
