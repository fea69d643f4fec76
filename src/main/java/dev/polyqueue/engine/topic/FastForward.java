package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.topic.DuePush.Search;
import dev.polyqueue.engine.topic.InFlightPushes.InFlightPush;
import dev.polyqueue.engine.topic.InFlightPushes.Permit;
import dev.polyqueue.engine.topic.InFlightPushes.Running;
import dev.polyqueue.engine.topic.PushAttemptRunner.Result;
import dev.polyqueue.engine.topic.PushAttemptRunner.Retry;
import dev.polyqueue.engine.transaction.FailureLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Moves an account's clock forward from one due push to the next, and attempts each push at its due time.
 *
 * <p>The pushes are leased once, for the whole period, and only their final result is stored. A day of retries
 * therefore takes little longer than the attempts themselves. The message is read again for each attempt, so waiting
 * pushes hold no memory.
 *
 * <p>A subscription that keeps it waiting for too long is left to the {@link Dispatcher}, and not waited for again.
 * So is one that has no endpoint yet, whose attempts nobody would notice.
 */
final class FastForward {

    private static final FailureLog failures = new FailureLog(FastForward.class);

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
    private final PushLeases leases;
    private final Throttle throttle;
    private final PushAttemptRunner attemptRunner;
    private final ClockRegistry clocks;
    private final String account;
    private final long until;
    private final Duration maxWait;
    private final Executor executor;
    private final PriorityQueue<DuePush> waiting = new PriorityQueue<>(Comparator.comparingLong(DuePush::dueAt)
            .thenComparingLong(push -> push.lease().publicationId()));
    private final List<CompletableFuture<?>> settled = new ArrayList<>();
    /** The IDs of the subscriptions that are left to the dispatcher. */
    private final Set<Long> tooSlow = ConcurrentHashMap.newKeySet();

    FastForward(
            PushService store,
            BacklogService backlogs,
            TopicCache topics,
            InFlightPushes inFlight,
            PushLeases leases,
            Throttle throttle,
            PushAttemptRunner attemptRunner,
            ClockRegistry clocks,
            String account,
            long until,
            Duration maxWait,
            Executor executor) {
        this.store = store;
        this.backlogs = backlogs;
        this.topics = topics;
        this.inFlight = inFlight;
        this.leases = leases;
        this.throttle = throttle;
        this.attemptRunner = attemptRunner;
        this.clocks = clocks;
        this.account = account;
        this.until = until;
        this.maxWait = maxWait;
        this.executor = executor;
    }

    /** Completes when no more pushes are due by {@code until}. */
    CompletableFuture<?> run() {
        return awaitRunningAndLease()
                // The dispatcher starts further pushes until all are leased, and their retries may be due too.
                .thenCompose(
                        _ -> running().isEmpty() ? CompletableFuture.completedFuture(null) : awaitRunningAndLease())
                .thenCompose(_ -> attemptLeased());
    }

    private CompletableFuture<Void> awaitRunningAndLease() {
        return await(running())
                .thenComposeAsync(_ -> lease(backlogs.findAll()), executor)
                .thenAccept(this::enqueue);
    }

    private List<Running> running() {
        return inFlight.running(account).stream()
                .filter(attempt -> !tooSlow.contains(attempt.subscriptionId()))
                .toList();
    }

    /** Completes when the attempts have ended, in any way, or when the time is up. */
    private CompletableFuture<Void> await(List<Running> running) {
        return CompletableFuture.allOf(running.stream().map(Running::ended).toArray(CompletableFuture[]::new))
                .exceptionally(_ -> null)
                .completeOnTimeout(null, maxWait.toMillis(), TimeUnit.MILLISECONDS)
                .thenRunAsync(() -> leaveUnfinishedToDispatcher(running), executor);
    }

    private synchronized void leaveUnfinishedToDispatcher(List<Running> running) {
        running.stream()
                .filter(attempt -> !attempt.ended().isDone())
                .forEach(attempt -> leaveToDispatcher(attempt.subscriptionId()));
    }

    private synchronized void leaveToDispatcher(long subscriptionId) {
        if (tooSlow.add(subscriptionId)) {
            Predicate<DuePush> isOfSubscription = push -> push.lease().subscriptionId() == subscriptionId;
            waiting.stream().filter(isOfSubscription).forEach(this::release);
            waiting.removeIf(isOfSubscription);
        }
    }

    /** Ends the lease of a push, so that it is due at its own time again. */
    private void release(DuePush push) {
        settled.add(store.postpone(push.lease(), push.failures(), push.dueAt()));
    }

    private synchronized void enqueue(List<DuePush> leased) {
        waiting.addAll(leased);
    }

