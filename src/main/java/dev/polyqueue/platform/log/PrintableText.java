package dev.polyqueue.platform.log;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Keeps text from forging lines or controlling a terminal. Commands use it too, so it loads no logging library. */
public final class PrintableText {

    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    private PrintableText() {}

    /** Writes unprintable characters as Java's escape sequences, which are JSON's too. */
    public static String escape(String text) {
        return UNPRINTABLE
                .matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group().chars().mapToObj(PrintableText::sequence).collect(Collectors.joining())));
    }

    private static String sequence(int character) {
        int named = "\n\r\t".indexOf(character);
        return named >= 0 ? "\\" + "nrt".charAt(named) : "\\u%04x".formatted(character);
    }
}
