package dev.polyqueue.admin.console.task;

import dev.polyqueue.admin.console.catalog.QueueCatalog;
import dev.polyqueue.admin.console.catalog.QueueReference;
import dev.polyqueue.admin.console.message.ConsoleMessageFilter;
import dev.polyqueue.admin.console.message.DeadLetterCauseFinder;
import dev.polyqueue.admin.console.preview.BulkPreviewer;
import dev.polyqueue.admin.console.preview.Preview;
import dev.polyqueue.admin.console.task.TaskMessageSelector.Job;
import dev.polyqueue.engine.bulk.BulkAction;
import dev.polyqueue.engine.bulk.BulkEffect;
import dev.polyqueue.engine.bulk.BulkPlanner;
import dev.polyqueue.engine.bulk.BulkScope;
import dev.polyqueue.engine.bulk.BulkTask;
import dev.polyqueue.engine.bulk.BulkTaskService;
import dev.polyqueue.engine.bulk.TaskOrigin;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import dev.polyqueue.security.ConditionRedactor;
import dev.polyqueue.security.ConsoleUser;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.apache.commons.lang3.time.StopWatch;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/** Previews and applies bulk actions, and manages bulk tasks, on behalf of the console. */
@Service
@ConditionalOnConsole
class ConsoleTaskService {

    /**
     * The messages that a request for a task or a preview means.
     *
     * @param selection null for those that match now
     * @param parameters the request's own filters
     * @param criteria those, and the selection's
     */
    private record Matches(
            Queue queue,
            ConsumerGroup group,
            BulkAction action,
            @Nullable BulkTask selection,
            Map<String, String> parameters,
            Map<String, String> criteria,
            ConsoleMessageFilter filter) {}

    private final QueueCatalog catalog;
    private final BulkTaskService tasks;
    private final BulkPlanner planner;
    private final BulkPreviewer previewer;
    private final TaskMessageSelector selector;
    private final SelectionService selections;
    private final ClockRegistry clocks;
    private final DeadLetterCauseFinder causes;
    private final ConditionRedactor redactor;

    ConsoleTaskService(
            QueueCatalog catalog,
            BulkTaskService tasks,
            BulkPlanner planner,
            BulkPreviewer previewer,
            TaskMessageSelector selector,
            SelectionService selections,
            ClockRegistry clocks,
            DeadLetterCauseFinder causes,
            ConditionRedactor redactor) {
        this.catalog = catalog;
        this.tasks = tasks;
        this.planner = planner;
        this.previewer = previewer;
        this.selector = selector;
        this.selections = selections;
        this.clocks = clocks;
        this.causes = causes;
        this.redactor = redactor;
    }

    BulkResultView apply(QueueReference reference, @Nullable String group, ActionRequest request) {
        List<MessagePosition> positions = request.positions();
        BulkAction action = request.action().toBulkAction(positions.getFirst().archived());
        Queue queue = catalog.findToChange(reference);
        ConsumerGroup chosen = catalog.consumerGroup(queue, group);
        return BulkResultView.of(action, tasks.apply(queue, chosen, action, positions, request.isNamed()));
    }

    Preview preview(QueueReference reference, @Nullable String group, ActionRequest request) {
        List<MessagePosition> positions = request.positions();
        BulkAction action = request.action().toBulkAction(positions.getFirst().archived());
        Queue queue = catalog.findToChange(reference);
        BulkEffect effect =
                planner.effectOn(queue, catalog.consumerGroup(queue, group), action, positions, request.isNamed());
        return previewer.describe(effect, null, Duration.ZERO);
    }

    TaskView create(
            QueueReference reference,
            Map<String, String> parameters,
            @Nullable String group,
            @Nullable String selectionId,
            TaskRequest request,
            ConsoleUser user,
            String caller) {
        Matches matches = matches(reference, group, request.action(), selectionId, parameters);
        TaskOrigin origin = origin(matches, user, caller, null);
        return view(select(matches, request.perSecond(), false, origin, user, (task, _) -> {
            tasks.selected(task, null);
            if (!Boolean.FALSE.equals(request.start())) {
                tasks.start(task.id(), null);
            }
        }));
    }

