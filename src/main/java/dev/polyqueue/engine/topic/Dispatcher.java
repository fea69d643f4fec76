package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.EngineException.StoreUnavailable;
import dev.polyqueue.engine.time.Alarms;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.engine.topic.InFlightPushes.InFlightPush;
import dev.polyqueue.engine.topic.PushAttempts.Result;
import dev.polyqueue.engine.topic.Subscription.Endpoint;
import java.util.ArrayList;
import java.util.Collections;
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
 * Starts the pushes that are stored, as soon as they are due and there is room. One thread looks for due pushes, woken
 * by a signal, an alarm or a poll; pushes in progress hold no thread. A lease lasts longer than an attempt, so only one
 * node at a time attempts a push, and another node takes over if that node crashes.
 */
@Component
public final class Dispatcher implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Dispatcher.class);
    static final long LEASE_MILLIS = 30_000;
    private static final int MAX_PER_QUEUE = 100;
    private static final long CLOSE_TIMEOUT_SECONDS = 3;

    private final PushService store;
    private final BacklogService backlogs;
    private final TopicCache topics;
    private final InFlightPushes inFlight;
    private final Throttle throttle;
    private final PushAttempts deliveries;
    private final Clocks clocks;
    private final Alarms.Alarm alarm;
    private final Semaphore signal = new Semaphore(0);
    private final Thread thread;
    private volatile boolean wakeWhenPushEnds;
    private volatile boolean closed;

    Dispatcher(
            PushService store,
            BacklogService backlogs,
            TopicCache topics,
            PushAttempts deliveries,
            Optional<PushLimits> limits,
            Alarms alarms,
            Clocks clocks) {
        this.store = store;
        this.backlogs = backlogs;
        this.topics = topics;
        this.inFlight = new InFlightPushes(limits.orElse(PushLimits.DEFAULT));
        this.throttle = new Throttle(deliveries::maxPerSecond);
        this.deliveries = deliveries;
        this.clocks = clocks;
        this.alarm = alarms.create(clocks.service(), this::wake);
        this.thread = new Thread(this::run, "push");
        thread.setDaemon(true);
        thread.start();
        clocks.onChange(accounts -> wake());
    }

    /**
     * Triggers a search for due pushes and returns immediately. Must be called regularly, to pick up pushes that other
     * nodes did not finish.
     */
    @Scheduled(fixedDelay = 1_000, initialDelay = 1_000)
    public void wake() {
        signal.release();
    }

    /**
     * Moves the clock of an account forward from one due push to the next, and attempts each at its time. Completes when no push is
     * due until the given time, which the clock has not reached yet. Its listeners have not been told that it was moved.
     *
     * @param until epoch milliseconds
     * @param executor runs what may block for a database round trip
     */
    public CompletableFuture<?> fastForward(String account, long until, Executor executor) {
        return new FastForward(
                        store, backlogs, topics, inFlight, throttle, deliveries, clocks, account, until, executor)
                .run();
    }

    /** How many pushes of an account this node is attempting now. */
    public long inProgress(String account) {
        return inFlight.count(account);
    }

    /**
     * Takes room for the first attempt of a push to an external endpoint; empty if there is none. The caller stores the
     * push with its lease, and then must either {@link #start} or {@link #finish} it.
     */
    Optional<InFlightPush> admit(Push push, long now) {
        InFlightPush attempt = new InFlightPush(push, push.leaseUntil(now + LEASE_MILLIS));
        if (inFlight.reserve(attempt.address(), 1) == 0) {
            return Optional.empty();
        }
        if (!throttle.tryAcquire(push, clocks.now(push.topic().account()))) {
            inFlight.release(attempt.address(), 1);
            return Optional.empty();
        }
        inFlight.begin(attempt);
        return Optional.of(attempt);
    }

    private void run() {
        while (!closed) {
            try {
                signal.acquire();
                signal.drainPermits();
                dispatch();
            } catch (InterruptedException stop) {
                return;
            } catch (RuntimeException e) {
                log.debug("Cannot dispatch pushes", e);
                if (!closed && !isOutage(e)) { // the connection pool reports outages
                    log.warn("Cannot push messages of topics to their subscriptions: {}", e.getMessage());
                }
            }
        }
    }

    private static boolean isOutage(RuntimeException failure) {
        return failure instanceof StoreUnavailable || failure.getCause() instanceof StoreUnavailable;
    }

    private void dispatch() {
        wakeWhenPushEnds = true;
        List<Backlog> found = new ArrayList<>(backlogs.findAvailable());
        Collections.shuffle(found); // gives every subscription a chance if the limits do not allow all pushes
        List<DuePushes> wanted = new ArrayList<>();
        boolean full = false;
        int started;
        try {
            for (Backlog backlog : found) {
                full |= !addRequest(backlog, wanted);
            }
            started = leaseAndStart(wanted);
        } finally {
            wanted.forEach(this::releaseUnused);
        }
        wakeWhenPushEnds = full || wanted.stream().anyMatch(request -> request.left == 0);
        if (full && started > 0) {
            wake(); // some pushes may have ended, which makes room for others
        }
    }

    /** Wakes the dispatcher at a time of the topic's account. */
    void wakeAt(long time, Topic topic) {
        long wait = clocks.of(topic.account()).realMillisUntil(time);
        if (wait < Long.MAX_VALUE) { // else the clock is frozen
            alarm.setNoLaterThan(clocks.service().now() + wait);
        }
    }

    /** Adds the request of a subscription if it has due pushes; false if there is no room for it. */
    private boolean addRequest(Backlog backlog, List<DuePushes> wanted) {
        Optional<Topic> topic = topics.find(backlog.topicId(), backlog.subscriptionId());
        if (topic.isEmpty()) {
            if (store.discard(backlog.topicId(), backlog.subscriptionId()).join() > 0) {
                wake(); // there may be more
            }
            return true;
        }
        long now = clocks.now(topic.get().account());
        if (backlog.firstDueAt() > now) {
            wakeAt(backlog.firstDueAt(), topic.get());
            return true;
        }
        Subscription subscription =
                topic.get().subscription(backlog.subscriptionId()).orElseThrow();
        int allowed = throttle.available(topic.get(), subscription, now);
        if (allowed == 0) {
            wakeAt(throttle.nextSecond(subscription, now), topic.get());
            return true;
        }
        Endpoint endpoint = subscription.endpoint();
        int room = endpoint.queue() != null ? MAX_PER_QUEUE : inFlight.reserve(endpoint.address(), allowed);
        if (room > 0) {
            LeaseRequest request =
                    new LeaseRequest(backlog.topicId(), subscription.id(), room, now, now + LEASE_MILLIS);
            wanted.add(new DuePushes(topic.get(), subscription, request));
        }
        return room > 0;
    }

    /** Leases the wanted pushes and starts them; returns how many. */
    private int leaseAndStart(List<DuePushes> wanted) {
        if (wanted.isEmpty()) {
            return 0;
        }
        Map<Long, DuePushes> bySubscription =
                wanted.stream().collect(Collectors.toMap(each -> each.subscription.id(), each -> each));
        List<LeaseRequest> requests = wanted.stream().map(each -> each.request).toList();
        for (Leased leased : store.lease(requests).join()) {
            DuePushes request = bySubscription.get(leased.lease().subscriptionId());
            if (request != null) {
                start(leased, request);
            }
        }
        return wanted.stream()
                .mapToInt(each -> each.request.limit() - each.left)
                .sum();
    }

    private void start(Leased leased, DuePushes request) {
        Push push = new Push(request.topic, request.subscription, leased.publication(), leased.failures());
        InFlightPush attempt = new InFlightPush(push, leased.lease());
        if (!throttle.tryAcquire(push, clocks.now(push.topic().account()))) {
            // Others have used up the second while this push was being leased.
            var unused = store.postpone(leased.lease(), leased.failures(), leased.dueAt())
                    .thenRun(this::wake);
        } else if (inFlight.begin(attempt)) {
            request.left--;
            start(attempt);
        }
    }

    private void releaseUnused(DuePushes request) {
        Endpoint endpoint = request.subscription.endpoint();
        if (endpoint.queue() == null) {
            inFlight.release(endpoint.address(), request.left);
        }
    }

    /** How many pushes of one subscription a round can start. */
    private static final class DuePushes {

        private final Topic topic;
        private final Subscription subscription;
        private final LeaseRequest request;
        private int left;

        DuePushes(Topic topic, Subscription subscription, LeaseRequest request) {
            this.topic = topic;
            this.subscription = subscription;
            this.request = request;
            this.left = request.limit();
        }
    }

    /** Starts a push. If its outcome cannot be stored, it is due again when its lease expires. */
    void start(InFlightPush attempt) {
        var unused = CompletableFuture.completedFuture(attempt.push())
                .thenCompose(deliveries::attempt)
                .thenCompose(result -> settle(attempt, result))
                .whenComplete((settled, failure) -> finish(attempt));
    }

    private CompletableFuture<Boolean> settle(InFlightPush attempt, Result result) {
        InFlightPush current = inFlight.current(attempt);
        if (current == null || closed && result.outcome() != Push.Outcome.DELIVERED) {
            return CompletableFuture.completedFuture(false);
        }
        return deliveries.settle(current, result).thenCompose(settled -> {
            if (result.isRetried()) {
                wakeAt(result.dueAt(), attempt.push().topic());
            }
            InFlightPush now = inFlight.current(attempt);
            boolean renewed = now != null && !now.lease().equals(current.lease());
            return settled || !renewed ? CompletableFuture.completedFuture(settled) : settle(attempt, result);
        });
    }

    /** Gives up the room of a push. */
    void finish(InFlightPush attempt) {
        inFlight.end(attempt);
        if (attempt.isExternal()) {
            inFlight.release(attempt.address(), 1);
        }
        if (wakeWhenPushEnds) {
            wake();
        }
    }

    /** Stops starting pushes and releases the leases of those in progress, so that other nodes can take them over. */
    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        try {
            CompletableFuture.allOf(inFlight.all().stream()
                            .map(attempt -> store.postpone(
                                    attempt.lease(),
                                    attempt.push().failures(),
                                    clocks.now(attempt.push().topic().account())))
                            .toArray(CompletableFuture[]::new))
                    .get(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            log.debug(
                    "Cannot release the pushes in progress, so other servers take them over only when their leases expire: {}",
                    e.getMessage());
        }
    }
}
