package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.engine.queue.Queue;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Delivers the messages of a dialect's topics to their subscribers. */
public interface PushSender {

    Dialect dialect();

    /** Why a subscribed queue cannot take a message, for people; empty if it can. */
    default Optional<String> refusal(Push push, Queue queue) {
        return Optional.empty();
    }

    /**
     * The message for a subscribed queue that does not refuse it, or for any dead-letter queue. If its body is the one
     * that was published, it should be the same array, which then counts only once against the memory budget.
     */
    NewMessage write(Push push, Queue queue);

    /**
     * Pushes a message to an external endpoint. Returns immediately; within a bounded time the future completes with
     * whether the endpoint accepted the message. A failed future means that it did not.
     */
    CompletableFuture<Boolean> send(Push push);

    /** Why the latest push to a subscription from this server failed; empty if it succeeded, or if there was none. */
    Optional<Failure> latestFailure(Subscription subscription);

    /**
     * Why a push failed.
     *
     * @param reason for people
     * @param age how long ago it failed
     */
    record Failure(String reason, Duration age) {}

    /**
     * Called after each attempt to push, including pushes to queues, with its outcome. Must return quickly.
     *
     * @param reason why it failed, for people; null if it succeeded, or if only {@link #send} knows
     */
    void ended(Push push, Push.Outcome outcome, @Nullable String reason);
}
