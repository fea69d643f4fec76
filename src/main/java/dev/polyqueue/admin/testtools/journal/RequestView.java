package dev.polyqueue.admin.testtools.journal;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.polyqueue.admin.testtools.FailureTexts;
import dev.polyqueue.engine.queue.Api;
import java.time.Instant;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A request to one of the queue APIs. It contains no credentials, signatures, receipt handles or message bodies.
 *
 * @param number its position in the sequence of all events and requests. Assigned when the response was sent
 * @param firstNumber if the entry represents multiple empty receives, the first one's number; otherwise the same as
 *     {@code number}
 * @param time when the response was sent, on the account's clock
 * @param account the caller's account
 * @param region the region that the request addressed. Absent if unknown, and for OCI
 * @param api {@code SQS}, {@code SNS} (also for STS), {@code OCI} or {@code MNS}
 * @param action {@code unknown} if the API has no such action, or rejected the request before reading it
 * @param queue the name in the request, whether or not the queue exists. For OCI, the display name if the queue was
 *     found, otherwise the OCID. A dead-letter queue has the same name as in events, such as {@code billing-dlq}
 * @param plainName the name by which filters and faults match the queue, such as {@code orders-dlq}
 * @param consumerGroup in OCI, the display name of the consumer group that the request addresses, or its OCID if it was
 *     not found
 * @param plainQueue whether the queue has only one consumer group, so that texts need not name it
 * @param caller the client's IP address and port
 * @param status the HTTP status; 0 if there was no response
 * @param error the error code of the request, or of its first failed entry
 * @param errorMessage the start of the error message, with anything that could be a secret removed
 * @param fault the ID of the fault that hit the request
 * @param entries the number of entries in a batch, or of messages that a receive returned
 * @param failedEntries the number of failed entries in a batch
 * @param count how many requests this entry represents. Consecutive empty receives from a queue share one entry, which
 *     describes the latest
 * @param durationMillis the time until the response was sent, including any long polling
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RequestView(
        long number,
        long firstNumber,
        Instant time,
        String account,
        @Nullable String region,
        String api,
        String action,
        @Nullable String queue,
        @JsonIgnore @Nullable String plainName,
        @Nullable String consumerGroup,
        @JsonIgnore boolean plainQueue,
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

    /** How a request ended. */
    public enum Outcome {
        /** Includes an empty receive, although MNS answers it with status 404. */
        SUCCEEDED,
        /** Includes a batch in which only some entries failed. */
        FAILED,
        /** The client got no response, because of a fault or because it had disconnected. */
        DROPPED;

        @JsonValue
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public Api calledApi() {
        return Api.valueOf(api);
    }

    /** Returns a copy that stands for several requests, of which this one is the latest. */
    RequestView repeated(long first, long times) {
        return new RequestView(
                number,
                first,
                time,
                account,
                region,
                api,
                action,
                queue,
                plainName,
                consumerGroup,
                plainQueue,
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

    /** The action and its target, such as {@code DeleteMessage on orders}. */
    public String subject() {
        return (action.equals(RequestJournal.UNKNOWN_ACTION) ? "Unknown " + api + " action" : action)
                + (queue != null ? " on " + queue : topic != null ? " on the topic " + topic : "")
                + (consumerGroup == null || plainQueue || !Objects.equals(queue, plainName)
                        ? ""
                        : " (consumer group " + consumerGroup + ")");
    }

    /**
     * One line for a failure message, such as {@code SendMessage on orders in eu-west-1: failed with ...}. A failed
     * request names its region, because the API's error does not show that the client used the wrong one.
     */
    String describe() {
        String where = outcome == Outcome.FAILED && region != null ? " in " + region : "";
        return subject() + where + ": " + result() + (fault == null ? "" : " (fault " + fault + ")")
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
        return "returned " + (entries == 0 ? "no messages" : FailureTexts.count(entries, "message"));
    }

    private static String entries(int number) {
        return number + (number == 1 ? " entry" : " entries");
    }
}
