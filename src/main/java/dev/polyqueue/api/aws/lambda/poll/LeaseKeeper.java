package dev.polyqueue.api.aws.lambda.poll;

import dev.polyqueue.api.aws.sqs.message.SqsReceiptCodec;
import dev.polyqueue.engine.concurrent.LogRateLimiter;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.Clock;
import dev.polyqueue.engine.transaction.FailureLog;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the messages of a mapping hidden until they are deleted or given back (contract section 4). Its visibility
 * changes use {@link ReceiptRule#ONCE}, so they never undo a change that the handler has made. If the server
 * fails, the messages return when their leases end. Times are epoch milliseconds of the account's clock.
 */
final class LeaseKeeper {

    private static final Logger log = LoggerFactory.getLogger(LeaseKeeper.class);
    private static final FailureLog failures = new FailureLog(LeaseKeeper.class);
    private static final LogRateLimiter logLimiter = LogRateLimiter.oncePerMinute();

    /** The shortest lease, which a shorter visibility timeout would leave too little time to renew. */
    private static final long LEASE_MILLIS = 20_000;

    private static final long RENEW_BEFORE_MILLIS = 10_000;

    /** A waiting message whose renewal is overdue is released this early, before any claim can count its receive. */
    private static final long RELEASE_BEFORE_MILLIS = 1_000;

    /** Failed messages return no sooner, or a visibility timeout of 0 would cause a busy loop. */
    private static final long MIN_VISIBILITY_MILLIS = 1_000;

    private static final int MAX_ATTEMPTS = 10;
    private static final CompletableFuture<?> READY = CompletableFuture.completedFuture(null);

    private final MessageService messages;
    private final Clock clock;
    private final Executor afterPause;
    private final Runnable onWritten;
    private final Set<HeldMessage> held = new LinkedHashSet<>();
    private final AtomicInteger writes = new AtomicInteger();

    /** The latest state of the queue, even if it has been deleted since. Set before any message is held. */
    private volatile @Nullable Queue queue;

    /** When the first lease ends, as of the last {@link #renew}. */
    private volatile long firstEnd = Long.MAX_VALUE;

    /** When {@link #dropLost} last ran. */
    private long checkedAt;

    private CompletableFuture<?> renewal = READY;
    private long jumpsTo;

    /**
     * @param afterPause repeats a write that has failed
     * @param onWritten runs when a write has ended; must be short
     */
    LeaseKeeper(MessageService messages, Clock clock, Executor afterPause, Runnable onWritten) {
        this.messages = messages;
        this.clock = clock;
        this.afterPause = afterPause;
        this.onWritten = onWritten;
    }

    /** The visibility timeout with which to receive. */
    static long firstLeaseMillis(Queue queue) {
        return Math.max(queue.settings().visibilityTimeout().toMillis(), LEASE_MILLIS);
    }

    void follow(Queue current) {
        queue = current;
    }

    Queue queue() {
        return Objects.requireNonNull(queue);
    }

    synchronized void add(HeldMessage message) {
        held.add(message);
    }

    /**
     * Releases the messages that must not be invoked any more, and returns the others.
     *
     * @param current null if the queue was deleted
     */
    synchronized List<HeldMessage> dropLost(List<HeldMessage> waiting, @Nullable Queue current) {
        long now = clock.now();
        checkedAt = now;
        release(waiting.stream().filter(each -> !isValid(each, current, now)).toList());
        return waiting.stream().filter(held::contains).toList();
    }

    private static boolean isValid(HeldMessage message, @Nullable Queue current, long now) {
        Receipt receipt = message.receipt();
        return current != null
                && message.isHidden(now + RELEASE_BEFORE_MILLIS)
                && receipt.consumerGroupId() == current.primary().id() // a purge changes it
                && receipt.sentAt() > current.expiredUntil(now);
    }

    /** Makes leases outlast a time to which the clock is about to jump. Returns whether they do already. */
    synchronized boolean outlast(long time) {
        jumpsTo = time;
        renew();
        return hidden(clock.now()).noneMatch(message -> renewAt(message) <= time);
    }

    /** Renews the leases that are about to end. Returns when to call again, unless a write ends first. */
    synchronized long renew() {
        long now = clock.now();
        if (jumpsTo <= now) {
            jumpsTo = 0; // the clock may be set back later
        }
        long from = Math.max(now, jumpsTo);
        List<HeldMessage> due =
                hidden(now).filter(message -> renewAt(message) <= from).toList();
        if (renewal.isDone() && !due.isEmpty()) {
            renewal = write(
                    READY,
                    () -> hide(due, _ -> from + LEASE_MILLIS).whenComplete((results, failure) -> {
                        for (int i = 0; i < due.size(); i++) {
                            if (failure == null) {
                                due.get(i).renewed(results.get(i));
                            } else {
                                due.get(i).doubtRenewal();
                            }
                        }
                    }));
        }
        if (!hasLapsed() || !isWriting()) { // a lapse lasts until its take-back has committed
            firstEnd = hidden(checkedAt)
                    .mapToLong(message -> message.receipt().visibleAt())
                    .min()
                    .orElse(Long.MAX_VALUE);
        }
        return hidden(now)
                .map(HeldMessage::receipt)
                .flatMapToLong(receipt -> LongStream.of(
                        receipt.visibleAt() - RENEW_BEFORE_MILLIS, receipt.visibleAt() - RELEASE_BEFORE_MILLIS))
                .filter(time -> time > from)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Whether a lease has ended unnoticed, as when the whole server was paused. Takes no lock. */
    boolean hasLapsed() {
        return firstEnd <= clock.now();
    }

    /**
     * Leaves out expired leases, which must never be renewed. In a FIFO queue, another consumer may already have the
     * group's first messages, and the rest would overtake them.
     */
    private Stream<HeldMessage> hidden(long now) {
        return held.stream().filter(message -> message.isHidden(now));
    }

    private static long renewAt(HeldMessage message) {
        return message.receipt().visibleAt() - RENEW_BEFORE_MILLIS;
    }

    void delete(List<HeldMessage> done) {
        end(done, () -> messages.delete(queue(), HeldMessage.receipts(done), SqsReceiptCodec.rule(queue())));
    }

    /**
     * Makes messages that no function has seen visible at once, and takes back their receives. It does not wait for a
     * renewal, which could outlast the leases, but finds the messages wherever that has left them.
     */
    synchronized void release(List<HeldMessage> unseen) {
        if (unseen.isEmpty()) {
            return;
        }
        forget(unseen);
        boolean mayHaveMoved = !renewal.isDone() || unseen.stream().anyMatch(HeldMessage::isRenewalInDoubt);
        List<VisibilityChange> changes = HeldMessage.receipts(unseen).stream()
                .map(VisibilityChange::takeBack)
                .toList();
        ReceiptRule rule = mayHaveMoved ? ReceiptRule.LATEST : ReceiptRule.ONCE;
        var _ = write(READY, () -> messages.changeVisibility(queue(), changes, rule));
    }

    /** Records the error in the messages' attempts, and lets them return when they would have without a lease. */
    void fail(List<HeldMessage> failed, String error) {
        end(failed, () -> {
            List<HeldMessage> toChange = failed.stream()
                    .filter(message -> message.receipt().visibleAt() != returnsAt(message.receipt()))
                    .toList();
            return CompletableFuture.allOf(
                    messages.recordFailure(queue(), HeldMessage.receipts(failed), error),
                    hide(toChange, this::returnsAt));
        });
    }

    /** When a failed message becomes visible; may have passed. */
    private long returnsAt(Receipt receipt) {
        long timeout = queue().settings().visibilityTimeout().toMillis();
        return receipt.receivedAt() + Math.max(timeout, MIN_VISIBILITY_MILLIS);
    }

    synchronized boolean isEmpty() {
        return held.isEmpty();
    }

    boolean isWriting() {
        return writes.get() > 0;
    }

    /** Waits for a running renewal, which changes the receipts. */
    private synchronized void end(List<HeldMessage> ended, Supplier<CompletableFuture<?>> call) {
        if (!ended.isEmpty()) {
            forget(ended);
            var _ = write(renewal, call);
        }
    }

    private void forget(List<HeldMessage> gone) {
        for (HeldMessage message : gone) {
            if (held.remove(message)) {
                message.memory().release();
            }
        }
    }

    private CompletableFuture<List<Settled>> hide(List<HeldMessage> chosen, ToLongFunction<Receipt> until) {
        long now = clock.now();
        List<VisibilityChange> changes = HeldMessage.receipts(chosen).stream()
                .map(receipt -> VisibilityChange.byServer(receipt, Math.max(0, until.applyAsLong(receipt) - now)))
                .toList();
        return messages.changeVisibility(queue(), changes, ReceiptRule.ONCE);
    }

    /** The result never fails. */
    private CompletableFuture<?> write(CompletableFuture<?> after, Supplier<CompletableFuture<?>> call) {
        writes.incrementAndGet();
        CompletableFuture<?> written = after.thenCompose(_ -> attempt(call, MAX_ATTEMPTS))
                .exceptionally(failure -> {
                    String name = queue().key().name();
                    failures.log(failure, "Cannot delete or release messages from queue {}", name);
                    if (logLimiter.tryAcquire(queue().key())) {
                        log.warn("Messages from queue {} may reach a function twice: {}", name, failure.toString());
                    }
                    return null;
                });
        var _ = written.thenRun(() -> {
            writes.decrementAndGet();
            onWritten.run();
        });
        return written;
    }

    private CompletableFuture<Void> attempt(Supplier<CompletableFuture<?>> call, int attemptsLeft) {
        return CompletableFuture.allOf(call.get())
                .exceptionallyCompose(failure -> attemptsLeft > 1
                        ? READY.thenComposeAsync(_ -> attempt(call, attemptsLeft - 1), afterPause)
                        : CompletableFuture.failedFuture(failure));
    }
}
