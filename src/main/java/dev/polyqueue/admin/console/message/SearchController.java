package dev.polyqueue.admin.console.message;

import dev.polyqueue.admin.console.catalog.QueueApi;
import dev.polyqueue.admin.console.catalog.QueueReference;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.util.Map;
import java.util.concurrent.Callable;
import org.hibernate.validator.constraints.Range;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Searches one consumer group after another, until the page is full or the time is up. */
@Tag(name = "Messages")
@RestController
@ConditionalOnConsole
class SearchController {

    private final AllQueuesSearchService search;

    SearchController(AllQueuesSearchService search) {
        this.search = search;
    }

    /**
     * Searches the messages in all queues without receiving them. Selects messages the same way as
     * {@code listMessages}: by {@code where}, {@code search}, {@code body.<path>} and so on. Without a
     * {@code state}, it searches the archives too, after the queues.
     *
     * <p>Within a second, a long search returns whatever it has found so far, which can be nothing. As long as the
     * response includes {@code next}, repeat the request with that value as {@code after}.
     *
     * @param account an account, or {@code default} for the default accounts. Default: all accounts
     * @param queue the only queue to search, with all its groups unless you add {@code group}. If its name is
     *     ambiguous, add {@code api}, {@code account} or {@code region}
     * @param after the value of {@code next} in the previous response
     * @param limit the maximum number of entries in the response
     */
    @GetMapping("/_polyqueue/search")
    Callable<SearchResults> searchAllQueues(
            @Parameter(hidden = true) @RequestParam Map<String, String> parameters,
            @RequestParam(required = false) @Nullable String account,
            @RequestParam(required = false) @Nullable String queue,
            @Parameter(hidden = true) @RequestParam(required = false) @Nullable QueueApi api,
            @RequestParam(defaultValue = "0") String after,
            @RequestParam(defaultValue = "50") @Range(min = 1, max = MessageBrowseService.MAX_PAGE) int limit) {
        QueueReference only = queue == null ? null : new QueueReference(queue, api, account, parameters.get("region"));
        return () -> search.search(parameters, only, after, limit);
    }
}
