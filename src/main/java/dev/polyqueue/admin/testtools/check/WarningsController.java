package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.TestAccounts;
import dev.polyqueue.admin.testtools.TestToolsPaths;
import dev.polyqueue.platform.AccountWarnings;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.util.List;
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
     * AWS would refuse, or a message that no consumer group or subscription got. Each is listed once. After ten, a last line says that there are more.
     */
    @GetMapping
    WarningList listWarnings(TestAccounts accounts) {
        unmatched
                .examples(accounts.names())
                .forEach(event -> warnings.add(event.source().account(), texts.unmatched(event)));
        return new WarningList(warnings.of(accounts.names()));
    }
}
