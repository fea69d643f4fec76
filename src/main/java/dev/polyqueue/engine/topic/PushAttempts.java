package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.message.MessageService;
import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.engine.topic.InFlightPushes.InFlightPush;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Attempts single pushes, to a queue of this service or through a {@link PushSender}, and records their outcome. */
@Component
final class PushAttempts {

    private static final Logger log = LoggerFactory.getLogger(PushAttempts.class);

    private final PushService store;
    private final QueueService queues;
    private final MessageService messages;
    private final Map<Dialect, PushSender> pushSenders;
    private final List<PushObserver> observers;
    private final Clocks clocks;
    private final Random random = new Random();

    /** @param pushSenders one for each dialect that has topics */
    PushAttempts(
            PushService store,
            QueueService queues,
            MessageService messages,
            List<PushSender> pushSenders,
            List<PushObserver> observers,
            Clocks clocks) {
        this.store = store;
        this.queues = queues;
        this.messages = messages;
        this.pushSenders = pushSenders.stream()
                .collect(Collectors.toUnmodifiableMap(PushSender::dialect, pushSender -> pushSender));
        this.observers = List.copyOf(observers);
        this.clocks = clocks;
    }

    /** Prepares a push. Blocks for a database round trip if its queue is not cached. */
    InFlightPush prepare(Push push, Lease lease) {
        String name = push.subscription().endpoint().queue();
        Optional<Queue> queue =
                name == null ? Optional.empty() : queues.find(push.topic().key().queue(name));
        return new InFlightPush(push, lease, queue.orElse(null));
    }

    /** Attempts a push. The future completes with whether the message was accepted, and never fails. */
    CompletableFuture<Boolean> attempt(InFlightPush attempt) {
        CompletableFuture<Boolean> accepted;
        try {
            accepted = deliver(attempt);
        } catch (RuntimeException e) {
            accepted = CompletableFuture.failedFuture(e);
        }
        return accepted.exceptionally(failure -> {
            log.debug("Cannot push a message to {}: {}", attempt.address(), failure.toString());
            return false;
        });
    }

    private CompletableFuture<Boolean> deliver(InFlightPush attempt) {
        Push push = attempt.push();
        if (push.publication().expiresAt() <= clocks.now(push.topic().account())) {
            return CompletableFuture.completedFuture(false);
        }
        if (attempt.isExternal()) {
            return pushSender(push).send(push);
        }
        Queue queue = attempt.queue();
        return queue == null
                ? CompletableFuture.completedFuture(false)
                : messages.onCurrentQueue(() -> send(push, queue.key()));
    }

    /**
     * Sends to the current version of the queue. The lookup does not block unless the queue has left the cache since
     * {@link #prepare}.
     */
    private CompletableFuture<Boolean> send(Push push, QueueKey key) {
        return queues.find(key)
                .map(queue -> messages.send(queue, List.of(pushSender(push).write(push, queue)))
                        .thenApply(sent -> true))
                .orElseGet(() -> CompletableFuture.completedFuture(false));
    }

    /**
     * What follows an attempt.
     *
     * @param dueAt when the next attempt is due, in epoch milliseconds; 0 if there is none
     */
    record Result(Push.Outcome outcome, long dueAt) {

        boolean isRetried() {
            return outcome == Push.Outcome.FAILED;
        }
    }

    Result result(Push push, boolean accepted) {
        if (accepted) {
            return new Result(Push.Outcome.DELIVERED, 0);
        }
        OptionalLong pause = push.subscription().definition().retry().pauseMillis(push.failures() + 1, random);
        long dueAt = clocks.now(push.topic().account()) + pause.orElse(0);
        return pause.isEmpty() || dueAt >= push.publication().expiresAt()
                ? new Result(Push.Outcome.DROPPED, 0)
                : new Result(Push.Outcome.FAILED, dueAt);
    }

    /** Stores the result of an attempt. False if the lease was lost. */
    CompletableFuture<Boolean> settle(InFlightPush attempt, Result result) {
        Push push = attempt.push();
        CompletableFuture<Boolean> stored = result.isRetried()
                ? store.postpone(attempt.lease(), push.failures() + 1, result.dueAt())
                : store.end(attempt.lease());
        return stored.thenApply(settled -> {
            if (settled) {
                report(push, result.outcome());
            }
            return settled;
        });
    }

    /** Reports the outcome of an attempt. */
    void report(Push push, Push.Outcome outcome) {
        PushSender sender = pushSender(push);
        sender.ended(push, outcome);
        String reason = outcome == Push.Outcome.DELIVERED
                ? null
                : sender.latestFailure(push.subscription())
                        .map(PushSender.Failure::reason)
                        .orElse(null);
        observers.forEach(observer -> observer.ended(push, outcome, reason));
    }

    /** Reports a message that was accepted, before its first push. */
    void reportPublished(Topic topic, Publication publication, List<Subscription> subscriptions) {
        observers.forEach(observer -> observer.published(topic, publication, subscriptions));
    }

    private PushSender pushSender(Push push) {
        PushSender pushSender = pushSenders.get(push.topic().key().dialect());
        if (pushSender == null) {
            throw new IllegalStateException("dialect " + push.topic().key().dialect() + " has no push sender");
        }
        return pushSender;
    }
}
