package dev.polyqueue.engine.task;

import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.QueueChangedException;
import dev.polyqueue.engine.message.receiver.ReceiverRegistry;
import dev.polyqueue.engine.queue.QueueCache;
import dev.polyqueue.engine.task.TaskRateLimiter.Allowance;
import dev.polyqueue.engine.time.ClockGuard;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.time.Pacing;
import dev.polyqueue.engine.transaction.TransactionRunner;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.util.ErrorHandler;

/**
 * Runs move tasks and bulk tasks. Every server polls for active tasks, and gives each one step per round. A step is one
 * transaction that locks the task's row, changes messages and records the progress. So any server can run the next
 * step, and a crash neither loses nor repeats one.
 */
@Service
public class TaskRunner {

    private static final Pacing ROUNDS = Pacing.times(0).atLeast(Duration.ofMillis(5));

    /** Keeps a failing task, such as a redrive on a full disk, from slowing down the others. */
    private static final Pacing AFTER_FAILURE =
            Pacing.times(5).atLeast(Duration.ofMillis(500)).atMost(Duration.ofSeconds(10));

    private record ActiveTask(String id, TaskHandler<?> handler) {}

    private final List<TaskHandler<?>> handlers;
    private final TransactionRunner transactions;
    private final QueueCache queues;
    private final ReceiverRegistry receivers;
    private final ClockGuard clockGuard;
    private final ErrorHandler failures;
    private final ApplicationEventPublisher events;
    private final TaskScheduler scheduler;
    private final TaskRateLimiter rates;
    private final Lock running = new ReentrantLock();

    /** The {@link System#nanoTime} until which each failed task is skipped. */
    private final Map<String, Long> retryAt = new ConcurrentHashMap<>();

    /** @param failures the error handler of scheduled jobs */
    TaskRunner(
            List<TaskHandler<?>> handlers,
            TransactionRunner transactions,
            QueueCache queues,
            ReceiverRegistry receivers,
            ClockRegistry clocks,
            ClockGuard clockGuard,
            ErrorHandler failures,
            ApplicationEventPublisher events,
            TaskScheduler scheduler) {
        this.handlers = handlers;
        this.transactions = transactions;
        this.queues = queues;
        this.receivers = receivers;
        this.clockGuard = clockGuard;
        this.failures = failures;
        this.events = events;
        this.scheduler = scheduler;
        this.rates = new TaskRateLimiter(clocks::now);
    }

    @Scheduled(fixedDelay = 500, initialDelay = 500)
    void runTasks() {
        if (running.tryLock()) { // else another thread runs the rounds
            try {
                ROUNDS.repeat(this::runRound);
            } finally {
                running.unlock();
            }
        }
    }

    /** Looks for tasks as soon as the current transaction has committed, because a user is waiting for one. */
    public void wake() {
        TransactionRunner.afterCommit(() -> scheduler.schedule(this::runTasks, Instant.EPOCH));
    }

    /** Gives every active task one step, and returns how many tasks have made progress. */
    public int runRound() {
        // Read first: an advance may add a task that started too late for the query
        Set<String> ended = rates.taskIds();
        List<ActiveTask> active = transactions.call(this::findActive);
        Set<String> ids = active.stream().map(ActiveTask::id).collect(Collectors.toSet());
        ended.removeAll(ids);
        rates.forget(ended);
        retryAt.keySet().retainAll(ids);
        int progressed = 0;
        for (ActiveTask task : active) {
            progressed += runStep(task) ? 1 : 0;
        }
        return progressed;
    }

    private List<ActiveTask> findActive() {
        List<ActiveTask> active = new ArrayList<>();
        for (TaskHandler<?> handler : handlers) {
            handler.findActiveIds().forEach(id -> active.add(new ActiveTask(id, handler)));
        }
        return active;
    }

    private boolean runStep(ActiveTask task) {
        long startedAt = System.nanoTime();
        if (startedAt - retryAt.getOrDefault(task.id(), startedAt) < 0) {
            return false;
        }
        try {
            return tryStep(context -> lockAndStep(task.handler(), task.id(), context))
                    .orElse(false);
        } catch (OverloadedException _) {
            return false; // a later round tries again
        } catch (RuntimeException failure) {
            retryAt.put(task.id(), AFTER_FAILURE.nextRunAt(startedAt, System.nanoTime()));
            failures.handleError(failure);
            return false;
        }
    }

    private <T extends Task> boolean lockAndStep(TaskHandler<T> handler, String id, StepContext context) {
        T task = handler.tryLock(id).orElse(null);
        if (task == null) {
            return false;
        }
        clockGuard.hold(task.account()::equals);
        Allowance allowance =
                rates.allowance(task.account(), new TaskProgress(id, task.doneMessages()), task.perSecond());
        // The clock may have been set back while the stored times have not. A reset that begins later waits for the row
        if (receivers.isPaused(task.account())) {
            return false;
        }
        boolean progressed = handler.step(task, allowance.messages(), allowance.now(), context);
        announceIfEnded(task);
        return progressed;
    }

    /**
     * Lets an account's running tasks catch up with an advance of its clock, in the following rounds.
     *
     * @param until the time to which the clock is about to move, in epoch milliseconds
     */
    public void beforeAdvance(String account, long until) {
        transactions
                .call(() -> handlers.stream()
                        .flatMap(handler -> handler.findRateLimited(account).stream())
                        .toList())
                .forEach(task -> rates.beforeAdvance(account, task, until));
    }

    /** Publishes a task's end after the commit. The current transaction must have locked it while it was running. */
    public void announceIfEnded(Task task) {
        task.outcome().ifPresent(ended -> TransactionRunner.afterCommit(() -> events.publishEvent(ended)));
    }

    /**
     * Runs a step in a transaction, and then wakes the receivers that it names. Also serves changes that are too small
     * for a task.
     *
     * @return empty if the step was rolled back because another server has changed one of its queues. The next attempt
     *     reads those queues again
     */
    public <R> Optional<R> tryStep(Function<StepContext, R> step) {
        StepContext context = new StepContext(queues);
        try {
            R result = transactions.call(() -> step.apply(context));
            context.wake(receivers);
            return Optional.of(result);
        } catch (QueueChangedException _) {
            context.evictQueues();
            return Optional.empty();
        }
    }
}
