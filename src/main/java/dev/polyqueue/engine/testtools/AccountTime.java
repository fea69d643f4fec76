package dev.polyqueue.engine.testtools;

import dev.polyqueue.engine.message.MessageService;
import dev.polyqueue.engine.message.Receivers;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.engine.time.Clocks.Times;
import dev.polyqueue.engine.topic.Dispatcher;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Advances, freezes and resets the clock of an account. Calls for the same account run one after another. The clocks
 * are saved, so they survive a restart.
 */
public final class AccountTime {

    private static final CompletableFuture<?> READY = CompletableFuture.completedFuture(null);

    private final Clocks clocks;
    private final AccountService accounts;
    private final AccountClockService savedClocks;
    private final QueueService queues;
    private final MessageService messages;
    private final Dispatcher pushes;
    private final Receivers receivers;
    private final ServerConsumers consumers;
    private final Duration maxWait;
    private final Executor executor;
    /** The latest call for each account, which the next one waits for. */
    private final Map<String, CompletableFuture<?>> latest = new ConcurrentHashMap<>();

    /**
     * @param maxWait the longest wait for endpoints, each time
     * @param executor runs the blocking database calls
     */
    public AccountTime(
            Clocks clocks,
            AccountService accounts,
            AccountClockService savedClocks,
            QueueService queues,
            MessageService messages,
            Dispatcher pushes,
            Receivers receivers,
            ServerConsumers consumers,
            Duration maxWait,
            Executor executor) {
        this.clocks = clocks;
        this.accounts = accounts;
        this.savedClocks = savedClocks;
        this.queues = queues;
        this.messages = messages;
        this.pushes = pushes;
        this.receivers = receivers;
        this.consumers = consumers;
        this.maxWait = maxWait;
        this.executor = executor;
    }

    /**
     * Moves an account's clock forward. Completes when everything that was due by the new time has happened: pushes
     * were attempted at their due times, MNS dead letters were moved, expired messages were removed, and waiting
     * receivers got the messages that became visible. It waits for the invocations of functions, both for those that are running and for those that it causes.
     */
    public CompletableFuture<Due> advance(String account, Duration by) {
        return runSerially(
                account,
                () -> consumers
                        .awaitIdle(account, maxWait)
                        .thenComposeAsync(idle -> advanceNow(account, by.toMillis()), executor));
    }

    /** Freezes an account's clock. */
    public CompletableFuture<?> freeze(String account) {
        return change(account, clocks::freeze);
    }

    /** Lets a frozen clock continue from the time that it shows. */
    public CompletableFuture<?> resume(String account) {
        return change(account, clocks::release);
    }

    private CompletableFuture<?> change(String account, Consumer<String> change) {
        return runSerially(account, () -> {
            change.accept(account);
            savedClocks.save(account, clocks.now(account));
            return READY;
        });
    }

    /**
     * Returns an account to real time. Visible messages stay visible, and hidden ones stay hidden for their remaining
     * time. On failure, the clock is left as it was.
     */
    public CompletableFuture<?> returnToRealTime(String account) {
        // Receives are paused: a visibility timeout set after the reset would be moved back like the older ones.
        return runSerially(
                account,
                () -> receivers.whilePaused(
                        Set.of(account),
                        () -> releaseHeldMessages(account).thenComposeAsync(released -> setBack(account), executor)));
    }

    /** The receipts and windows of the server's own consumers would not survive the change of the clock. */
    private CompletableFuture<?> releaseHeldMessages(String account) {
        return clocks.times().own().containsKey(account)
                ? consumers.awaitIdle(account, maxWait).thenCompose(idle -> consumers.restart(Set.of(account)))
                : READY;
    }

    private CompletableFuture<Void> setBack(String account) {
        Times times = clocks.times();
        long lead = times.of(account) - times.service();
        Long frozenAt = clocks.isFrozen(account) ? times.of(account) : null;
        List<Queue> affected = lead > 0 ? queues.ofAccount(account) : List.of();
        clocks.reset(account);
        // Writes that used the old clock must commit first. Otherwise their times would not be moved back, and their
        // messages would stay hidden.
        return CompletableFuture.allOf(
                        affected.stream().map(messages::awaitWrites).toArray(CompletableFuture[]::new))
                .thenRunAsync(() -> savedClocks.forget(account, lead), executor)
                .whenComplete((movedBack, failure) -> {
                    if (failure != null) {
                        clocks.restore(account, lead, frozenAt);
                    }
                });
    }

    private <T> CompletableFuture<T> runSerially(String account, Supplier<CompletableFuture<T>> call) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        CompletableFuture<?> before = Objects.requireNonNullElse(latest.put(account, done), READY);
        return before.thenComposeAsync(ended -> call.get(), executor).whenComplete((result, failure) -> {
            latest.remove(account, done);
            done.complete(null);
        });
    }

    /** Returns the counts that {@link #advance} would report, without moving the clock. Blocks on the database. */
    public Due preview(String account, Duration by) {
        long now = clocks.now(account);
        return accounts.due(account, now, now + by.toMillis());
    }

    private CompletableFuture<Due> advanceNow(String account, long millis) {
        long now = clocks.now(account);
        long until = now + millis;
        Due due = accounts.due(account, now, until);
        savedClocks.save(account, until); // first, so that no stored time is ahead of the saved clock
        return consumers
                .keepHidden(account, until, maxWait)
                .thenComposeAsync(hidden -> pushes.fastForward(account, until, maxWait, executor), executor)
                .thenComposeAsync(
                        pushed -> {
                            clocks.skipTo(account, until);
                            return moveDueDeadLetters(account); // before expiry: the target may retain them longer
                        },
                        executor)
                .thenRunAsync(
                        () -> {
                            if (due.expired() > 0) {
                                accounts.removeExpired(account, until);
                            }
                            clocks.advanceTo(account, until); // only now are the receivers woken
                        },
                        executor)
                .thenCompose(advanced -> receivers.serve(account))
                .thenCompose(served -> consumers.awaitIdle(account, maxWait))
                .thenApply(idle -> due);
    }

    private CompletableFuture<Void> moveDueDeadLetters(String account) {
        return CompletableFuture.allOf(queues.ofAccount(account).stream()
                .filter(queue -> queue.key().provider().deadLettersOnTimeout()
                        && queue.settings().redrive() != null)
                .map(queue -> messages.deadLetterExhausted(queue, queue.primary()))
                .toArray(CompletableFuture[]::new));
    }
}
