package dev.polyqueue.platform.push;

import dev.polyqueue.engine.concurrent.LogRateLimiter;
import dev.polyqueue.engine.topic.Push;
import dev.polyqueue.engine.topic.PushSender.Failure;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.transaction.DatabaseReplacedEvent;
import dev.polyqueue.platform.AccountWarningLog;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.event.EventListener;

/**
 * Logs when pushes to a subscription begin to fail and when they succeed again, each at most once a minute per
 * subscription. Also logs dropped messages, in one line per minute for all subscriptions.
 */
public final class PushLog {

    private static final Logger log = LoggerFactory.getLogger(PushLog.class);

    /** Maximum number of subscriptions remembered. */
    private static final int MAX_ENTRIES = 10_000;

    private final LongSupplier nanoTime;
    private final Executor delayedExecutor;
    private final AccountWarningLog warnings;
    private final LogRateLimiter logLimiter;
    private final Map<Long, State> bySubscription = new ConcurrentHashMap<>();
    private @Nullable Push latestDropped;
    private String latestDroppedId = "";
    private int dropped;
    private boolean reportScheduled;

    /** The state of a subscription. */
    private static final class State {
        private boolean failing;
        private boolean reported;
        private String reason = "";
        private long failedAt;
    }

    /**
     * @param nanoTime like {@link System#nanoTime}
     * @param delayedExecutor runs tasks with a delay of one minute
     */
    PushLog(LongSupplier nanoTime, Executor delayedExecutor, AccountWarningLog warnings) {
        this.nanoTime = nanoTime;
        this.delayedExecutor = delayedExecutor;
        this.warnings = warnings;
        this.logLimiter = LogRateLimiter.oncePerMinute(nanoTime);
    }

    /** After a restore, a new subscription can get the ID of a lost one. */
    @EventListener(DatabaseReplacedEvent.class)
    void forgetSubscriptions() {
        bySubscription.clear();
    }

    /** @param reason the cause of the failure, appended to the log message */
    public synchronized void failed(Push push, String reason) {
        String warning = "Cannot push messages to subscription %s on topic %s at %s: %s"
                .formatted(
                        push.subscription().name(),
                        push.topic().key().name(),
                        HttpAddress.withoutSecrets(
                                push.subscription().endpoint().address()),
                        reason);
        warnings.add(push.topic().account(), warning);
        long now = nanoTime.getAsLong();
        State state = state(push.subscription().id(), now);
        if (state == null) {
            return;
        }
        state.failing = true;
        state.reason = reason;
        state.failedAt = now;
        if (!state.reported && logLimiter.tryAcquire(push.subscription().id())) {
            state.reported = true;
            log.warn(warning);
        }
    }

    /** The failure of this server's latest push to a subscription; empty if that push did not fail. */
    public synchronized Optional<Failure> latestFailure(Subscription subscription) {
        State state = bySubscription.get(subscription.id());
        return state == null || !state.failing
                ? Optional.empty()
                : Optional.of(new Failure(state.reason, Duration.ofNanos(nanoTime.getAsLong() - state.failedAt)));
    }

    public void succeeded(Push push) {
        State state = bySubscription.get(push.subscription().id());
        if (state != null) { // avoids the lock for the many subscriptions that never failed
            recovered(push, state);
        }
    }

    private synchronized void recovered(Push push, State state) {
        if (state.reported) {
            log.info(
                    "Pushes to subscription {} on topic {} are succeeding again",
                    push.subscription().name(),
                    push.topic().key().name());
        }
        state.failing = false;
        state.reported = false;
    }

    /** Counts a message that was dropped after its last attempt. The ID is the one that the message's API shows. */
    public synchronized void dropped(Push push, String messageId) {
        warnings.add(
                push.topic().account(),
                "Messages from topic %s to subscription %s were dropped after their last delivery attempt"
                        .formatted(
                                push.topic().key().name(), push.subscription().name()));
        dropped++;
        latestDropped = push;
        latestDroppedId = messageId;
        if (!reportScheduled) {
            reportDropped();
        }
    }

    private synchronized void reportDropped() {
        Push latest = latestDropped;
        latestDropped = null;
        reportScheduled = latest != null;
        if (latest != null) {
            log.warn(
                    "Messages dropped after their last delivery attempt: {}. The latest was {} from"
                            + " topic {} to subscription {}",
                    dropped,
                    latestDroppedId,
                    latest.topic().key().name(),
                    latest.subscription().name());
            dropped = 0;
            delayedExecutor.execute(this::reportDropped);
        }
    }

    private @Nullable State state(long subscription, long now) {
        if (bySubscription.size() >= MAX_ENTRIES && !bySubscription.containsKey(subscription)) {
            bySubscription
                    .values()
                    .removeIf(known -> !known.failing || now - known.failedAt >= TimeUnit.DAYS.toNanos(1));
            if (bySubscription.size() >= MAX_ENTRIES) {
                return null;
            }
        }
        return bySubscription.computeIfAbsent(subscription, _ -> new State());
    }
}
