package dev.polyqueue.api.aws.sns;

import java.util.regex.Pattern;

/** Phone numbers as SNS reads them (contract sections 3.1, 4.1). */
public final class PhoneNumbers {

    private static final Pattern FORMAT = Pattern.compile("\\+?[0-9]++(?:[-./][0-9]++)*+");

    private PhoneNumbers() {}

    public static boolean isWellFormed(String text) {
        return FORMAT.matcher(text).matches();
    }

    /** The digits of a phone number, by which two spellings are compared. Any other text is returned unchanged. */
    public static String normalize(String text) {
        return isWellFormed(text) ? text.replaceAll("\\D", "") : text;
    }
}
