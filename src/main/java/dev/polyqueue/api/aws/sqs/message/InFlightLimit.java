package dev.polyqueue.api.aws.sqs.message;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.polyqueue.api.aws.sqs.SqsError;
import dev.polyqueue.api.aws.sqs.SqsSettings;
import dev.polyqueue.engine.concurrent.WorkerPool;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.engine.time.AlarmScheduler;
import dev.polyqueue.engine.time.Clock;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.time.Pacing;
import dev.polyqueue.engine.transaction.FailureLog;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;

/**
 * Keeps a queue's in-flight count below an approximate limit (contract section 5.5). Counting is expensive, so
 * {@link InFlightEstimate} estimates between counts, and receives wait for a count only near the limit.
 */
@Component("sqsInFlightLimit")
class InFlightLimit {

    private static final FailureLog failures = new FailureLog(InFlightLimit.class);

    /** How long a long poll waits before it checks once more whether the limit allows more messages. */
    private static final long PAUSE_MILLIS = 1_000;

    /** Spaces out the counts that can wait, to spare the database. */
    private static final Pacing COUNT_PACING = Pacing.times(10);

    private static final int MAX_ESTIMATES = 10_000;

    private final MessageService messages;
    private final WorkerPool readPool;
    private final AlarmScheduler alarms;
    private final ClockRegistry clocks;
    private final int limit;
    private final LoadingCache<Integer, InFlightEstimate> estimates;

    @Autowired
    InFlightLimit(
            MessageService messages,
            WorkerPool readPool,
            AlarmScheduler alarms,
            ClockRegistry clocks,
            SqsSettings settings) {
        this(messages, readPool, alarms, clocks, settings.inFlightLimit());
    }

    /** @param limit the maximum per queue, at least 1 */
    InFlightLimit(
            MessageService messages, WorkerPool readPool, AlarmScheduler alarms, ClockRegistry clocks, int limit) {
        this.messages = messages;
        this.readPool = readPool;
        this.alarms = alarms;
        this.clocks = clocks;
        this.limit = limit;
        this.estimates = Caffeine.newBuilder()
                .executor(Runnable::run)
                .maximumSize(MAX_ESTIMATES)
                .build(_ -> new InFlightEstimate(limit));
    }

    /**
     * Returns the request, reduced to as many messages as the limit allows. If it allows none, a short poll of a
     * standard queue fails with {@code OverLimit}, and the result for any other request is empty.
     */
    CompletableFuture<Optional<Receive>> admit(Receive receive) {
        InFlightEstimate estimate = estimates.get(receive.consumerGroup().id());
        if (estimate.isDue()) {
            if (estimate.isNearLimit()) {
                return count(receive, estimate).thenCompose(_ -> admitAfterCount(receive, estimate));
            }
            countInBackground(receive, estimate);
        }
        return withinLimit(receive, estimate);
    }

    /** Counts the messages that an admitted request has received. */
    void recordDeliveries(Receive receive, int count) {
        estimates.get(receive.consumerGroup().id()).add(count);
    }

    private CompletableFuture<Optional<Receive>> admitAfterCount(Receive receive, InFlightEstimate estimate) {
        if (estimate.room() > 0) {
            return withinLimit(receive, estimate);
        }
        if (receive.waitMillis() > 0) {
            return tryLater(receive, estimate);
        }
        return receive.queue().isFifo()
                ? notAdmitted()
                : CompletableFuture.failedFuture(SqsError.TOO_MANY_IN_FLIGHT.exception());
    }

    private CompletableFuture<Optional<Receive>> tryLater(Receive receive, InFlightEstimate estimate) {
        long pause = Math.min(receive.waitMillis(), PAUSE_MILLIS);
        CompletableFuture<Void> pauseEnd = new CompletableFuture<>();
        Clock clock = clocks.of(receive.queue().account());
        alarms.create(clock, () -> pauseEnd.complete(null)).setNoLaterThan(clock.now() + pause);
        return pauseEnd.thenCompose(_ -> count(receive, estimate))
                .thenCompose(room -> room > 0 && receive.caller().isConnected()
                        ? withinLimit(limited(receive, receive.limit(), receive.waitMillis() - pause), estimate)
                        : notAdmitted());
    }

    private static CompletableFuture<Optional<Receive>> withinLimit(Receive receive, InFlightEstimate estimate) {
        int max = (int) Math.min(receive.limit(), Math.max(1, estimate.room()));
        return CompletableFuture.completedFuture(Optional.of(limited(receive, max, receive.waitMillis())));
    }

    /**
     * Counts the in-flight messages. Backs off first if the last count reached the limit, because every receive then
     * needs a count.
     */
    private CompletableFuture<Long> count(Receive receive, InFlightEstimate estimate) {
        long backoff = Math.min(estimate.backoffMillis(), PAUSE_MILLIS);
        if (estimate.counted() < limit || backoff <= 0) {
            return countNow(receive, estimate);
        }
        return new CompletableFuture<Boolean>()
                .completeOnTimeout(true, backoff, TimeUnit.MILLISECONDS)
                .thenCompose(_ -> countNow(receive, estimate));
    }

    private CompletableFuture<Long> countNow(Receive receive, InFlightEstimate estimate) {
        long start = System.nanoTime();
        return readPool.submitShared(estimate, () -> messages.countInFlight(receive.queue(), receive.consumerGroup()))
                .thenApply(inFlight -> {
                    estimate.backOffUntil(COUNT_PACING.nextRunAt(start, System.nanoTime()));
                    return estimate.restart(inFlight);
                });
    }

    /** Starts a count without waiting for it. If it fails, a count stays due. */
    private void countInBackground(Receive receive, InFlightEstimate estimate) {
        if (estimate.backoffMillis() <= 0 && estimate.tryStartCounting()) {
            failures.watch(
                    countNow(receive, estimate).whenComplete((_, _) -> estimate.stopCounting()),
                    "Cannot count the messages in flight");
        }
    }

    private static Receive limited(Receive receive, int limit, long waitMillis) {
        return new Receive(
                receive.queue(),
                receive.consumerGroup(),
                limit,
                receive.visibilityTimeoutMillis(),
                waitMillis,
                receive.caller(),
                receive.attemptId());
    }

    private static CompletableFuture<Optional<Receive>> notAdmitted() {
        return CompletableFuture.completedFuture(Optional.empty());
    }
}
