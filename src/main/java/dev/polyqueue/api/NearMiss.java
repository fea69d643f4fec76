package dev.polyqueue.api;

import dev.polyqueue.platform.spelling.Spelling;
import java.util.Collection;
import java.util.List;
import org.apache.commons.lang3.StringUtils;

/**
 * Points out that a message only just misses a filter, which is usually a mistake, in the same words for all APIs. Each
 * hint is a clause to append to the reason why the filter does not match, or is empty.
 */
public final class NearMiss {

    private static final String MARK = "; near miss: ";
    private static final int MAX_QUOTE = 120;

    private NearMiss() {}

    /** A hint in the caller's own words. */
    public static String hint(String difference) {
        return MARK + difference;
    }

    /** Whether a reason contains a hint. */
    public static boolean isIn(String reason) {
        return reason.contains(MARK);
    }

    /** Names those of the message's attributes or properties that are spelled like the missing one. */
    public static String ofName(String missing, Collection<String> names) {
        List<String> alike = names.stream()
                .filter(name -> !name.equals(missing) && Spelling.isAlike(name, missing))
                .toList();
        return alike.isEmpty() ? "" : hint(has(alike));
    }

    /** Like {@link #ofName}, but lists all other attributes if none is spelled like the missing one. */
    public static String ofAttribute(String missing, Collection<String> names) {
        String hint = ofName(missing, names);
        List<String> others =
                names.stream().filter(name -> !name.equals(missing)).toList();
        return !hint.isEmpty() || others.isEmpty() ? hint : "; " + has(others);
    }

    private static String has(List<String> names) {
        return "the message has " + quote(String.join(", ", names));
    }

    /** Allows no typos, because values such as eu-1 and eu-2 differ on purpose. */
    public static String ofValue(String value, String wanted) {
        if (value.equals(wanted) || !Spelling.letters(value.strip()).equals(Spelling.letters(wanted.strip()))) {
            return "";
        }
        return hint("it differs from \"" + quote(wanted) + "\" only in "
                + (value.equalsIgnoreCase(wanted) ? "case" : "spaces, hyphens, underscores or case"));
    }

    /** The hint for a value that lacks the prefix. */
    public static String ofPrefix(String value, String prefix) {
        return ofPart(StringUtils.left(value, prefix.length()), prefix, "its prefix");
    }

    /** The hint for a value that lacks the suffix. */
    public static String ofSuffix(String value, String suffix) {
        return ofPart(StringUtils.right(value, suffix.length()), suffix, "its suffix");
    }

    private static String ofPart(String part, String wanted, String subject) {
        return !part.equals(wanted) && part.equalsIgnoreCase(wanted)
                ? hint(subject + " differs from \"" + quote(wanted) + "\" only in case")
                : "";
    }

    /** Shortens a name, a value or a condition for a reason. */
    public static String quote(Object text) {
        return StringUtils.abbreviate(text.toString(), MAX_QUOTE);
    }
}
