package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.testtools.FailureTexts;
import java.time.Duration;
import java.util.Set;

/**
 * Messages that the application has not finished, so that a check for none would pass whatever the application does
 * with them.
 *
 * @param reason continues "Cannot confirm that ..., because", and has whole lines
 */
record UnfinishedWork(String code, String reason) {

    private static final String OPTION = "set allowPending (allow_pending in Python).";

    /** @param states the lines of {@link MessageTexts#states} */
    static UnfinishedWork notPolled(Set<String> accounts, Duration waited, String states) {
        return new UnfinishedWork(
                "NotPolled",
                "a message was sent and nobody has asked for any message in " + FailureTexts.accounts(accounts)
                        + FailureTexts.within(waited) + ". Is the application running?" + states
                        + "\nIf that is intended, as in a test of a producer, " + OPTION);
    }

    /** @param states the lines of {@link MessageTexts#states} */
    static UnfinishedWork inFlight(long count, Duration settle, String states) {
        return new UnfinishedWork(
                "StillInFlight",
                FailureTexts.count(count, "message") + (count == 1 ? " is" : " are") + " still in flight after "
                        + FailureTexts.duration(settle) + (states.isEmpty() ? "." : ":" + states)
                        + "\nIf the application needs more time, raise settle. If that is intended, " + OPTION);
    }

    /** @param finding the check's claim, such as "there is no sent event in orders" */
    void refuse(Set<String> accounts, String finding) {
        throw CheckFailedException.conflict(code, "Cannot confirm that " + finding + ", because " + reason, accounts);
    }
}