    Preview createPreview(
            QueueReference reference, @Nullable String group, PreviewRequest request, ConsoleUser user, String caller) {
        Matches matches = matches(reference, group, request.action(), request.selection(), request.checkedFilter());
        TaskOrigin origin = origin(matches, user, caller, user.id());
        SelectionService.checkLength(origin.filter());
        ConsoleMessageFilter searched = matches.selection() == null ? matches.filter() : null;
        StopWatch counting = StopWatch.createStarted();
        return previewOf(select(matches, request.perSecond(), request.skipsReplayed(), origin, user, (task, effect) -> {
            Preview preview = previewer.describe(effect, searched, counting.getDuration());
            tasks.selected(task, preview.toJson());
        }));
    }

    private Matches matches(
            QueueReference reference,
            @Nullable String group,
            MessageAction action,
            @Nullable String selectionId,
            Map<String, String> parameters) {
        Queue queue = catalog.findToChange(reference);
        ConsumerGroup chosen = catalog.consumerGroup(queue, group);
        BulkTask selection = selectionId == null ? null : selections.findToUse(queue, chosen, selectionId, parameters);
        Map<String, String> criteria = new HashMap<>(selection == null ? Map.of() : selection.filter());
        criteria.putAll(parameters);
        criteria.remove("selection");
        criteria.put("group", chosen.name());
        ConsoleMessageFilter filter = causes.filter(criteria, queue, chosen);
        return new Matches(
                queue, chosen, action.toBulkAction(filter.isOfArchive()), selection, parameters, criteria, filter);
    }

    private TaskOrigin origin(Matches matches, ConsoleUser user, String caller, @Nullable String previewer) {
        Map<String, String> stored = redactor.redact(matches.criteria());
        return new TaskOrigin(
                catalog.origin(caller, matches.queue(), matches.group(), stored), user.name(), stored, previewer);
    }

    private BulkTask select(
            Matches matches,
            @Nullable Integer perSecond,
            boolean skipsReplayed,
            TaskOrigin origin,
            ConsoleUser user,
            BiConsumer<BulkTask, BulkEffect> finish) {
        Queue queue = matches.queue();
        ConsumerGroup group = matches.group();
        Supplier<BulkTask> create =
                () -> tasks.create(queue, group, matches.action(), perSecond, origin, user.isViewer());
        BulkScope scope = BulkScope.of(matches.filter().criteria(), skipsReplayed);
        Job job = new Job(queue, group, create, scope, user.isViewer(), finish);
        BulkTask selection = matches.selection();
        return selection == null
                ? selector.search(job, matches.filter())
                : selector.copy(job, selections.read(queue, group, selection, matches.parameters()));
    }

    Preview showPreview(QueueReference reference, String id, ConsoleUser user) {
        return tasks.find(catalog.find(reference), id, false)
                .filter(task -> user.id().equals(task.origin().previewer()))
                .map(ConsoleTaskService::previewOf)
                .orElseThrow(() -> InvalidRequestException.notFound("The preview was started, or has expired"));
    }

    private static Preview previewOf(BulkTask task) {
        if (task.status() == BulkTask.Status.SELECTING) {
            return Preview.counting(task.id(), task.remaining());
        }
        return task.status() == BulkTask.Status.SELECTED
                ? Preview.stored(task.id(), Objects.requireNonNull(task.preview()))
                : Preview.failed(task.id(), task.failure());
    }

    void discardPreview(QueueReference reference, String id, ConsoleUser user) {
        tasks.find(catalog.find(reference), id, false).ifPresent(task -> tasks.discard(task.id(), user.id()));
    }

    TaskView show(QueueReference reference, String id) {
        return view(find(catalog.find(reference), id));
    }

    TaskView start(QueueReference reference, String id, @Nullable Integer perSecond, ConsoleUser user) {
        Queue queue = catalog.findToChange(reference);
        BulkTask task = find(queue, id);
        String owner = task.origin().previewer();
        if (owner != null && !owner.equals(user.id())) { // the audit log would name the wrong user
            throw InvalidRequestException.conflict("Only the user who asked for a preview can start it");
        }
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
