package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.message.Attempts;
import dev.polyqueue.engine.message.DeliveryAttempt;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.engine.message.service.SendRequest;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.topic.InFlightPushes.InFlightPush;
import dev.polyqueue.engine.topic.Push.Outcome;
import dev.polyqueue.engine.transaction.FailureLog;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.stereotype.Component;

/** Attempts single pushes, either to a local queue or through a {@link PushSender}, and records their outcome. */
@Component
final class PushAttemptRunner {

    private static final FailureLog failureLog = new FailureLog(PushAttemptRunner.class);
    private static final CompletableFuture<?> READY = CompletableFuture.completedFuture(null);

    /** How long a push waits if the server is overloaded or the database fails. */
    private static final long UNAVAILABLE_MILLIS = 1_000;

    private final PushService store;
    private final QueueService queues;
    private final TopicCache topics;
    private final MessageService messages;
    private final Map<Provider, PushSender> pushSenders;
    private final List<PushObserver> observers;
    private final ClockRegistry clocks;
    private final Executor lookups;

    /**
     * @param pushSenders one for each provider that has topics
     * @param lookups looks up dead-letter queues and topics, which would block the thread that completes an attempt
     */
    PushAttemptRunner(
            PushService store,
            QueueService queues,
            TopicCache topics,
            MessageService messages,
            List<PushSender> pushSenders,
            List<PushObserver> observers,
            ClockRegistry clocks,
            @Qualifier("applicationTaskExecutor") Executor lookups) {
        this.store = store;
        this.queues = queues;
        this.topics = topics;
        this.messages = messages;
        this.pushSenders = pushSenders.stream()
                .collect(Collectors.toUnmodifiableMap(PushSender::provider, pushSender -> pushSender));
        this.observers = List.copyOf(observers);
        this.clocks = clocks;
        this.lookups = lookups;
    }

    /**
     * The outcome of an attempt and the next step.
     *
     * @param retry the next attempt; null if there is none
     * @param queue the queue that gets the message when the push ends, or null
     * @param reason as in {@link PushSender#ended}
     * @param expired whether the push has ended without this attempt, because its message had expired
     */
    record Result(
            Outcome outcome,
            @Nullable Retry retry,
            @Nullable QueueKey queue,
            @Nullable String reason,
            boolean expired) {

        Result(Outcome outcome, @Nullable Retry retry, @Nullable QueueKey queue, @Nullable String reason) {
            this(outcome, retry, queue, reason, false);
        }

        static Result delivered(Push push) {
            return new Result(Outcome.DELIVERED, null, push.topic().queueOf(push.subscription()), null);
        }

        /** The result once a queue has answered the send. */
        Result after(SentMessage sent) {
            return outcome == Outcome.DELIVERED && sent.duplicate()
                    ? new Result(
                            outcome, null, queue, "the queue discarded it, because it had seen its deduplication ID")
                    : this;
        }

        /** The result when the dead-letter queue is missing or refuses the message. */
        Result dropped(@Nullable String refusal) {
            String cause = reason == null ? "" : reason + "; ";
            return new Result(Outcome.DROPPED, null, null, cause + "cannot dead-letter it: " + refusal);
        }
    }

    /**
     * The next attempt of a push.
     *
     * @param dueAt epoch milliseconds
     * @param failures includes the attempt that has just failed
     */
    record Retry(long dueAt, FailureCounts failures) {}

    /**
     * Either a queue that accepts the message, or the reason why there is none.
     *
     * @param refusedBy the copy of the queue that has refused it; null if the queue accepts it or does not exist
     */
    record Target(
            @Nullable Queue queue,
            @Nullable String refusal,
            @Nullable Queue refusedBy) {}

    /**
     * Finds the subscribed queue of a push. Blocks for a database round trip if it is not cached. The caller must
     * confirm a {@link Target#refusedBy}.
     */
    Target cachedTarget(Push push, QueueKey key) {
        Target target = find(key, queue -> pushSender(push).refusal(push, queue));
        if (target.queue() == null) {
            observers.forEach(observer -> observer.refused(push.subscription(), target.refusedBy()));
        }
        return target;
    }

    /** Like {@link #cachedTarget}, for the dead-letter queue. */
    Target cachedDeadLetterTarget(Push push, QueueKey key) {
        return find(key, queue -> pushSender(push).deadLetterRefusal(push, queue));
    }

    /** Repeats a lookup that has ended in a refusal, after bringing the cached queue up to date. */
    private Target confirmed(Supplier<Target> lookup) {
        Target target = lookup.get();
        if (target.refusedBy() == null) {
            return target;
        }
        var _ = queues.findCurrent(target.refusedBy().key());
        return lookup.get();
    }

    private Target find(QueueKey key, Function<Queue, Optional<String>> refusal) {
        Queue queue = queues.find(key).orElse(null);
        if (queue == null) {
            return new Target(
                    null,
                    "the queue %s does not exist in region %s of account %s"
                            .formatted(key.name(), key.region(), key.account()),
                    null);
        }
        String reason = refusal.apply(queue).orElse(null);
        return reason == null ? new Target(queue, null, null) : new Target(null, reason, queue);
    }

