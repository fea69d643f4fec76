package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.testtools.FailureTexts;
import dev.polyqueue.admin.testtools.history.EventSource.InQueue;
import dev.polyqueue.admin.testtools.history.MessageCopy;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Why an exact check cannot pass although its count is right. Usually, the application may still change that count.
 *
 * @param reason continues "Cannot confirm that ..., because", and has whole lines
 */
record Objection(String code, String reason) {

    private static final String OPTION = "set allowPending (allow_pending in Python).";

    /** @param unread the messages that are waiting for a consumer */
    static Objection notPolled(
            Set<String> accounts, Duration waited, List<MessageCopy> unread, MessageDescriber describer) {
        return new Objection(
                "NotPolled",
                "no client polled for messages in " + FailureTexts.accounts(accounts) + FailureTexts.within(waited)
                        + ". Is the application running?" + describer.states(unread)
                        + "\nIf that is intended, as in a producer test, " + OPTION);
    }

    /**
     * @param known those of the unfinished messages that the history knows
     * @param duplicated the consumer groups in which a fault's duplicate is waiting
     */
    static Objection unfinished(
            long count,
            Duration settle,
            List<MessageCopy> known,
            List<InQueue> duplicated,
            MessageDescriber describer) {
        String states = describer.states(known) + describer.waitingDuplicates(duplicated);
        boolean isOnlyDuplicates = known.isEmpty() && !duplicated.isEmpty();
        boolean isAnyUnread = known.stream().anyMatch(copy -> copy.source() instanceof InQueue && copy.receives() == 0);
        return new Objection(
                "UnfinishedWork",
                FailureTexts.count(count, "message") + (count == 1 ? " is" : " are") + " still unfinished after "
                        + FailureTexts.duration(settle) + (states.isEmpty() ? "." : ":" + states)
                        + (isAnyUnread
                                ? "\nAn unreceived message counts as unfinished if its queue has a trigger"
                                        + " or has been polled, even by the test itself."
                                : "")
                        + "\nIf the application needs more time, raise settle."
                        + (isOnlyDuplicates
                                ? ""
                                : " To skip a delay or reach the next retry, advance the clock before the check.")
                        + " If the test is meant to leave work unfinished, "
                        + OPTION);
    }

    /** @param message a list item that says how a message differs from the criteria */
    static Objection nearMiss(String message) {
        return new Objection(
                "NearMiss",
                "a message only just misses the criteria:" + message
                        + "\nIf the difference is intended, set allowNearMiss (allow_near_miss in Python).");
    }

    /** @param functions a line about each function, unless the caller adds those to the failure */
    static Objection inactiveFunction(List<String> functions) {
        return new Objection(
                "InactiveFunction",
                "a function has not run. Attach its handler and enable its trigger. If the test is meant to leave it"
                        + " out, " + OPTION
                        + functions.stream().map("\n"::concat).collect(Collectors.joining()));
    }

    static Objection unsteady() {
        return new Objection(
                "UnfinishedWork",
                "the count was different a moment ago, so the application has not finished. It may have"
                        + " been too slow, or a trigger may have undone a receive.");
    }

    /** @param claim such as "there is no sent event in orders" */
    void refuse(Set<String> accounts, String claim) {
        throw CheckFailedException.conflict(code, "Cannot confirm that " + claim + ", because " + reason, accounts);
    }
}
