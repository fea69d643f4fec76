package dev.polyqueue.admin.testtools.fault;

import dev.polyqueue.api.ActionCatalog;
import dev.polyqueue.api.QueueAdminAdapter;
import dev.polyqueue.api.QueueAdminAdapter.ConsumerGroupActions;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.platform.dispatch.ApiCall;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** An injected fault: which requests it matches, what it does to them, and how many it has hit. */
public final class Fault {

    /** The effect of a fault on a request that it hits. */
    public enum Effect {
        /** The request fails with an error of its API. */
        ERROR,
        /** The request is only delayed. */
        DELAY,
        /** The connection is closed before the request is carried out. */
        DROP_BEFORE,
        /** The request is carried out, but the connection is closed without a response. */
        DROP_AFTER_COMMIT,
        /** The received messages are delivered a second time. */
        DUPLICATE,
        /** The next message is held back and delivered after the one behind it. */
        REORDER;

        /** Whether the request is not carried out at all. */
        boolean preventsAction() {
            return this == ERROR || this == DROP_BEFORE;
        }

        /** Whether the effect applies to the received messages rather than to the request. */
        public boolean isForMessages() {
            return this == DUPLICATE || this == REORDER;
        }
    }

    private static final AtomicLong IDS = new AtomicLong();

    private final String id = Long.toString(IDS.incrementAndGet());
    private final FaultRequest request;
    private final Set<String> accounts;
    private final Map<Api, ActionCatalog> apis;
    private final Effect effect;
    private final Duration delay;
    private final long endsAt;
    private final long addedAfter;
    private final @Nullable Random random;
    private final double probability;
    private int remaining;
    private int hits;
    private int answers;
    private final CompletableFuture<Void> removal = new CompletableFuture<>();

    /**
     * @param request has either {@code times}, or a probability and a seed
     * @param accounts the accounts whose requests it matches
     * @param apis the APIs whose requests it matches
     * @param delay zero for none
     * @param duration how long it stays active, in real time
     * @param addedAfter the number of the last request or event before the fault was added
     */
    Fault(
            FaultRequest request,
            Set<String> accounts,
            Map<Api, ActionCatalog> apis,
            Effect effect,
            Duration delay,
            Duration duration,
            long addedAfter) {
        this.request = request;
        this.accounts = accounts;
        this.apis = apis;
        this.effect = effect;
        this.delay = delay;
        this.addedAfter = addedAfter;
        this.endsAt = System.nanoTime() + duration.toNanos();
        this.random = request.seed() == null ? null : new Random(request.seed());
        this.probability = Objects.requireNonNullElse(request.probability(), 1.0);
        this.remaining = Objects.requireNonNullElse(request.times(), 0);
    }

    public String id() {
        return id;
    }

    public FaultRequest request() {
        return request;
    }

    /** The APIs whose requests it matches. */
    public Set<Api> apis() {
        return apis.keySet();
    }

    public Effect effect() {
        return effect;
    }

    Duration delay() {
        return delay;
    }

    /** The error that this fault injects into requests to the given API. */
    RuntimeException error(Api api) {
        ActionCatalog catalog = Objects.requireNonNull(apis.get(api));
        return catalog.error(Objects.requireNonNullElse(request.errorCode(), catalog.permanentError()));
    }

    /** Whether the fault fails only some of the call's batch entries rather than the whole call. */
    boolean isForEntriesOf(ApiCall call) {
        return request.entries() != null
                && Objects.requireNonNull(apis.get(call.api())).partialActions().contains(call.action());
    }

    /** How many more requests it will hit; null for a fault with a probability. */
    public synchronized @Nullable Integer remaining() {
        return random == null ? remaining : null;
    }

    /** How many requests it has hit. */
    public synchronized int hits() {
        return hits;
    }

    /** How many of the requests that it has hit have ended. */
    public synchronized int answers() {
        return answers;
    }

    /** Records that a request hit by this fault has ended. */
    public synchronized void answered() {
        answers++;
    }

    public long addedAfter() {
        return addedAfter;
    }

    long nanosLeft() {
        return endsAt - System.nanoTime();
    }

    /** Whether the fault has expired or was removed. */
    public boolean isOver() {
        return isRemoved() || nanosLeft() <= 0;
    }

    void remove() {
        removal.complete(null);
    }

    public boolean isRemoved() {
        return removal.isDone();
    }

