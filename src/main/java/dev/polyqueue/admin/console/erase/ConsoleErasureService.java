package dev.polyqueue.admin.console.erase;

import dev.polyqueue.admin.console.catalog.QueueApi;
import dev.polyqueue.admin.console.catalog.QueueCatalog;
import dev.polyqueue.admin.console.catalog.QueueReference;
import dev.polyqueue.admin.console.message.DeadLetterCauseFinder;
import dev.polyqueue.admin.console.message.SearchScope;
import dev.polyqueue.admin.console.message.SearchScopeResolver;
import dev.polyqueue.admin.console.preview.Preview;
import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.bulk.BulkTaskService;
import dev.polyqueue.engine.concurrent.Deadline;
import dev.polyqueue.engine.concurrent.Futures;
import dev.polyqueue.engine.erasure.Erasure;
import dev.polyqueue.engine.erasure.Erasure.Status;
import dev.polyqueue.engine.erasure.ErasureService;
import dev.polyqueue.engine.message.search.ScanAbortedException;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import dev.polyqueue.security.ConditionRedactor;
import dev.polyqueue.security.ConsoleUser;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration;
import org.springframework.stereotype.Service;

/** Previews and starts erasures, and does their work in the background. */
@Service
@ConditionalOnConsole
class ConsoleErasureService {

    private static final Logger log = LoggerFactory.getLogger(ConsoleErasureService.class);

    private static final List<String> SCOPE = List.of("queue", "api", "account", "region", "group");

    /** Each turn can hold two database connections. */
    private static final int TURNS = 2;

    private static final Duration HEARTBEAT = Duration.ofSeconds(1);

    private static final String UNFINISHED = "The erasure was interrupted, so matches may remain. ";

    private final ErasureService erasures;
    private final ErasurePlanner planner;
    private final ErasureRunner runner;
    private final BulkTaskService tasks;
    private final SearchScopeResolver scopes;
    private final QueueCatalog catalog;
    private final ConditionRedactor redactor;
    private final Executor executor;
    private final Duration maxWait;
    private final Semaphore turns = new Semaphore(TURNS, true);

    ConsoleErasureService(
            ErasureService erasures,
            ErasurePlanner planner,
            ErasureRunner runner,
            BulkTaskService tasks,
            SearchScopeResolver scopes,
            QueueCatalog catalog,
            ConditionRedactor redactor,
            DatabaseTimeouts timeouts,
            @Qualifier(TaskExecutionAutoConfiguration.APPLICATION_TASK_EXECUTOR_BEAN_NAME) Executor executor) {
        this.erasures = erasures;
        this.planner = planner;
        this.runner = runner;
        this.tasks = tasks;
        this.scopes = scopes;
        this.catalog = catalog;
        this.redactor = redactor;
        this.maxWait = timeouts.request();
        this.executor = executor;
    }

    /** @param place the parameters that say which queues are meant */
    Preview preview(Map<String, String> place, Map<String, String> filter, ConsoleUser user, String caller) {
        Map<String, String> parameters = combine(place, filter);
        SearchScope scope = resolve(parameters);
        Map<String, String> redacted = redact(parameters);
        ErasureDetails empty = new ErasureDetails(redacted, List.of(), 0, null, null);
        String id = inBackground(() -> erasures.create(user.id(), empty.json()).id(), created -> {
            try {
                ErasureJob job =
                        new ErasureJob(created, scope, redacted, user, caller, new Heartbeat(created, Status.COUNTING));
                planner.plan(job, plan -> erasures.change(created, Status.COUNTING, Status.READY, plan.json()));
            } catch (DiscardedException _) {
                log.debug("The preview of the erasure {} was discarded", created);
            } catch (RuntimeException failure) {
                Preview failed = Preview.failed(created, explain(created, failure));
                erasures.change(
                        created,
                        Status.COUNTING,
                        Status.FAILED,
                        new ErasureDetails(redacted, List.of(), 0, failed.toJson(), null).json());
            }
        });
        return counting(id);
    }

    private static Preview counting(String id) {
        return new Preview(id, "counting", "Counting…", 0, List.of(), List.of(), List.of(), List.of());
    }

    private static Map<String, String> combine(Map<String, String> place, Map<String, String> filter) {
        Map<String, String> parameters = new HashMap<>(filter);
        for (String name : SCOPE) {
            if (filter.containsKey(name)) {
                throw new InvalidRequestException(name + " does not belong in filter");
            }
            Optional.ofNullable(place.get(name)).ifPresent(value -> parameters.put(name, value));
        }
        if (parameters.toString().contains("\0")) { // PostgreSQL accepts no such text
            throw new InvalidRequestException("A filter must not contain a null character");
        }
        return parameters;
    }

    private Map<String, String> redact(Map<String, String> parameters) {
        Map<String, String> redacted = redactor.redact(parameters);
        redacted.computeIfPresent("queue", (name, _) -> parameters.get(name));
        return redacted;
    }

