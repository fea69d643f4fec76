package dev.polyqueue.admin.testtools;

import dev.polyqueue.api.ApiDescription;
import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.platform.web.ApiCall;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** What a test wants to happen to some requests, and how many it has happened to. */
final class Fault {

    /** What happens to a request. */
    enum Effect {
        /** It fails with an error of its API. */
        ERROR,
        /** It only takes longer. */
        DELAY,
        /** Its connection is closed, and nothing is done. */
        DROP_BEFORE,
        /** Its connection is closed when everything is done. */
        DROP_AFTER_COMMIT,
        /** The messages that it receives are delivered again. */
        DUPLICATE,
        /** The message that it would have received comes after the next one. */
        REORDER;

        /** Whether it happens to the messages that a request receives, and not to the request. */
        boolean isForMessages() {
            return this == DUPLICATE || this == REORDER;
        }
    }

    private static final AtomicLong IDS = new AtomicLong();

    private final String id = Long.toString(IDS.incrementAndGet());
    private final FaultRequest request;
    private final Set<String> accounts;
    private final Map<Dialect, ApiDescription> apis;
    private final Effect effect;
    private final Duration delay;
    private final long endsAt;
    private final @Nullable Random random;
    private final double probability;
    private int remaining;
    private int hits;
    private volatile boolean removed;

    /**
     * @param request with either a number of times, or a probability and a seed
     * @param accounts those whose requests it applies to
     * @param apis those whose requests it applies to
     * @param delay zero for none
     * @param duration how long it applies, in real time
     */
    Fault(
            FaultRequest request,
            Set<String> accounts,
            Map<Dialect, ApiDescription> apis,
            Effect effect,
            Duration delay,
            Duration duration) {
        this.request = request;
        this.accounts = accounts;
        this.apis = apis;
        this.effect = effect;
        this.delay = delay;
        this.endsAt = System.nanoTime() + duration.toNanos();
        this.random = request.seed() == null ? null : new Random(request.seed());
        this.probability = Objects.requireNonNullElse(request.probability(), 1.0);
        this.remaining = Objects.requireNonNullElse(request.times(), 0);
    }

    String id() {
        return id;
    }

    FaultRequest request() {
        return request;
    }

    Effect effect() {
        return effect;
    }

    Duration delay() {
        return delay;
    }

    /** The error with which requests to an API fail. */
    RuntimeException error(Dialect dialect) {
        return Objects.requireNonNull(apis.get(dialect)).error(Objects.requireNonNull(request.error()));
    }

    /** How many more requests it will hit; null if that is left to chance. */
    synchronized @Nullable Integer remaining() {
        return random == null ? remaining : null;
    }

    /** How many requests it has hit. */
    synchronized int hits() {
        return hits;
    }

    long nanosLeft() {
        return endsAt - System.nanoTime();
    }

    /** Whether it no longer applies, because its time is over or it was removed. */
    boolean isOver() {
        return removed || nanosLeft() <= 0;
    }

    void remove() {
        removed = true;
    }

    /** Whether it may hit another request. */
    synchronized boolean isOpen() {
        return !isOver() && (random != null || remaining > 0);
    }

    boolean isOf(Set<String> names) {
        return names.stream().anyMatch(accounts::contains);
    }

    boolean matches(ApiCall call) {
        return accounts.contains(call.account())
                && apis.containsKey(call.dialect())
                && matchesAction(call)
                && (request.queue() == null || request.queue().equals(call.queueName()));
    }

    /** A fault without an action spares what is no action of the API, such as a CORS preflight. */
    private boolean matchesAction(ApiCall call) {
        return request.action() == null
                ? Objects.requireNonNull(apis.get(call.dialect())).actions().contains(call.action())
                : request.action().equals(call.action());
    }

    /** Whether it applies to receives from a queue. */
    boolean matches(Queue queue) {
        ApiDescription api = apis.get(queue.key().dialect());
        return accounts.contains(queue.account())
                && api != null
                && (request.queue() == null || request.queue().equals(api.queueName(queue)));
    }

    /** Decides whether a request that it matches is hit, and counts it if so. */
    synchronized boolean hit() {
        if (!isOpen() || random != null && random.nextDouble() >= probability) {
            return false;
        }
        remaining--;
        hits++;
        return true;
    }

    /** Takes back a hit that had no effect. */
    synchronized void miss() {
        remaining++;
        hits--;
    }
}
