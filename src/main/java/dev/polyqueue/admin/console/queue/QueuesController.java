package dev.polyqueue.admin.console.queue;

import dev.polyqueue.admin.console.catalog.QueueApi;
import dev.polyqueue.admin.console.catalog.QueueReference;
import dev.polyqueue.admin.console.preview.Preview;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import dev.polyqueue.security.AuditLog;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Map;
import java.util.concurrent.Callable;
import org.hibernate.validator.constraints.Range;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PatchMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Lists, creates, changes, purges, redrives and deletes queues. */
@Tag(name = "Queues")
@RestController
@ConditionalOnConsole
@RequestMapping("/_polyqueue/queues")
class QueuesController {

    private final ConsoleQueueService queues;

    QueuesController(ConsoleQueueService queues) {
        this.queues = queues;
    }

    /**
     * Lists the queues of all APIs. If there are many messages, the counts can be a few seconds old, or missing at
     * first.
     *
     * @param search text to find in the name (case-insensitive)
     * @param api return only this API's queues. Default: all APIs
     * @param account an account, or {@code default} for the default accounts. Default: all accounts
     * @param sort the sort order. {@code name} sorts by name. {@code worst} sorts by dead letters, then dropped
     *     messages, then blocked message groups, then the oldest message's age, then the backlog. {@code oldest} puts
     *     the queue with the oldest message first. {@code visible}, {@code inFlight} and {@code delayed} put the
     *     highest count first
     * @param empty whether to include queues without messages
     * @param after the value of {@code next} in the previous response
     * @param limit the maximum number of entries in the response
     */
    @GetMapping
    QueuePage listQueues(
            @RequestParam(defaultValue = "") String search,
            @RequestParam(required = false) @Nullable QueueApi api,
            @RequestParam(required = false) @Nullable String account,
            @RequestParam(defaultValue = "name") QueueOrder sort,
            @RequestParam(defaultValue = "true") boolean empty,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(defaultValue = "100") @Range(min = 1, max = 1_000) int limit) {
        return queues.list(search, api, account, sort, empty, after, limit);
    }

    /** Shows a queue with its settings. */
    @GetMapping("/{queue}")
    QueueDetails showQueue(QueueReference reference) {
        return queues.details(reference);
    }

    /**
     * Creates a queue. The body uses the same format as a queue in a queue file ({@code docs/guides/queue-files.md}),
     * and is validated by the queue's API. Fails if an SQS or MNS queue with that name exists.
     *
     * @param api the new queue's API
     * @param account default: the API's default account
     * @param region default: the API's default region
     * @param attributes the queue, in queue file format, including the name
     */
    @PostMapping
    @ResponseStatus(HttpStatus.CREATED)
    QueueView addQueue(
            @RequestParam(defaultValue = "SQS") QueueApi api,
            @RequestParam(required = false) @Nullable String account,
            @RequestParam(required = false) @Nullable String region,
            @RequestBody Map<String, @Nullable Object> attributes) {
        return queues.create(api, account, region, attributes);
    }

    /**
     * Changes a queue's attributes and tags. The body uses the same format as a queue in a queue file
     * ({@code docs/guides/queue-files.md}). Omitted attributes keep their values. Unlike in a file, {@code tags}
     * replaces all existing tags, unless you set {@code mergeTags}. If any value is invalid, nothing changes.
     *
     * @param mergeTags whether to keep the tags that the body does not name. A tag whose value is null is removed
     * @param attributes the changes, in queue file format, without the name
     */
    @PatchMapping("/{queue}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void changeQueue(
            QueueReference reference,
            @RequestParam(defaultValue = "false") boolean mergeTags,
            @RequestBody Map<String, @Nullable Object> attributes) {
        queues.change(reference, attributes, mergeTags);
    }

    /**
     * Describes what {@code changeQueue} would do to the messages. It has warnings only if a shorter retention or
     * archive period deletes some earlier.
     *
     * @param mergeTags as for {@code changeQueue}
     * @param attributes the changes, in queue file format, without the name
     */
    @PostMapping("/{queue}/previews/settings")
    Callable<Preview> previewSettings(
            QueueReference reference,
            @RequestParam(defaultValue = "false") boolean mergeTags,
            @RequestBody Map<String, @Nullable Object> attributes) {
        return () -> queues.previewChange(reference, attributes, mergeTags);
    }

    /**
     * Describes what {@code removeQueue} or {@code removeConsumerGroup} would do.
     *
     * @param group the consumer group to delete. By default, the whole queue
     */
    @PostMapping("/{queue}/previews/deletion")
    Callable<Preview> previewDeletion(
            QueueReference reference, @RequestParam(required = false) @Nullable String group) {
        return () -> queues.previewDeletion(reference, group);
    }

    /**
     * Describes what {@code emptyQueue} would do.
     *
     * @param group purge only this consumer group or dead-letter group
     */
    @PostMapping("/{queue}/previews/purge")
    Callable<Preview> previewPurge(QueueReference reference, @RequestParam(required = false) @Nullable String group) {
        return () -> queues.previewPurge(reference, group);
    }

    /** Deletes a queue and all its messages. */
    @DeleteMapping("/{queue}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void removeQueue(QueueReference reference) {
        queues.delete(reference);
    }

    /**
     * Deletes all messages in a queue. They are not archived, and the archive keeps what it has.
     *
     * @param group purge only this consumer group or dead-letter group
     */
    @PostMapping("/{queue}/purge")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void emptyQueue(QueueReference reference, @RequestParam(required = false) @Nullable String group) {
        queues.purge(reference, group);
    }

    /**
     * Returns dead letters to the queues that they came from. Runs in the background. {@code showQueue} reports the
     * progress.
     */
    @PostMapping("/{queue}/redrive")
    @ResponseStatus(HttpStatus.CREATED)
    Callable<RedriveView> startRedrive(QueueReference reference, HttpServletRequest http) {
        String caller = AuditLog.caller(http);
        return () -> queues.startRedrive(reference, caller);
    }

    /** Stops the redrive if one is running. Messages that were already moved are not moved back. */
    @DeleteMapping("/{queue}/redrive")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void stopRedrive(QueueReference reference) {
        queues.stopRedrive(reference);
    }
}
