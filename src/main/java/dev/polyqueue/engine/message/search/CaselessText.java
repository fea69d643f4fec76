package dev.polyqueue.engine.message.search;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A text to search for in any case. PostgreSQL's own functions would depend on the locale of the database.
 *
 * @param exact the longest part without letters that have two cases. PostgreSQL finds it several times faster than the pattern
 * @param pattern a regular expression for the whole text; empty if the exact part is all of it
 */
record CaselessText(String exact, String pattern) {

    /** PostgreSQL takes minutes to compile a long pattern. No message group has so long a name, and callers check bodies again. */
    private static final int MAX_CHARS = 256;

    /** Stands for the first {@link #MAX_CHARS} characters of a longer text. */
    static CaselessText of(String text) {
        StringBuilder pattern = new StringBuilder();
        StringBuilder part = new StringBuilder();
        String exact = "";
        for (int c : text.codePoints().limit(MAX_CHARS).toArray()) {
            Set<Integer> cases = cases(c);
            if (cases.size() > 1) {
                pattern.append(cases.stream().map(Character::toString).collect(Collectors.joining("", "[", "]")));
                part.setLength(0);
            } else {
                pattern.append(isSpecial(c) ? "\\" : "").appendCodePoint(c);
                part.appendCodePoint(c);
                exact = part.length() > exact.length() ? part.toString() : exact;
            }
        }
        return new CaselessText(exact, exact.equals(text) ? "" : pattern.toString());
    }

    private static Set<Integer> cases(int c) {
        return new TreeSet<>(List.of(c, Character.toLowerCase(c), Character.toUpperCase(c), Character.toTitleCase(c)));
    }

    /** Whether a character may mean something else in a regular expression. */
    private static boolean isSpecial(int c) {
        return c < 0x80 && !Character.isLetterOrDigit(c) && !Character.isWhitespace(c);
    }
}