    /**
     * Completes after the delay, or as soon as the fault is removed, so that no request is delayed into the next test.
     */
    CompletableFuture<?> pause() {
        return CompletableFuture.anyOf(
                removal,
                new CompletableFuture<Boolean>().completeOnTimeout(true, delay.toNanos(), TimeUnit.NANOSECONDS));
    }

    /** Whether the fault can still hit a request. */
    synchronized boolean canHit() {
        return !isOver() && (random != null || remaining > 0);
    }

    public boolean isOf(Set<String> names) {
        return names.stream().anyMatch(accounts::contains);
    }

    /**
     * Decides whether the fault hits a call, and records the hit if it does.
     *
     * @param account the call's account; passed in because it is expensive to determine
     */
    boolean hit(ApiCall call, String account) {
        boolean hit = !effect.isForMessages()
                && accounts.contains(account)
                && canHit()
                && matchesAction(call.api(), call.action())
                && (request.queue() == null || namesQueue(call))
                && (request.consumerGroup() == null || namesConsumerGroup(call))
                && (request.topic() == null || request.topic().equals(call.topicName()))
                && hit();
        if (hit) {
            call.notes().recordFault(id);
        }
        return hit;
    }

    /**
     * Compares both names, so that a fault on an OCI queue also matches requests for its dead-letter queue, which the
     * journal lists under another name.
     */
    private boolean namesQueue(ApiCall call) {
        return Objects.equals(request.queue(), call.queueName())
                || Objects.equals(request.queue(), call.knownQueueName());
    }

    private boolean namesConsumerGroup(ApiCall call) {
        return call.queueName() != null && Objects.equals(request.consumerGroup(), call.consumerGroupName());
    }

    /** Whether the fault matches the names in a journal entry. */
    public boolean matchesTarget(@Nullable String queue, @Nullable String consumerGroup, @Nullable String topic) {
        return (request.queue() == null || request.queue().equals(queue))
                && (request.consumerGroup() == null || request.consumerGroup().equals(consumerGroup))
                && (request.topic() == null || request.topic().equals(topic));
    }

    /** A fault without an action matches only real API actions, and not requests such as a CORS preflight. */
    public boolean matchesAction(Api api, @Nullable String action) {
        ActionCatalog catalog = apis.get(api);
        if (catalog == null || action == null) {
            return false;
        }
        if (request.action() != null) {
            return catalog.covers(request.action(), action);
        }
        return FaultRequest.actions(catalog, effect, request.entries() != null).contains(action);
    }

    /** Whether the fault matches receives from the consumer group, which may be a dead-letter group. */
    boolean matches(Queue queue, ConsumerGroup group) {
        if (!accounts.contains(queue.account())
                || !(apis.get(queue.key().provider().queueApi()) instanceof QueueAdminAdapter api)) {
            return false;
        }
        String name = api.queueName(queue);
        ConsumerGroup owner = Optional.ofNullable(group.deadLettersOf())
                .flatMap(queue::consumerGroup)
                .orElse(group);
        String groupName = api instanceof ConsumerGroupActions groups ? groups.groupName(queue, owner) : null;
        return matchesTarget(name, groupName, null)
                || group.isDeadLetterGroup() && matchesTarget(ConsumerGroup.deadLetterGroup(name), groupName, null);
    }

    /** Decides whether the fault hits a request that it matches, and counts the hit if it does. */
    synchronized boolean hit() {
        if (!canHit() || random != null && random.nextDouble() >= probability) {
            return false;
        }
        remaining--;
        hits++;
        return true;
    }

    /** Undoes the count of a hit that turned out to have no effect. */
    synchronized void undoHit() {
        remaining++;
        hits--;
    }

    /** Describes the fault, as in {@code fault 7 (AccessDenied on DeleteMessage, queue orders)}. */
    @Override
    public String toString() {
        String what = switch (effect) {
            case ERROR -> Objects.requireNonNullElse(request.errorCode(), "error");
            case DELAY -> "delay";
            case DROP_BEFORE -> "dropped request";
            case DROP_AFTER_COMMIT -> "dropped response";
            case DUPLICATE -> "duplicate";
            case REORDER -> "reorder";
        };
        return "fault " + id + " (" + what + (request.action() == null ? "" : " on " + request.action())
                + (request.queue() == null ? "" : ", queue " + request.queue())
                + (request.consumerGroup() == null ? "" : ", consumer group " + request.consumerGroup())
                + (request.topic() == null ? "" : ", topic " + request.topic()) + ")";
    }
}