    private SearchScope resolve(Map<String, String> parameters) {
        String queue = parameters.get("queue");
        String api = parameters.get("api");
        QueueReference only = queue == null
                ? null
                : new QueueReference(
                        queue,
                        api == null ? null : QueueApi.valueOf(api),
                        parameters.get("account"),
                        parameters.get("region"));
        if (only != null) {
            catalog.findToChange(only);
        }
        SearchScope scope = scopes.resolve(parameters, only);
        if (!scope.hasConditionsWithValues()) {
            throw new InvalidRequestException("An erasure needs a condition, such as body.customer.id=42, and none"
                    + " of its conditions may have an empty value");
        }
        parameters.forEach(DeadLetterCauseFinder::refuseIfEmpty);
        return scope;
    }

    Preview showPreview(String id, ConsoleUser user) {
        Erasure erasure = find(id, user);
        String preview = ErasureDetails.of(erasure).preview();
        return switch (erasure.status()) {
            case COUNTING -> counting(id);
            case READY, RUNNING, COMPLETED, FAILED ->
                preview == null ? Preview.failed(id, null) : Preview.stored(id, preview);
        };
    }

    void discard(String id, ConsoleUser user) {
        erasures.find(id)
                .filter(erasure -> erasure.owner().equals(user.id()) && erasures.discard(id))
                .ifPresent(erasure -> ErasureDetails.of(erasure)
                        .tasks()
                        .forEach(task -> tasks.discard(task, ErasureJob.previewer(id))));
    }

    /** @param filter the preview's again, because its values are stored nowhere */
    ErasureView start(String id, Map<String, String> filter, ConsoleUser user, String caller) {
        Erasure erasure = find(id, user);
        ErasureDetails plan = ErasureDetails.of(erasure);
        Map<String, String> parameters = combine(plan.parameters(), filter);
        if (!redact(parameters).equals(plan.parameters())) {
            throw new InvalidRequestException("filter must be the same as in the preview");
        }
        SearchScope scope = resolve(parameters);
        ErasureJob job = new ErasureJob(id, scope, plan.parameters(), user, caller, new Heartbeat(id, Status.RUNNING));
        Supplier<String> begin = () -> {
            if (erasure.status() != Status.READY || !erasures.change(id, Status.READY, Status.RUNNING, null)) {
                throw InvalidRequestException.conflict(
                        "The erasure is still counting, has failed, or was started already");
            }
            return id;
        };
        return running(inBackground(begin, _ -> run(job, plan, parameters)));
    }

    private void run(ErasureJob job, ErasureDetails plan, Map<String, String> parameters) {
        ErasureView result;
        try {
            result = runner.run(job, plan, () -> resolve(parameters));
        } catch (RuntimeException failure) {
            result = unfinished(job.id(), explain(job.id(), failure));
        }
        Status status = result.status().equals("completed") ? Status.COMPLETED : Status.FAILED;
        erasures.change(job.id(), Status.RUNNING, status, plan.with(result).json());
    }

    private static ErasureView running(String id) {
        return new ErasureView(id, "running", "Erasing…", null, null);
    }

    private static ErasureView unfinished(String id, @Nullable String reason) {
        return new ErasureView(
                id, "failed", UNFINISHED + (reason == null ? "" : reason + ". ") + "Erase again.", null, null);
    }

    ErasureView show(String id, ConsoleUser user) {
        Erasure erasure = find(id, user);
        return switch (erasure.status()) {
            case COUNTING, READY -> throw InvalidRequestException.conflict("The erasure has not been started");
            case RUNNING -> running(id);
            case COMPLETED, FAILED ->
                Objects.requireNonNullElseGet(ErasureDetails.of(erasure).result(), () -> unfinished(id, null));
        };
    }

    private Erasure find(String id, ConsoleUser user) {
        return erasures.find(id)
                .filter(erasure -> erasure.owner().equals(user.id()))
                .orElseThrow(() -> InvalidRequestException.notFound("You have no such erasure. It may have expired"));
    }

    /** Returns the reason for the user; null if another attempt may simply succeed. */
    private static @Nullable String explain(String id, RuntimeException failure) {
        if (failure instanceof ScanAbortedException || failure instanceof InvalidRequestException) {
            log.warn("The erasure {} has failed: {}", id, failure.getMessage());
            return failure.getMessage();
        }
        log.warn("The erasure {} has failed", id, failure);
        return null;
    }

    /**
     * @param begin returns the erasure's ID. It runs only once there is a turn for the work
     * @throws OverloadedException if too many other erasures are at work
     */
    private String inBackground(Supplier<String> begin, Consumer<String> work) {
        try {
            if (!turns.tryAcquire(maxWait.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new OverloadedException();
            }
        } catch (InterruptedException _) {
            throw Futures.stopping();
        }
        try {
            String id = begin.get();
            executor.execute(() -> {
                try {
                    work.accept(id);
                } finally {
                    turns.release();
                }
            });
            return id;
        } catch (RuntimeException failure) {
            turns.release();
            throw failure;
        }
    }

    private static final class DiscardedException extends RuntimeException {}

    /** Tells other servers that the work goes on. */
    private final class Heartbeat implements Runnable {

        private final String id;
        private final Status status;
        private Deadline due = Deadline.after(HEARTBEAT);

        Heartbeat(String id, Status status) {
            this.id = id;
            this.status = status;
        }

        @Override
        public void run() {
            if (due.hasPassed()) {
                due = Deadline.after(HEARTBEAT);
                if (!erasures.change(id, status, status, null)) {
                    throw new DiscardedException();
                }
            }
        }
    }
}
