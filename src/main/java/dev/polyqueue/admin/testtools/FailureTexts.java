package dev.polyqueue.admin.testtools;

import dev.polyqueue.platform.spelling.Spelling;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Builds the phrases that the failure messages of checks are made of. */
public final class FailureTexts {

    private static final int MAX_EXCERPT = 100;
    private static final int MAX_NAMES = 20;

    private FailureTexts() {}

    /** Formats a count, such as "1 event" or "2 events". */
    public static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    /** Formats a rounded duration, such as "300 ms", "1.5 s" or "15 min". */
    public static String duration(Duration duration) {
        long millis = duration.toMillis();
        if (millis < 1_000) {
            return millis + " ms";
        }
        if (millis < 120_000) {
            return BigDecimal.valueOf(Math.round(millis / 100.0), 1)
                            .stripTrailingZeros()
                            .toPlainString()
                    + " s";
        }
        return duration.toHours() < 2 ? Math.round(millis / 60e3) + " min" : Math.round(millis / 3600e3) + " h";
    }

    /**
     * Says how late a consumer was, without a final period.
     *
     * @param action such as "delete it"
     * @param taken milliseconds since the receive, like {@code allowed}
     * @param isChanged whether the consumer had changed the timeout
     */
    public static String late(String action, long taken, long allowed, boolean isChanged) {
        String after = duration(Duration.ofMillis(taken));
        String timeout = duration(Duration.ofMillis(allowed));
        boolean lookAlike = after.equals(timeout) && taken > allowed;
        return "the consumer tried to " + action + " after " + (lookAlike ? taken + " ms" : after) + ", but the "
                + (isChanged ? "changed visibility timeout ended after " : "visibility timeout is ")
                + (lookAlike ? allowed + " ms" : timeout);
    }

    /** Formats a wait, such as " within 10 s"; empty for a zero wait. */
    public static String within(Duration wait) {
        return wait.isZero() ? "" : " within " + duration(wait);
    }

    /** The beginning of a text, on one line. */
    public static String excerpt(String text) {
        int[] start = text.codePoints().limit(MAX_EXCERPT).toArray();
        String line = new String(start, 0, start.length);
        return line.replaceAll("[\\s\\p{Cc}\\p{Cf}]+", " ") + (line.length() < text.length() ? "..." : "");
    }

    /**
     * A sentence that suggests the closest known name, or lists all of them if none is close.
     *
     * @param known must not be empty
     */
    public static String suggestion(String name, Collection<String> known) {
        List<String> sorted = known.stream().distinct().sorted().toList();
        return didYouMean(name, sorted)
                .orElseGet(() ->
                        (sorted.size() == 1 ? "The only one is " : "The existing ones are ") + list(sorted) + ".");
    }

    /** A sentence that suggests the closest known name; empty if none is close. */
    static Optional<String> didYouMean(String name, Collection<String> known) {
        return Spelling.suggestion(name, known.stream()).map(meant -> "Did you mean " + meant + "?");
    }

    /** Explains that events or requests which a check needs were dropped from memory. */
    public static String dropped(String nouns) {
        return "Some " + nouns
                + " were dropped because the history is full. To keep more, raise POLYQUEUE_HISTORY_SIZE.";
    }

    /** Joins names as in "a, b and c". Shortens a long list. */
    public static String list(List<String> names) {
        if (names.size() <= 1) {
            return String.join("", names);
        }
        int first = Math.min(names.size() - 1, MAX_NAMES);
        return String.join(", ", names.subList(0, first)) + " and "
                + (first == names.size() - 1 ? names.get(first) : names.size() - first + " more");
    }

    /**
     * Formats accounts as "account 111122223333", or as "the default account" for the APIs' default accounts, the only
     * set of several.
     */
    public static String accounts(Set<String> accounts) {
        return accounts.size() == 1 ? "account " + accounts.iterator().next() : "the default account";
    }
}
