package dev.polyqueue.admin.console.task;

import dev.polyqueue.admin.console.catalog.QueueCatalog;
import dev.polyqueue.admin.console.catalog.QueueReference;
import dev.polyqueue.admin.console.message.ConsoleMessageFilter;
import dev.polyqueue.admin.console.message.DeadLetterCauseFinder;
import dev.polyqueue.admin.console.message.MessageKeys;
import dev.polyqueue.admin.console.task.TaskMessageSelector.Job;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.api.QueueAdminAdapter;
import dev.polyqueue.engine.bulk.BulkScope;
import dev.polyqueue.engine.bulk.BulkTask;
import dev.polyqueue.engine.bulk.BulkTaskService;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.message.search.MessageSearchService;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import dev.polyqueue.security.ConditionRedactor;
import dev.polyqueue.security.ConsoleUser;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/** Records which messages match a search, so that several actions can apply to the same ones. */
@Service
@ConditionalOnConsole
public class SelectionService {

    private static final Set<String> WITH_SELECTED = Set.of("api", "account", "region", "group", "except");

    private final QueueCatalog catalog;
    private final BulkTaskService tasks;
    private final TaskMessageSelector selector;
    private final DeadLetterCauseFinder causes;
    private final MessageSearchService search;
    private final ConditionRedactor redactor;
    private final ApiRegistry apis;

    SelectionService(
            QueueCatalog catalog,
            BulkTaskService tasks,
            TaskMessageSelector selector,
            DeadLetterCauseFinder causes,
            MessageSearchService search,
            ConditionRedactor redactor,
            ApiRegistry apis) {
        this.catalog = catalog;
        this.tasks = tasks;
        this.selector = selector;
        this.causes = causes;
        this.search = search;
        this.redactor = redactor;
        this.apis = apis;
    }

    SelectionView create(
            QueueReference reference, Map<String, String> parameters, @Nullable String group, ConsoleUser user) {
        checkLength(parameters);
        Queue queue = catalog.find(reference);
        ConsumerGroup chosen = catalog.consumerGroup(queue, group);
        ConsoleMessageFilter filter = causes.filter(parameters, queue, chosen);
        Map<String, String> stored = redactor.redact(parameters); // only the search itself needs the values
        Supplier<BulkTask> create = () -> tasks.createSelection(queue, chosen, user.id(), stored, user.isViewer());
        BulkScope scope = BulkScope.of(filter.criteria(), false);
        Job job = new Job(queue, chosen, create, scope, user.isViewer(), (task, _) -> tasks.selected(task, null));
        return SelectionView.of(selector.search(job, filter));
    }

    static void checkLength(Map<String, String> filters) {
        if (filters.toString().length() > ConditionRedactor.MAX_CHARS) {
            throw new InvalidRequestException("A selection's filters must not be longer than "
                    + ConditionRedactor.MAX_CHARS + " characters in all");
        }
    }

    SelectionView show(QueueReference reference, String id, @Nullable List<String> messageIds) {
        Queue queue = catalog.find(reference);
        BulkTask selection = find(queue, id);
        return SelectionView.of(selection, messageIds == null ? null : lacking(selection, messageIds, apis.of(queue)));
    }

    private List<String> lacking(BulkTask selection, List<String> messageIds, QueueAdminAdapter api) {
        Set<Long> held = tasks.held(
                selection,
                messageIds.stream().flatMap(each -> api.idsOf(each).stream()).collect(Collectors.toSet()));
        return messageIds.stream()
                .filter(each -> api.idsOf(each).stream().noneMatch(held::contains))
                .toList();
    }

    private BulkTask find(Queue queue, String id) {
        return tasks.find(queue, id, true).orElseThrow(SelectionService::expired);
    }

    static InvalidRequestException expired() {
        return InvalidRequestException.notFound("The selection has expired. Select the messages again");
    }

    /** Finds the selection that a request wants to use. */
    public BulkTask findToUse(Queue queue, ConsumerGroup group, String id, Map<String, String> parameters) {
        checkNoFilters("selection", parameters);
        BulkTask selection = find(queue, id);
        if (!selection.group().equals(group.name())) {
            throw new InvalidRequestException("The selection was made with group=" + selection.group());
        }
        if (selection.status() != BulkTask.Status.SELECTED) {
            throw InvalidRequestException.conflict(
                    selection.status() == BulkTask.Status.SELECTING
                            ? "The selection is still being recorded"
                            : "The selection could not be recorded. Select the messages again");
        }
        return selection;
    }

    /** @param source the parameter that says which messages are selected */
    public static void checkNoFilters(String source, Map<String, String> parameters) {
        for (String name : parameters.keySet()) {
            if (!name.equals(source) && !WITH_SELECTED.contains(name)) {
                throw new InvalidRequestException(
                        "The parameter " + source + " can be combined with except, but not with " + name);
            }
        }
    }

    /** @param parameters those of the request, which may name exceptions */
    public SelectionReader read(Queue queue, ConsumerGroup group, BulkTask selection, Map<String, String> parameters) {
        boolean archived = causes.filter(selection.filter(), queue, group).isOfArchive();
        return new SelectionReader(
                search,
                queue,
                group,
                selection.selected(),
                passed -> tasks.read(selection, archived, passed, SelectionReader.MAX_PER_STEP),
                causes.excepted(parameters, queue, group, archived));
    }

    /** Reads the messages with the given keys, in the order of sending. */
    public SelectionReader read(Queue queue, ConsumerGroup group, List<String> keys) {
        List<MessagePosition> positions = parse(keys).stream()
                .sorted(Comparator.comparingLong(MessagePosition::sequence).thenComparingLong(MessagePosition::id))
                .toList();
        return new SelectionReader(search, queue, group, positions.size(), _ -> positions, Set.of());
    }

    static List<MessagePosition> parse(List<String> keys) {
        List<MessagePosition> positions =
                keys.stream().map(MessageKeys::parse).distinct().toList();
        if (positions.stream().map(MessagePosition::archived).distinct().count() > 1) {
            throw new InvalidRequestException("Either all of the messages must be archived, or none");
        }
        return positions;
    }
}
