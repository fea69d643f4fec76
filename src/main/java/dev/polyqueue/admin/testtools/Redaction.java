package dev.polyqueue.admin.testtools;

import dev.polyqueue.api.dispatch.ApiError;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;

/** Makes what clients have sent fit for the journal: short, on one line, and without secrets. */
public final class Redaction {

    /** The longest name that any API allows. */
    public static final int MAX_NAME_LENGTH = 256;

    private static final int MAX_MESSAGE_LENGTH = 300;

    /** The errors whose texts go on to quote headers with signatures, or the part of a body that cannot be parsed. */
    private static final Set<String> QUOTING =
            Set.of("IncompleteSignature", "NotAuthenticated", "CannotParseRequest", "MalformedInput", "MalformedXML");

    private static final Pattern QUOTATION = Pattern.compile("[:\"<]|(?<![a-z])'");

    /** Receipt handles in quotation marks, whatever is as long as a receipt handle or a signature, and URLs. */
    private static final Pattern SECRET = Pattern.compile("\".*\"(?= is not)|\".*|[\\w+/=%-]{32,}|(?<=://)\\S+");

    /** The end of a queue URL, which is taken for the name, may be a query with a signature. */
    private static final Pattern QUERY = Pattern.compile("\\?[\\w.-]+=.*");

    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

    private Redaction() {}

    /** @throws InvalidRequestException if a field of a request is longer than any name */
    public static void checkName(String field, @Nullable String name) {
        if (name != null && name.length() > MAX_NAME_LENGTH) {
            throw new InvalidRequestException(field + " must not have more than " + MAX_NAME_LENGTH + " characters");
        }
    }

    public static @Nullable String name(@Nullable String name) {
        return name == null
                ? null
                : QUERY.matcher(printable(name, MAX_NAME_LENGTH)).replaceFirst("?...");
    }

    /** Further lines are left out, because they quote the request as it was signed. */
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