    /** See {@link PushSender#awaitsEndpoint}. */
    boolean awaitsEndpoint(Topic topic, Subscription subscription) {
        return pushSender(topic).awaitsEndpoint(topic, subscription);
    }

    /** See {@link PushSender#maxPerSecond}. */
    OptionalInt maxPerSecond(Topic topic, Subscription subscription) {
        return pushSender(topic).maxPerSecond(topic, subscription);
    }

    /**
     * Attempts a push. A queue does not get the message until the result is {@link #settle settled}. The future never
     * fails, but the queue lookup blocks like {@link #cachedTarget} and may throw.
     */
    CompletableFuture<Result> attempt(Push push) {
        return attemptAndDecide(push).exceptionally(failure -> {
            // Only the database could have ended the push. The subscriber is not at fault, so no retry is used up.
            failureLog.log(
                    failure,
                    "Cannot read the subscription {}",
                    push.subscription().name());
            Retry retry = new Retry(now(push) + UNAVAILABLE_MILLIS, push.failureCounts());
            return new Result(Outcome.FAILED, retry, null, "its subscription could not be read from the database");
        });
    }

    private CompletableFuture<Result> attemptAndDecide(Push push) {
        if (push.publication().expiresAt() <= now(push)) {
            return decide(push, PushAttemptRunner::expired);
        }
        QueueKey queue = push.topic().queueOf(push.subscription());
        if (queue != null) {
            String refusal = confirmed(() -> cachedTarget(push, queue)).refusal();
            return refusal == null
                    ? CompletableFuture.completedFuture(Result.delivered(push))
                    : decide(push, each -> failed(each, refusal));
        }
        return READY.thenCompose(_ -> pushSender(push).send(push))
                .exceptionally(failure -> {
                    failureLog.log(
                            failure,
                            "Cannot push a message to the subscription {}",
                            push.subscription().name());
                    return AttemptResult.failed(null);
                })
                .thenCompose(sent -> switch (sent.status()) {
                    case ACCEPTED -> accepted(push, sent.reason());
                    case FAILED -> decide(push, each -> failed(each, sent.reason()));
                    case FAILED_PERMANENTLY -> decide(push, each -> givenUp(each, sent.reason()));
                    case PROCESSING_FAILED -> decide(push, each -> processingFailed(each, sent.reason()));
                });
    }

    /** @param whyDiscarded null if the endpoint has got the message. Otherwise a changed subscription may want it */
    private CompletableFuture<Result> accepted(Push push, @Nullable String whyDiscarded) {
        CompletableFuture<Result> result =
                CompletableFuture.completedFuture(new Result(Outcome.DELIVERED, null, null, whyDiscarded));
        return whyDiscarded == null
                ? result
                : withCurrentTopic(push)
                        .thenCompose(current -> current.subscription().equals(push.subscription())
                                ? result
                                : attemptAndDecide(current));
    }

    /** Gives up only by the current topic, which may have more retries or another dead-letter queue by now. */
    private CompletableFuture<Result> decide(Push push, Function<Push, Result> rule) {
        Result result = rule.apply(push);
        return result.retry() == null
                ? withCurrentTopic(push).thenApply(rule)
                : CompletableFuture.completedFuture(result);
    }

    /** Returns the push as it is if its subscription no longer exists. */
    private CompletableFuture<Push> withCurrentTopic(Push push) {
        return CompletableFuture.supplyAsync(
                () -> topics.findCurrent(push.topic().id())
                        .flatMap(topic -> topic.subscription(push.subscription().id())
                                .map(current -> new Push(topic, current, push.publication(), push.failureCounts())))
                        .orElse(push),
                lookups);
    }

    /** Returns the result of a failed attempt: a retry if one is left and the message lives until then. */
    Result failed(Push push, @Nullable String reason) {
        Retry retry = retry(
                push,
                pushSender(push).retryDelayMillis(push),
                push.failureCounts().plusDeliveryFailure(reason));
        return retry == null ? givenUp(push, reason) : new Result(Outcome.FAILED, retry, null, reason);
    }

    private Result processingFailed(Push push, @Nullable String reason) {
        Retry retry = retry(
                push,
                pushSender(push).processingRetryDelayMillis(push),
                push.failureCounts().plusProcessingFailure(reason));
        return new Result(retry == null ? Outcome.DROPPED : Outcome.FAILED, retry, null, reason);
    }

    private @Nullable Retry retry(Push push, OptionalLong pause, FailureCounts failures) {
        long dueAt = now(push) + pause.orElse(0);
        return pause.isPresent() && dueAt < push.publication().expiresAt() ? new Retry(dueAt, failures) : null;
    }

