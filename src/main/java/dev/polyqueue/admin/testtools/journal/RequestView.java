package dev.polyqueue.admin.testtools.journal;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.polyqueue.admin.testtools.FailureTexts;
import dev.polyqueue.engine.queue.Dialect;
import java.time.Instant;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A request to one of the queue APIs. It has no credentials, signatures, receipt handles or message bodies.
 *
 * @param number its position among all events and requests, taken when it was answered
 * @param firstNumber the number of the first of several empty receives that this entry stands for; else {@code number}
 * @param time when it was answered, by the clock of its account
 * @param account that of the caller
 * @param api {@code SQS}, {@code SNS} (also for STS), {@code OCI} or {@code MNS}
 * @param action {@code unknown} if the API has no such action, or refused the request before it had read it
 * @param queue as the request names it, whether or not it exists. For OCI, the display name if it was found, else the OCID
 * @param caller the client's IP address and port
 * @param status the HTTP status; 0 if there was no response
 * @param error the code of the error, or of that of the first entry that failed
 * @param errorMessage the beginning of its text, without what could be secret
 * @param fault the ID of the fault that hit it
 * @param entries how many entries a batch had, or how many messages a receive returned
 * @param failedEntries how many entries of a batch failed
 * @param count how many requests this entry stands for. Consecutive empty receives from a queue share one, which describes
 *     the latest
 * @param durationMillis the time until the response, including the wait of a long poll
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RequestView(
        long number,
        long firstNumber,
        Instant time,
        String account,
        String api,
        String action,
        @Nullable String queue,
        @Nullable String topic,
        String caller,
        int status,
        Outcome outcome,
        @Nullable String error,
        @Nullable String errorMessage,
        @Nullable String fault,
        @Nullable Integer entries,
        @Nullable Integer failedEntries,
        long count,
        long durationMillis) {

    /** How a request has ended. */
    public enum Outcome {
        /** Also a receive that found no message, although MNS answers that with status 404. */
        SUCCEEDED,
        /** Also a batch of which only some entries failed. */
        FAILED,
        /** The client got no response, because of a fault or because it had left. */
        DROPPED;

        @JsonValue
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public Dialect dialect() {
        return Dialect.valueOf(api);
    }

    /** This request as the latest of several. */
    RequestView repeated(long first, long times) {
        return new RequestView(
                number,
                first,
                time,
                account,
                api,
                action,
                queue,
                topic,
                caller,
                status,
                outcome,
                error,
                errorMessage,
                fault,
                entries,
                failedEntries,
                times,
                durationMillis);
    }

    /** Such as {@code DeleteMessage on orders}. */
    public String subject() {
        return (action.equals(RequestJournal.UNKNOWN_ACTION) ? "Unknown " + api + " action" : action)
                + (queue != null ? " on " + queue : topic != null ? " on the topic " + topic : "");
    }

    /** A line for the text of a failed check, such as {@code DeleteMessageBatch on orders: 1 of 3 entries failed with ...}. */
    String describe() {
        return subject() + ": " + result() + (fault == null ? "" : " (fault " + fault + ")")
                + (count > 1 ? ", " + count + " times" : "");
    }

    private String result() {
        if (outcome == Outcome.DROPPED) {
            return "got no response";
        }
        if (outcome == Outcome.FAILED) {
            String which =
                    failedEntries == null || entries == null ? "" : failedEntries + " of " + entries(entries) + " ";
            boolean explains = fault == null && errorMessage != null && !errorMessage.isEmpty();
            return which + "failed with " + error + (explains ? " (" + errorMessage + ")" : "");
        }
        if (entries == null) {
            return "succeeded";
        }
        if (failedEntries != null) {
            return entries(entries) + " succeeded";
        }
        return "returned " + (entries == 0 ? "no message" : FailureTexts.count(entries, "message"));
    }

    private static String entries(int number) {
        return number + (number == 1 ? " entry" : " entries");
    }
}
