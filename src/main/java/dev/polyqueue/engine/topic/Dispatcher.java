package dev.polyqueue.engine.topic;

import static dev.polyqueue.engine.topic.PushLeases.LEASE_MILLIS;

import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.time.AlarmScheduler;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.topic.DuePush.Search;
import dev.polyqueue.engine.topic.InFlightPushes.InFlightPush;
import dev.polyqueue.engine.topic.InFlightPushes.Permit;
import dev.polyqueue.engine.topic.PushAttemptRunner.Result;
import dev.polyqueue.engine.topic.PushAttemptRunner.Retry;
import dev.polyqueue.engine.transaction.FailureLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Starts stored pushes as soon as they are due and the limits allow it.
 *
 * <p>One thread searches for due pushes when it is woken by a signal, an alarm or a poll. Pushes in progress hold no
 * thread. Each push is leased, and the lease is renewed while the attempt lasts, so only one server attempts it at a
 * time, and another takes over if that server crashes. A message is read only after memory has been reserved for its
 * push.
 */
@Component
public final class Dispatcher implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Dispatcher.class);
    private static final FailureLog failures = new FailureLog(Dispatcher.class);
    private static final int MAX_PER_SUBSCRIPTION = 100;
    /** The most due pushes that one round reads. Each subscription still gets at least one. */
    private static final int MAX_PER_ROUND = 2_000;

    private static final long CLOSE_TIMEOUT_SECONDS = 3;

    private final PushService store;
    private final BacklogService backlogs;
    private final TopicCache topics;
    private final InFlightPushes inFlight;
    private final PushLeases leases;
    private final Throttle throttle;
    private final PushAttemptRunner attemptRunner;
    private final ClockRegistry clocks;
    private final AlarmScheduler.Alarm alarm;
    private final Semaphore signal = new Semaphore(0);
    private final Thread thread;
    private volatile boolean wakeWhenPushEnds;
    private volatile boolean closed;

    Dispatcher(
            PushService store,
            BacklogService backlogs,
            TopicCache topics,
            PushAttemptRunner attemptRunner,
            Optional<PushLimits> limits,
            MemoryBudget memory,
            AlarmScheduler alarms,
            ClockRegistry clocks) {
        this.store = store;
        this.backlogs = backlogs;
        this.topics = topics;
        this.inFlight = new InFlightPushes(limits.orElse(PushLimits.DEFAULT), memory);
        this.leases = new PushLeases(store, inFlight, attemptRunner, clocks);
        this.throttle = new Throttle(attemptRunner::maxPerSecond);
        this.attemptRunner = attemptRunner;
        this.clocks = clocks;
        this.alarm = alarms.create(clocks.service(), this::wake);
        this.thread = Thread.ofPlatform().name("push").daemon().unstarted(this::run);
        thread.start();
        clocks.onChange(_ -> wake());
    }

    /**
     * Triggers a search for due pushes and returns immediately. Also runs every second, to renew leases and to pick
     * up pushes that other servers did not finish.
     */
    @Scheduled(fixedDelay = 1_000, initialDelay = 1_000)
    public void wake() {
        signal.release();
    }

    /**
     * Moves an account's clock forward from one due push to the next, and attempts each push at its due time. Completes
     * when no more pushes are due by {@code until}. The caller must then move the clock the rest of the way, which also
     * notifies the clock's listeners.
     *
     * @param until epoch milliseconds
     * @param maxWait the longest that it waits for attempts, each time. The pushes of a subscription that takes longer
     *     are attempted in the background from then on, possibly later than they were due
     * @param executor runs the blocking database calls
     */
    public CompletableFuture<?> fastForward(String account, long until, Duration maxWait, Executor executor) {
        return new FastForward(
                        store,
                        backlogs,
                        topics,
                        inFlight,
                        leases,
                        throttle,
                        attemptRunner,
                        clocks,
                        account,
                        until,
                        maxWait,
                        executor)
                .run();
    }

    /** The number of an account's pushes that this server is attempting now. */
    public long inProgress(String account) {
        return inFlight.count(account);
    }

    /**
     * Takes a permit for the first attempt of a push to an external endpoint; empty if a limit is reached. The caller
     * stores the push with its lease, and must then call either {@link #start} or {@link #finish}.
     */
    Optional<InFlightPush> reserveFirstAttempt(Push push, long now) {
        Permit permit = inFlight.reserve(
                        push.subscription().endpoint(),
                        push.publication().draft().bytes())
                .orElse(null);
        if (permit == null) {
            return Optional.empty();
        }
        if (!throttle.tryAcquire(push, clocks.now(push.topic().account()))) {
            permit.close();
            return Optional.empty();
        }
        InFlightPush attempt = new InFlightPush(push, push.leaseUntil(now + LEASE_MILLIS), permit);
        inFlight.begin(attempt);
        return Optional.of(attempt);
    }

    private void run() {
        while (!closed) {
            try {
                signal.acquire();
                signal.drainPermits();
                dispatch();
            } catch (InterruptedException _) {
                return;
            } catch (RuntimeException e) {
                if (closed) {
                    log.debug("The dispatcher was stopped during a round", e);
                } else {
                    failures.log(e, "Cannot push topic messages to subscriptions");
                }
            }
        }
    }

    private void dispatch() {
        wakeWhenPushEnds = true;
        Round round = new Round();
        try {
            List<Backlog> available = backlogs.findAvailable();
            leases.renew(available);
            available.forEach(round::addIfDue);
            round.reserve();
            leases.change(round::leaseAndStart);
        } finally {
            round.reserved.values().forEach(unused -> unused.permit.close());
        }
        wakeWhenPushEnds = round.pushesLeft;
        if (round.pushesLeft && round.started) {
            wake(); // some pushes may have ended and freed their permits
        }
    }

    /** Wakes the dispatcher when the clock of the topic's account shows the given time. */
    void wakeAt(long time, Topic topic) {
        long wait = clocks.of(topic.account()).realMillisUntil(time);
        if (wait < Long.MAX_VALUE) { // otherwise the clock is frozen
            alarm.setNoLaterThan(clocks.service().now() + wait);
        }
    }

    /**
     * A subscription with due pushes.
     *
     * @param allowed the most pushes that may start now
     * @param now the time of the topic's account
     */
    private record DueSubscription(Topic topic, Subscription subscription, int allowed, long now) {}

    /** A due push with its permit and the lease that it is about to get. */
    private record Reserved(DueSubscription of, DuePush push, Permit permit) {}

    /** One search for due pushes. */
    private final class Round {

        private final List<DueSubscription> subscriptions = new ArrayList<>();
        /** The pushes that have a permit and have not started yet. */
        private final Map<PushLease, Reserved> reserved = new LinkedHashMap<>();

        /** Whether this round may have left due pushes unstarted. */
        private boolean pushesLeft;

        private boolean started;

        void addIfDue(Backlog backlog) {
            Topic topic =
                    topics.find(backlog.topicId(), backlog.subscriptionId()).orElse(null);
            if (topic == null) {
                if (store.discard(backlog.topicId(), backlog.subscriptionId()).join() > 0) {
                    wake(); // there may be more
                }
                return;
            }
            long now = clocks.now(topic.account());
            if (backlog.firstDueAt() > now) {
                wakeAt(backlog.firstDueAt(), topic);
                return;
            }
            Subscription subscription =
                    topic.subscription(backlog.subscriptionId()).orElseThrow();
            int byRate = throttle.available(topic, subscription, now);
            int bySlots = inFlight.available(subscription.endpoint());
            if (byRate == 0) {
                wakeAt(throttle.nextSecond(subscription, now), topic);
            } else if (bySlots == 0) {
                pushesLeft = true;
            } else {
                subscriptions.add(new DueSubscription(topic, subscription, Math.min(byRate, bySlots), now));
            }
        }

        void reserve() {
            int limit = Math.clamp(MAX_PER_ROUND / Math.max(1, subscriptions.size()), 1, MAX_PER_SUBSCRIPTION);
            List<Search> searches = subscriptions.stream()
                    .map(due ->
                            new Search(due.topic.id(), due.subscription.id(), Math.min(limit, due.allowed), due.now))
                    .toList();
            Map<Long, List<DuePush>> found = store.due(searches).join().stream()
                    .collect(Collectors.groupingBy(push -> push.lease().subscriptionId()));
            Collections.shuffle(subscriptions); // for fairness, in case the limits do not allow all pushes
            for (DueSubscription due : subscriptions) {
                List<DuePush> pushes = found.getOrDefault(due.subscription.id(), List.of());
                pushesLeft |= pushes.size() == Math.min(limit, due.allowed);
                reserve(due, pushes);
            }
        }

        private void reserve(DueSubscription due, List<DuePush> pushes) {
            for (DuePush push : pushes) {
                if (inFlight.isTooLarge(push.bytes())) {
                    wakeAfter(store.postponeTooLarge(push, due.topic, due.now));
                    continue;
                }
                Permit permit = inFlight.reserve(due.subscription.endpoint(), push.bytes())
                        .orElse(null);
                if (permit == null) {
                    pushesLeft = true;
                    return;
                }
                DuePush leased = push.leasedUntil(due.now + LEASE_MILLIS);
                reserved.put(leased.lease(), new Reserved(due, leased, permit));
            }
        }

        void leaseAndStart() {
            List<Reserved> wanted = List.copyOf(reserved.values());
            Map<PushLease, Publication> leased = store.leaseAndRead(
                            wanted.stream().map(Reserved::push).toList())
                    .join();
            for (Reserved each : wanted) {
                Publication publication = leased.get(each.push.lease());
                if (publication != null) {
                    begin(each, publication);
                }
            }
        }

        private void begin(Reserved leased, Publication publication) {
            DuePush due = leased.push;
            Push push = new Push(leased.of.topic, leased.of.subscription, publication, due.failures());
            InFlightPush attempt = new InFlightPush(push, due.lease(), leased.permit);
            if (!throttle.tryAcquire(push, clocks.now(push.topic().account()))) {
                // Other threads used up this second's rate limit while the push was being leased.
                wakeAfter(store.postpone(due.lease(), due.failures(), due.dueAt()));
            } else if (inFlight.begin(attempt)) {
                reserved.remove(due.lease());
                started = true;
                start(attempt);
            }
        }
    }

    private void wakeAfter(CompletableFuture<?> postponed) {
        failures.watch(postponed.thenRun(this::wake), "Cannot postpone a push");
    }

    /** Starts a push. If its outcome cannot be stored, it is due again when its lease expires. */
    void start(InFlightPush attempt) {
        CompletableFuture<?> ended = CompletableFuture.completedFuture(attempt.push())
                .thenCompose(attemptRunner::attempt)
                .thenCompose(result -> settle(attempt, result))
                .whenComplete((_, _) -> finish(attempt));
        failures.watch(
                ended,
                "Cannot complete a push to the subscription {}",
                attempt.push().subscription().name());
    }

    private CompletableFuture<Boolean> settle(InFlightPush attempt, Result result) {
        if (closed && result.outcome() != Push.Outcome.DELIVERED) {
            return CompletableFuture.completedFuture(false);
        }
        return leases.settle(attempt, result).thenApply(settled -> {
            Retry retry = result.retry();
            if (retry != null) {
                wakeAt(retry.dueAt(), attempt.push().topic());
            }
            return settled;
        });
    }

    /** Ends an attempt and releases its permit. */
    void finish(InFlightPush attempt) {
        inFlight.end(attempt);
        if (wakeWhenPushEnds) {
            wake();
        }
    }

    /** Stops starting pushes and releases the leases of those in progress, so that other servers can take them over. */
    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        try {
            CompletableFuture.allOf(inFlight.all().stream()
                            .map(attempt -> store.postpone(
                                    attempt.lease(),
                                    attempt.push().failureCounts(),
                                    clocks.now(attempt.push().topic().account())))
                            .toArray(CompletableFuture[]::new))
                    .get(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            log.debug(
                    "Cannot release the pushes in progress. Other servers will take them over when their"
                            + " leases expire",
                    e);
        }
    }
}
