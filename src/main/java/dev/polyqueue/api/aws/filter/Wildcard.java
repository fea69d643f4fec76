package dev.polyqueue.api.aws.filter;

import java.util.ArrayList;
import java.util.List;

/**
 * A pattern in which {@code *} stands for any run of characters.
 *
 * @param parts the texts before, between and after the wildcards
 */
record Wildcard(List<String> parts) {

    /** @param pattern a pattern that Event Ruler has validated; a backslash escapes an asterisk or another backslash */
    static Wildcard parse(String pattern) {
        List<String> parts = new ArrayList<>();
        StringBuilder part = new StringBuilder();
        for (int i = 0; i < pattern.length(); i++) {
            char c = pattern.charAt(i);
            if (c == '*') {
                parts.add(part.toString());
                part.setLength(0);
            } else {
                part.append(c == '\\' && i + 1 < pattern.length() ? pattern.charAt(++i) : c);
            }
        }
        parts.add(part.toString());
        return new Wildcard(List.copyOf(parts));
    }

    int wildcards() {
        return parts.size() - 1;
    }

    boolean matches(String text) {
        String first = parts.getFirst();
        String last = parts.get(wildcards());
        if (wildcards() == 0 || !text.startsWith(first)) {
            return text.equals(first);
        }
        int position = first.length();
        for (String part : parts.subList(1, wildcards())) {
            int found = indexOf(text, part, position);
            if (found < 0) {
                return false;
            }
            position = found + part.length();
        }
        return position <= text.length() - last.length() && text.endsWith(last);
    }

    /**
     * A Knuth-Morris-Pratt search, because {@link String#indexOf} can take time proportional to the product of both
     * lengths.
     */
    private static int indexOf(String text, String part, int from) {
        if (part.length() > text.length() - from) {
            return -1;
        }
        int[] borders = new int[part.length()];
        for (int i = 1; i < part.length(); i++) {
            borders[i] = extend(part, borders, borders[i - 1], part.charAt(i));
        }
        int end = from;
        for (int matched = 0; matched < part.length(); end++) {
            if (end == text.length()) {
                return -1;
            }
            matched = extend(part, borders, matched, text.charAt(end));
        }
        return end - part.length();
    }

    /** The length of the part's matched prefix after the next character of the text. */
    private static int extend(String part, int[] borders, int matched, char next) {
        int length = matched;
        while (length > 0 && part.charAt(length) != next) {
            length = borders[length - 1];
        }
        return part.charAt(length) == next ? length + 1 : 0;
    }
}
