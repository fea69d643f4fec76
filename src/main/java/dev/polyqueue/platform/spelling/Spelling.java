package dev.polyqueue.platform.spelling;

import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.text.similarity.DamerauLevenshteinDistance;

/**
 * Compares names. Case, hyphens, underscores and spaces don't count, and a typo is a wrong, missing or extra character,
 * or two swapped ones.
 */
public final class Spelling {

    /** Comparing two names takes quadratic time. */
    private static final int MAX_LENGTH = 256;

    /** In a shorter name, any other character makes another word. */
    private static final int MIN_LENGTH = 4;

    private static final int MIN_LENGTH_FOR_TWO_TYPOS = 10;

    private Spelling() {}

    /** Whether a name is the known one, or is so close to it that it must be a misspelling. */
    public static boolean isAlike(String written, String known) {
        if (Math.max(written.length(), known.length()) > MAX_LENGTH) {
            return false;
        }
        String meant = letters(known);
        int typos = meant.length() < MIN_LENGTH ? 0 : meant.length() < MIN_LENGTH_FOR_TWO_TYPOS ? 1 : 2;
        return isWithin(typos, letters(written), meant);
    }

    /** The closest name that {@linkplain #isAlike is alike}. Use it if the written name may also be right. */
    public static Optional<String> correction(String written, Stream<String> known) {
        return nearest(written, known.filter(each -> isAlike(written, each)));
    }

    /**
     * The name to suggest for one that is certainly wrong. A poor guess does no harm then, so a third of it may differ,
     * or it may contain the written name, as {@code FifoQueue} contains {@code fifo}.
     */
    public static Optional<String> suggestion(String written, Stream<String> known) {
        if (written.length() > MAX_LENGTH) {
            return Optional.empty();
        }
        String given = letters(written);
        return nearest(written, known.filter(each -> {
            String meant = letters(each);
            return (given.length() >= MIN_LENGTH && meant.contains(given))
                    || isWithin(Math.max(2, meant.length() / 3), given, meant);
        }));
    }

    /** The closest name, however far it is. Of several, the one with the most similar case and separators wins. */
    public static Optional<String> nearest(String written, Stream<String> known) {
        String start = StringUtils.left(written, MAX_LENGTH);
        DamerauLevenshteinDistance typos = new DamerauLevenshteinDistance();
        return known.min(Comparator.comparing((String each) -> typos.apply(letters(start), letters(each)))
                .thenComparing(each -> typos.apply(start, each)));
    }

    /** A name without the differences that don't count. */
    public static String letters(String name) {
        return StringUtils.replaceChars(name, "_- ", "").toLowerCase(Locale.ROOT);
    }

    private static boolean isWithin(int typos, String one, String other) {
        return Math.abs(one.length() - other.length()) <= typos
                && new DamerauLevenshteinDistance(typos).apply(one, other) >= 0;
    }
}
