package dev.polyqueue.admin.console.diagram;

import dev.polyqueue.platform.dispatch.ReadsManyResources;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Shows how topics, queues, consumer groups, dead-letter queues and functions are connected. */
@Tag(name = "Queues")
@RestController
@ConditionalOnConsole
class DiagramController {

    private final DiagramService diagrams;

    DiagramController(DiagramService diagrams) {
        this.diagrams = diagrams;
    }

    /**
     * Shows how topics, queues, consumer groups, dead-letter queues and functions are connected, with their counts. The
     * diagram has at most 100 nodes. If there are more, connected nodes come first, and among them the queues in the
     * worst state.
     *
     * @param search text to find in a name (case-insensitive). Selects the matching nodes and everything connected to
     *     them
     * @param account an account, or {@code default} for the default accounts. Default: all accounts
     */
    @GetMapping("/_polyqueue/diagram")
    @ReadsManyResources
    Callable<Diagram> showDiagram(
            @RequestParam(defaultValue = "") String search, @RequestParam(required = false) @Nullable String account) {
        return () -> diagrams.diagram(search, account);
    }
}
