package dev.polyqueue.api.aws.lambda.poll;

import dev.polyqueue.api.aws.lambda.invoke.Outcome;
import dev.polyqueue.engine.concurrent.LogRateLimiter;
import dev.polyqueue.engine.function.EventSourceMapping;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.Clock;
import dev.polyqueue.platform.AccountWarningLog;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the observers, the log and the account's warnings what happens in one mapping. */
final class MappingReporter {

    private static final Logger log = LoggerFactory.getLogger(MappingReporter.class);

    private final Supplier<EventSourceMapping> mapping;
    private final List<MappingObserver> observers;
    private final AccountWarningLog warnings;
    private final Clock clock;
    private final Set<String> mistakes = new HashSet<>();
    private final LogRateLimiter logLimiter = LogRateLimiter.oncePerMinute();
    private volatile @Nullable MappingFailure latestFailure;
    private volatile @Nullable String notReached;
    private volatile boolean backingOff;
    private volatile boolean muted;

    MappingReporter(
            Supplier<EventSourceMapping> mapping,
            List<MappingObserver> observers,
            AccountWarningLog warnings,
            Clock clock) {
        this.mapping = mapping;
        this.observers = observers;
        this.warnings = warnings;
        this.clock = clock;
    }

    static String describe(EventSourceMapping mapping) {
        return "The mapping from queue %s to function %s"
                .formatted(mapping.queue().name(), mapping.definition().functionName());
    }

    void received(List<Delivery> deliveries) {
        if (!deliveries.isEmpty()) {
            tell(observer -> observer.received(deliveries));
        }
    }

    void invoked(EventBatch.Result result, int messages, boolean isBackingOff) {
        Outcome.Kind outcome = result.outcome();
        String reason = outcome == Outcome.Kind.SUCCESS ? "" : result.response().reason();
        notReached = result.hasReachedFunction() ? null : reason;
        tell(observer -> observer.invoked(mapping.get(), outcome, reason, messages));
        if (!result.hasReachedFunction()) {
            warnTest(remember("is leaving its messages in the queue and retrying every second", reason));
        } else if (isBackingOff && !backingOff) {
            warn("is backing off and trying one message at a time, because its endpoint keeps failing: " + reason);
        }
        backingOff = isBackingOff;
        MappingFailure earlier = latestFailure;
        if (outcome == Outcome.Kind.SUCCESS && earlier != null) { // a partial failure is reported after this
            latestFailure = new MappingFailure(earlier.reason(), earlier.time(), true);
        }
    }

    void failed(Queue queue, List<Receipt> receipts, String reason) {
        tell(observer -> observer.failed(mapping.get(), queue, receipts, reason));
        remember("left a failed message in the queue", reason);
    }

    void denied(String reason) {
        warnTest(remember("is paused until its key regains permission or another key updates it", reason));
    }

    void filtered(Queue queue, List<Receipt> receipts) {
        tell(observer -> observer.filtered(mapping.get(), queue, receipts));
    }

    /** Warns once. The text continues a sentence whose subject is the mapping. */
    void mistake(String text) {
        if (mistakes.add(text)) {
            warn(text);
        }
    }

    /** Warns once for each outcome, and not for each spelling, because a function could return any number of them. */
    void misspelledKey(String misspelling, boolean isDeleted) {
        String outcome =
                isDeleted ? "deleted the whole batch, including any failed messages" : "failed the whole batch";
        if (mistakes.add(outcome)) {
            warn("got a result with the key " + misspelling + ", so it " + outcome);
        }
    }

    private void warn(String text) {
        String warning = describe(mapping.get()) + " " + text;
        log.warn(warning);
        warnTest(warning);
    }

    Optional<MappingFailure> latestFailure() {
        return Optional.ofNullable(latestFailure);
    }

    ActiveMapping status() {
        return new ActiveMapping(mapping.get(), notReached, backingOff);
    }

    /** Keeps late outcomes from the test that uses the account next. */
    void mute() {
        muted = true;
    }

    private String remember(String consequence, String reason) {
        latestFailure = new MappingFailure(reason, clock.now(), false);
        String text = describe(mapping.get()) + " " + consequence + ": " + reason;
        if (logLimiter.tryAcquire()) {
            log.warn(text);
        }
        return text;
    }

    private void warnTest(String text) {
        if (!muted) {
            warnings.add(mapping.get().queue().account(), text);
        }
    }

    private void tell(Consumer<MappingObserver> event) {
        if (!muted) {
            observers.forEach(event);
        }
    }
}
