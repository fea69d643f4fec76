package dev.polyqueue.api.aws.sns.publish;

import dev.polyqueue.api.aws.Limits;
import dev.polyqueue.api.aws.sns.SnsError;
import dev.polyqueue.engine.message.Attributes.Attribute;
import jakarta.validation.constraints.NotNull;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A message attribute as it was sent, and the rules for it (contract section 4.2). */
record MessageAttributeValue(
        @NotNull String dataType, @Nullable String stringValue, byte @Nullable [] binaryValue) {

    private static final Pattern FORBIDDEN_IN_NAME = Pattern.compile("[^A-Za-z0-9_.-]");
    private static final Pattern RESERVED = Pattern.compile("(?i)(AWS|Amazon)\\..*");
    private static final Pattern DELIVERY_OPTION =
            Pattern.compile("AWS\\.(SNS\\.SMS\\.(SenderID|SMSType|MaxPrice)|(MM\\.SMS|SNS\\.MOBILE)\\..+)");
    private static final Pattern TYPE = Pattern.compile("(?s)(String|Number|Binary)(\\..+)?");

    /** @throws AwsException if the attribute is not valid */
    Attribute check(String name) {
        checkName(name);
        if (!TYPE.matcher(dataType).matches()) {
            throw SnsError.ATTRIBUTE_TYPE.exception(name);
        }
        String text = Objects.requireNonNullElse(stringValue, "");
        byte[] bytes = binaryValue == null ? new byte[0] : binaryValue;
        if (text.isEmpty() && bytes.length == 0) {
            throw SnsError.ATTRIBUTE_EMPTY.exception(name, dataType);
        }
        boolean binary = dataType.startsWith("Binary");
        if (binary ? bytes.length == 0 : text.isEmpty()) {
            throw SnsError.ATTRIBUTE_FIELD.exception(name, dataType, binary ? "Binary" : "String");
        }
        if (dataType.startsWith("Number") && Limits.number(text).isEmpty()) {
            throw SnsError.ATTRIBUTE_NUMBER.exception(name);
        }
        return binary ? Attribute.bytes(name, dataType, bytes) : Attribute.text(name, dataType, text);
    }

    /** The bytes that the attribute adds to the message size, whether or not it is valid. */
    long size(String name) {
        return Limits.utf8Length(name)
                + Limits.utf8Length(dataType)
                + (stringValue == null ? 0 : Limits.utf8Length(stringValue))
                + (binaryValue == null ? 0 : binaryValue.length);
    }

    private static void checkName(String name) {
        if (name.isEmpty()) {
            throw SnsError.ATTRIBUTE_NAME_EMPTY.exception();
        }
        if (Limits.utf8Length(name) > Limits.MAX_ATTRIBUTE_NAME_BYTES) {
            throw SnsError.ATTRIBUTE_NAME_TOO_LONG.exception();
        }
        Matcher forbidden = FORBIDDEN_IN_NAME.matcher(name);
        if (forbidden.find()) {
            throw SnsError.ATTRIBUTE_NAME_CHARACTER.exception(name.codePointAt(forbidden.start()));
        }
        if (name.startsWith(".") || name.endsWith(".")) {
            throw SnsError.ATTRIBUTE_NAME_DOT.exception(name.startsWith(".") ? "starting" : "ending");
        }
        if (RESERVED.matcher(name).matches() && !DELIVERY_OPTION.matcher(name).matches()) {
            throw SnsError.ATTRIBUTE_NAME_RESERVED.exception();
        }
        if (name.contains("..")) {
            throw SnsError.ATTRIBUTE_NAME_DOTS.exception();
        }
    }
}
