package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.testtools.Durations;
import dev.polyqueue.admin.testtools.FailureTexts;
import dev.polyqueue.engine.concurrent.Deadline;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How many events or requests a check expects.
 *
 * @param isExact whether a higher count also fails
 * @param deadline the end of the check's timeout, counted from its request
 * @param settle how long an exact check then waits for the account to become quiet, counted from its last progress
 * @param allowsPending whether an exact check may pass although the application has not finished its messages
 */
record ExpectedCount(int count, boolean isExact, Deadline deadline, Duration settle, boolean allowsPending) {

    /** The default of the {@code settle} parameter. */
    static final String SETTLE = "3s";

    /** The message of the constraint on the parameter {@code atLeast}. */
    static final String AT_LEAST_ONE = "must be at least 1, or the check cannot fail. To expect none, use exactly=0";

    /** The parameters that all checks have, besides their criteria. */
    static final Set<String> PARAMETERS =
            Set.of("account", "after", "atLeast", "exactly", "wait", "settle", "allowPending");

    /**
     * Reads the parameters of a request. Without a count, a request with a wait expects at least one match, and a
     * request without a wait just lists the matches.
     *
     * @throws InvalidRequestException if the parameters contradict each other
     */
    static ExpectedCount of(
            @Nullable Integer atLeast, @Nullable Integer exactly, String wait, String settle, boolean allowPending) {
        if (atLeast != null && exactly != null) {
            throw new InvalidRequestException("Specify either atLeast or exactly, not both");
        }
        if (allowPending && exactly == null) {
            throw new InvalidRequestException("allowPending has no effect without exactly");
        }
        Duration maxWait = Durations.wait(wait);
        int count = exactly != null ? exactly : atLeast != null ? atLeast : maxWait.isZero() ? 0 : 1;
        return new ExpectedCount(
                count, exactly != null, Deadline.after(maxWait), Durations.wait("settle", settle), allowPending);
    }

    /** How long to wait for the count. */
    Duration maxWait() {
        return deadline.length();
    }

    boolean isMetBy(int found) {
        return isExact ? found == count : found >= count;
    }

    /** The longest time to wait for an application that is starting. */
    Duration patience() {
        return maxWait().compareTo(settle) > 0 ? maxWait() : settle;
    }

    /** Whether it expects that nothing has happened. */
    boolean isNone() {
        return isExact && count == 0;
    }

    /**
     * What an exact check claims, such as "there are exactly 2 sent events in orders". The parameters are those of
     * {@link #notMet}.
     */
    String claim(String noun, String criteria) {
        return (count > 1 ? "there are " : "there is ")
                + (count == 0 ? "no " + noun : "exactly " + FailureTexts.count(count, noun))
                + criteria;
    }

    /**
     * The first sentence of a failure message, without its full stop: "Expected at least 2 sent events in orders within
     * 10 s, but found 1".
     *
     * @param noun in the singular, such as "sent event"
     * @param criteria such as " in orders"; may be empty
     */
    String notMet(String noun, String criteria, int found) {
        return "Expected "
                + (isNone() ? "no " + noun : (isExact ? "exactly " : "at least ") + FailureTexts.count(count, noun))
                + criteria + (found < count ? FailureTexts.within(maxWait()) : "") + ", but found "
                + (found == 0 ? "none" : found);
    }
}
