package dev.polyqueue.engine.topic;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The pushes in progress on this node, and the room left for further pushes to external endpoints. */
final class InFlightPushes {

    /** A push in progress on this node. */
    record InFlightPush(Push push, Lease lease) {

        boolean isExternal() {
            return push.subscription().endpoint().queue() == null;
        }

        String address() {
            return push.subscription().endpoint().address();
        }

        InFlightPush withLease(Lease renewed) {
            return new InFlightPush(push, renewed);
        }
    }

    private record Key(long publicationId, long subscriptionId) {
        static Key of(Lease lease) {
            return new Key(lease.publicationId(), lease.subscriptionId());
        }
    }

    private final PushLimits limits;
    private final Map<Key, InFlightPush> inProgress = new HashMap<>();
    /** The pushes whose end somebody waits for. */
    private final Map<Key, CompletableFuture<?>> awaited = new HashMap<>(0);

    private final Map<String, Integer> reserved = new HashMap<>();
    private int total;

    InFlightPushes(PushLimits limits) {
        this.limits = limits;
    }

    /** Reserves up to the wanted number of pushes to an endpoint; returns how many were granted. */
    synchronized int reserve(String address, int wanted) {
        int used = reserved.getOrDefault(address, 0);
        int granted = Math.min(wanted, Math.min(limits.perEndpoint() - used, limits.total() - total));
        if (granted > 0) {
            reserved.put(address, used + granted);
            total += granted;
        }
        return Math.max(0, granted);
    }

    /** Releases reserved slots. */
    synchronized void release(String address, int slots) {
        total -= slots;
        reserved.computeIfPresent(address, (endpoint, used) -> used > slots ? used - slots : null);
    }

    /** Registers a push in progress. False if it was already registered; only its lease is then renewed. */
    synchronized boolean begin(InFlightPush push) {
        InFlightPush before =
                inProgress.computeIfPresent(Key.of(push.lease()), (key, present) -> present.withLease(push.lease()));
        if (before == null) {
            inProgress.put(Key.of(push.lease()), push);
        }
        return before == null;
    }

    /** The push with its current lease, or null if it has ended. */
    synchronized @Nullable InFlightPush current(InFlightPush push) {
        return inProgress.get(Key.of(push.lease()));
    }

    synchronized void end(InFlightPush push) {
        Key key = Key.of(push.lease());
        inProgress.remove(key);
        CompletableFuture<?> ended = awaited.remove(key);
        if (ended != null) {
            ended.completeAsync(() -> null);
        }
    }

    /** Completes when those pushes of an account have ended that are in progress now. */
    synchronized CompletableFuture<?> ended(String account) {
        return CompletableFuture.allOf(inProgress.entrySet().stream()
                .filter(push -> push.getValue().push().topic().account().equals(account))
                .map(push -> awaited.computeIfAbsent(push.getKey(), key -> new CompletableFuture<>()))
                .toArray(CompletableFuture[]::new));
    }

    synchronized List<InFlightPush> all() {
        return List.copyOf(inProgress.values());
    }

    /** How many pushes of an account are in progress. */
    synchronized long count(String account) {
        return inProgress.values().stream()
                .filter(push -> push.push().topic().account().equals(account))
                .count();
    }
}
