package dev.polyqueue.admin.testtools;

import dev.polyqueue.platform.dispatch.ApiError;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;

/** Sanitizes client input for the request journal: shortens it, puts it on one line and removes secrets. */
public final class Redaction {

    /** The longest name that any API allows. */
    public static final int MAX_NAME_LENGTH = 256;

    /** The message of a constraint on the length of a name. */
    public static final String NAME_TOO_LONG = "must not be longer than {max} characters";

    private static final int MAX_MESSAGE_LENGTH = 300;

    /** Error codes whose messages quote signed headers or an unparsable part of the request body. */
    private static final Set<String> QUOTING =
            Set.of("IncompleteSignature", "NotAuthenticated", "CannotParseRequest", "MalformedInput");

    private static final Pattern QUOTATION = Pattern.compile("[:\"<]|(?<![a-z])'");

    /** Matches quoted receipt handles, any token as long as a receipt handle or signature, and URLs. */
    private static final Pattern SECRET = Pattern.compile("\".*\"(?= is not)|\".*|[\\w+/=%-]{32,}|(?<=://)\\S+");

    /** Matches a query string. A queue name is taken from the end of the queue URL, which may include a signature. */
    private static final Pattern QUERY = Pattern.compile("\\?[\\w.-]+=.*");

    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

    private Redaction() {}

    public static @Nullable String name(@Nullable String name) {
        return name == null
                ? null
                : QUERY.matcher(printable(name, MAX_NAME_LENGTH)).replaceFirst("?...");
    }

    /**
     * Returns the sanitized first line of an error message. Later lines are dropped because they quote the signed
     * request.
     */
    public static String message(ApiError error) {
        String line = error.message().lines().findFirst().orElse("");
        Matcher quotation = QUOTATION.matcher(line);
        if (QUOTING.contains(error.code()) && quotation.find()) {
            line = line.substring(0, quotation.start()).strip() + " ...";
        }
        return printable(SECRET.matcher(printable(line, Integer.MAX_VALUE)).replaceAll("..."), MAX_MESSAGE_LENGTH);
    }

    private static String printable(String text, int maxLength) {
        return UNPRINTABLE.matcher(StringUtils.abbreviate(text, maxLength)).replaceAll("?");
    }
}
