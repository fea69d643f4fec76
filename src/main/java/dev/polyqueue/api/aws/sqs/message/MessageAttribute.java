package dev.polyqueue.api.aws.sqs.message;

import dev.polyqueue.api.aws.sqs.SqsError;
import dev.polyqueue.engine.message.Attributes.Attribute;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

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
    private static final int MAX_NAME_BYTES = 256;
    private static final int MAX_TYPE_BYTES = 255;

    private static final int MAX_DIGITS = 38;
    private static final int MIN_EXPONENT = -128;
    private static final int MAX_EXPONENT = 126;

    /** Far more than any valid number needs. Limits the parsing time, which grows with the square of the length. */
    private static final int MAX_NUMBER_CHARS = 512;

    static List<MessageAttribute> of(Map<String, MessageAttributeValue> values) {
        if (values.isEmpty()) {
            return List.of();
        }
        List<MessageAttribute> attributes = new ArrayList<>(values.size());
        values.forEach((name, value) -> attributes.add(new MessageAttribute(
                name,
                value.dataType(),
                value.stringValue() == null ? null : Utf8Text.of(value.stringValue()),
                value.binaryValue(),
                !value.stringListValues().isEmpty() || !value.binaryListValues().isEmpty())));
        return attributes;
    }

    /** The bytes that the attribute adds to the size of its message (contract section 4.1). */
    int size() {
        int size = utf8Length(name) + (type == null ? 0 : utf8Length(type));
        if (binary != null) {
            return size + binary.length;
        }
        return text == null ? size : size + text.length();
    }

    /** Checks the attributes that the sender attached for receivers, and converts them for the engine. */
    static List<Attribute> checkUser(List<MessageAttribute> sent) {
        if (sent.isEmpty()) {
            return List.of();
        }
        List<Attribute> attributes = new ArrayList<>(sent.size());
        for (MessageAttribute attribute : sent) {
            checkName(attribute.name, USER);
            attributes.add(attribute.check(USER));
        }
        return attributes;
    }

    /** Checks the system attributes. Returns the trace header if the sender set it, else null. */
    static @Nullable Attribute checkSystem(List<MessageAttribute> sent) {
        Attribute trace = null;
        for (MessageAttribute attribute : sent) {
            if (!attribute.name.equals(TRACE_HEADER)) {
                throw SqsError.SYSTEM_ATTRIBUTE_NAME.exception(attribute.name);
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
        if (utf8Length(name) > MAX_NAME_BYTES) {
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
        // letters outside ASCII are accepted too, as the service does without documenting it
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
        if (utf8Length(type) > MAX_TYPE_BYTES) {
            throw SqsError.ATTRIBUTE_TYPE_TOO_LONG.exception(kind);
        }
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
        if (!text.legal()) {
            throw SqsError.ATTRIBUTE_CHARACTERS.exception();
        }
        return text.bytes();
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
        if (utf8.length > MAX_NUMBER_CHARS) {
            return false;
        }
        try {
            BigDecimal number = new BigDecimal(new String(utf8, StandardCharsets.UTF_8)).stripTrailingZeros();
            long exponent = (long) number.precision() - number.scale() - 1;
            return number.signum() == 0
                    || number.precision() <= MAX_DIGITS && exponent >= MIN_EXPONENT && exponent <= MAX_EXPONENT;
        } catch (NumberFormatException notANumber) {
            return false;
        }
    }

    private static int utf8Length(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
