package dev.polyqueue.admin.console.task;

import dev.polyqueue.admin.console.catalog.QueueCatalog;
import dev.polyqueue.admin.console.catalog.QueueReference;
import dev.polyqueue.admin.console.message.ConsoleMessageFilter;
import dev.polyqueue.admin.console.message.DeadLetterCauseFinder;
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
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/** Applies bulk actions and manages bulk tasks on behalf of the console. */
@Service
@ConditionalOnConsole
class ConsoleTaskService {

    private final QueueCatalog catalog;
    private final BulkTaskService tasks;
    private final TaskMessageSelector selector;
    private final SelectionService selections;
    private final ClockRegistry clocks;
    private final DeadLetterCauseFinder causes;

    ConsoleTaskService(
            QueueCatalog catalog,
            BulkTaskService tasks,
            TaskMessageSelector selector,
            SelectionService selections,
            ClockRegistry clocks,
            DeadLetterCauseFinder causes) {
        this.catalog = catalog;
        this.tasks = tasks;
        this.selector = selector;
        this.selections = selections;
        this.clocks = clocks;
        this.causes = causes;
    }

    BulkResult apply(QueueReference reference, @Nullable String group, ActionRequest request) {
        List<MessagePosition> positions = SelectionService.parse(request.messages());
        BulkAction action = request.action().toBulkAction(positions.getFirst().archived());
        if (action == BulkAction.REPLAY) {
            positions = positions.stream()
                    .sorted(Comparator.comparingLong(MessagePosition::sequence))
                    .toList();
        }
        Queue queue = catalog.findToChange(reference);
        return tasks.apply(
                queue,
                catalog.consumerGroup(queue, group),
                action,
                positions,
                Boolean.TRUE.equals(request.evenIfReceived()));
    }

    TaskView create(
            QueueReference reference,
            Map<String, String> parameters,
            @Nullable String group,
            @Nullable String selectionId,
            TaskRequest request,
            String caller) {
        Queue queue = catalog.findToChange(reference);
        ConsumerGroup chosen = catalog.consumerGroup(queue, group);
        BulkTask selection = selectionId == null ? null : selections.findToUse(queue, chosen, selectionId, parameters);
        Map<String, String> criteria = new HashMap<>(selection == null ? Map.of() : selection.filter());
        criteria.putAll(parameters);
        criteria.remove("selection");
        ConsoleMessageFilter filter = causes.filter(criteria, queue, chosen);
        BulkAction action = request.action().toBulkAction(filter.isOfArchive());
        String origin = catalog.origin(caller, queue, chosen, criteria);
        Supplier<BulkTask> create = () -> tasks.create(queue, chosen, action, request.perSecond(), origin);
        boolean start = !Boolean.FALSE.equals(request.start());
        return view(
                selection == null
                        ? selector.search(create, queue, chosen, filter, start)
                        : selector.copy(
                                create,
                                queue,
                                selections.read(queue, chosen, selection, parameters),
                                filter.criteria(),
                                start));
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
        return tasks.find(queue, id, false)
                .orElseThrow(() -> InvalidRequestException.notFound("The queue has no task " + id));
    }

    private TaskView view(BulkTask task) {
        return TaskView.of(task, clocks.service().now());
    }
}
