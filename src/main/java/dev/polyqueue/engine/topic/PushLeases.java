package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.topic.InFlightPushes.InFlightPush;
import dev.polyqueue.engine.topic.PushAttemptRunner.Result;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Renews the leases of the pushes in progress, and stores each result under the latest lease.
 *
 * <p>A lease changes in the database before it changes in {@link InFlightPushes}. A result that is refused in between
 * is stored again afterwards.
 */
final class PushLeases {

    static final long LEASE_MILLIS = 30_000;

    /** A lease is renewed when less than this is left of it, which allows for a slow database. */
    private static final long RENEW_BELOW_MILLIS = 20_000;

    private final PushService store;
    private final InFlightPushes inFlight;
    private final PushAttemptRunner attemptRunner;
    private final ClockRegistry clocks;
    private volatile CompletableFuture<?> latestChange = CompletableFuture.completedFuture(null);

    PushLeases(PushService store, InFlightPushes inFlight, PushAttemptRunner attemptRunner, ClockRegistry clocks) {
        this.store = store;
        this.inFlight = inFlight;
        this.attemptRunner = attemptRunner;
        this.clocks = clocks;
    }

    /** Runs a task that stores leases and registers them. Only the dispatcher's thread may call it. */
    void change(Runnable task) {
        CompletableFuture<?> change = new CompletableFuture<>();
        latestChange = change;
        try {
            task.run();
        } finally {
            change.complete(null);
        }
    }

    /** Completes when every lease that the dispatcher has stored so far is registered. */
    CompletableFuture<?> registered() {
        return latestChange;
    }

    /**
     * Renews the leases that end soon, as a {@link #change}. Blocks on the database only if there are any.
     *
     * @param backlogs the pushes of other subscriptions are left out: they are deleted, or their Citus node is down
     */
    void renew(List<Backlog> backlogs) {
        List<DuePush> ending = inFlight.all().stream()
                .filter(attempt -> attempt.lease().until() - now(attempt) < RENEW_BELOW_MILLIS)
                .map(attempt -> attempt.asStored().leasedUntil(now(attempt) + LEASE_MILLIS))
                .toList();
        if (ending.isEmpty()) {
            return;
        }
        Set<Long> available = backlogs.stream().map(Backlog::subscriptionId).collect(Collectors.toSet());
        List<DuePush> wanted = ending.stream()
                .filter(push -> available.contains(push.lease().subscriptionId()))
                .toList();
        change(() -> store.lease(wanted).join().forEach(renewed -> inFlight.renew(renewed.lease())));
    }

    /** Stores the result of an attempt in progress. False if the push is gone, or another server has taken it over. */
    CompletableFuture<Boolean> settle(InFlightPush attempt, Result result) {
        InFlightPush current = inFlight.current(attempt);
        if (current == null) {
            return CompletableFuture.completedFuture(false);
        }
        return attemptRunner
                .settle(current, result)
                .thenCompose(settled -> settled
                        ? CompletableFuture.completedFuture(true)
                        : registered().thenCompose(_ -> settleIfRenewed(current, result)));
    }

    private CompletableFuture<Boolean> settleIfRenewed(InFlightPush refused, Result result) {
        InFlightPush current = inFlight.current(refused);
        return current == null || current.lease().equals(refused.lease())
                ? CompletableFuture.completedFuture(false)
                : settle(current, result);
    }

    private long now(InFlightPush attempt) {
        return clocks.now(attempt.push().topic().account());
    }
}
