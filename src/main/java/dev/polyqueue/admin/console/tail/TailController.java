package dev.polyqueue.admin.console.tail;

import dev.polyqueue.platform.settings.ConditionalOnConsole;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.util.Map;
import java.util.concurrent.Callable;
import org.hibernate.validator.constraints.Range;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Shows the recent message events of this server, and the requests that caused them. */
@Tag(name = "Messages")
@RestController
@ConditionalOnConsole
@RequestMapping("/_polyqueue/tail")
class TailController {

    private final TailService tail;

    TailController(TailService tail) {
        this.tail = tail;
    }

    /**
     * Lists the tail: message events and API requests, merged and ordered by {@code number}. Requires the test tools.
     * Includes entries from before an account was reset or deleted.
     *
     * <p>{@code show} is {@code all}, {@code events}, {@code requests}, {@code problems} or {@code departures} (events
     * in which a message left a queue or was published). {@code queue} is a queue or topic name. {@code search} is a
     * message ID, or text to find in the decoded body, the action, the error or an event's reason. With
     * {@code searchIn=messages}, it covers only IDs and bodies. You can also filter by {@code api},
     * {@code type}, {@code region}, {@code consumerGroup}, {@code messageGroup}, {@code body.<path>} and
     * {@code attribute.<name>}, or by a condition on either in {@code where}. {@code field=customer.id,total} returns
     * the values of up to 10 fields.
     *
     * <p>{@code group} is an event's {@code groupKey}. {@code skippedBy} takes the same key, and lists a
     * {@code skipped} event for each message that the group did not select.
     *
     * @param account an account, or {@code default} for the default accounts. Default: all accounts
     * @param after return only entries with a higher {@code number}
     * @param before return only entries with a lower {@code number}
     * @param run the {@code run} of the response that {@code after} or {@code before} came from
     * @param order whether to start with the newest or the oldest entries
     * @param limit the maximum number of entries in the response
     */
    @GetMapping
    Callable<TailPage> listTail(
            @Parameter(hidden = true) @RequestParam Map<String, String> parameters,
            @RequestParam(required = false) @Nullable String account,
            @RequestParam(defaultValue = "0") long after,
            @RequestParam(required = false) @Nullable Long before,
            @RequestParam(required = false) @Nullable String run,
            @RequestParam(defaultValue = "newest") TailOrder order,
            @RequestParam(defaultValue = "200") @Range(min = 1, max = 500) int limit) {
        return () -> tail.list(parameters, account, new TailService.Span(after, before, run), order, limit);
    }

    /**
     * Shows a message from {@code listTail} with its full body, whether or not it is still in a queue. Requires the
     * test tools.
     *
     * @param id the message ID that API clients see
     * @param account the account that owns the message's queue or topic, or {@code default}
     */
    @GetMapping("/message")
    Callable<PastMessage> showPastMessage(@RequestParam String id, @RequestParam String account) {
        return () -> tail.pastMessage(id, account);
    }
}
