package dev.polyqueue.admin.console;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.polyqueue.admin.console.MessageSender.Sent;
import dev.polyqueue.api.OutgoingMessage;
import dev.polyqueue.engine.EngineException;
import dev.polyqueue.engine.bulk.BulkAction;
import dev.polyqueue.engine.bulk.BulkTaskService;
import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.message.search.MessageSearchService;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Sends a message in place of another one, such as a dead letter with a mistake. */
@Tag(name = "Messages")
@RestController
@ConditionalOnConsole
@RequestMapping(QueuesController.PATH + "/{queue}/messages/{message}/replace")
class ReplaceController {

    private final QueueCatalog catalog;
    private final MessageSearchService search;
    private final MessageSender sender;
    private final BulkTaskService tasks;

    ReplaceController(QueueCatalog catalog, MessageSearchService search, MessageSender sender, BulkTaskService tasks) {
        this.catalog = catalog;
        this.search = search;
        this.sender = sender;
        this.tasks = tasks;
    }

    /** What became of the message that was replaced. */
    enum Original {
        deleted,
        /** It was not replaced, because the other one was not stored. */
        kept,
        /** Somebody has received, moved or deleted it just before its deletion. */
        changed,
        /** The database did not respond when it was to be deleted. */
        unknown
    }

    /** @param queue the key of the queue that the new message was sent to */
    record Replacement(@JsonUnwrapped Sent sent, String queue, Original original) {}

    /**
     * Sends a message in place of another one. For dead letters with a mistake: stores the new message, and deletes the
     * other one afterwards. If the server stops in between, both are there. Nothing is sent if somebody has received,
     * moved or deleted the other one since {@code listMessages}.
     *
     * @param key the {@code key} of a message from {@code listMessages}
     * @param group a consumer group or dead-letter group. By default, the one that every queue has
     * @param toSource whether to send it to the queue that the other one was dead-lettered from
     */
    @PostMapping
    @ResponseStatus(HttpStatus.CREATED)
    Replacement replaceMessage(
            QueueReference reference,
            @PathVariable("message") String key,
            @RequestParam(required = false) @Nullable String group,
            @RequestParam(defaultValue = "false") boolean toSource,
            @RequestBody @Schema(implementation = OutgoingMessage.class) Map<String, Object> fields) {
        MessagePosition position = MessageView.position("The key of a message", key);
        Queue queue = catalog.findToChange(reference);
        ConsumerGroup chosen = QueuesController.consumerGroup(queue, group);
        FoundMessage original = search.find(queue, chosen, position, false)
                .join()
                .filter(found -> found.position().equals(position))
                .orElseThrow(() -> InvalidRequestException.conflict(
                        "Somebody has received, moved or deleted the message meanwhile, so nothing was sent"));
        QueueKey destination = toSource ? source(queue, chosen, original) : queue.key();
        Sent sent = sender.send(destination, List.of(MessageSender.read(fields)))
                .join()
                .get(0);
        return new Replacement(
                sent, destination.name(), sent.stored() ? delete(queue, chosen, position) : Original.kept);
    }

    private static QueueKey source(Queue queue, ConsumerGroup consumerGroup, FoundMessage message) {
        String source = message.message().deadLetterSource();
        if (source == null && !consumerGroup.isDeadLetterGroup()) {
            throw new InvalidRequestException("The message was never dead-lettered, so it has no queue to return to");
        }
        return source == null ? queue.key() : queue.key().sibling(source);
    }

    private Original delete(Queue queue, ConsumerGroup consumerGroup, MessagePosition message) {
        try {
            return tasks.apply(queue, consumerGroup, BulkAction.DELETE, List.of(message))
                                    .done()
                            > 0
                    ? Original.deleted
                    : Original.changed;
        } catch (EngineException outage) {
            return Original.unknown;
        }
    }
}
