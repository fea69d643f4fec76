package dev.polyqueue.api.aws.sns;

import dev.polyqueue.api.aws.SubscriptionSyntax;
import java.util.regex.Pattern;

/** Phone numbers as SNS reads them (contract sections 3.1, 4.1). */
public final class PhoneNumbers {

    private static final Pattern LAYOUT = Pattern.compile("[ ()]");

    private PhoneNumbers() {}

    /**
     * Whether the text is a phone number, if spaces and parentheses are ignored. Publish is not known to refuse them.
     */
    public static boolean isNumber(String text) {
        return !SubscriptionSyntax.isMalformed("sms", LAYOUT.matcher(text).replaceAll(""));
    }

    /** The digits of a phone number, by which two spellings are compared. Any other text is returned unchanged. */
    public static String normalize(String text) {
        return isNumber(text) ? text.replaceAll("\\D", "") : text;
    }
}
