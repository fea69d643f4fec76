package dev.polyqueue.engine.testtools;

import dev.polyqueue.engine.concurrent.Futures;
import dev.polyqueue.engine.message.receiver.ReceiverRegistry;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.task.TaskRunner;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.time.ClockRegistry.Times;
import dev.polyqueue.engine.topic.Dispatcher;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;

/**
 * Advances, freezes and resets the clock of an account. Calls block, and those for the same account run one after
 * another, and never overlap the background expiry of a moved clock. The clocks are saved, so they survive a restart.
 */
public final class AccountTime {

    private final ClockRegistry clocks;
    private final AccountService accounts;
    private final AccountClockService savedClocks;
    private final QueueService queues;
    private final MessageService messages;
    private final Dispatcher pushes;
    private final ReceiverRegistry receivers;
    private final ServerConsumers consumers;
    private final TaskRunner tasks;
    private final Duration maxWait;
    private final ExecutorService executor;

    /**
     * @param maxWait the longest wait for endpoints, each time
     * @param executor runs the database calls, and so limits how many connections they take
     */
    public AccountTime(
            ClockRegistry clocks,
            AccountService accounts,
            AccountClockService savedClocks,
            QueueService queues,
            MessageService messages,
            Dispatcher pushes,
            ReceiverRegistry receivers,
            ServerConsumers consumers,
            TaskRunner tasks,
            Duration maxWait,
            ExecutorService executor) {
        this.clocks = clocks;
        this.accounts = accounts;
        this.savedClocks = savedClocks;
        this.queues = queues;
        this.messages = messages;
        this.pushes = pushes;
        this.receivers = receivers;
        this.consumers = consumers;
        this.tasks = tasks;
        this.maxWait = maxWait;
        this.executor = executor;
    }

    /**
     * Moves an account's clock forward. Returns when everything that was due by the new time has happened: pushes were
     * attempted at their due times, MNS dead letters were moved, expired messages were removed, and waiting receivers
     * got the messages that became visible. It waits for running function invocations, and for those that it causes.
     * Tasks with a rate catch up in the background.
     */
    public Due advance(String account, Duration by) {
        return clocks.exclusively(account, () -> {
            Futures.await(consumers.awaitIdle(account, maxWait));
            long now = clocks.now(account);
            long until = now + by.toMillis();
            Due due = query(() -> accounts.due(account, now, until));
            update(() -> savedClocks.save(account, until)); // first, so that no stored time is ahead of the saved clock
            update(() -> tasks.beforeAdvance(account, until));
            Futures.await(consumers.prepareJump(account, until, maxWait));
            Futures.await(pushes.fastForward(account, until, maxWait, executor));
            clocks.skipTo(account, until);
            moveDueDeadLetters(account); // before expiry: the target may retain them longer
            for (boolean more = true; more; ) {
                more = query(() -> accounts.removeExpired(account, until)) > 0;
            }
            clocks.advanceTo(account, until); // only now are the receivers woken
            Futures.await(receivers.serve(account));
            Futures.await(consumers.awaitIdle(account, maxWait));
            return due;
        });
    }

    /** Returns the counts that {@link #advance} would report, without moving the clock. */
    public Due preview(String account, Duration by) {
        long now = clocks.now(account);
        return query(() -> accounts.due(account, now, now + by.toMillis()));
    }

    private void moveDueDeadLetters(String account) {
        query(() -> queues.outlines(account)).forEach(queue -> Futures.await(messages.moveDueDeadLetters(queue)));
    }

    /** Freezes an account's clock. */
    public void freeze(String account) {
        change(account, clocks::freeze);
    }

    /** Lets a frozen clock continue from the time that it shows. */
    public void resume(String account) {
        change(account, clocks::release);
    }

    private void change(String account, Consumer<String> change) {
        clocks.exclusively(account, () -> {
            change.accept(account);
            update(() -> savedClocks.save(account, clocks.now(account)));
            return true;
        });
    }

    /**
     * Returns an account to real time. Visible messages stay visible, and hidden ones stay hidden for their remaining
     * time. On failure, the clock is left as it was.
     */
    public void returnToRealTime(String account) {
        // Receives are paused: a visibility timeout set after the reset would be moved back like the older ones.
        clocks.exclusively(
                account,
                () -> receivers.whilePaused(Set.of(account), () -> {
                    releaseHeldMessages(account);
                    setBack(account);
                    return true;
                }));
    }

    /** The receipts and windows of the server's own consumers would not survive the change of the clock. */
    private void releaseHeldMessages(String account) {
        if (clocks.times().own().containsKey(account)) {
            Futures.await(consumers.awaitIdle(account, maxWait));
            Futures.await(consumers.restart(Set.of(account)));
        }
    }

    private void setBack(String account) {
        Times times = clocks.times();
        long lead = times.of(account) - times.service();
        Long frozenAt = clocks.isFrozen(account) ? times.of(account) : null;
        List<Queue> affected = lead > 0 ? query(() -> queues.outlines(account)) : List.of();
        clocks.reset(account);
        try {
            // Writes that used the old clock must commit first. Otherwise their times would not be moved back, and
            // their messages would stay hidden.
            affected.stream().map(messages::awaitWrites).toList().forEach(Futures::await);
            update(() -> savedClocks.forget(account, lead));
        } catch (RuntimeException failure) {
            clocks.restore(account, lead, frozenAt);
            throw failure;
        }
    }

    private <T> T query(Callable<T> query) {
        return Futures.await(executor.submit(query));
    }

    private void update(Runnable update) {
        Futures.await(executor.submit(update));
    }
}
