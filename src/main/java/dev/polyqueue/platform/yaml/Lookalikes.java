package dev.polyqueue.platform.yaml;

import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the characters that word processors and web pages put in place of spaces and quotation marks. They look like
 * YAML's syntax, but YAML reads them as part of the text.
 */
final class Lookalikes {

    /** Every space but the ordinary one, including those without a width. */
    private static final String SPACE = "[\\p{Zs}\\u200B\\u2060\\uFEFF&&[^ ]]";

    private static final String QUOTE = "[\\u2018-\\u201F]";

    private static final Pattern ANY_SPACE = Pattern.compile(SPACE);
    private static final Pattern ANY = Pattern.compile(SPACE + "|" + QUOTE);

    /** A space where YAML would have ignored an ordinary one, or quotation marks around the whole text. */
    private static final Pattern AS_SYNTAX =
            Pattern.compile("(?s)(?<=^|^-|:)%1$s|%1$s(?=#|$)|^%2$s(?=.*%2$s$)".formatted(SPACE, QUOTE));

    private Lookalikes() {}

    /** Describes the character in an unquoted key or value that was probably meant as syntax; null if there is none. */
    static @Nullable String asSyntaxIn(String unquoted) {
        return describe(AS_SYNTAX.matcher(unquoted));
    }

    /** Describes the first such character in a line, wherever it is; null if there is none. */
    static @Nullable String anywhereIn(String line) {
        return describe(ANY.matcher(line));
    }

    private static @Nullable String describe(Matcher matcher) {
        if (!matcher.find()) {
            return null;
        }
        int found = matcher.group().charAt(0);
        String kind = ANY_SPACE.matcher(matcher.group()).matches() ? "a special space" : "a curly quotation mark";
        return "%s (U+%04X %s)".formatted(kind, found, Objects.toString(Character.getName(found)));
    }

    /** Escapes the special spaces in a message, whose reader could not see them otherwise. */
    static String showSpaces(String message) {
        return ANY_SPACE
                .matcher(message)
                .replaceAll(found -> "\\\\u%04x".formatted((int) found.group().charAt(0)));
    }
}
