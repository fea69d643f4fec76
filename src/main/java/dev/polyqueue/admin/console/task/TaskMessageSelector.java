package dev.polyqueue.admin.console.task;

import dev.polyqueue.admin.console.message.ConsoleMessageFilter;
import dev.polyqueue.admin.console.task.TaskScope.Verdict;
import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.bulk.BulkAction;
import dev.polyqueue.engine.bulk.BulkTask;
import dev.polyqueue.engine.bulk.BulkTaskService;
import dev.polyqueue.engine.concurrent.Deadline;
import dev.polyqueue.engine.concurrent.Futures;
import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.message.search.MessagePosition;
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
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import dev.polyqueue.security.ConsoleUser;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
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

    private final BulkTaskService tasks;
    private final MessageScanService scanner;
    private final ClockRegistry clocks;
    private final Executor executor;
    private final Duration maxWait;
    private final Semaphore operatorTurns = new Semaphore(OPERATOR_TURNS, true);
    private final Semaphore viewerTurns = new Semaphore(VIEWER_TURNS, true);

    TaskMessageSelector(
            BulkTaskService tasks,
            MessageScanService scanner,
            ClockRegistry clocks,
            DatabaseTimeouts timeouts,
            @Qualifier(TaskExecutionAutoConfiguration.APPLICATION_TASK_EXECUTOR_BEAN_NAME) Executor executor) {
        this.tasks = tasks;
        this.scanner = scanner;
        this.clocks = clocks;
        this.maxWait = timeouts.request();
        this.executor = executor;
    }

    /**
     * Selects what matches now. Nothing that happens after this method has returned changes the set.
     *
     * @param start whether to start the task once all messages are selected
     * @throws OverloadedException if too many others are selecting
     */
    BulkTask search(
            Supplier<BulkTask> create, Queue queue, ConsumerGroup group, ConsoleMessageFilter filter, boolean start) {
        return search(create, queue, group, filter, start, false);
    }

    /** Like {@link #search}, for a task that only selects. */
    BulkTask recordSelection(
            Supplier<BulkTask> create,
            Queue queue,
            ConsumerGroup group,
            ConsoleMessageFilter filter,
            ConsoleUser user) {
        return search(create, queue, group, filter, false, user.isViewer());
    }

    private BulkTask search(
            Supplier<BulkTask> create,
            Queue queue,
            ConsumerGroup group,
            ConsoleMessageFilter filter,
            boolean start,
            boolean forViewer) {
        SearchCriteria all =
                filter.withOrder(SearchOrder.FIRST_SENT_FIRST, false).criteria();
        Predicate<FoundMessage> matches = found -> filter.exact().test(found.message());
        return begin(
                create,
                queue,
                all,
                start,
                forViewer,
                sink -> scanner.scan(
                        queue,
                        group,
                        all,
                        Deadline.after(MAX_SCAN),
                        (messages, now) ->
                                sink.add(messages.stream().filter(matches).toList(), 0, now)));
    }

    /** Like {@link #search}, for the messages of a selection. Those that were received since count as skipped. */
    BulkTask copy(
            Supplier<BulkTask> create, Queue queue, SelectionReader selection, SearchCriteria searched, boolean start) {
        return begin(create, queue, searched, start, false, sink -> {
            while (selection.hasNext()) {
                Reread step = selection.next(false);
                if (!sink.add(step.messages(), step.skipped(), clocks.now(queue.account()))) {
                    return false;
                }
            }
            return true;
        });
    }

    private BulkTask begin(
            Supplier<BulkTask> create,
            Queue queue,
            SearchCriteria searched,
            boolean start,
            boolean forViewer,
            Source source) {
        CountDownLatch begun = new CountDownLatch(1);
        try {
            if (!turns(forViewer).tryAcquire(maxWait.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new OverloadedException();
            }
            BulkTask task;
            try {
                task = create.get();
                TaskScope scope = new TaskScope(queue, task.action(), searched);
                executor.execute(() -> select(task, scope, start, source, begun, forViewer));
            } catch (RuntimeException failure) {
                turns(forViewer).release();
                throw failure;
            }
            if (!begun.await(maxWait.toNanos(), TimeUnit.NANOSECONDS)) {
                tasks.fail(task, null);
            }
            return task;
        } catch (InterruptedException _) {
            throw Futures.stopping();
        }
    }

    private void select(
            BulkTask task, TaskScope scope, boolean start, Source source, CountDownLatch begun, boolean forViewer) {
        try {
            boolean isComplete = source.feed((messages, skipped, now) -> {
                begun.countDown();
                Map<Verdict, List<MessagePosition>> sorted = messages.stream()
                        .collect(Collectors.groupingBy(
                                found -> scope.verdictOn(found, now),
                                Collectors.mapping(FoundMessage::position, Collectors.toList())));
                int spared = sorted.getOrDefault(Verdict.SKIP, List.of()).size();
                List<MessagePosition> chosen = sorted.getOrDefault(Verdict.SELECT, List.of());
                if (task.action() == BulkAction.REPLAY) {
                    chosen = tasks.markLeftOut(task, chosen, scope.includesRemoved());
                }
                return tasks.select(task, chosen, skipped + spared, forViewer);
            });
            if (isComplete) {
                tasks.selected(task);
                if (start) {
                    tasks.start(task.id(), null);
                }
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
            turns(forViewer).release();
        }
    }

    private Semaphore turns(boolean forViewer) {
        return forViewer ? viewerTurns : operatorTurns;
    }
}
