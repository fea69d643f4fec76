package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.DatabaseBulkhead;
import dev.polyqueue.admin.testtools.TestAccounts;
import dev.polyqueue.admin.testtools.TestToolsPaths;
import dev.polyqueue.admin.testtools.journal.RequestView;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.platform.http.Problem;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.constraints.Min;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Shows which requests clients have made, and waits for them. */
@Tag(name = "Requests")
@RestController
@ConditionalOnTestTools
@RequestMapping(TestToolsPaths.BASE + "/requests")
class RequestsController {

    private final RequestChecker checker;
    private final ApiRegistry apis;
    private final SourceFinder finder;
    private final DatabaseBulkhead database;

    RequestsController(RequestChecker checker, ApiRegistry apis, SourceFinder finder, DatabaseBulkhead database) {
        this.checker = checker;
        this.apis = apis;
        this.finder = finder;
        this.database = database;
    }

    /**
     * The selected requests.
     *
     * @param cursor the value of {@code after} that selects only later requests and events
     */
    record Requests(List<RequestView> requests, String cursor) {}

    /**
     * Shows the requests to the queue APIs. Returns the matching requests that completed since the account's last
     * reset, including rejected ones. With {@code atLeast}, the server responds as soon as there are that many,
     * including past requests. With {@code exactly}, it then waits until the account is quiet, as in
     * {@code findEvents}, and counts again. A failed check reports which requests arrived instead.
     *
     * <p>The latest requests are kept in memory, without credentials, signatures, receipt handles or message bodies.
     * Consecutive empty receives from a queue share one entry, and checks use its {@code count}.
     *
     * @param after the cursor from an earlier response. Only later requests count, regardless of resets
     * @param atLeast the minimum number of requests; 1 if only {@code wait} is given
     * @param exactly the exact number of requests; 0 for none
     * @param wait how long to wait for the expected count, such as {@code 5s} or {@code 200ms}, up to 10 minutes
     * @param settle how long {@code exactly} waits for unfinished messages. The timer restarts whenever a message is
     *     received or finished, but extends the check by at most another {@code wait}
     * @param allowPending lets {@code exactly} pass even if messages are unfinished. A message is unfinished if it was
     *     received and not deleted, is waiting for a push or a retry, or is visible or delayed in a queue or consumer
     *     group that has been polled or has a trigger. Also lets {@code exactly=0} pass if no client in the account
     *     has polled for messages by the end of {@code wait}, as when you test a producer, or if a template's function
     *     that could cause the request has not run
     */
    @GetMapping
    @ApiResponse(
            responseCode = "200",
            description = "The selected requests",
            content = @Content(schema = @Schema(implementation = Requests.class)))
    @ApiResponse(
            responseCode = "408",
            description = "Fewer requests than expected",
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_PROBLEM_JSON_VALUE,
                            schema = @Schema(implementation = Problem.class)))
    @ApiResponse(
            responseCode = "409",
            description = "More requests than expected, messages are unfinished, or the check could never have failed",
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_PROBLEM_JSON_VALUE,
                            schema = @Schema(implementation = Problem.class)))
    Callable<Requests> findRequests(
            TestAccounts accounts,
            @Parameter(hidden = true) @RequestParam Map<String, String> parameters,
            @RequestParam(required = false) @Nullable Long after,
            @RequestParam(required = false) @Min(value = 1, message = ExpectedCount.AT_LEAST_ONE) @Nullable
                    Integer atLeast,
            @RequestParam(required = false) @Min(0) @Nullable Integer exactly,
            @RequestParam(defaultValue = "0s") String wait,
            @RequestParam(defaultValue = ExpectedCount.SETTLE) String settle,
            @RequestParam(defaultValue = "false") boolean allowPending) {
        ExpectedCount expected = ExpectedCount.of(atLeast, exactly, wait, settle, allowPending);
        return () -> {
            RequestFilter filter = database.query(expected.deadline(), () -> filter(accounts, parameters));
            var found = checker.check(accounts.names(), after, filter, expected);
            return new Requests(found.requests(), String.valueOf(found.cursor()));
        };
    }

    private RequestFilter filter(TestAccounts accounts, Map<String, String> parameters) {
        return new RequestFilter(
                parameters, ExpectedCount.PARAMETERS, apis, given -> finder.withPlainNames(accounts.names(), given));
    }
}
