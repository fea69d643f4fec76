package dev.polyqueue.admin.console.task;

import dev.polyqueue.admin.console.catalog.QueueCatalog;
import dev.polyqueue.admin.console.catalog.QueueReference;
import dev.polyqueue.admin.console.message.ConsoleMessageFilter;
import dev.polyqueue.admin.console.message.DeadLetterCauseFinder;
import dev.polyqueue.admin.console.message.MessageKeys;
import dev.polyqueue.engine.bulk.BulkAction;
import dev.polyqueue.engine.bulk.BulkResult;
import dev.polyqueue.engine.bulk.BulkTask;
import dev.polyqueue.engine.bulk.BulkTaskService;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/** Applies bulk actions and manages bulk tasks on behalf of the console. */
@Service
@ConditionalOnConsole
class ConsoleTaskService {

    private final QueueCatalog catalog;
    private final BulkTaskService tasks;
    private final TaskMessageSelector selector;
    private final ClockRegistry clocks;
    private final DeadLetterCauseFinder causes;

    ConsoleTaskService(
            QueueCatalog catalog,
            BulkTaskService tasks,
            TaskMessageSelector selector,
            ClockRegistry clocks,
            DeadLetterCauseFinder causes) {
        this.catalog = catalog;
        this.tasks = tasks;
        this.selector = selector;
        this.clocks = clocks;
        this.causes = causes;
    }

    BulkResult apply(QueueReference reference, @Nullable String group, ActionRequest request) {
        List<MessagePosition> positions =
                request.messages().stream().map(MessageKeys::parse).distinct().toList();
        boolean archived = positions.getFirst().archived();
        if (positions.stream().anyMatch(position -> position.archived() != archived)) {
            throw new InvalidRequestException("Either all of the messages must be archived, or none");
        }
        BulkAction action = request.action().toBulkAction(archived);
        if (action == BulkAction.REPLAY) {
            positions = positions.stream()
                    .sorted(Comparator.comparingLong(MessagePosition::sequence))
                    .toList();
        }
        Queue queue = catalog.findToChange(reference);
        return tasks.apply(queue, catalog.consumerGroup(queue, group), action, positions);
    }

    TaskView create(
            QueueReference reference,
            Map<String, String> parameters,
            @Nullable String group,
            @Nullable String asOf,
            TaskRequest request,
            String caller) {
        Queue queue = catalog.findToChange(reference);
        ConsumerGroup chosen = catalog.consumerGroup(queue, group);
        Map<String, String> criteria = new HashMap<>(parameters);
        criteria.remove("asOf");
        ConsoleMessageFilter filter = causes.filter(criteria, queue, chosen);
        BulkAction action = request.action().toBulkAction(filter.isOfArchive());
        TaskScope scope = new TaskScope(
                action,
                chosen.isDeadLetterGroup(),
                filter.criteria().state(),
                filter.criteria().archive().outcome(),
                ConsoleMessageFilter.time("asOf", asOf, TaskScope.NOT_SEEN),
                clocks.now(queue.account()));
        BulkTask task = tasks.create(
                queue, chosen, action, request.perSecond(), catalog.origin(caller, queue, chosen, parameters));
        selector.begin(task, queue, chosen, filter, scope, !Boolean.FALSE.equals(request.start()));
        return view(task);
    }

    TaskView show(QueueReference reference, String id) {
        return view(find(catalog.find(reference), id));
    }

    TaskView start(QueueReference reference, String id, @Nullable Integer perSecond) {
        Queue queue = catalog.findToChange(reference);
        BulkTask task = find(queue, id);
        if (!tasks.start(id, perSecond)) {
            throw InvalidRequestException.conflict("The task cannot be started because it is "
                    + task.status().name().toLowerCase(Locale.ROOT));
        }
        return view(find(queue, id));
    }

    void stop(QueueReference reference, String id) {
        tasks.cancel(find(catalog.findToChange(reference), id).id());
    }

    private BulkTask find(Queue queue, String id) {
        return tasks.find(id)
                .filter(task -> task.queue().equals(queue.key()))
                .orElseThrow(() -> InvalidRequestException.notFound("The queue has no task " + id));
    }

    private TaskView view(BulkTask task) {
        return TaskView.of(task, clocks.service().now());
    }
}
