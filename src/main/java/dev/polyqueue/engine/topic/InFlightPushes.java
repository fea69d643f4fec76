package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.concurrent.SharedLimit;
import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.MemoryBudget.Reservation;
import dev.polyqueue.engine.topic.Subscription.Endpoint;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Tracks the pushes in progress on this server, and limits their number and memory use. */
final class InFlightPushes {

    /** The approximate memory for the envelope, headers and Java objects of one push. */
    private static final long OVERHEAD_BYTES = 2 << 10;

    /** A push in progress on this server. */
    record InFlightPush(Push push, PushLease lease, Permit permit) {

        InFlightPush withLease(PushLease renewed) {
            return new InFlightPush(push, renewed, permit);
        }

        /** The stored push, which is due when its lease ends. */
        DuePush asStored() {
            return new DuePush(
                    lease,
                    lease.until(),
                    push.failureCounts(),
                    push.publication().draft().bytes());
        }
    }

    /**
     * An attempt that a caller may wait for.
     *
     * @param ended completes under a lock, so its callbacks must change threads before they take another
     */
    record Running(long subscriptionId, CompletableFuture<?> ended) {}

    /** The slot and the memory reserved for one push. Closing it twice is harmless. */
    final class Permit implements AutoCloseable {

        private final Endpoint endpoint;
        private final String host;
        private final Reservation memory;

        private Permit(Endpoint endpoint, String host, Reservation memory) {
            this.endpoint = endpoint;
            this.host = host;
            this.memory = memory;
        }

        @Override
        public void close() {
            release(this);
        }
    }

    private record Key(long publicationId, long subscriptionId) {
        static Key of(PushLease lease) {
            return new Key(lease.publicationId(), lease.subscriptionId());
        }
    }

    private final PushLimits limits;
    private final Map<Key, InFlightPush> inProgress = new HashMap<>();
    /** The futures handed out by {@link #running}, for each push that a caller waits for. */
    private final Map<Key, CompletableFuture<?>> awaited = new HashMap<>(0);

    private final MemoryBudget memory;
    private final Map<String, Integer> byEndpoint = new HashMap<>();
    private final SharedLimit slots;
    private final SharedLimit externalBytes;
    /**
     * Pushes to queues have their own limit, so that hanging endpoints cannot delay them. Each queue counts as a host.
     */
    private final SharedLimit queueBytes;

    InFlightPushes(PushLimits limits, MemoryBudget memory) {
        this.limits = limits;
        this.memory = memory;
        this.slots = new SharedLimit(limits.total());
        this.externalBytes = new SharedLimit(memory.maxForBackground());
        this.queueBytes = new SharedLimit(memory.maxForBackground());
    }

    /** The memory that a push needs: its message, and the copy that is rendered for the subscriber. */
    static long memoryFor(long messageBytes) {
        return 2 * messageBytes + OVERHEAD_BYTES;
    }

    /** Whether a message of this size is too large for this server ever to push. */
    boolean isTooLarge(long messageBytes) {
        return messageBytes > memory.maxMessageBytes();
    }

    /** The number of free slots of an endpoint. {@link #reserve} may grant fewer because of the other limits. */
    synchronized int available(Endpoint endpoint) {
        return endpoint.queue() == null ? limits.perEndpoint() - count(endpoint) : Integer.MAX_VALUE;
    }

    /** Takes a permit to push a message of the given size; empty if a limit is reached. */
    synchronized Optional<Permit> reserve(Endpoint endpoint, long messageBytes) {
        boolean external = endpoint.queue() == null;
        boolean idle = count(endpoint) == 0;
        String host = endpoint.host();
        long bytes = memoryFor(messageBytes);
        if (available(endpoint) == 0
                || (external && !slots.allows(host, 1, idle))
                || !bytesOf(endpoint).allows(host, bytes, idle)) {
            return Optional.empty();
        }
        return memory.tryReserve(bytes).map(reserved -> {
            if (external) {
                slots.take(host, 1);
            }
            bytesOf(endpoint).take(host, bytes);
            byEndpoint.merge(endpoint.address(), 1, Integer::sum);
            return new Permit(endpoint, host, reserved);
        });
    }

    private synchronized void release(Permit permit) {
        long bytes = permit.memory.bytes();
        if (bytes == 0) {
            return;
        }
        permit.memory.close();
        if (permit.endpoint.queue() == null) {
            slots.release(permit.host, 1);
        }
        bytesOf(permit.endpoint).release(permit.host, bytes);
        byEndpoint.computeIfPresent(permit.endpoint.address(), (_, pushes) -> pushes > 1 ? pushes - 1 : null);
    }

    private int count(Endpoint endpoint) {
        return byEndpoint.getOrDefault(endpoint.address(), 0);
    }

    private SharedLimit bytesOf(Endpoint endpoint) {
        return endpoint.queue() == null ? externalBytes : queueBytes;
    }

    /** Registers a push as in progress. If it already is, only renews its lease and returns false. */
    synchronized boolean begin(InFlightPush push) {
        renew(push.lease());
        return inProgress.putIfAbsent(Key.of(push.lease()), push) == null;
    }

    /** Registers the new lease of a push, unless the push has ended. */
    synchronized void renew(PushLease lease) {
        inProgress.computeIfPresent(Key.of(lease), (_, present) -> present.withLease(lease));
    }

    /** Whether a push is in progress, under this lease or another. */
    synchronized boolean contains(PushLease lease) {
        return inProgress.containsKey(Key.of(lease));
    }

    /** The push with its current lease, or null if it has ended. */
    synchronized @Nullable InFlightPush current(InFlightPush push) {
        return inProgress.get(Key.of(push.lease()));
    }

    /** Unregisters a push and releases its permit. */
    synchronized void end(InFlightPush push) {
        push.permit().close();
        Key key = Key.of(push.lease());
        inProgress.remove(key);
        CompletableFuture<?> ended = awaited.remove(key);
        if (ended != null) {
            ended.complete(null);
        }
    }

    /** An account's pushes that are in progress now. */
    synchronized List<Running> running(String account) {
        return inProgress.entrySet().stream()
                .filter(push -> push.getValue().push().topic().account().equals(account))
                .map(push -> new Running(
                        push.getKey().subscriptionId(),
                        awaited.computeIfAbsent(push.getKey(), _ -> new CompletableFuture<>())))
                .toList();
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
