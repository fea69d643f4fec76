package dev.polyqueue.admin.console.message;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.polyqueue.engine.message.DeliveryAttempt;
import dev.polyqueue.engine.message.DeliveryAttempt.Late;
import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.message.search.MessagePosition.Archived;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to deliver a message.
 *
 * @param number the message's receive count after this receive. For a failed push, the number of tries
 * @param received when it began
 * @param consumer the key's name, or else the client's address; or the trigger's function, or the topic's subscription.
 *     Absent if unknown
 * @param until when its visibility timeout ends or ended, after all changes; absent if unknown
 * @param timedOut whether that timeout ran out, rather than being ended by a release or by the message's leaving
 * @param end {@code released} or {@code timeoutChanged}: a consumer's last visibility change. {@code undelivered}: the
 *     server released the message, because its response was cut off. {@code releasedInConsole}: an operator released
 *     it. {@code pushFailed}: a topic gave up. Absent if none of these happened
 * @param changed when {@code end} happened
 * @param lateDelete when the consumer tried to delete the message after the timeout
 * @param lateExtension when it tried to extend a timeout that had ended; absent after a late delete
 * @param error the beginning of the function's or the push's error
 * @param deadLettered when the message moved to a dead-letter queue, if no other listed attempt came before that
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record AttemptView(
        int number,
        Instant received,
        @Nullable String consumer,
        @Nullable Instant until,
        boolean timedOut,
        @Nullable AttemptEnd end,
        @Nullable Instant changed,
        @Nullable Instant lateDelete,
        @Nullable Instant lateExtension,
        @Nullable String error,
        @Nullable Instant deadLettered) {

    enum AttemptEnd {
        @JsonProperty("released")
        RELEASED,
        @JsonProperty("timeoutChanged")
        TIMEOUT_CHANGED,
        @JsonProperty("undelivered")
        UNDELIVERED,
        @JsonProperty("releasedInConsole")
        RELEASED_IN_CONSOLE,
        @JsonProperty("pushFailed")
        PUSH_FAILED
    }

    /** @param now the time on the account's clock */
    static List<AttemptView> of(FoundMessage found, long now) {
        List<DeliveryAttempt> entries = found.message().attempts().entries();
        long presentUntil = found.position() instanceof Archived archived ? archived.finishedAt() : now;
        List<AttemptView> views = new ArrayList<>();
        for (int i = 0; i < entries.size(); i++) {
            if (!entries.get(i).isMove()) {
                DeliveryAttempt next = i + 1 < entries.size() ? entries.get(i + 1) : null;
                long overBy = next == null ? presentUntil : next.receivedAt();
                views.add(of(entries.get(i), overBy, next != null && next.isMove() ? next : null));
            }
        }
        return views;
    }

    private static AttemptView of(DeliveryAttempt attempt, long overBy, @Nullable DeliveryAttempt move) {
        AttemptEnd end = switch (attempt.end()) {
            case NONE, DEAD_LETTERED -> null;
            case RELEASED -> AttemptEnd.RELEASED;
            case TIMEOUT_CHANGED -> AttemptEnd.TIMEOUT_CHANGED;
            case UNDELIVERED -> AttemptEnd.UNDELIVERED;
            case RELEASED_IN_CONSOLE -> AttemptEnd.RELEASED_IN_CONSOLE;
            case PUSH_FAILED -> AttemptEnd.PUSH_FAILED;
        };
        Late late = attempt.late();
        boolean hasTimeout = attempt.hiddenUntil() != DeliveryAttempt.UNKNOWN && end != AttemptEnd.PUSH_FAILED;
        return new AttemptView(
                attempt.number(),
                Instant.ofEpochMilli(attempt.receivedAt()),
                attempt.consumer().isEmpty() ? null : attempt.consumer(),
                hasTimeout ? Instant.ofEpochMilli(attempt.hiddenUntil()) : null,
                hasTimeout && (end == null || end == AttemptEnd.TIMEOUT_CHANGED) && attempt.hiddenUntil() <= overBy,
                end,
                end == null ? null : Instant.ofEpochMilli(attempt.changedAt()),
                late != null && late.deletes() ? Instant.ofEpochMilli(late.at()) : null,
                late != null && !late.deletes() ? Instant.ofEpochMilli(late.at()) : null,
                attempt.error(),
                move == null ? null : Instant.ofEpochMilli(move.receivedAt()));
    }
}
