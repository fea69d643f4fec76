package dev.polyqueue.admin.console.catalog;

import dev.polyqueue.platform.settings.ConditionalOnConsole;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Tells commands and scripts which queues a name can mean. */
@Tag(name = "Queues")
@RestController
@ConditionalOnConsole
class LookupController {

    private final LookupService lookup;

    LookupController(LookupService lookup) {
        this.lookup = lookup;
    }

    /** @param candidates at least one, and at most the first 100 */
    record Candidates(List<Candidate> candidates) {}

    /**
     * Lists the queues that a name can mean. These include OCI dead-letter queues, which other requests address as a
     * group of their queue.
     *
     * @param name a name that the screens show, a queue's key, or its OCID
     * @param api the queue's API. Default: any
     * @param account the queue's account, or {@code default}. Default: any
     * @param region the queue's region. Default: any
     * @param group one of the queue's consumer groups or dead-letter groups
     */
    @GetMapping("/_polyqueue/lookup")
    Candidates lookUpQueue(
            @RequestParam String name,
            @RequestParam(required = false) @Nullable QueueApi api,
            @RequestParam(required = false) @Nullable String account,
            @RequestParam(required = false) @Nullable String region,
            @RequestParam(required = false) @Nullable String group) {
        return new Candidates(lookup.candidates(new QueueReference(name, api, account, region), group));
    }
}
