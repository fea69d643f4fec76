package dev.polyqueue.api.aws.sqs.message;

import dev.polyqueue.api.aws.Limits;
import dev.polyqueue.api.aws.protocol.QueryMap;
import dev.polyqueue.api.aws.sqs.SqsError;
import dev.polyqueue.engine.message.Attributes.Attribute;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * A message attribute as it was sent, and the rules for it (contract section 4.2).
 *
 * @param lists whether it has list values, which the service reserves but does not support
 */
record MessageAttribute(
        String name, @Nullable String type, @Nullable Utf8Text text, byte @Nullable [] binary, boolean lists) {

    /** The only system attribute that a sender can set. */
    static final String TRACE_HEADER = "AWSTraceHeader";

    private static final String USER = "user";
    private static final String SYSTEM = "system";
    private static final String BINARY = "Binary";
    private static final String NUMBER = "Number";
    private static final String STRING = "String";
    private static final int MAX_TYPE_BYTES = 256;

    private static final int MAX_DIGITS = 38;
    private static final BigDecimal MIN_MAGNITUDE = new BigDecimal("1E-128");
    private static final BigDecimal MAX_MAGNITUDE = new BigDecimal("1E126");

    /** A number without an exponent: its sign, its whole part without leading zeros, and its fraction. */
    private static final Pattern PLAIN_NUMBER = Pattern.compile("([+-]?)(?:0(?=[0-9]))*+([0-9]*)(?:\\.([0-9]*?)0*)?");

    /**
     * Converts the attributes of a request. One whose name a form repeats is listed twice, so that validation fails
     * only its own message.
     */
    static List<MessageAttribute> of(Map<String, MessageAttributeValue> values) {
        if (values.isEmpty()) {
            return List.of();
        }
        List<MessageAttribute> attributes = new ArrayList<>(values.size());
        values.forEach((name, value) -> {
            MessageAttribute attribute = new MessageAttribute(
                    name,
                    value.dataType(),
                    value.stringValue() == null ? null : Utf8Text.of(value.stringValue()),
                    value.binaryValue(),
                    !value.stringListValues().isEmpty()
                            || !value.binaryListValues().isEmpty());
            attributes.add(attribute);
            if (QueryMap.repeats(values, name)) {
                attributes.add(attribute);
            }
        });
        return attributes;
    }

    /**
     * The bytes that the attribute adds to the message size (contract section 4.1). Only the value that matches its
     * type counts.
     */
    int size() {
        int size = Limits.utf8Length(name) + (type == null ? 0 : Limits.utf8Length(type));
        if (type != null && type.startsWith(BINARY)) {
            return binary == null ? size : size + binary.length;
        }
        return text == null ? size : size + text.length();
    }

    /** Checks the attributes that the sender attached for receivers, and converts them for the engine. */
    static List<Attribute> checkUser(List<MessageAttribute> sent) {
        if (sent.isEmpty()) {
            return List.of();
        }
        List<Attribute> attributes = new ArrayList<>(sent.size());
        Set<String> names = new HashSet<>();
        for (MessageAttribute attribute : sent) {
            checkName(attribute.name, USER);
            if (!names.add(attribute.name)) {
                throw SqsError.ATTRIBUTE_NAME_REPEATED.exception(USER, attribute.name);
            }
            attributes.add(attribute.check(USER));
        }
        return attributes;
    }

    /** Removes leading zeros and a fraction's trailing zeros from a checked Number, unless it has an exponent. */
    static Attribute trimZeros(Attribute checked) {
        if (!checked.type().startsWith(NUMBER)) {
            return checked;
        }
        Matcher number = PLAIN_NUMBER.matcher(checked.text());
        if (!number.matches()) {
            return checked;
        }
        String fraction = StringUtils.hasLength(number.group(3)) ? "." + number.group(3) : "";
        String digits = number.group(2) + fraction;
        return Attribute.text(checked.name(), checked.type(), number.group(1) + (digits.isEmpty() ? "0" : digits));
    }

    /** Checks the system attributes. Returns the trace header if the sender set it, else null. */
    static @Nullable Attribute checkSystem(List<MessageAttribute> sent) {
        Attribute trace = null;
        for (MessageAttribute attribute : sent) {
            if (!attribute.name.equals(TRACE_HEADER)) {
                throw SqsError.SYSTEM_ATTRIBUTE_NAME.exception(attribute.name);
            }
            if (trace != null) {
                throw SqsError.ATTRIBUTE_NAME_REPEATED.exception(SYSTEM, attribute.name);
            }
            trace = attribute.check(SYSTEM);
            if (!trace.type().equals(STRING)) {
                throw SqsError.ATTRIBUTE_TYPE.exception(SYSTEM, attribute.name, STRING);
            }
        }
        return trace;
    }

    private static void checkName(String name, String kind) {
        if (name.isEmpty()) {
            throw SqsError.ATTRIBUTE_NAME_EMPTY.exception(kind);
        }
        if (Limits.utf8Length(name) > Limits.MAX_ATTRIBUTE_NAME_BYTES) {
            throw SqsError.ATTRIBUTE_NAME.exception(kind, "be shorter than 256 bytes");
        }
        String lower = name.toLowerCase(Locale.ROOT);
        if (lower.startsWith("aws.") || lower.startsWith("amazon.")) {
            throw SqsError.ATTRIBUTE_NAME_RESERVED.exception();
        }
        if (name.startsWith(".")) {
            throw SqsError.ATTRIBUTE_NAME.exception(kind, "not begin with character '.'");
        }
        if (name.endsWith(".")) {
            throw SqsError.ATTRIBUTE_NAME.exception(kind, "not end with character '.'");
        }
        if (name.contains("..")) {
            throw SqsError.ATTRIBUTE_NAME.exception(kind, "not have successive '.' characters");
        }
        // SQS also accepts non-ASCII letters, although that is undocumented
        if (!name.codePoints().allMatch(c -> Character.isLetterOrDigit(c) || c == '_' || c == '-' || c == '.')) {
            throw SqsError.ATTRIBUTE_NAME_CHARACTERS.exception(name);
        }
    }

    private Attribute check(String kind) {
        if (lists) {
            throw SqsError.ATTRIBUTE_LISTS.exception();
        }
        if (type == null || type.isEmpty()) {
            throw SqsError.ATTRIBUTE_TYPE_EMPTY.exception(kind, name);
        }
        if (Limits.utf8Length(type) > MAX_TYPE_BYTES) {
            throw SqsError.ATTRIBUTE_TYPE_TOO_LONG.exception(kind);
        }
        checkCharacters(Utf8Text.of(type), kind);
        int dot = type.indexOf('.'); // a custom label follows, as in Number.int
        return switch (dot < 0 ? type : type.substring(0, dot)) {
            case STRING -> new Attribute(name, type, checkText(kind, STRING), false);
            case NUMBER -> new Attribute(name, type, checkNumber(kind), false);
            case BINARY -> new Attribute(name, type, checkBinary(kind), true);
            default -> throw SqsError.ATTRIBUTE_TYPE.exception(kind, name, "Binary, Number, String");
        };
    }

    private byte[] checkText(String kind, String expected) {
        if (text == null) {
            throw binary == null
                    ? SqsError.ATTRIBUTE_WITHOUT_VALUE.exception(kind, name)
                    : SqsError.ATTRIBUTE_FIELD.exception(kind, name, expected, STRING);
        }
        if (text.length() == 0) {
            throw SqsError.ATTRIBUTE_TEXT_EMPTY.exception(kind, name, expected);
        }
        checkCharacters(text, kind);
        return text.bytes();
    }

    private void checkCharacters(Utf8Text part, String kind) {
        if (!part.legal()) {
            throw SqsError.ATTRIBUTE_CHARACTERS.exception(kind, name, part.firstIllegal());
        }
    }

    private byte[] checkNumber(String kind) {
        byte[] digits = checkText(kind, NUMBER);
        if (!isNumber(digits)) {
            throw SqsError.ATTRIBUTE_NUMBER.exception(kind, name);
        }
        return digits;
    }

    private byte[] checkBinary(String kind) {
        if (binary == null) {
            throw text == null
                    ? SqsError.ATTRIBUTE_WITHOUT_VALUE.exception(kind, name)
                    : SqsError.ATTRIBUTE_FIELD.exception(kind, name, BINARY, BINARY);
        }
        if (binary.length == 0) {
            throw SqsError.ATTRIBUTE_BINARY_EMPTY.exception(name);
        }
        return binary;
    }

    private static boolean isNumber(byte[] utf8) {
        return Limits.number(new String(utf8, StandardCharsets.UTF_8))
                .map(BigDecimal::abs)
                .filter(magnitude -> magnitude.signum() == 0
                        || magnitude.compareTo(MIN_MAGNITUDE) >= 0
                                && magnitude.compareTo(MAX_MAGNITUDE) <= 0
                                && magnitude.stripTrailingZeros().precision() <= MAX_DIGITS)
                .isPresent();
    }
}
