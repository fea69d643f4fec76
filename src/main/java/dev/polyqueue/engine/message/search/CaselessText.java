package dev.polyqueue.engine.message.search;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A text for a case-insensitive search. PostgreSQL's own functions would depend on the database's locale.
 *
 * @param exact the longest part without cased letters, which PostgreSQL finds several times faster than the pattern
 * @param pattern a regular expression for the whole text; empty if the exact part is the whole text
 */
record CaselessText(String exact, String pattern) {

    /**
     * PostgreSQL takes minutes to compile a long pattern. Cutting it is safe: message group names are shorter, and
     * callers check bodies again.
     */
    private static final int MAX_CHARS = 256;

    /** Uses only the first {@link #MAX_CHARS} characters of the text. */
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
