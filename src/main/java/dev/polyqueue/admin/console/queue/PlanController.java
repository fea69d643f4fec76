package dev.polyqueue.admin.console.queue;

import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.platform.dispatch.ReadsManyResources;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import dev.polyqueue.provisioning.FilePlanner;
import dev.polyqueue.provisioning.Plan;
import dev.polyqueue.provisioning.Upload;
import dev.polyqueue.security.AuditLog;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Plans and applies queue files, for the commands {@code plan} and {@code apply}. */
@Tag(name = "Queues")
@RestController
@ConditionalOnConsole
class PlanController {

    /** They take turns, and each holds a thread and its parsed files while it waits. */
    private static final int MAX_APPLYING = 8;

    private final FilePlanner planner;
    private final AuditLog audit;
    private final Semaphore applying = new Semaphore(MAX_APPLYING);

    PlanController(FilePlanner planner, AuditLog audit) {
        this.planner = planner;
        this.audit = audit;
    }

    /**
     * @param files up to 100 queue files and templates. For a {@code cdk.out} directory, send its {@code manifest.json}
     *     and its stacks' templates
     * @param parameters values for the templates' parameters and imports. The server's own are not used
     */
    record QueueFileSet(
            @NotEmpty @Size(max = 100, message = "must not have more than {max} items")
            List<@NotNull @Valid SentFile> files,

            @Nullable Map<String, @NotNull String> parameters) {

        Upload upload() {
            if (files.stream().map(SentFile::path).distinct().count() < files.size()) {
                throw new InvalidRequestException("Different files must have different paths");
            }
            return new Upload(
                    files.stream()
                            .map(file -> new Upload.File(file.path(), file.text()))
                            .toList(),
                    Objects.requireNonNullElse(parameters, Map.of()));
        }

        Map<String, String> names() {
            Map<String, String> names = new HashMap<>();
            files.forEach(file -> Optional.ofNullable(file.name()).ifPresent(name -> names.put(file.path(), name)));
            return names;
        }
    }

    /**
     * A queue file, a template, or the CDK's manifest.
     *
     * @param path the file's path on the client, with forward slashes. The server never opens it
     * @param name names a file that cannot say {@code name} itself
     */
    record SentFile(
            @NotNull @Pattern(regexp = "[^\\x00-\\x1f]{1,1000}", message = "must be 1 to 1000 printable characters")
            String path,

            @Nullable String name,
            @NotNull String text) {}

    /**
     * Tells what applying queue files would do. It changes nothing, so a viewer can ask, even if the console is
     * read-only. Mistakes in the files are part of the plan.
     */
    @PostMapping("/_polyqueue/queue-file/plan")
    @ReadsManyResources
    Callable<Plan> planQueueFiles(@RequestBody @Valid QueueFileSet body) {
        return () -> planner.plan(body.upload(), body.names());
    }

    /**
     * Applies queue files, and returns what was done once all servers obey. It changes nothing if anything is
     * impossible, or if the plan is no longer the given one. It never deletes a queue or topic, and can be repeated.
     *
     * @param plan the ID of the plan to apply
     */
    @PostMapping("/_polyqueue/queue-file/apply")
    Plan applyQueueFiles(@RequestBody @Valid QueueFileSet body, @RequestParam String plan, HttpServletRequest request) {
        // On the request's thread, because it can outlast the timeout of an asynchronous request
        if (!applying.tryAcquire()) {
            throw new OverloadedException();
        }
        try {
            return planner.apply(body.upload(), body.names(), plan, step -> {
                if (step.changesServer()) {
                    audit.applied(request, step);
                }
            });
        } finally {
            applying.release();
        }
    }
}
