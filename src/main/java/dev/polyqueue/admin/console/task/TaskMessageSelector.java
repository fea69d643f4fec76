package dev.polyqueue.admin.console.task;

import dev.polyqueue.admin.console.message.ConsoleMessageFilter;
import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.bulk.BulkEffect;
import dev.polyqueue.engine.bulk.BulkPlan;
import dev.polyqueue.engine.bulk.BulkPlanner;
import dev.polyqueue.engine.bulk.BulkScope;
import dev.polyqueue.engine.bulk.BulkTask;
import dev.polyqueue.engine.bulk.BulkTaskService;
import dev.polyqueue.engine.concurrent.Deadline;
import dev.polyqueue.engine.concurrent.Futures;
import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.message.search.MessageScanService;
import dev.polyqueue.engine.message.search.Reread;
import dev.polyqueue.engine.message.search.ScanAbortedException;
import dev.polyqueue.engine.message.search.SearchCriteria;
import dev.polyqueue.engine.message.search.SearchOrder;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import dev.polyqueue.engine.transaction.Outage;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration;
import org.springframework.stereotype.Component;

/** Adds messages to a bulk task, in the background: all that match a filter, or those of a selection. */
@Component
@ConditionalOnConsole
final class TaskMessageSelector {

    private static final Logger log = LoggerFactory.getLogger(TaskMessageSelector.class);

    /** Each turn can hold two database connections. */
    private static final int OPERATOR_TURNS = 4;

    private static final int VIEWER_TURNS = 2;

    private static final Duration MAX_SCAN = Duration.ofMinutes(10);

    /** Passes on all messages, and returns false if the sink has stopped it. */
    @FunctionalInterface
    private interface Source {
        boolean feed(Sink sink);
    }

    @FunctionalInterface
    private interface Sink {
        /** Returns false if the task was cancelled. */
        boolean add(List<FoundMessage> messages, int skipped, long now);
    }

    /**
     * A task whose messages are to be selected.
     *
     * @param forViewer whether its user may only read
     * @param finish called once all messages are selected, to report that
     */
    record Job(
            Queue queue,
            ConsumerGroup group,
            Supplier<BulkTask> create,
            BulkScope scope,
            boolean forViewer,
            BiConsumer<BulkTask, BulkEffect> finish) {}

    private final BulkTaskService tasks;
    private final BulkPlanner planner;
    private final MessageScanService scanner;
    private final ClockRegistry clocks;
    private final Executor executor;
    private final Duration maxWait;
    private final Semaphore operatorTurns = new Semaphore(OPERATOR_TURNS, true);
    private final Semaphore viewerTurns = new Semaphore(VIEWER_TURNS, true);

    TaskMessageSelector(
            BulkTaskService tasks,
            BulkPlanner planner,
            MessageScanService scanner,
            ClockRegistry clocks,
            DatabaseTimeouts timeouts,
            @Qualifier(TaskExecutionAutoConfiguration.APPLICATION_TASK_EXECUTOR_BEAN_NAME) Executor executor) {
        this.tasks = tasks;
        this.planner = planner;
        this.scanner = scanner;
        this.clocks = clocks;
        this.maxWait = timeouts.request();
        this.executor = executor;
    }

    /**
     * Selects what matches now. Nothing that happens after this method has returned changes the set.
     *
     * @throws OverloadedException if too many others are selecting
     */
    BulkTask search(Job job, ConsoleMessageFilter filter) {
        SearchCriteria all =
                filter.withOrder(SearchOrder.FIRST_SENT_FIRST, false).criteria();
        Predicate<FoundMessage> matches = found -> filter.exact().test(found.message());
        return begin(
                job,
                sink -> scanner.scan(
                        job.queue(),
                        job.group(),
                        all,
                        Deadline.after(MAX_SCAN),
                        (messages, now) ->
                                sink.add(messages.stream().filter(matches).toList(), 0, now)));
    }

    /** Like {@link #search}, for the messages of a selection. Those that were received since count as skipped. */
    BulkTask copy(Job job, SelectionReader selection) {
        return begin(job, sink -> {
            while (selection.hasNext()) {
                Reread step = selection.next(false);
                if (!sink.add(
                        step.messages(), step.skipped(), clocks.now(job.queue().account()))) {
                    return false;
                }
            }
            return true;
        });
    }

    private BulkTask begin(Job job, Source source) {
        CountDownLatch begun = new CountDownLatch(1);
        try {
            if (!turns(job).tryAcquire(maxWait.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new OverloadedException();
            }
            BulkTask task;
            try {
                task = job.create().get();
                executor.execute(() -> select(task, job, source, begun));
            } catch (RuntimeException failure) {
                turns(job).release();
                throw failure instanceof ScanAbortedException noRoom
                        ? InvalidRequestException.conflict(String.valueOf(noRoom.getMessage()))
                        : failure;
            }
            if (!begun.await(maxWait.toNanos(), TimeUnit.NANOSECONDS)) {
                tasks.fail(task, null);
            }
            return task;
        } catch (InterruptedException _) {
            throw Futures.stopping();
        }
    }

    private void select(BulkTask task, Job job, Source source, CountDownLatch begun) {
        try {
            BulkPlan plan = planner.begin(task, job.queue(), job.group(), job.scope());
            boolean isComplete = source.feed((messages, skipped, now) -> {
                begun.countDown();
                return tasks.select(task, plan.add(messages, skipped, now), job.forViewer());
            });
            if (isComplete) {
                if (task.action().isOnArchive()) {
                    tasks.sortByOrigin(task, plan);
                }
                job.finish().accept(task, plan.effect());
            }
        } catch (ScanAbortedException aborted) {
            log.warn(
                    "Cannot select the messages for a task of {}: {}",
                    task.queue().name(),
                    aborted.getMessage());
            tasks.fail(task, aborted.getMessage());
        } catch (RuntimeException e) {
            log.warn("Cannot select the messages for a task of {}", task.queue().name(), e);
            tasks.fail(task, Outage.of(e) == Outage.DISK_FULL ? Outage.explain(e) : null);
        } finally {
            begun.countDown();
            turns(job).release();
        }
    }

    private Semaphore turns(Job job) {
        return job.forViewer() ? viewerTurns : operatorTurns;
    }
}
