package dev.polyqueue.api.aws.sqs;

import dev.polyqueue.engine.message.Attributes.Attribute;
import dev.polyqueue.api.aws.sqs.MessageDraft.Utf8Text;
import dev.polyqueue.api.aws.sqs.protocol.Member;
import dev.polyqueue.api.aws.sqs.protocol.Parameters;
import dev.polyqueue.api.aws.sqs.protocol.SqsError;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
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
    private static final int MAX_ATTRIBUTES = 10;
    private static final int MAX_NAME_BYTES = 256;
    private static final int MAX_TYPE_BYTES = 255;

    private static final int MAX_DIGITS = 38;
    private static final int MIN_EXPONENT = -128;
    private static final int MAX_EXPONENT = 126;

    /** Far more than any valid number needs. Limits the parsing time, which grows with the square of the length. */
    private static final int MAX_NUMBER_CHARS = 512;

    /** Reads a map of attributes. */
    static List<MessageAttribute> read(Parameters in, Member member) {
        Map<String, Parameters> values = in.structures(member);
        if (values.isEmpty()) {
            return List.of();
        }
        List<MessageAttribute> attributes = new ArrayList<>(values.size());
        values.forEach((name, value) -> attributes.add(read(name, value)));
        return attributes;
    }

    private static MessageAttribute read(String name, Parameters value) {
        String text = value.text(Member.STRING_VALUE);
        return new MessageAttribute(
                name,
                value.text(Member.DATA_TYPE),
                text == null ? null : Utf8Text.of(text),
                value.binary(Member.BINARY_VALUE),
                !value.texts(Member.STRING_LIST_VALUES).isEmpty()
                        || !value.texts(Member.BINARY_LIST_VALUES).isEmpty());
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
        if (sent.size() > MAX_ATTRIBUTES) {
            throw SqsError.TOO_MANY_ATTRIBUTES.exception(sent.size());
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

    /** Computes the digests with which clients verify messages (contract section 4.3). */
    static final class Digests {

        private static final HexFormat HEX = HexFormat.of();
        private static final byte TEXT = 1;
        private static final byte BINARY = 2;

        private static final ThreadLocal<MessageDigest> MD5 = ThreadLocal.withInitial(() -> digest("MD5"));

        private Digests() {}

        /** Lower-case hexadecimal MD5. */
        static String md5(byte[] bytes) {
            return HEX.formatHex(MD5.get().digest(bytes));
        }

        /** Lower-case hexadecimal SHA-256: the deduplication id of a body. */
        static String sha256(byte[] bytes) {
            return HEX.formatHex(digest("SHA-256").digest(bytes));
        }

        /** MD5 of the attributes, sorted by the UTF-8 bytes of their names. */
        static String ofAttributes(List<Attribute> attributes) {
            byte[][] names = new byte[attributes.size()][];
            Integer[] order = new Integer[names.length];
            for (int i = 0; i < names.length; i++) {
                names[i] = utf8(attributes.get(i).name());
                order[i] = i;
            }
            Arrays.sort(order, (a, b) -> Arrays.compareUnsigned(names[a], names[b]));
            MessageDigest md5 = MD5.get();
            for (int i : order) {
                Attribute attribute = attributes.get(i);
                update(md5, names[i]);
                update(md5, utf8(attribute.type()));
                md5.update(attribute.binary() ? BINARY : TEXT);
                update(md5, attribute.value());
            }
            return HEX.formatHex(md5.digest());
        }

        private static void update(MessageDigest md5, byte[] bytes) {
            md5.update((byte) (bytes.length >>> 24));
            md5.update((byte) (bytes.length >>> 16));
            md5.update((byte) (bytes.length >>> 8));
            md5.update((byte) bytes.length);
            md5.update(bytes);
        }

        private static byte[] utf8(String text) {
            return text.getBytes(StandardCharsets.UTF_8);
        }

        private static MessageDigest digest(String algorithm) {
            try {
                return MessageDigest.getInstance(algorithm);
            } catch (NoSuchAlgorithmException impossible) {
                throw new IllegalStateException(impossible);
            }
        }
    }
}
