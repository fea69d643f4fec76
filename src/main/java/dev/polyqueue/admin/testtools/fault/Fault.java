package dev.polyqueue.admin.testtools.fault;

import dev.polyqueue.api.ActionCatalog;
import dev.polyqueue.api.QueueAdminAdapter;
import dev.polyqueue.api.dispatch.ApiCall;
import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.engine.queue.Queue;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** What a test wants to happen to some requests, and how many it has happened to. */
public final class Fault {

    /** What happens to a request. */
    public enum Effect {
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

        /** Whether a request that it hits does nothing. */
        boolean preventsAction() {
            return this == ERROR || this == DROP_BEFORE;
        }

        /** Whether it happens to the messages that a request receives, and not to the request. */
        public boolean isForMessages() {
            return this == DUPLICATE || this == REORDER;
        }
    }

    private static final AtomicLong IDS = new AtomicLong();

    private final String id = Long.toString(IDS.incrementAndGet());
    private final FaultRequest request;
    private final Set<String> accounts;
    private final Map<Dialect, ActionCatalog> apis;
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
     * @param request with either a number of times, or a probability and a seed
     * @param accounts those whose requests it applies to
     * @param apis those whose requests it applies to
     * @param delay zero for none
     * @param duration how long it applies, in real time
     * @param addedAfter the number of the latest request or event before it
     */
    Fault(
            FaultRequest request,
            Set<String> accounts,
            Map<Dialect, ActionCatalog> apis,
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

    public Effect effect() {
        return effect;
    }

    Duration delay() {
        return delay;
    }

    /** The error with which requests to an API fail. */
    RuntimeException error(Dialect dialect) {
        ActionCatalog api = Objects.requireNonNull(apis.get(dialect));
        return api.error(Objects.requireNonNullElse(request.errorCode(), api.permanentError()));
    }

    /** Whether it lets only some entries of a call fail, and not the call. */
    boolean isForEntriesOf(ApiCall call) {
        return request.entries() != null
                && Objects.requireNonNull(apis.get(call.dialect()))
                        .partialActions()
                        .contains(call.action());
    }

    /** How many more requests it will hit; null if that is left to chance. */
    public synchronized @Nullable Integer remaining() {
        return random == null ? remaining : null;
    }

    /** How many requests it has hit. */
    public synchronized int hits() {
        return hits;
    }

    /** How many of the requests that it has hit are over. */
    public synchronized int answers() {
        return answers;
    }

    /** Reports that a request that it has hit is over. */
    public synchronized void answered() {
        answers++;
    }

    public long addedAfter() {
        return addedAfter;
    }

    long nanosLeft() {
        return endsAt - System.nanoTime();
    }

    /** Whether it no longer applies, because its time is over or it was removed. */
    public boolean isOver() {
        return isRemoved() || nanosLeft() <= 0;
    }

    void remove() {
        removal.complete(null);
    }

    public boolean isRemoved() {
        return removal.isDone();
    }

    /** Completes after the delay, or when the fault is removed, so that no request is held back into the next test. */
    CompletableFuture<?> pause() {
        return CompletableFuture.anyOf(
                removal,
                new CompletableFuture<Boolean>().completeOnTimeout(true, delay.toNanos(), TimeUnit.NANOSECONDS));
    }

    /** Whether it may hit another request. */
    synchronized boolean isOpen() {
        return !isOver() && (random != null || remaining > 0);
    }

    public boolean isOf(Set<String> names) {
        return names.stream().anyMatch(accounts::contains);
    }

    /**
     * Decides whether a call is hit, and records it if so.
     *
     * @param account that of the call, which takes time to find out
     */
    boolean hit(ApiCall call, String account) {
        boolean hit = !effect.isForMessages()
                && accounts.contains(account)
                && isOpen()
                && matchesAction(call.dialect(), call.action())
                && (request.queue() == null || namesQueue(call))
                && (request.topic() == null || request.topic().equals(call.topicName()))
                && hit();
        if (hit) {
            call.recordFault(id);
        }
        return hit;
    }

    /** Requests for the dead letters of an OCI queue are requests for that queue, but the journal has another name for them. */
    private boolean namesQueue(ApiCall call) {
        return Objects.equals(request.queue(), call.queueName())
                || Objects.equals(request.queue(), call.knownQueueName());
    }

    /** Whether a request, as the journal names it, has its action and its queue or topic. */
    public boolean matches(Dialect dialect, String action, @Nullable String queue, @Nullable String topic) {
        return matchesAction(dialect, action) && matchesTarget(queue, topic);
    }

    /** The same, whatever its action. */
    public boolean matchesTarget(@Nullable String queue, @Nullable String topic) {
        return (request.queue() == null || request.queue().equals(queue))
                && (request.topic() == null || request.topic().equals(topic));
    }

    /** A fault without an action spares what is no action of the API, such as a CORS preflight. */
    private boolean matchesAction(Dialect dialect, @Nullable String action) {
        ActionCatalog api = apis.get(dialect);
        if (api == null || action == null) {
            return false;
        }
        if (request.action() != null) {
            return api.covers(request.action(), action);
        }
        return FaultRequest.actions(api, effect, request.entries() != null).contains(action);
    }

    /** Whether it applies to receives from a queue. */
    public boolean matches(Queue queue) {
        return accounts.contains(queue.account())
                && apis.get(queue.key().dialect()) instanceof QueueAdminAdapter api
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

    /** Such as {@code fault 7 (AccessDenied on DeleteMessage, queue orders)}. */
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
                + (request.topic() == null ? "" : ", topic " + request.topic()) + ")";
    }
}
