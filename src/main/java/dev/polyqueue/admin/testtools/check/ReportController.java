package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.TestAccounts;
import dev.polyqueue.admin.testtools.TestToolsPaths;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Helps to understand a test that has failed for another reason than a check. */
@Tag(name = "Events")
@RestController
@ConditionalOnTestTools
@RequestMapping(TestToolsPaths.BASE + "/report")
class ReportController {

    private final Reports reports;
    private final Executor executor;

    ReportController(Reports reports, Executor testToolsExecutor) {
        this.reports = reports;
        this.executor = testToolsExecutor;
    }

    /** @param message several lines for people */
    record AccountReport(String message) {}

    /**
     * Tells what has happened in an account. The text has the latest events and requests since the last reset, the
     * messages that are left, and a link to the console.
     */
    @GetMapping
    CompletableFuture<AccountReport> getReport(TestAccounts accounts, HttpServletRequest request) {
        String server = Reports.serverUrl(request);
        return CompletableFuture.supplyAsync(() -> new AccountReport(reports.of(accounts.names(), server)), executor);
    }
}
