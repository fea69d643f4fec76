package dev.polyqueue.admin.console.message;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.polyqueue.admin.testtools.FailureTexts;
import dev.polyqueue.engine.message.Attempts;
import dev.polyqueue.engine.message.DeliveryAttempt;
import dev.polyqueue.engine.message.DeliveryAttempt.End;
import dev.polyqueue.engine.message.DeliveryAttempt.Late;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.queue.ConsumerGroup;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.springframework.util.StringUtils;

/**
 * Why a message became a dead letter, according to its last two attempts, or to a late delete in any attempt.
 *
 * @param kind {@code lateDelete}: the consumer finished too late. {@code lateExtension}: it was still working after the
 *     visibility timeout. {@code released}: it last changed the timeout to 0. {@code timeoutChanged}: it last changed
 *     the timeout to another value. {@code noResponse}: it did none of these.
 *     {@code functionFailed}: a trigger's function failed. {@code pushFailed}: a topic could not deliver the message.
 *     {@code unknown}: it was received before the upgrade to a release that stores attempts
 * @param explanation the evidence, such as the function's error
 */
record DeadLetterCause(Kind kind, String explanation) {

    enum Kind {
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

    /** The last attempt alone would not do, because its slow consumer may not have answered yet. */
    private static final int DECIDING_ATTEMPTS = 2;

    private static final DeadLetterCause NOT_RECORDED = new DeadLetterCause(
            Kind.UNKNOWN, "It was received before the upgrade to a release that stores each message's attempts.");

    /** Empty if the message is not known to be a dead letter. */
    static Optional<DeadLetterCause> of(Message message, ConsumerGroup group) {
        List<DeliveryAttempt> failed = message.attempts().beforeLatestMove();
        if (failed == null) {
            return Optional.of(NOT_RECORDED)
                    .filter(_ -> message.deadLetterSource() != null || group.isDeadLetterGroup());
        }
        return Attempts.mostTelling(deciding(failed))
                .map(attempt -> of(attempt, failed.getLast().number(), message.attempts()))
                .or(() -> Optional.of(NOT_RECORDED));
    }

    /** An early mishap does not explain later failures, but a late delete means that the work has been done. */
    private static List<DeliveryAttempt> deciding(List<DeliveryAttempt> failed) {
        return IntStream.range(0, failed.size())
                .filter(i -> i >= failed.size() - DECIDING_ATTEMPTS
                        || failed.get(i).evidence() == DeliveryAttempt.Evidence.LATE_DELETE)
                .mapToObj(failed::get)
                .toList();
    }

    private static DeadLetterCause of(DeliveryAttempt telling, int receives, Attempts all) {
        return switch (telling.evidence()) {
            case LATE_DELETE -> quoting(Kind.LATE_DELETE, lateness("delete it", telling));
            case LATE_EXTENSION -> quoting(Kind.LATE_EXTENSION, lateness("keep it hidden", telling));
            case FAILURE -> failure(telling);
            // These say what did not happen, which only a complete record can show.
            case VISIBILITY_CHANGE, NONE -> all.beginAtFirstReceive() ? neverDeleted(telling, receives) : NOT_RECORDED;
        };
    }

    private static String lateness(String action, DeliveryAttempt attempt) {
        Late late = Objects.requireNonNull(attempt.late());
        String tried = "the consumer tried to " + action + " after ";
        if (attempt.end() == End.RELEASED_IN_CONSOLE) {
            return tried + "it was released in the console";
        }
        if (attempt.end() == End.UNDELIVERED) {
            return tried + "the server had released it, because the response seemed to be cut off";
        }
        if (late.at() < late.deadline()) {
            return tried + "it had become a dead letter";
        }
        return late.deadline() == DeliveryAttempt.UNKNOWN
                ? tried + "the visibility timeout"
                : FailureTexts.late(
                        action,
                        late.at() - attempt.receivedAt(),
                        late.deadline() - attempt.receivedAt(),
                        attempt.end() == End.TIMEOUT_CHANGED && attempt.changedAt() < late.at());
    }

    private static DeadLetterCause failure(DeliveryAttempt attempt) {
        String error = Objects.toString(attempt.error(), "no reason was given");
        return attempt.end() == End.PUSH_FAILED
                ? quoting(Kind.PUSH_FAILED, attempt.consumer() + " gave up: " + error)
                : quoting(Kind.FUNCTION_FAILED, error);
    }

    private static DeadLetterCause neverDeleted(DeliveryAttempt telling, int receives) {
        String received = "It was received " + FailureTexts.count(receives, "time");
        if (telling.evidence() == DeliveryAttempt.Evidence.NONE) {
            return new DeadLetterCause(
                    Kind.NO_RESPONSE, received + ", and no consumer deleted it. Check the handler's log.");
        }
        long seconds = Math.round((telling.hiddenUntil() - telling.changedAt()) / 1000.0);
        return new DeadLetterCause(
                telling.end() == End.RELEASED ? Kind.RELEASED : Kind.TIMEOUT_CHANGED,
                received + ". A consumer changed the timeout to " + seconds + " s, and never deleted it.");
    }

    private static DeadLetterCause quoting(Kind kind, String evidence) {
        String sentence = StringUtils.capitalize(evidence);
        return new DeadLetterCause(kind, sentence.endsWith(".") || sentence.endsWith("…") ? sentence : sentence + ".");
    }
}
