package dev.polyqueue.admin.console.task;

import dev.polyqueue.admin.console.message.ConsoleMessageFilter;
import dev.polyqueue.engine.bulk.BulkAction;
import dev.polyqueue.engine.bulk.BulkTask;
import dev.polyqueue.engine.bulk.BulkTaskService;
import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.message.search.MessageSearchService;
import dev.polyqueue.engine.message.search.MessageState;
import dev.polyqueue.engine.message.search.SearchOrder;
import dev.polyqueue.engine.message.search.SearchPage;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.util.List;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration;
import org.springframework.stereotype.Component;

/** Adds all messages that match a filter to a bulk task, in the background. */
@Component
@ConditionalOnConsole
final class TaskMessageSelector {

    private static final Logger log = LoggerFactory.getLogger(TaskMessageSelector.class);

    private static final int MAX_PER_STEP = 1_000;

    private final BulkTaskService tasks;
    private final MessageSearchService search;
    private final ClockRegistry clocks;
    private final Executor executor;

    TaskMessageSelector(
            BulkTaskService tasks,
            MessageSearchService search,
            ClockRegistry clocks,
            @Qualifier(TaskExecutionAutoConfiguration.APPLICATION_TASK_EXECUTOR_BEAN_NAME) Executor executor) {
        this.tasks = tasks;
        this.search = search;
        this.clocks = clocks;
        this.executor = executor;
    }

    /** @param start whether to start the task once all messages are selected */
    void begin(BulkTask task, Queue queue, ConsumerGroup consumerGroup, ConsoleMessageFilter filter, boolean start) {
        executor.execute(() -> {
            try {
                if (select(task, queue, consumerGroup, filter)) {
                    tasks.selected(task);
                    if (start) {
                        tasks.start(task.id(), null);
                    }
                }
            } catch (RuntimeException e) {
                log.warn(
                        "Cannot select the messages for a task of {}",
                        queue.key().name(),
                        e);
                tasks.fail(task);
            }
        });
    }

    /** Returns false if the task was cancelled. */
    private boolean select(BulkTask task, Queue queue, ConsumerGroup consumerGroup, ConsoleMessageFilter filter) {
        long startedAt = clocks.now(queue.account());
        ConsoleMessageFilter all = filter.withOrder(SearchOrder.NEWEST_FIRST, false);
        MessagePosition position = null;
        do {
            SearchPage step = search.next(queue, consumerGroup, all.criteria(), position, MAX_PER_STEP);
            List<MessagePosition> messages = step.messages().stream()
                    .filter(found -> filter.exact().test(found.message()))
                    .filter(found -> isWanted(found, task.action(), clocks.now(queue.account()), startedAt))
                    .map(FoundMessage::position)
                    .toList();
            if (!tasks.select(task, messages)) {
                return false;
            }
            position = step.end();
        } while (position != null);
        return true;
    }

    /**
     * Messages are read in descending order of the time when they become visible. A receive during the selection moves
     * a message into the part that has been read, so it is not selected twice. The exception is its first receive,
     * which also moves it to another bucket, so such messages are skipped here.
     */
    private static boolean isWanted(FoundMessage found, BulkAction action, long now, long startedAt) {
        MessageState state = found.state(now);
        return action == BulkAction.RELEASE
                ? state != MessageState.VISIBLE
                : state != MessageState.IN_FLIGHT || found.firstReceivedAt() < startedAt;
    }
}
