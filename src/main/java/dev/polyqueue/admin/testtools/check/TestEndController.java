package dev.polyqueue.admin.testtools.check;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.Durations;
import dev.polyqueue.admin.testtools.TestAccounts;
import dev.polyqueue.admin.testtools.TestToolsPaths;
import dev.polyqueue.admin.testtools.account.AccountLifecycle;
import dev.polyqueue.admin.testtools.account.TeardownRegistry;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Takes a test from the end of its body to a clean account. */
@Tag(name = "Accounts")
@RestController
@ConditionalOnTestTools
@RequestMapping(TestToolsPaths.BASE)
class TestEndController {

    private final TeardownRegistry teardowns;
    private final AccountLifecycle lifecycle;
    private final FaultChecker faults;
    private final DeadLetterVerifier deadLetters;
    private final WarningsController warnings;
    private final ReportGenerator reportGenerator;

    TestEndController(
            TeardownRegistry teardowns,
            AccountLifecycle lifecycle,
            FaultChecker faults,
            DeadLetterVerifier deadLetters,
            WarningsController warnings,
            ReportGenerator reportGenerator) {
        this.teardowns = teardowns;
        this.lifecycle = lifecycle;
        this.faults = faults;
        this.deadLetters = deadLetters;
        this.warnings = warnings;
        this.reportGenerator = reportGenerator;
    }

    /**
     * @param failure why the test must fail, as {@code verifyFaults} would explain it; absent if it need not
     * @param warnings as from {@code listWarnings}
     * @param inFlight as from {@code resetAccount}; 0 if the account was deleted
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record TestResult(@Nullable String failure, List<String> warnings, long inFlight) {}

    /**
     * Lets consumers stop promptly. Call this before you stop a consumer. The account's waiting long polls on this
     * server return empty after 100 ms. A later one returns empty once no message has been on its way to it for 200 ms,
     * or for 5 seconds if its queue was not long-polled during the test. These polls are not listed among the
     * requests, and triggers are not affected.
     *
     * <p>The teardown lasts until you finish the test, reset or delete the account, or call {@code endTeardown}, but at
     * most five minutes.
     */
    @PostMapping("/teardown")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void beginTeardown(TestAccounts accounts) {
        teardowns.begin(accounts.names());
    }

    /** Lets long polls wait in full again. Use this to end a teardown without resetting the account. */
    @DeleteMapping("/teardown")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void endTeardown(TestAccounts accounts) {
        teardowns.end(accounts.names());
    }

    /**
     * Finishes a test with one request. Does the work of {@code verifyFaults}, {@code listWarnings}, and then
     * {@code resetAccount} or {@code deleteAccount}. A failed verification is part of the result, and the account is
     * cleaned up anyway.
     *
     * @param verify false if the test has already failed
     * @param delete whether to delete the account instead of resetting it
     * @param wait how long a reset waits for in-flight messages, such as {@code 5s} or {@code 200ms}
     */
    @PostMapping("/finish")
    Callable<TestResult> finishTest(
            TestAccounts accounts,
            @RequestParam(defaultValue = "true") boolean verify,
            @RequestParam(defaultValue = "false") boolean delete,
            @RequestParam(defaultValue = "3s") String wait,
            HttpServletRequest request) {
        Duration maxWait = Durations.wait(wait);
        String server = ReportGenerator.serverUrl(request);
        return () -> {
            String failure;
            List<String> warned;
            long inFlight;
            try {
                failure = verify ? findFailure(accounts, server) : null;
                warned = warnings.listWarnings(accounts).warnings();
            } finally {
                inFlight = cleanUp(accounts, delete, maxWait);
            }
            return new TestResult(failure, warned, inFlight);
        };
    }

    private @Nullable String findFailure(TestAccounts accounts, String server) {
        try {
            faults.verify(accounts.names());
            deadLetters.verify(accounts.names());
            return null;
        } catch (CheckFailedException failed) {
            return reportGenerator.complete(String.valueOf(failed.getMessage()), failed.accounts(), server);
        }
    }

    private long cleanUp(TestAccounts accounts, boolean delete, Duration wait) {
        if (delete) {
            lifecycle.delete(accounts);
            return 0;
        }
        return lifecycle.reset(accounts.names(), wait);
    }
}
