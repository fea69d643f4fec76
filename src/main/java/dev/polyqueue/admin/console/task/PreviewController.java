package dev.polyqueue.admin.console.task;

import dev.polyqueue.admin.console.catalog.QueueReference;
import dev.polyqueue.admin.console.preview.Preview;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import dev.polyqueue.security.AuditLog;
import dev.polyqueue.security.ConsoleUser;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import java.util.concurrent.Callable;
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

/** Describes what a bulk action will do. */
@Tag(name = "Messages")
@RestController
@ConditionalOnConsole
@RequestMapping(QueueReference.PATH + "/previews")
class PreviewController {

    private final ConsoleTaskService tasks;

    PreviewController(ConsoleTaskService tasks) {
        this.tasks = tasks;
    }

    /**
     * Describes what {@code changeMessages} would do with the same request. Like every preview, it changes nothing, so
     * viewers may use it.
     *
     * @param group a consumer group or dead-letter group. By default, the primary consumer group
     */
    @PostMapping("/actions")
    Callable<Preview> previewAction(
            QueueReference reference,
            @RequestParam(required = false) @Nullable String group,
            @RequestBody @Valid ActionRequest request) {
        return () -> tasks.preview(reference, group, request);
    }

    /**
     * Describes an action on all matching messages. Repeat {@code showPreview} while its status is {@code counting}.
     * Then pass its {@code id} to {@code startTask} or {@code discardPreview}. Until it is started, it is no part of
     * the queue's tasks. It lasts a day, and each queue keeps each user's newest 20.
     *
     * @param group a consumer group or dead-letter group. By default, the primary consumer group
     */
    @PostMapping("/tasks")
    @ResponseStatus(HttpStatus.CREATED)
    Preview previewTask(
            QueueReference reference,
            @RequestParam(required = false) @Nullable String group,
            @RequestBody @Valid PreviewRequest request,
            HttpServletRequest http) {
        return tasks.createPreview(reference, group, request, ConsoleUser.of(http), AuditLog.caller(http));
    }

    /**
     * Shows one of your previews.
     *
     * @param id the {@code id} from {@code previewTask}
     */
    @GetMapping("/tasks/{task}")
    Preview showPreview(QueueReference reference, @PathVariable("task") String id, HttpServletRequest http) {
        return tasks.showPreview(reference, id, ConsoleUser.of(http));
    }

    /**
     * Deletes one of your previews, unless it was started. Succeeds if there is none.
     *
     * @param id the {@code id} from {@code previewTask}
     */
    @DeleteMapping("/tasks/{task}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void discardPreview(QueueReference reference, @PathVariable("task") String id, HttpServletRequest http) {
        tasks.discardPreview(reference, id, ConsoleUser.of(http));
    }
}
