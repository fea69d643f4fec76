package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.engine.topic.InFlightPushes.InFlightPush;
import dev.polyqueue.engine.topic.PushAttempts.Result;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Moves the clock of an account forward from one due push to the next, and attempts each at its time. Leases the pushes until the
 * end and stores only their last result, so that a day of retries takes no longer than their attempts.
 */
final class FastForward {

    /** For each subscription. If more are due, the others are attempted when these are done, and so later than planned. */
    private static final int MAX_PUSHES = 1_000;

    private static final long NO_ROOM_MILLIS = 5;

    private final PushService store;
    private final BacklogService backlogs;
    private final TopicCache topics;
    private final InFlightPushes inFlight;
    private final Throttle throttle;
    private final PushAttempts attempts;
    private final Clocks clocks;
    private final String account;
    private final long until;
    private final Executor executor;
    private final PriorityQueue<Leased> waiting = new PriorityQueue<>(Comparator.comparingLong(Leased::dueAt)
            .thenComparingLong(push -> push.lease().publicationId()));
    private final List<CompletableFuture<?>> settled = new ArrayList<>();

    FastForward(
            PushService store,
            BacklogService backlogs,
            TopicCache topics,
            InFlightPushes inFlight,
            Throttle throttle,
            PushAttempts attempts,
            Clocks clocks,
            String account,
            long until,
            Executor executor) {
        this.store = store;
        this.backlogs = backlogs;
        this.topics = topics;
        this.inFlight = inFlight;
        this.throttle = throttle;
        this.attempts = attempts;
        this.clocks = clocks;
        this.account = account;
        this.until = until;
        this.executor = executor;
    }

    /** Completes when no push is due any more until the end. */
    CompletableFuture<?> run() {
        return inFlight.ended(account)
                .thenComposeAsync(ended -> lease(backlogs.findAll()), executor)
                .thenCompose(leased -> leased.isEmpty() ? CompletableFuture.completedFuture(null) : attempt(leased));
    }

    private CompletableFuture<List<Leased>> lease(List<Backlog> all) {
        List<LeaseRequest> requests = all.stream()
                .filter(backlog -> backlog.firstDueAt() <= until && isOfAccount(backlog))
                .map(backlog -> new LeaseRequest(
                        backlog.topicId(),
                        backlog.subscriptionId(),
                        MAX_PUSHES,
                        until,
                        until + Dispatcher.LEASE_MILLIS))
                .toList();
        return requests.isEmpty() ? CompletableFuture.completedFuture(List.of()) : store.lease(requests);
    }

    private boolean isOfAccount(Backlog backlog) {
        return topics.find(backlog.topicId(), backlog.subscriptionId())
                .filter(topic -> topic.account().equals(account))
                .isPresent();
    }

    private CompletableFuture<?> attempt(List<Leased> leased) {
        waiting.addAll(leased);
        CompletableFuture<?> done = new CompletableFuture<>();
        executor.execute(() -> step(done));
        return done.thenCompose(all -> run()); // others may have been published since
    }

    /** Moves the clock to the next due push, attempts all that are due then, and continues when these attempts are over. */
    private void step(CompletableFuture<?> done) {
        try {
            List<CompletableFuture<?>> started = new ArrayList<>();
            synchronized (this) {
                Leased first = waiting.peek();
                if (first == null) {
                    CompletableFuture.allOf(settled.toArray(CompletableFuture[]::new))
                            .whenComplete((stored, failure) -> done.complete(null));
                    settled.clear();
                    return;
                }
                clocks.skipTo(account, first.dueAt());
                long now = clocks.now(account);
                for (Leased next = first; next != null && next.dueAt() <= now; next = waiting.peek()) {
                    waiting.remove();
                    if (!start(next, started)) {
                        waiting.add(next);
                        break;
                    }
                }
            }
            if (started.isEmpty()) {
                CompletableFuture.delayedExecutor(NO_ROOM_MILLIS, TimeUnit.MILLISECONDS, executor)
                        .execute(() -> step(done));
            } else {
                CompletableFuture.allOf(started.toArray(CompletableFuture[]::new))
                        .whenCompleteAsync((ended, failure) -> step(done), executor);
            }
        } catch (RuntimeException failure) { // the pushes are due again when their leases end
            done.completeExceptionally(failure);
        }
    }

    /** Starts an attempt. False if there is no room for it among those in progress. */
    private boolean start(Leased push, List<CompletableFuture<?>> started) {
        Lease lease = push.lease();
        Optional<Topic> topic = topics.find(lease.topicId(), lease.subscriptionId());
        if (topic.isEmpty()) {
            return true; // it is discarded like all pushes of deleted subscriptions
        }
        Subscription subscription =
                topic.get().subscription(lease.subscriptionId()).orElseThrow();
        InFlightPush attempt =
                new InFlightPush(new Push(topic.get(), subscription, push.publication(), push.failures()), lease);
        if (attempt.isExternal() && inFlight.reserve(attempt.address(), 1) == 0) {
            return false;
        }
        long now = clocks.now(account);
        if (!throttle.tryAcquire(attempt.push(), now)) {
            inFlight.release(attempt.address(), 1); // only external endpoints are throttled
            defer(push, throttle.nextSecond(subscription, now));
        } else if (inFlight.begin(attempt)) {
            try {
                started.add(attempts.attempt(attempt.push()).thenCompose(result -> end(attempt, result)));
            } catch (RuntimeException cannotFindQueue) {
                inFlight.end(attempt);
                throw cannotFindQueue;
            }
        } else if (attempt.isExternal()) { // another attempt has just begun
            inFlight.release(attempt.address(), 1);
        }
        return true;
    }

    private void defer(Leased push, long dueAt) {
        if (dueAt <= until) {
            waiting.add(new Leased(push.lease(), push.publication(), dueAt, push.failures()));
        } else {
            settled.add(store.postpone(push.lease(), push.failures(), dueAt));
        }
    }

    /** Completes when the clock may move on, so that a message gets to its queue at the time of the attempt. */
    private synchronized CompletableFuture<?> end(InFlightPush attempt, Result result) {
        if (attempt.isExternal()) {
            inFlight.release(attempt.address(), 1);
        }
        Push push = attempt.push();
        if (result.isRetried() && result.dueAt() <= until) {
            inFlight.end(attempt);
            attempts.report(push, result);
            waiting.add(new Leased(attempt.lease(), push.publication(), result.dueAt(), push.failures() + 1));
        } else {
            CompletableFuture<?> stored =
                    attempts.settle(attempt, result).whenComplete((held, failure) -> inFlight.end(attempt));
            if (result.queue() != null) {
                return stored;
            }
            settled.add(stored);
        }
        return CompletableFuture.completedFuture(null);
    }
}
