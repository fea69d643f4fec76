package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.TestAccounts;
import dev.polyqueue.admin.testtools.TestToolsPaths;
import dev.polyqueue.platform.AccountWarnings;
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

    private final AccountWarnings warnings;
    private final UnmatchedMessages unmatched;
    private final MessageTexts texts;

    WarningsController(AccountWarnings warnings, UnmatchedMessages unmatched, MessageTexts texts) {
        this.warnings = warnings;
        this.unmatched = unmatched;
        this.texts = texts;
    }

    /** @param warnings one line of text for each */
    record WarningList(List<String> warnings) {}

    /**
     * Lists the warnings about an account. They concern what has happened since the last reset, such as a delivery that
     * AWS would refuse. Each is listed once. Messages that no consumer group or subscription got come first, with one
     * example for each of up to ten queues and topics. After ten other warnings, a last line says that there are more.
     */
    @GetMapping
    WarningList listWarnings(TestAccounts accounts) {
        // Not stored, because a later message may become its queue's example
        Stream<String> lost = unmatched.examples(accounts.names()).stream()
                .map(texts::unmatched)
                .map(AccountWarnings::line);
        return new WarningList(
                Stream.concat(lost, warnings.of(accounts.names()).stream()).toList());
    }
}
