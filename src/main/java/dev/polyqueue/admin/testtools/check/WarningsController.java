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

    WarningsController(AccountWarnings warnings) {
        this.warnings = warnings;
    }

    /** @param warnings one line of text for each, oldest first */
    record WarningList(List<String> warnings) {}

    /**
     * Lists the warnings about an account. They concern what has happened since the last reset, such as a delivery that
     * AWS would refuse. Each is listed once. After ten, a last line says that there are more.
     */
    @GetMapping
    WarningList listWarnings(TestAccounts accounts) {
        return new WarningList(warnings.of(accounts.names()));
    }
}
