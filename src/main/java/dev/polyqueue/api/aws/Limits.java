package dev.polyqueue.api.aws;

import dev.polyqueue.api.aws.error.AwsError;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The limits that SQS and SNS share. */
public final class Limits {

    public static final int MAX_ATTRIBUTE_NAME_BYTES = 256;
    public static final int MAX_BATCH_ENTRIES = 10;

    /**
     * The maximum length of an ARN or key ID that is stored without being looked up. KMS and IAM have the same limit.
     */
    public static final int MAX_ARN_CHARS = 2_048;

    /**
     * The maximum length of a DNS label, since a region is part of a host name. It is stored with each queue and topic.
     */
    public static final int MAX_REGION_CHARS = 63;

    /** A message group ID, deduplication ID or receive attempt ID: 1 to 128 ASCII letters, digits and punctuation. */
    public static final String ID = "[!-~]{1,128}";

    /**
     * AWS documents no limit, and a trace header does not count towards the message size. Real ones have about 100
     * bytes.
     */
    private static final int MAX_TRACE_HEADER_BYTES = 16 * 1024;

    /** Far more than any valid number needs. Limits the parsing time, which grows with the square of the length. */
    private static final int MAX_NUMBER_CHARS = 512;

    private Limits() {}

    /**
     * Checks that a trace header is short enough to be stored with a message, and returns it.
     *
     * @throws dev.polyqueue.api.aws.error.AwsException if it has more than 16 KiB
     */
    public static String checkTraceHeader(String header) {
        if (utf8Length(header) > MAX_TRACE_HEADER_BYTES) {
            throw AwsError.TRACE_HEADER_TOO_LONG.exception(MAX_TRACE_HEADER_BYTES);
        }
        return header;
    }

    /** Parses the value of a message attribute of the type Number. Empty if it is too long or not a number. */
    public static Optional<BigDecimal> number(String text) {
        try {
            return text.length() <= MAX_NUMBER_CHARS ? Optional.of(new BigDecimal(text)) : Optional.empty();
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }

    /** The length of a text in UTF-8 bytes, which is how size limits count it. */
    public static int utf8Length(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