    private static Result expired(Push push) {
        String error = push.failureCounts().lastError();
        Result end = givenUp(push, "the message has expired" + (error == null ? "" : "; the last error was: " + error));
        return new Result(end.outcome(), null, end.queue(), end.reason(), true);
    }

    private static Result givenUp(Push push, @Nullable String reason) {
        QueueKey target =
                push.publication().draft().confirmation() ? null : push.topic().deadLetterQueueOf(push.subscription());
        return new Result(target == null ? Outcome.DROPPED : Outcome.DEAD_LETTERED, null, target, reason);
    }

    /**
     * Stores the result of an attempt, in the same commit as the message if a queue gets one. False if the lease was
     * lost.
     */
    CompletableFuture<Boolean> settle(InFlightPush attempt, Result result) {
        Push push = attempt.push();
        QueueKey queue = result.queue();
        if (queue == null) {
            Retry retry = result.retry();
            return reported(
                    push,
                    result,
                    retry != null
                            ? store.postpone(attempt.lease(), retry.failures(), retry.dueAt())
                            : store.end(attempt.lease()));
        }
        Executor executor = result.outcome() == Outcome.DEAD_LETTERED ? lookups : Runnable::run;
        return READY.thenComposeAsync(_ -> messages.onCurrentQueue(() -> endIn(queue, attempt, result)), executor)
                .exceptionallyCompose(failure -> {
                    // The subscriber is not at fault, so no retry is used up. If the commit did succeed, the lease is
                    // gone and this changes nothing.
                    failureLog.log(failure, "Cannot push a message to the queue {}", queue.name());
                    return store.postpone(attempt.lease(), push.failureCounts(), now(push) + UNAVAILABLE_MILLIS);
                });
    }

    private CompletableFuture<Boolean> endIn(QueueKey key, InFlightPush attempt, Result result) {
        Push push = attempt.push();
        Target target = confirmed(() -> result.outcome() == Outcome.DEAD_LETTERED
                ? cachedDeadLetterTarget(push, key)
                : cachedTarget(push, key));
        Queue queue = target.queue();
        if (queue != null) {
            List<SendRequest> sends = sends(push, queue, pushSender(push).write(push, queue), result);
            return reported(push, result, store.end(attempt.lease(), sends));
        }
        if (result.outcome() == Outcome.DELIVERED) { // the queue has been deleted since the attempt
            return settle(attempt, failed(push, target.refusal()));
        }
        return settle(attempt, result.dropped(target.refusal()));
    }

    /** The sends that end a push in a queue. A dead letter arrives with the push's last try. */
    List<SendRequest> sends(Push push, Queue queue, NewMessage message, Result result) {
        List<SendRequest> sends = pushSender(push).route(queue, message);
        if (result.outcome() != Outcome.DEAD_LETTERED) {
            return sends;
        }
        Attempts attempts = lastTry(push, result);
        return sends.stream().map(send -> send.after(attempts)).toList();
    }

    private Attempts lastTry(Push push, Result result) {
        String subscription = "topic %s (subscription %s)"
                .formatted(push.topic().key().name(), pushSender(push).label(push.subscription()));
        long now = now(push);
        int tries = push.failures() + (result.expired() ? 0 : 1);
        return Attempts.NONE
                .plus(DeliveryAttempt.failedPush(tries, now, subscription, result.reason()))
                .deadLettered(now);
    }

    private CompletableFuture<Boolean> reported(Push push, Result result, CompletableFuture<Boolean> stored) {
        return stored.thenApply(settled -> {
            if (settled) {
                report(push, result);
            }
            return settled;
        });
    }

    /** Reports the result of an attempt. */
    void report(Push push, Result result) {
        PushSender sender = pushSender(push);
        Outcome outcome = result.outcome();
        sender.ended(push, outcome, result.reason());
        String reason = outcome == Outcome.DELIVERED || result.reason() != null
                ? result.reason()
                : sender.latestFailure(push.subscription())
                        .map(PushSender.Failure::reason)
                        .orElse(null);
        observers.forEach(observer -> observer.ended(push, outcome, reason));
    }

    private long now(Push push) {
        return clocks.now(push.topic().account());
    }

    /** Reports a message that was accepted, before its first push. */
    void reportPublished(Topic topic, Publication publication, List<Subscription> subscriptions) {
        observers.forEach(observer -> observer.published(topic, publication, subscriptions));
    }

    /** Reports a message that a FIFO topic dropped as a duplicate. */
    void reportDeduplicated(Topic topic, long originalId, Publication.Draft draft) {
        observers.forEach(observer -> observer.deduplicated(topic, originalId, draft));
    }

    PushSender pushSender(Push push) {
        return pushSender(push.topic());
    }

    private PushSender pushSender(Topic topic) {
        PushSender pushSender = pushSenders.get(topic.key().provider());
        if (pushSender == null) {
            throw new IllegalStateException("provider " + topic.key().provider() + " has no push sender");
        }
        return pushSender;
    }
}
