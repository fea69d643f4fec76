package dev.polyqueue.admin.testtools.check;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.Durations;
import dev.polyqueue.admin.testtools.TestAccounts;
import dev.polyqueue.admin.testtools.TestToolsPaths;
import dev.polyqueue.admin.testtools.fault.Fault;
import dev.polyqueue.admin.testtools.fault.FaultRegistry;
import dev.polyqueue.admin.testtools.fault.FaultRequest;
import dev.polyqueue.admin.testtools.history.History;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.platform.http.Problem;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Min;
import java.time.Duration;
import java.util.List;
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

/** Adds, awaits, lists and removes faults. */
@Tag(name = "Faults")
@RestController
@ConditionalOnTestTools
@RequestMapping(TestToolsPaths.BASE + "/faults")
class FaultsController {

    private final FaultRegistry faults;
    private final ApiRegistry apis;
    private final History history;
    private final FaultChecker checker;
    private final SourceFinder finder;
    private final DeadLetterVerifier deadLetters;

    FaultsController(
            FaultRegistry faults,
            ApiRegistry apis,
            History history,
            FaultChecker checker,
            SourceFinder finder,
            DeadLetterVerifier deadLetters) {
        this.deadLetters = deadLetters;
        this.finder = finder;
        this.checker = checker;
        this.history = history;
        this.faults = faults;
        this.apis = apis;
    }

    /**
     * A fault and its hit counts.
     *
     * @param remaining how many more requests it will hit; absent for a fault with a probability
     * @param hits how many requests it has hit
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record FaultView(
            String id,
            @JsonUnwrapped FaultRequest fault,
            @Nullable Integer remaining,
            int hits) {

        static FaultView of(Fault fault) {
            return new FaultView(fault.id(), fault.request(), fault.remaining(), fault.hits());
        }
    }

    record FaultList(List<FaultView> faults) {}

    /**
     * Injects a fault. The fault applies to the account's next requests, in every API that has the given action and
     * error. If more than one fault matches a request, the oldest one applies. A fault for receives also hits long
     * polls that are already waiting.
     *
     * <p>Specify exactly one of {@code error}, {@code drop}, {@code duplicate} and {@code reorder}, with an optional
     * {@code delay}, or only a {@code delay}.
     */
    @PostMapping
    @ResponseStatus(HttpStatus.CREATED)
    FaultView addFault(TestAccounts accounts, @RequestBody @Valid FaultRequest request) {
        SourceFilter target = finder.withPlainNames(accounts.names(), FaultChecker.target(request));
        Fault fault = request.withTarget(target.queue(), target.consumerGroup(), target.topic())
                .toFault(accounts.names(), apis, history.lastNumber());
        FaultReach.check(fault, accounts.names(), finder.named(accounts.names(), target), apis);
        faults.add(fault);
        return FaultView.of(fault);
    }

    /** Lists the faults and how many requests they have hit. */
    @GetMapping
    FaultList listFaults(TestAccounts accounts) {
        return new FaultList(
                faults.active(accounts.names()).stream().map(FaultView::of).toList());
    }

    /**
     * Shows a fault, or waits for it to hit a request. With {@code hits} or {@code wait}, the server responds as soon
     * as the fault has hit that many requests, including past ones, and those requests have completed. A failed check
     * reports which requests arrived instead.
     *
     * @param id the ID from {@code addFault}
     * @param hits how many requests you expect the fault to hit; 1 if only {@code wait} is given
     * @param wait how long to wait, such as {@code 5s} or {@code 200ms}, up to 10 minutes
     */
    @GetMapping("/{id}")
    @ApiResponse(
            responseCode = "200",
            description = "The fault",
            content = @Content(schema = @Schema(implementation = FaultView.class)))
    @ApiResponse(
            responseCode = "404",
            description = "There is no such fault",
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_PROBLEM_JSON_VALUE,
                            schema = @Schema(implementation = Problem.class)))
    @ApiResponse(
            responseCode = "408",
            description = "Fewer hits than expected",
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_PROBLEM_JSON_VALUE,
                            schema = @Schema(implementation = Problem.class)))
    Callable<FaultView> getFault(
            TestAccounts accounts,
            @PathVariable("id") String id,
            @RequestParam(required = false)
                    @Min(value = 1, message = "must be at least 1, or the check cannot fail")
                    @Nullable
                    Integer hits,
            @RequestParam(defaultValue = "0s") String wait) {
        Duration maxWait = Durations.wait(wait);
        int expected = hits != null ? hits : maxWait.isZero() ? 0 : 1;
        return () -> FaultView.of(checker.awaitHits(accounts.names(), id, expected, maxWait));
    }

    /**
     * Checks that every fault has hit a request. Fails if a fault with {@code times} has not hit any request since the
     * last reset, even if the fault has expired, because the test then never exercised that failure. Removed faults do
     * not count. Before failing, the check waits until the account is quiet, as {@code findEvents} does with
     * {@code exactly}.
     *
     * <p>Also fails if a consumer has tried to delete a message that {@code advanceUntilDeadLettered} returned, unless
     * a request to {@code findEvents} has asked for that {@code lateDelete} event. Call this at the end of each test.
     */
    @PostMapping("/verify")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    @ApiResponse(responseCode = "204", description = "Every fault has hit a request", content = @Content)
    @ApiResponse(
            responseCode = "409",
            description = "A fault has not hit any request, or a consumer accepted a dead letter too late",
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_PROBLEM_JSON_VALUE,
                            schema = @Schema(implementation = Problem.class)))
    Callable<Void> verifyFaults(TestAccounts accounts) {
        return () -> {
            checker.verify(accounts.names());
            deadLetters.verify(accounts.names());
            return null;
        };
    }

    /** Removes all faults. */
    @DeleteMapping
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void removeFaults(TestAccounts accounts) {
        faults.reset(accounts.names());
    }

    /**
     * Removes a fault.
     *
     * @param id the ID from {@code addFault}
     */
    @DeleteMapping("/{id}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void removeFault(TestAccounts accounts, @PathVariable("id") String id) {
        faults.remove(fault -> fault.id().equals(id) && fault.isOf(accounts.names()));
    }
}
