package dev.polyqueue.admin.console.pause;

import dev.polyqueue.admin.console.catalog.PauseView;
import dev.polyqueue.admin.console.catalog.QueueReference;
import dev.polyqueue.admin.console.pause.ConsolePauseService.Outcome;
import dev.polyqueue.admin.console.preview.Preview;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import dev.polyqueue.security.AuditLog;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Pauses and resumes queues and consumer groups. */
@Tag(name = "Queues")
@RestController
@ConditionalOnConsole
@RequestMapping(QueueReference.PATH)
class PauseController {

    private final ConsolePauseService pauses;

    PauseController(ConsolePauseService pauses) {
        this.pauses = pauses;
    }

    /** @param pauses all pauses of the queue and its groups that are in force now */
    record PauseList(List<PauseView> pauses) {}

    /**
     * Describes what {@code pauseQueue} would do with the same request, including which messages would expire.
     *
     * @param group a consumer group or dead-letter group. By default, all consumer groups
     * @param request how long the pause lasts. By default, until it is resumed
     */
    @PostMapping("/previews/pause")
    Callable<Preview> previewPause(
            QueueReference reference,
            @RequestParam(required = false) @Nullable String group,
            @RequestBody(required = false) @Nullable PauseRequest request) {
        return () -> pauses.preview(reference, group, Objects.requireNonNullElse(request, PauseRequest.UNTIL_RESUMED));
    }

    /**
     * Pauses a queue or one of its groups, on all servers. Receives find nothing, long polls wait, and triggers stop.
     * Sends succeed, messages in flight can be settled, and messages still expire. A new pause replaces the previous
     * one, so you can repeat the request.
     *
     * @param group a consumer group or dead-letter group. By default, all present and future consumer groups, but not
     *     their dead letters
     * @param request how long the pause lasts. By default, until it is resumed
     */
    @PutMapping("/pause")
    PauseList pauseQueue(
            QueueReference reference,
            @RequestParam(required = false) @Nullable String group,
            @RequestBody(required = false) @Nullable PauseRequest request,
            HttpServletRequest http) {
        Outcome outcome =
                pauses.pause(reference, group, Objects.requireNonNullElse(request, PauseRequest.UNTIL_RESUMED));
        AuditLog.note(
                http,
                "until",
                outcome.pause().isTimed() ? Instant.ofEpochMilli(outcome.pause().until()) : "resumed");
        return respond(outcome, http);
    }

    /**
     * Ends the pause of a queue or one of its groups. Succeeds if there is none. Resuming a queue leaves the groups
     * that were paused separately.
     *
     * @param group a consumer group or dead-letter group. By default, the queue
     */
    @DeleteMapping("/pause")
    PauseList resumeQueue(
            QueueReference reference, @RequestParam(required = false) @Nullable String group, HttpServletRequest http) {
        return respond(pauses.resume(reference, group), http);
    }

    private static PauseList respond(Outcome outcome, HttpServletRequest http) {
        AuditLog.note(http, "count", Objects.requireNonNullElse(outcome.messages(), "unknown"));
        return new PauseList(outcome.inForce());
    }
}
