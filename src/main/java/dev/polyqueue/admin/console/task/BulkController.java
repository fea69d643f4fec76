package dev.polyqueue.admin.console.task;

import dev.polyqueue.admin.console.catalog.QueueReference;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import dev.polyqueue.security.AuditLog;
import dev.polyqueue.security.ConsoleUser;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import java.util.Map;
import org.hibernate.validator.constraints.Range;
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

/** Deletes, releases, redrives and replays selected messages, or all that match a search. */
@Tag(name = "Messages")
@RestController
@ConditionalOnConsole
@RequestMapping(QueueReference.PATH)
class BulkController {

    private final ConsoleTaskService tasks;

    BulkController(ConsoleTaskService tasks) {
        this.tasks = tasks;
    }

    /**
     * Deletes, releases, redrives or replays the selected messages. Messages that were received, moved or deleted since
     * {@code listMessages} are skipped. A visibility change is no receive. Redriven messages return to the queue that
     * they were dead-lettered from, as new messages. In a FIFO queue, a message in flight is released with all others
     * of its message group, or not at all.
     *
     * @param group a consumer group or dead-letter group. By default, the primary consumer group
     */
    @PostMapping("/actions")
    BulkResultView changeMessages(
            QueueReference reference,
            @RequestParam(required = false) @Nullable String group,
            @RequestBody @Valid ActionRequest request,
            HttpServletRequest http) {
        AuditLog.note(http, "selected", request.messages().size());
        BulkResultView result = tasks.apply(reference, group, request);
        AuditLog.note(http, "count", result.done());
        return result;
    }

    /**
     * Deletes, releases, redrives or replays all matching messages. Selects those that match now, like
     * {@code listMessages}, and then changes them in the background. Messages that are received, moved or deleted in
     * between are skipped. So are messages in flight, unless you release them or delete them with
     * {@code state=inFlight}. They count as
     * {@code changed} before the task starts. Both {@code showTask} and {@code showQueue} report the progress.
     *
     * <p>A replay sends archived messages to their own consumer group again, as new messages, in the order in which
     * they were first sent. A message and its archived replays count as one, and are excepted and deleted together.
     * Both actions skip it while a replay of it is in the queue or its dead letters. A replay also skips it while a
     * later one waits in its FIFO group. If it or its latest replay was removed in the console, it needs
     * {@code outcome=removed}.
     *
     * @param selection the {@code id} from {@code createSelection}, in place of filters
     * @param group a consumer group or dead-letter group. By default, the primary consumer group
     */
    @PostMapping("/tasks")
    @ResponseStatus(HttpStatus.CREATED)
    TaskView createTask(
            QueueReference reference,
            @Parameter(hidden = true) @RequestParam Map<String, String> parameters,
            @RequestParam(required = false) @Nullable String group,
            @RequestParam(required = false) @Nullable String selection,
            @RequestBody @Valid TaskRequest request,
            HttpServletRequest http) {
        return tasks.create(
                reference, parameters, group, selection, request, ConsoleUser.of(http), AuditLog.caller(http));
    }

    /**
     * Shows a task's progress.
     *
     * @param id the {@code id} from {@code createTask}
     */
    @GetMapping("/tasks/{task}")
    TaskView showTask(QueueReference reference, @PathVariable("task") String id) {
        return tasks.show(reference, id);
    }

    /**
     * Starts a preview, or a task that was created with {@code start} set to false. Also continues a stopped replay,
     * without repeating what it has sent.
     *
     * @param id the {@code id} from {@code previewTask} or {@code createTask}
     * @param perSecond a new maximum number of messages per second
     */
    @PostMapping("/tasks/{task}/start")
    TaskView startTask(
            QueueReference reference,
            @PathVariable("task") String id,
            @RequestParam(required = false) @Range(min = 1, max = TaskRequest.MAX_PER_SECOND) @Nullable
                    Integer perSecond,
            HttpServletRequest http) {
        return tasks.start(reference, id, perSecond, ConsoleUser.of(http));
    }

    /**
     * Stops a task. Changes that the task has already made are not undone.
     *
     * @param id the {@code id} from {@code createTask}
     */
    @DeleteMapping("/tasks/{task}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void stopTask(QueueReference reference, @PathVariable("task") String id) {
        tasks.stop(reference, id);
    }
}
