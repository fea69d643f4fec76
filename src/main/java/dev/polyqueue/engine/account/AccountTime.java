package dev.polyqueue.engine.account;

import dev.polyqueue.engine.message.Receivers;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.engine.topic.Dispatcher;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/** Lets time pass for single accounts, faster than it does. */
public final class AccountTime {

    private static final CompletableFuture<?> READY = CompletableFuture.completedFuture(null);

    private final Clocks clocks;
    private final AccountService accounts;
    private final Dispatcher pushes;
    private final Receivers receivers;
    private final Executor executor;
    /** The latest call for each account, which the next one waits for. */
    private final Map<String, CompletableFuture<Due>> latest = new ConcurrentHashMap<>();

    /** @param executor runs what blocks for database round trips */
    public AccountTime(
            Clocks clocks, AccountService accounts, Dispatcher pushes, Receivers receivers, Executor executor) {
        this.clocks = clocks;
        this.accounts = accounts;
        this.pushes = pushes;
        this.receivers = receivers;
        this.executor = executor;
    }

    /**
     * Moves the clock of an account forward. Completes when everything has happened that is due by then: pushes were attempted at
     * their times, expired messages are gone, and waiting receivers have got the messages that are visible.
     */
    public CompletableFuture<Due> advance(String account, Duration by) {
        CompletableFuture<Due> advanced = latest.compute(
                account,
                (key, before) -> (before == null ? READY : before.handle((due, failure) -> null))
                        .thenComposeAsync(ended -> advanceNow(account, by.toMillis()), executor));
        advanced.whenComplete((due, failure) -> latest.remove(account, advanced));
        return advanced;
    }

    private CompletableFuture<Due> advanceNow(String account, long millis) {
        long now = clocks.now(account);
        long until = now + millis;
        Due due = accounts.due(account, now, until);
        return pushes.fastForward(account, until, executor)
                .thenRunAsync(
                        () -> {
                            clocks.skipTo(account, until);
                            if (due.expired() > 0) {
                                accounts.removeExpired(account, until);
                            }
                            clocks.advanceTo(account, until); // receivers look for messages only now
                        },
                        executor)
                .thenCompose(advanced -> receivers.serve(account))
                .thenApply(served -> due);
    }
}
