package dev.polyqueue.admin.testtools.history;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.polyqueue.admin.testtools.FailureTexts;
import dev.polyqueue.admin.testtools.history.EventSource.InQueue;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.apache.commons.lang3.StringUtils;

/**
 * Why a message became a dead letter, as far as this server knows.
 *
 * @param kind {@code lateDelete}: the consumer finished too late. {@code lateExtension}: it was still working after the
 *     visibility timeout. {@code released}: it last changed the timeout to 0. {@code timeoutChanged}: it last changed
 *     the timeout to another value. {@code noResponse}: it did none of these.
 *     {@code functionFailed}: a trigger's function failed. {@code pushFailed}: a topic could not deliver the message.
 *     {@code unknown}: the history is off or incomplete
 * @param explanation the evidence, such as the function's error
 */
public record DeadLetterCause(Kind kind, String explanation) {

    public enum Kind {
        @JsonProperty("lateDelete")
        LATE_DELETE,
        @JsonProperty("lateExtension")
        LATE_EXTENSION,
        @JsonProperty("released")
        RELEASED,
        @JsonProperty("timeoutChanged")
        TIMEOUT_CHANGED,
        @JsonProperty("noResponse")
        NO_RESPONSE,
        @JsonProperty("functionFailed")
        FUNCTION_FAILED,
        @JsonProperty("pushFailed")
        PUSH_FAILED,
        @JsonProperty("unknown")
        UNKNOWN
    }

    public static final DeadLetterCause HISTORY_OFF = new DeadLetterCause(
            Kind.UNKNOWN, "The message history is off. To record causes, set POLYQUEUE_TEST_TOOLS=true.");

    public static final DeadLetterCause NOT_RECORDED = new DeadLetterCause(
            Kind.UNKNOWN,
            "This server's history lacks some of its receives. They happened before a restart or on another server,"
                    + " or were dropped to save memory.");

    /** @param departure a {@code deadLettered} or {@code pushAbandoned} event */
    static DeadLetterCause of(MessageEvent departure, Function<EventSource, String> label) {
        if (!(departure.source() instanceof InQueue origin)) {
            return new DeadLetterCause(
                    Kind.PUSH_FAILED,
                    StringUtils.capitalize(label.apply(departure.source())) + " gave up: " + departure.detail() + ".");
        }
        return MessageCopy.in(List.of(origin), List.of(departure)).stream()
                .map(copy -> of(
                        copy,
                        origin.queue().maxReceiveCount(origin.consumerGroups().get(0))))
                .findFirst()
                .orElse(NOT_RECORDED);
    }

    /** One late delete outweighs everything else, because it shows that the message has been processed. */
    private static DeadLetterCause of(MessageCopy copy, int maxReceiveCount) {
        MessageEvent late = copy.late();
        if (late != null && late.type() == EventType.LATE_DELETE) {
            return quoting(Kind.LATE_DELETE, late);
        }
        if (copy.failure() != null) {
            return quoting(Kind.FUNCTION_FAILED, copy.failure());
        }
        if (late != null) {
            return quoting(Kind.LATE_EXTENSION, late);
        }
        if (copy.receives() < Math.max(1, maxReceiveCount)) {
            return NOT_RECORDED;
        }
        String received = "It was received " + FailureTexts.count(copy.receives(), "time");
        MessageEvent change = copy.change();
        if (change == null) {
            return new DeadLetterCause(
                    Kind.NO_RESPONSE, received + ", and no consumer deleted it. Check the handler's log.");
        }
        long seconds = Math.round((change.visibleAt() - change.time()) / 1000.0);
        return new DeadLetterCause(
                change.type() == EventType.RELEASED ? Kind.RELEASED : Kind.TIMEOUT_CHANGED,
                received + ". A consumer changed the timeout to " + seconds + " s, and never deleted it.");
    }

    private static DeadLetterCause quoting(Kind kind, MessageEvent event) {
        String detail = StringUtils.capitalize(Objects.toString(event.detail(), "no reason was given"));
        return new DeadLetterCause(kind, detail.endsWith(".") ? detail : detail + ".");
    }
}
