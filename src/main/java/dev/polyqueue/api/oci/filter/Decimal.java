package dev.polyqueue.api.oci.filter;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * A decimal number of any length, stored as its digits. Parsing and comparing take linear time, while
 * {@code BigDecimal} parses in quadratic time and a sender may put 256 KiB of digits into one value.
 *
 * @param negative whether the number is below zero
 * @param whole digits before the point, without leading zeros
 * @param fraction digits after the point, without trailing zeros
 */
record Decimal(boolean negative, String whole, String fraction) implements Comparable<Decimal> {

    private static final Pattern FORM = Pattern.compile("(-?)([0-9]++)(?:\\.([0-9]++))?");

    /** Parses a number; null if the text does not have the form of one (contract section 4.3). */
    static @Nullable Decimal of(String text) {
        Matcher matcher = FORM.matcher(text);
        if (!matcher.matches()) {
            return null;
        }
        String whole = StringUtils.trimLeadingCharacter(matcher.group(2), '0');
        String fraction = matcher.group(3) == null ? "" : StringUtils.trimTrailingCharacter(matcher.group(3), '0');
        boolean zero = whole.isEmpty() && fraction.isEmpty();
        return new Decimal(!zero && !matcher.group(1).isEmpty(), whole, fraction);
    }

    @Override
    public int compareTo(Decimal other) {
        if (negative != other.negative) {
            return negative ? -1 : 1;
        }
        return negative ? other.compareSize(this) : compareSize(other);
    }

    private int compareSize(Decimal other) {
        if (whole.length() != other.whole.length()) {
            return Integer.compare(whole.length(), other.whole.length());
        }
        int wholes = whole.compareTo(other.whole);
        return wholes != 0 ? wholes : fraction.compareTo(other.fraction);
    }
}
