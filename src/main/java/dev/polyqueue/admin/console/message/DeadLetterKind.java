package dev.polyqueue.admin.console.message;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The dead letters with the same source, kind of cause and attribute value.
 *
 * @param source the queue that they were dead-lettered from; absent if they were sent directly to this queue
 * @param cause the cause of one of them; absent if they are not known to be dead letters
 * @param value the value of the attribute; absent if they do not have the attribute
 * @param oldest when the first of them was sent
 * @param newest when the last of them was sent
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record DeadLetterKind(
        @Nullable String source,
        @Nullable DeadLetterCause cause,
        @Nullable String value,
        int messages,
        Instant oldest,
        Instant newest) {

    DeadLetterKind plus(DeadLetterKind other) {
        return new DeadLetterKind(
                source,
                cause,
                value,
                messages + other.messages,
                oldest.isBefore(other.oldest) ? oldest : other.oldest,
                newest.isAfter(other.newest) ? newest : other.newest);
    }
}
