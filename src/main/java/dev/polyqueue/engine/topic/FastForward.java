package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.engine.topic.DuePush.Search;
import dev.polyqueue.engine.topic.InFlightPushes.InFlightPush;
import dev.polyqueue.engine.topic.InFlightPushes.Permit;
import dev.polyqueue.engine.topic.PushAttempts.Result;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Moves an account's clock forward from one due push to the next, and attempts each push at its due time.
 *
 * <p>The pushes are leased once, for the whole period, and only their final result is stored. A day of retries
 * therefore takes little longer than the attempts themselves. The message is read again for each attempt, so waiting
 * pushes hold no memory.
 */
final class FastForward {

    /**
     * The most pushes leased per subscription at a time. Any others are attempted afterwards, later than they were due.
     */
    private static final int MAX_PUSHES = 1_000;

    private static final long NO_PERMIT_PAUSE_MILLIS = 5;

    private record Reserved(Topic topic, Subscription subscription, DuePush push, Permit permit) {}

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
    private final PriorityQueue<DuePush> waiting = new PriorityQueue<>(Comparator.comparingLong(DuePush::dueAt)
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

    /** Completes when no more pushes are due by {@code until}. */
    CompletableFuture<?> run() {
        return inFlight.ended(account)
                .thenComposeAsync(ended -> lease(backlogs.findAll()), executor)
                .thenCompose(leased -> leased.isEmpty() ? CompletableFuture.completedFuture(null) : attempt(leased));
    }

    private CompletableFuture<List<DuePush>> lease(List<Backlog> all) {
        List<Search> searches = all.stream()
                .filter(backlog -> backlog.firstDueAt() <= until && isOfAccount(backlog))
                .map(backlog -> new Search(backlog.topicId(), backlog.subscriptionId(), MAX_PUSHES, until))
                .toList();
        return store.due(searches)
                .thenCompose(due -> store.lease(due.stream()
                        .map(push -> push.leasedUntil(until + Dispatcher.LEASE_MILLIS))
                        .toList()));
    }

    private boolean isOfAccount(Backlog backlog) {
        return topics.find(backlog.topicId(), backlog.subscriptionId())
                .filter(topic -> topic.account().equals(account))
                .isPresent();
    }

    private CompletableFuture<?> attempt(List<DuePush> leased) {
        waiting.addAll(leased);
        CompletableFuture<?> done = new CompletableFuture<>();
        executor.execute(() -> step(done));
        return done.thenCompose(all -> run()); // others may have been published since
    }

    /**
     * Moves the clock to the next due time and attempts all pushes due by then. Runs again when those attempts have
     * ended.
     */
    private void step(CompletableFuture<?> done) {
        List<Reserved> reserved = new ArrayList<>();
        try {
            synchronized (this) {
                DuePush first = waiting.peek();
                if (first == null) {
                    CompletableFuture.allOf(settled.toArray(CompletableFuture[]::new))
                            .whenComplete((stored, failure) -> done.complete(null));
                    settled.clear();
                    return;
                }
                clocks.skipTo(account, first.dueAt());
                long now = clocks.now(account);
                DuePush next = first;
                while (next != null && next.dueAt() <= now && reserve(next, reserved)) {
                    waiting.remove();
                    next = waiting.peek();
                }
            }
        } catch (RuntimeException failure) {
            fail(done, reserved, failure);
            return;
        }
        if (reserved.isEmpty()) {
            CompletableFuture.delayedExecutor(NO_PERMIT_PAUSE_MILLIS, TimeUnit.MILLISECONDS, executor)
                    .execute(() -> step(done));
            return;
        }
        store.read(reserved.stream().map(Reserved::push).toList())
                .thenComposeAsync(publications -> startAll(reserved, publications), executor)
                .whenCompleteAsync(
                        (ended, failure) -> {
                            if (failure == null) {
                                step(done);
                            } else {
                                fail(done, reserved, failure);
                            }
                        },
                        executor);
    }

    /** Releases the permits and fails the run. The pushes become due again when their leases expire. */
    private static void fail(CompletableFuture<?> done, List<Reserved> reserved, Throwable failure) {
        reserved.forEach(each -> each.permit.close());
        done.completeExceptionally(failure);
    }

    /** Takes a permit for a push, or skips the push if it cannot be attempted at all. False if no permit is free. */
    private boolean reserve(DuePush push, List<Reserved> reserved) {
        Lease lease = push.lease();
        Topic topic = topics.find(lease.topicId(), lease.subscriptionId()).orElse(null);
        if (topic == null) {
            return true; // the dispatcher discards the pushes of deleted subscriptions
        }
        if (inFlight.isTooLarge(push.bytes())) {
            settled.add(store.postponeTooLarge(push, topic, until));
            return true;
        }
        Subscription subscription = topic.subscription(lease.subscriptionId()).orElseThrow();
        Optional<Permit> permit = inFlight.reserve(subscription.endpoint(), push.bytes());
        permit.ifPresent(granted -> reserved.add(new Reserved(topic, subscription, push, granted)));
        return permit.isPresent();
    }

    /**
     * Starts the attempts, and completes when the clock may move on. If a result cannot be stored, the push becomes due
     * again when its lease expires.
     */
    private synchronized CompletableFuture<?> startAll(List<Reserved> reserved, Map<Long, Publication> publications) {
        List<CompletableFuture<?>> started = new ArrayList<>();
        for (Reserved each : reserved) {
            Publication publication = publications.get(each.push.lease().publicationId());
            if (publication == null || !start(each, publication, started)) {
                each.permit.close();
            }
        }
        return CompletableFuture.allOf(started.toArray(CompletableFuture[]::new))
                .exceptionally(notStored -> null);
    }

    /** Starts an attempt. False if the subscription's rate limit is reached, or the push is already in progress. */
    private boolean start(Reserved reserved, Publication publication, List<CompletableFuture<?>> started) {
        DuePush due = reserved.push;
        Push push = new Push(reserved.topic, reserved.subscription, publication, due.failures());
        InFlightPush attempt = new InFlightPush(push, due.lease(), reserved.permit);
        long now = clocks.now(account);
        if (!throttle.tryAcquire(push, now)) {
            defer(due, throttle.nextSecond(reserved.subscription, now));
            return false;
        }
        if (!inFlight.begin(attempt)) {
            return false;
        }
        try {
            started.add(attempts.attempt(push).thenCompose(result -> end(due, attempt, result)));
            return true;
        } catch (RuntimeException cannotFindQueue) {
            inFlight.end(attempt);
            throw cannotFindQueue;
        }
    }

    private void defer(DuePush push, long dueAt) {
        if (dueAt <= until) {
            waiting.add(push.again(dueAt, push.failures()));
        } else {
            settled.add(store.postpone(push.lease(), push.failures(), dueAt));
        }
    }

    /**
     * Schedules a retry or stores the final result. If a queue gets the message, the future completes only after the
     * commit, so that the message arrives before the clock moves on.
     */
    private synchronized CompletableFuture<?> end(DuePush due, InFlightPush attempt, Result result) {
        if (result.isRetried() && result.dueAt() <= until) {
            inFlight.end(attempt);
            attempts.report(attempt.push(), result);
            waiting.add(due.again(result.dueAt(), due.failures() + 1));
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
