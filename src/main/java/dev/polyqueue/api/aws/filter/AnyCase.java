package dev.polyqueue.api.aws.filter;

import java.util.Locale;

/**
 * The operand of {@code equals-ignore-case}. As in Event Ruler, each of its characters stands for its lowercase or its
 * uppercase form, which may be longer. Unlike with {@link String#equalsIgnoreCase}, "ß" therefore matches "SS", and "i"
 * does not match "İ".
 */
record AnyCase(String pattern) {

    boolean matches(String text) {
        return matchedLength(text, false) == text.length();
    }

    boolean isPrefixOf(String text) {
        return matchedLength(text, false) >= 0;
    }

    boolean isSuffixOf(String text) {
        return matchedLength(text, true) >= 0;
    }

    /**
     * How much of the text's start or end the pattern matches; -1 if it does not. This needs no backtracking, because
     * neither form of a character starts or ends with the other.
     */
    private int matchedLength(String text, boolean fromEnd) {
        int matched = 0;
        for (int read = 0; read < pattern.length(); ) {
            String character = Character.toString(
                    fromEnd ? pattern.codePointBefore(pattern.length() - read) : pattern.codePointAt(read));
            String form = character.toLowerCase(Locale.ROOT);
            if (!continuesWith(text, matched, form, fromEnd)) {
                form = character.toUpperCase(Locale.ROOT);
                if (!continuesWith(text, matched, form, fromEnd)) {
                    return -1;
                }
            }
            read += character.length();
            matched += form.length();
        }
        return matched;
    }

    private static boolean continuesWith(String text, int matched, String form, boolean fromEnd) {
        return text.startsWith(form, fromEnd ? text.length() - matched - form.length() : matched);
    }
}
