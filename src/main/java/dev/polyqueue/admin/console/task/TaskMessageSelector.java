package dev.polyqueue.admin.console.task;

import dev.polyqueue.admin.console.message.ConsoleMessageFilter;
import dev.polyqueue.admin.console.task.TaskScope.Verdict;
import dev.polyqueue.engine.bulk.BulkTask;
import dev.polyqueue.engine.bulk.BulkTaskService;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.message.search.MessageSearchService;
import dev.polyqueue.engine.message.search.SearchOrder;
import dev.polyqueue.engine.message.search.SearchPage;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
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
    void begin(
            BulkTask task,
            Queue queue,
            ConsumerGroup consumerGroup,
            ConsoleMessageFilter filter,
            TaskScope scope,
            boolean start) {
        executor.execute(() -> {
            try {
                if (select(task, queue, consumerGroup, filter, scope)) {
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
    private boolean select(
            BulkTask task, Queue queue, ConsumerGroup consumerGroup, ConsoleMessageFilter filter, TaskScope scope) {
        ConsoleMessageFilter all = filter.withOrder(SearchOrder.NEWEST_FIRST, false);
        MessagePosition position = null;
        do {
            SearchPage step = search.next(queue, consumerGroup, all.criteria(), position, MAX_PER_STEP);
            long now = clocks.now(queue.account());
            Map<Verdict, List<MessagePosition>> messages = step.messages().stream()
                    .filter(found -> filter.exact().test(found.message()))
                    .collect(Collectors.groupingBy(
                            found -> scope.verdictOn(found, now),
                            Collectors.mapping(found -> found.position(), Collectors.toList())));
            int skipped = messages.getOrDefault(Verdict.SKIP, List.of()).size();
            if (!tasks.select(task, messages.getOrDefault(Verdict.SELECT, List.of()), skipped)) {
                return false;
            }
            position = step.end();
        } while (position != null);
        return true;
    }
}
