package dev.polyqueue.admin.console;

import dev.polyqueue.api.ApiNames;
import dev.polyqueue.engine.bulk.BulkAction;
import dev.polyqueue.engine.bulk.BulkResult;
import dev.polyqueue.engine.bulk.BulkTask;
import dev.polyqueue.engine.bulk.BulkTaskService;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Deletes, releases and redrives selected messages, or all that match a search. */
@Tag(name = "Messages")
@RestController
@ConditionalOnConsole
@RequestMapping(QueuesController.PATH + "/{queue}")
class BulkController {

    private static final int MAX_MESSAGES = 1_000;
    private static final int MAX_PER_SECOND = 1_000_000;

    private final QueueCatalog catalog;
    private final BulkTaskService tasks;
    private final TaskSelection selection;
    private final Clocks clocks;
    private final ApiNames apis;

    BulkController(QueueCatalog catalog, BulkTaskService tasks, TaskSelection selection, Clocks clocks, ApiNames apis) {
        this.catalog = catalog;
        this.tasks = tasks;
        this.selection = selection;
        this.clocks = clocks;
        this.apis = apis;
    }

    /**
     * @param action {@code delete}, {@code release} to make hidden messages visible, or {@code redrive} to return dead
     *     letters to the queue that they came from
     * @param messages the keys of 1 to 1,000 messages
     */
    record ActionRequest(@Nullable String action, @Nullable List<String> messages) {}

    /**
     * Deletes, releases or redrives some messages. Messages that somebody has received, moved or deleted since
     * {@code listMessages} are left alone. Redriven messages return to the queue that they were dead-lettered from, as
     * new messages.
     *
     * @param group a consumer group or dead-letter group. By default, the one that every queue has
     */
    @PostMapping("/actions")
    BulkResult changeMessages(
            QueueReference reference,
            @RequestParam(required = false) @Nullable String group,
            @RequestBody ActionRequest request) {
        BulkAction action = action(request.action);
        if (request.messages == null || request.messages.isEmpty() || request.messages.size() > MAX_MESSAGES) {
            throw new InvalidRequestException("messages must contain the keys of 1 to " + MAX_MESSAGES + " messages");
        }
        List<MessagePosition> positions = request.messages.stream()
                .map(key -> MessageView.position("The key of a message", key))
                .distinct()
                .toList();
        Queue queue = catalog.findToChange(reference);
        return tasks.apply(queue, QueuesController.consumerGroup(queue, group), action, positions);
    }

    private static BulkAction action(@Nullable String name) {
        return Arrays.stream(BulkAction.values())
                .filter(action -> action.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> new InvalidRequestException("action must be delete, release or redrive, not " + name));
    }

    /**
     * @param action as in {@code changeMessages}
     * @param perSecond the maximum number of messages per second. By default, there is no limit
     * @param start whether to start when all messages are selected; by default, yes
     */
    record TaskRequest(
            @Nullable String action,
            @Nullable Integer perSecond,
            @Nullable Boolean start) {}

    /**
     * Deletes, releases or redrives all messages that match. Selects the messages, and then changes them in the
     * background. Those that somebody else receives, moves or deletes in between are left alone. Messages are selected
     * as in {@code listMessages}. {@code showTask} reports the progress, and so does {@code showQueue}.
     *
     * @param group a consumer group or dead-letter group. By default, the one that every queue has
     */
    @PostMapping("/tasks")
    @ResponseStatus(HttpStatus.CREATED)
    TaskView createTask(
            QueueReference reference,
            @Parameter(hidden = true) @RequestParam Map<String, String> parameters,
            @RequestParam(required = false) @Nullable String group,
            @RequestBody TaskRequest request) {
        BulkAction action = action(request.action);
        checkRate(request.perSecond);
        Queue queue = catalog.findToChange(reference);
        MessageFilter filter = MessageFilter.of(parameters, apis.of(queue));
        ConsumerGroup chosen = QueuesController.consumerGroup(queue, group);
        BulkTask task = tasks.create(queue, chosen, action, request.perSecond);
        selection.begin(task, queue, chosen, filter, !Boolean.FALSE.equals(request.start));
        return view(task);
    }

    /**
     * Shows the progress of a task.
     *
     * @param id the {@code id} from {@code createTask}
     */
    @GetMapping("/tasks/{task}")
    TaskView showTask(QueueReference reference, @PathVariable("task") String id) {
        return view(find(catalog.find(reference), id));
    }

    private static void checkRate(@Nullable Integer perSecond) {
        if (perSecond != null && (perSecond < 1 || perSecond > MAX_PER_SECOND)) {
            throw new InvalidRequestException("perSecond must be from 1 to " + MAX_PER_SECOND + ", not " + perSecond);
        }
    }

    /**
     * Starts a task that was created with {@code start} false.
     *
     * @param id the {@code id} from {@code createTask}
     * @param perSecond another maximum number of messages per second
     */
    @PostMapping("/tasks/{task}/start")
    TaskView startTask(
            QueueReference reference,
            @PathVariable("task") String id,
            @RequestParam(required = false) @Nullable Integer perSecond) {
        checkRate(perSecond);
        Queue queue = catalog.findToChange(reference);
        BulkTask task = find(queue, id);
        if (!tasks.start(id, perSecond)) {
            throw InvalidRequestException.conflict("The task cannot be started, because it is "
                    + task.status().name().toLowerCase(Locale.ROOT));
        }
        return view(find(queue, id));
    }

    /**
     * Stops a task. What was done remains done.
     *
     * @param id the {@code id} from {@code createTask}
     */
    @DeleteMapping("/tasks/{task}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void stopTask(QueueReference reference, @PathVariable("task") String id) {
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
