package dev.polyqueue.admin.testtools.check;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.DatabaseBulkhead;
import dev.polyqueue.admin.testtools.TestAccounts;
import dev.polyqueue.admin.testtools.TestToolsPaths;
import dev.polyqueue.admin.testtools.check.FunctionFinder.FunctionEnvironment;
import dev.polyqueue.admin.testtools.trigger.AttachedTriggerRegistry;
import dev.polyqueue.admin.testtools.trigger.TriggerRequest;
import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.lambda.FunctionArn;
import dev.polyqueue.engine.function.FunctionKey;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.platform.http.ApiRequest;
import dev.polyqueue.platform.http.Problem;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Attaches the handlers of tests to queues. */
@Tag(name = "Triggers")
@RestController
@ConditionalOnTestTools
@RequestMapping(TestToolsPaths.BASE)
class TriggersController {

    private final FunctionFinder functions;
    private final SourceFinder sources;
    private final AttachedTriggerRegistry triggers;
    private final AwsSettings aws;
    private final DatabaseBulkhead database;

    TriggersController(
            FunctionFinder functions,
            SourceFinder sources,
            AttachedTriggerRegistry triggers,
            AwsSettings aws,
            DatabaseBulkhead database) {
        this.functions = functions;
        this.sources = sources;
        this.triggers = triggers;
        this.aws = aws;
        this.database = database;
    }

    /**
     * @param id for a queue, the UUID of the event source mapping
     * @param functionName for a queue, a name that the server generated
     * @param timeoutSeconds only for a template's function: its {@code Timeout}, which never cuts off the handler
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record AttachedTrigger(
            UUID id,
            String functionName,
            String functionArn,
            @Nullable Integer timeoutSeconds) {

        static AttachedTrigger of(UUID id, FunctionKey function, @Nullable Integer timeoutSeconds) {
            return new AttachedTrigger(
                    id, function.name(), FunctionArn.of(function).toString(), timeoutSeconds);
        }
    }

    /**
     * Attaches a handler to an SQS queue as a trigger. The server polls the queue as Lambda does, and posts each event
     * to the endpoint as a Lambda Invoke request. It first sends a dry run: an empty object with the header
     * {@code X-Amz-Invocation-Type: DryRun}, which the endpoint must answer with 204. The trigger lasts until you
     * remove it or reset the account. It is also removed if a queue's event cannot reach the endpoint and another dry
     * run fails 3 seconds later.
     *
     * @param name the queue, specified as in {@code findEvents}. Or a function's logical ID or name: the handler then
     *     runs in its place, with the triggers and subscriptions that its template or queue file declares. A name that
     *     a template's function shares with its queue means the function
     * @param region the queue's region, if more than one queue has that name
     */
    @PostMapping("/queues/{queue}/triggers")
    @ResponseStatus(HttpStatus.CREATED)
    @ApiResponse(
            responseCode = "201",
            description = "The trigger is attached",
            content = @Content(schema = @Schema(implementation = AttachedTrigger.class)))
    @ApiResponse(
            responseCode = "409",
            description = "There is no such queue, or the endpoint did not answer the dry run with 204",
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_PROBLEM_JSON_VALUE,
                            schema = @Schema(implementation = Problem.class)))
    Callable<AttachedTrigger> attachTrigger(
            TestAccounts accounts,
            @PathVariable("queue") String name,
            @RequestParam(required = false) @Nullable String region,
            @RequestBody @Valid TriggerRequest request) {
        return () -> {
            FunctionKey function = database.call(() -> functions.findDeclared(accounts.names(), name, region));
            if (function != null) {
                LogicalIds ids = database.call(() -> sources.logicalIds(accounts.names()));
                return AttachedTrigger.of(triggers.attach(function, request), function, ids.timeoutOf(function.name()));
            }
            QueueKey queue = database.call(() -> sources.requireSqsQueue(accounts.names(), name, region));
            var mapping = triggers.attach(queue, request);
            return AttachedTrigger.of(mapping.id(), mapping.function(), null);
        };
    }

    /**
     * Returns the environment variables of a template's function. References are resolved for the account, and queue
     * URLs point to this server.
     *
     * @param name the function's logical ID or name
     */
    @GetMapping("/functions/{function}/environment")
    @ApiResponse(
            responseCode = "200",
            description = "The function's environment",
            content = @Content(schema = @Schema(implementation = FunctionEnvironment.class)))
    @ApiResponse(
            responseCode = "409",
            description = "No template has such a function",
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_PROBLEM_JSON_VALUE,
                            schema = @Schema(implementation = Problem.class)))
    Callable<FunctionEnvironment> getFunctionEnvironment(
            TestAccounts accounts, @PathVariable("function") String name, HttpServletRequest request) {
        String server = aws.urlOf(Objects.requireNonNull(ApiRequest.find(request)));
        return () ->
                functions.environment(database.call(() -> functions.requireInTemplate(accounts.names(), name)), server);
    }

    /**
     * Removes a trigger, if it still exists. The handler receives no more events, and messages that were waiting for
     * an invocation become visible again. The request does not wait for running invocations, but their results still
     * apply.
     *
     * @param id the ID that was returned when you attached the trigger
     */
    @DeleteMapping("/triggers/{id}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Callable<Void> removeTrigger(TestAccounts accounts, @PathVariable String id) {
        return () -> {
            triggers.detach(id);
            return null;
        };
    }
}
