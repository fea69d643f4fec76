package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.service.SendRequest;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** Formats and delivers the messages of one provider's topics. */
public interface PushSender {

    Provider provider();

    /** A human-readable reason why a subscribed queue refuses the message; empty if it accepts it. */
    default Optional<String> refusal(Push push, Queue queue) {
        return Optional.empty();
    }

    /** Like {@link #refusal}, for the dead-letter queue of the subscription. */
    default Optional<String> deadLetterRefusal(Push push, Queue queue) {
        return Optional.empty();
    }

    /** A human-readable reason why the subscription does not get the message; empty if it does. Has no side effects. */
    Optional<String> whySkipped(Topic topic, Subscription subscription, Publication.Draft draft);

    /**
     * Builds the message for a subscribed queue or dead-letter queue that accepts it. If the body is unchanged, return
     * the published array itself, so that it counts only once against the memory budget.
     */
    NewMessage write(Push push, Queue queue);

    /**
     * Returns the sends that deliver a message addressed to the given queue, which may forward it to other queues. The
     * first send includes that message.
     */
    default List<SendRequest> route(Queue queue, NewMessage message) {
        return List.of(new SendRequest(queue, List.of(message)));
    }

    /**
     * Writes a FIFO topic's sequence number into the placeholder that {@link #write} left in the body. Runs inside the
     * transaction, so it must be fast, and is called again with another number if the transaction is retried.
     */
    default void writeSequence(Push push, NewMessage message, long sequence) {}

    /**
     * Pushes a message to an external endpoint. Returns immediately, and the future completes within a bounded time,
     * during which the lease is renewed. A failed future counts as a failure that may be retried.
     */
    CompletableFuture<AttemptResult> send(Push push);

    /** Milliseconds to wait before retrying if this attempt fails; empty if no retry is left. */
    default OptionalLong retryDelayMillis(Push push) {
        return push.subscription().definition().retry().pauseMillis(push.failures() + 1, ThreadLocalRandom.current());
    }

    /** Like {@link #retryDelayMillis}, if this attempt ends with {@link AttemptResult.Status#PROCESSING_FAILED}. */
    default OptionalLong processingRetryDelayMillis(Push push) {
        return OptionalLong.empty();
    }

    /** Whether every attempt would fail at once, because nobody has said yet where to send the message. */
    default boolean awaitsEndpoint(Topic topic, Subscription subscription) {
        return false;
    }

    /**
     * The most pushes to an external endpoint that each server may start per second of the account's clock; empty for
     * no limit.
     */
    default OptionalInt maxPerSecond(Topic topic, Subscription subscription) {
        return OptionalInt.empty();
    }

    /** How the dead letter of a failed push names its subscription. Must contain no secret. */
    default String label(Subscription subscription) {
        return subscription.name();
    }

    /** Why the latest push to a subscription from this server failed; empty if it succeeded, or if there was none. */
    Optional<Failure> latestFailure(Subscription subscription);

    /**
     * Why a push failed.
     *
     * @param reason a human-readable explanation
     * @param age how long ago it failed
     */
    record Failure(String reason, Duration age) {}

    /**
     * Called with the outcome of each push attempt, including pushes to queues. Must return quickly.
     *
     * @param reason a human-readable explanation of why it failed or was discarded; null if it succeeded, or if
     *     {@link #send} did not return its reason
     */
    void ended(Push push, Push.Outcome outcome, @Nullable String reason);
}
