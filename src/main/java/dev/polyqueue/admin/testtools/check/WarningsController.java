package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.TestAccounts;
import dev.polyqueue.admin.testtools.TestToolsPaths;
import dev.polyqueue.platform.AccountWarningLog;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Shows a test the server's warnings about its account. */
@Tag(name = "Events")
@RestController
@ConditionalOnTestTools
@RequestMapping(TestToolsPaths.BASE + "/warnings")
class WarningsController {

    private final AccountWarningLog warnings;
    private final UnmatchedMessageFinder unmatchedFinder;
    private final IdleWarningTracker idle;
    private final LateConsumerFinder lateFinder;

    WarningsController(
            AccountWarningLog warnings,
            UnmatchedMessageFinder unmatchedFinder,
            IdleWarningTracker idle,
            LateConsumerFinder lateFinder) {
        this.warnings = warnings;
        this.unmatchedFinder = unmatchedFinder;
        this.idle = idle;
        this.lateFinder = lateFinder;
    }

    /** @param warnings one line of text per warning */
    record WarningList(List<String> warnings) {}

    /**
     * Lists an account's warnings. Warnings cover what has happened since the last reset, such as a delivery that AWS
     * would reject. Each is listed once. Messages that reached no consumer group, function or subscription come first,
     * unless a check asked for that, with a count and an example for up to ten queues and topics. Next come up to ten
     * queues whose consumers outlasted the visibility timeout, and up to ten warnings about queues that a
     * test waited on to become idle, but that had no messages or had dead letters that no check looked at. Up to ten
     * other warnings follow, and a final line tells you if there are more.
     */
    @GetMapping
    WarningList listWarnings(TestAccounts accounts) {
        // Not stored, because what the test does later may change them
        Stream<String> current = Stream.of(
                        unmatchedFinder.warnings(accounts.names()),
                        lateFinder.warnings(accounts.names()),
                        idle.of(accounts.names()))
                .flatMap(List::stream)
                .map(AccountWarningLog::line);
        return new WarningList(
                Stream.concat(current, warnings.of(accounts.names()).stream()).toList());
    }
}
