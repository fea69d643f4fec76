package dev.polyqueue.platform.condition;

import dev.polyqueue.platform.http.InvalidRequestException;
import java.util.regex.Pattern;
import org.apache.commons.lang3.StringUtils;

/**
 * A condition on messages, such as {@code body.amount >= 1000}.
 *
 * @param value without the spaces and quotes around it
 */
public record Condition(String name, Operator operator, String value) {

    public static final String FIELD = "body.";
    public static final String ATTRIBUTE = "attribute.";

    private static final int MAX_QUOTED = 200;
    private static final Pattern PARAMETER = Pattern.compile("where(\\.[0-9]{1,4})?");

    /** Whether a request's parameter holds a condition: {@code where}, or {@code where.1} and so on. */
    public static boolean isParameter(String name) {
        return PARAMETER.matcher(name).matches();
    }

    /** @throws InvalidRequestException if the text is no condition, or probably means something else than it says */
    public static Condition parse(String typed) {
        return new ConditionParser(typed).parse();
    }

    /** Whether it is about a JSON field or an attribute. */
    public boolean isOnContent() {
        return name.startsWith(FIELD) || name.startsWith(ATTRIBUTE);
    }

    /** The error for a condition that was parsed, but cannot be applied. */
    public InvalidRequestException refusal(String reason) {
        return refusal(toString(), reason);
    }

    static InvalidRequestException refusal(String typed, String reason) {
        return new InvalidRequestException("Cannot understand the condition `"
                + StringUtils.abbreviate(typed, MAX_QUOTED) + "`. " + reason
                + ". A condition is a name, one of = != < <= > >=, and a value, as in `body.amount >= 1000`");
    }

    @Override
    public String toString() {
        return name + operator + value;
    }
}