    private CompletableFuture<List<DuePush>> lease(List<Backlog> all) {
        List<Search> searches = all.stream()
                .filter(backlog -> backlog.firstDueAt() <= until && isAwaited(backlog))
                .filter(backlog -> !tooSlow.contains(backlog.subscriptionId()))
                .map(backlog -> new Search(backlog.topicId(), backlog.subscriptionId(), MAX_PUSHES, until))
                .toList();
        return store.due(searches)
                .thenCompose(due -> leases.registered().thenApply(_ -> due))
                .thenCompose(due -> store.lease(due.stream()
                        .filter(push -> !inFlight.contains(push.lease())) // its result needs the lease that it has
                        .map(push -> push.leasedUntil(until + PushLeases.LEASE_MILLIS))
                        .toList()));
    }

    private boolean isAwaited(Backlog backlog) {
        return topics.find(backlog.topicId(), backlog.subscriptionId())
                .filter(topic -> topic.account().equals(account))
                .flatMap(topic -> topic.subscription(backlog.subscriptionId())
                        .filter(subscription -> !attemptRunner.awaitsEndpoint(topic, subscription)))
                .isPresent();
    }

    private CompletableFuture<?> attemptLeased() {
        synchronized (this) {
            if (waiting.isEmpty()) {
                return CompletableFuture.completedFuture(null);
            }
        }
        CompletableFuture<?> done = new CompletableFuture<>();
        executor.execute(() -> step(done, System.nanoTime()));
        return done.thenCompose(_ -> run()); // others may have been published since
    }

    /**
     * Moves the clock to the next due time and attempts all pushes due by then. Runs again when those attempts have
     * ended.
     *
     * @param since the {@link System#nanoTime} at which the wait for a permit began
     */
    private void step(CompletableFuture<?> done, long since) {
        List<Reserved> reserved = new ArrayList<>();
        boolean timeIsUp = System.nanoTime() - since >= maxWait.toNanos();
        try {
            synchronized (this) {
                DuePush first = waiting.peek();
                if (first == null) {
                    failures.watch(
                            CompletableFuture.allOf(settled.toArray(CompletableFuture[]::new))
                                    .whenComplete((_, _) -> done.complete(null)),
                            "Cannot store the outcome of a push");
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
                if (timeIsUp && reserved.isEmpty() && next != null && next.dueAt() <= now) {
                    leaveToDispatcher(next.lease().subscriptionId());
                }
            }
        } catch (RuntimeException failure) {
            fail(done, reserved, failure);
            return;
        }
        if (reserved.isEmpty()) {
            CompletableFuture.delayedExecutor(NO_PERMIT_PAUSE_MILLIS, TimeUnit.MILLISECONDS, executor)
                    .execute(() -> step(done, timeIsUp ? System.nanoTime() : since));
            return;
        }
        CompletableFuture<?> stepped = store.read(
                        reserved.stream().map(Reserved::push).toList())
                .thenComposeAsync(publications -> startAll(reserved, publications), executor)
                .whenCompleteAsync(
                        (_, failure) -> {
                            if (failure == null) {
                                step(done, System.nanoTime());
                            } else {
                                fail(done, reserved, failure);
                            }
                        },
                        executor);
        failures.watch(stepped, "Cannot attempt the pushes that an advanced clock has made due");
    }

    /** Releases the permits and fails the run. The pushes become due again when their leases expire. */
    private static void fail(CompletableFuture<?> done, List<Reserved> reserved, Throwable failure) {
        reserved.forEach(each -> each.permit.close());
        done.completeExceptionally(failure);
    }

    /** Takes a permit for a push, or skips the push if it cannot be attempted at all. False if no permit is free. */
    private boolean reserve(DuePush push, List<Reserved> reserved) {
        PushLease lease = push.lease();
        Topic topic = topics.find(lease.topicId(), lease.subscriptionId()).orElse(null);
        if (topic == null) {
            return true; // the dispatcher discards the pushes of deleted subscriptions
        }
        if (lease.until() <= clocks.now(account)) {
            release(push); // after slow attempts, the dispatcher may have taken it over
            return true;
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
        List<Running> started = new ArrayList<>();
        for (Reserved each : reserved) {
            Publication publication = publications.get(each.push.lease().publicationId());
            if (publication == null || !start(each, publication, started)) {
                each.permit.close();
            }
        }
        return await(started);
    }

    /** Starts an attempt. False if the subscription's rate limit is reached, or the push is already in progress. */
    private boolean start(Reserved reserved, Publication publication, List<Running> started) {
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
            CompletableFuture<?> ended = attemptRunner.attempt(push).thenCompose(result -> end(due, attempt, result));
            failures.watch(ended, "Cannot complete a push to the subscription {}", reserved.subscription.name());
            started.add(new Running(reserved.subscription.id(), ended));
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
        Retry retry = result.retry();
        if (retry != null
                && retry.dueAt() <= until
                && !tooSlow.contains(due.lease().subscriptionId())) {
            inFlight.end(attempt);
            attemptRunner.report(attempt.push(), result);
            waiting.add(due.again(retry.dueAt(), retry.failures()));
        } else {
            CompletableFuture<?> stored = leases.settle(attempt, result).whenComplete((_, _) -> inFlight.end(attempt));
            if (result.queue() != null) {
                return stored;
            }
            settled.add(stored);
        }
        return CompletableFuture.completedFuture(null);
    }
}
