package dev.polyqueue.admin.console.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import dev.polyqueue.admin.console.message.DeadLetterCause.Kind;
import dev.polyqueue.engine.message.Attempts;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.DeliveryAttempt;
import dev.polyqueue.engine.message.DeliveryAttempt.End;
import dev.polyqueue.engine.message.DeliveryAttempt.Late;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.queue.ConsumerGroup;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class DeadLetterCauseTest {

    private static final Late DELETE = new Late(true, 9_001, 2_001);
    private static final Late EXTENSION = new Late(false, 9_001, 2_001);

    @Test
    void strongerEvidenceOutweighsLaterEvidence() {
        DeliveryAttempt deleted = attempt(1, End.NONE, DELETE, null);
        DeliveryAttempt failed = attempt(1, End.NONE, null, "no");
        DeliveryAttempt extended = attempt(1, End.NONE, EXTENSION, null);
        DeliveryAttempt released = attempt(1, End.RELEASED, null, null);
        DeliveryAttempt silent = attempt(1, End.NONE, null, null);

        assertThat(kind(deleted, failed)).isEqualTo(Kind.LATE_DELETE);
        assertThat(kind(failed, extended)).isEqualTo(Kind.FUNCTION_FAILED);
        assertThat(kind(extended, released)).isEqualTo(Kind.LATE_EXTENSION);
        assertThat(kind(released, silent)).isEqualTo(Kind.RELEASED);
        assertThat(kind(silent, attempt(2, End.UNDELIVERED, null, null))).isEqualTo(Kind.NO_RESPONSE);
    }

    @Test
    void theLastTwoAttemptsDecideUnlessOneWasFinishedTooLate() {
        assertThat(kindAfterTimeouts(attempt(1, End.RELEASED, null, null), 9)).isEqualTo(Kind.NO_RESPONSE);
        assertThat(kindAfterTimeouts(attempt(1, End.NONE, null, "no"), 2)).isEqualTo(Kind.NO_RESPONSE);
        assertThat(kindAfterTimeouts(attempt(1, End.NONE, EXTENSION, null), 2)).isEqualTo(Kind.NO_RESPONSE);

        assertThat(kindAfterTimeouts(attempt(1, End.NONE, EXTENSION, null), 1)).isEqualTo(Kind.LATE_EXTENSION);
        assertThat(kindAfterTimeouts(attempt(1, End.NONE, DELETE, null), 9)).isEqualTo(Kind.LATE_DELETE);
    }

    private static Kind kindAfterTimeouts(DeliveryAttempt first, int timeouts) {
        return kind(IntStream.rangeClosed(1, 1 + timeouts)
                .mapToObj(number -> number == 1 ? first : attempt(number, End.NONE, null, null))
                .toArray(DeliveryAttempt[]::new));
    }

    @Test
    void aMessageThatWasReceivedBeforeAttemptsWereStoredHasNoCauseWithoutProof() {
        assertThat(cause(Attempts.NONE, "orders").orElseThrow().kind()).isEqualTo(Kind.UNKNOWN);
        assertThat(kind()).isEqualTo(Kind.UNKNOWN);
        assertThat(kind(attempt(2, End.NONE, null, null))).isEqualTo(Kind.UNKNOWN);
        assertThat(kind(attempt(2, End.RELEASED, null, null))).isEqualTo(Kind.UNKNOWN);
        assertThat(kind(attempt(2, End.NONE, DELETE, null))).isEqualTo(Kind.LATE_DELETE);
    }

    @Test
    void whatTheDeadLetterQueuesConsumersDoIsNoCause() {
        Attempts silent = Attempts.NONE.plus(attempt(1, End.NONE, null, null));
        DeliveryAttempt late = attempt(2, End.NONE, DELETE, null);

        assertThat(cause(silent.deadLettered(1).plus(late), "orders")
                        .orElseThrow()
                        .kind())
                .isEqualTo(Kind.NO_RESPONSE);
        assertThat(cause(silent.plus(late), null)).isEmpty();
    }

    @Test
    void aTimeoutThatIsNotKnownIsNotQuoted() {
        Attempts late = Attempts.NONE.plus(attempt(1, End.NONE, new Late(true, 9_001, DeliveryAttempt.UNKNOWN), null));

        assertThat(cause(late.deadLettered(1), "orders").orElseThrow().explanation())
                .isEqualTo("The consumer tried to delete it after the visibility timeout.");
    }

    @Test
    void aTimeoutThatTheConsumerDidNotMissIsNotBlamed() {
        assertThat(explanation(attempt(1, End.RELEASED_IN_CONSOLE, DELETE, null)))
                .isEqualTo("The consumer tried to delete it after it was released in the console.");
        assertThat(explanation(attempt(1, End.UNDELIVERED, DELETE, null))).contains("the server had released it");
        assertThat(explanation(attempt(1, End.NONE, new Late(true, 5, 2_001), null)))
                .endsWith("after it had become a dead letter.");
    }

    private static String explanation(DeliveryAttempt failed) {
        return cause(Attempts.NONE.plus(failed).deadLettered(1), "orders")
                .orElseThrow()
                .explanation();
    }

    private static DeliveryAttempt attempt(int number, End end, @Nullable Late late, @Nullable String error) {
        return new DeliveryAttempt(number, 1, "key", 2_001, end, 1, late, error);
    }

    private static Kind kind(DeliveryAttempt... failed) {
        Attempts attempts = Attempts.NONE;
        for (DeliveryAttempt each : failed) {
            attempts = attempts.plus(each);
        }
        return cause(attempts.deadLettered(1), "orders").orElseThrow().kind();
    }

    private static Optional<DeadLetterCause> cause(Attempts attempts, @Nullable String source) {
        Message message = new Message(1, new byte[0], Attributes.NONE, 1, 0, null, null, 0, source, attempts);
        return DeadLetterCause.of(message, mock(ConsumerGroup.class));
    }
}
