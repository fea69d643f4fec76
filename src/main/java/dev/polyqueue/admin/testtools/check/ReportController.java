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

/** Reports on an account, to help diagnose a test that failed outside a check. */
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

    /** @param message human-readable text of several lines */
    record AccountReport(String message) {}

    /**
     * Reports what has happened in an account. The text lists the latest events and requests since the last reset and
     * the remaining messages, and links to the console.
     */
    @GetMapping
    CompletableFuture<AccountReport> getReport(TestAccounts accounts, HttpServletRequest request) {
        String server = Reports.serverUrl(request);
        return CompletableFuture.supplyAsync(() -> new AccountReport(reports.of(accounts.names(), server)), executor);
    }
}
