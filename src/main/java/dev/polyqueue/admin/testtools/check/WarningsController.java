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
    private final MessageDescriber describer;

    WarningsController(
            AccountWarningLog warnings,
            UnmatchedMessageFinder unmatchedFinder,
            IdleWarningTracker idle,
            MessageDescriber describer) {
        this.warnings = warnings;
        this.unmatchedFinder = unmatchedFinder;
        this.idle = idle;
        this.describer = describer;
    }

    /** @param warnings one line of text for each */
    record WarningList(List<String> warnings) {}

    /**
     * Lists the warnings about an account. They concern what has happened since the last reset, such as a delivery that
     * AWS would refuse. Each is listed once. Messages that no consumer group, function or subscription got come first,
     * with one example for each of up to ten queues and topics. Then come up to ten about queues that were awaited as
     * idle, but had no messages, or dead letters that no check has looked at. After ten other warnings, a last line says
     * that there are more.
     */
    @GetMapping
    WarningList listWarnings(TestAccounts accounts) {
        // Not stored, because what the test does later may change them
        Stream<String> current = Stream.concat(
                        unmatchedFinder.examples(accounts.names()).stream().map(describer::unmatched),
                        idle.of(accounts.names()).stream())
                .map(AccountWarningLog::line);
        return new WarningList(
                Stream.concat(current, warnings.of(accounts.names()).stream()).toList());
    }
}
