package dev.polyqueue.api.aws;

import dev.polyqueue.api.aws.error.AwsException;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The rules for tags that SQS, SNS and Lambda share: section 2.20 of the SQS contract. */
public final class TagRules {

    /** The maximum number of tags on a resource. Each API has its own error for more. */
    public static final int MAX_TAGS = 50;

    private static final int MAX_KEY_CHARS = 128;
    private static final int MAX_VALUE_CHARS = 256;
    private static final String RESERVED = "aws:";

    /** The allowed characters. Combining marks are included, because many scripts need them in their letters. */
    private static final Pattern CHARACTERS = Pattern.compile("[\\p{L}\\p{M}\\p{N}\\p{Z}_.:/=+@-]*");

    private TagRules() {}

    /** A rule that a tag can break. */
    public enum Rule {
        LENGTH,
        PREFIX,
        CHARACTERS
    }

    /** @param message the explanation in SQS's words */
    public record Violation(Rule rule, String message) {}

    /**
     * Checks each tag's key and value.
     *
     * @param error creates the API's error for the first violation
     * @throws AwsException if a tag is invalid
     */
    public static void check(Map<String, String> tags, Function<Violation, AwsException> error) {
        tags.forEach((key, value) -> {
            checkText("keys", key, 1, MAX_KEY_CHARS, error);
            checkText("values", value, 0, MAX_VALUE_CHARS, error);
        });
    }

    private static void checkText(String part, String text, int min, int max, Function<Violation, AwsException> error) {
        int length = text.codePointCount(0, text.length());
        if (length < min || length > max) {
            throw error.apply(new Violation(
                    Rule.LENGTH, "Tag " + part + " must be between " + min + " and " + max + " characters in length."));
        }
        if (text.startsWith(RESERVED)) {
            throw error.apply(new Violation(
                    Rule.PREFIX,
                    "Tag " + part + " must not begin with 'aws:'. This prefix is reserved for internal use."));
        }
        if (!CHARACTERS.matcher(text).matches()) {
            throw error.apply(new Violation(
                    Rule.CHARACTERS,
                    "Tag " + part + " may only contain unicode letters, digits, whitespace, or one of these symbols:"
                            + " _ . : / = + - @"));
        }
    }
}
