package dev.polyqueue.admin.console.send;

import dev.polyqueue.admin.console.catalog.QueueCatalog;
import dev.polyqueue.admin.console.catalog.QueueReference;
import dev.polyqueue.admin.console.message.MessageKeys;
import dev.polyqueue.admin.console.send.Replacement.Original;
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
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Service;

/**
 * Sends a new message and then deletes the one that it replaces.
 *
 * <p>The order matters: if the server stops between the two transactions, both messages exist and neither is lost.
 */
@Service
@ConditionalOnConsole
class MessageReplaceService {

    private final QueueCatalog catalog;
    private final MessageSearchService search;
    private final MessageSender sender;
    private final BulkTaskService tasks;

    MessageReplaceService(
            QueueCatalog catalog, MessageSearchService search, MessageSender sender, BulkTaskService tasks) {
        this.catalog = catalog;
        this.search = search;
        this.sender = sender;
        this.tasks = tasks;
    }

    Replacement replace(
            QueueReference reference,
            String key,
            @Nullable String group,
            boolean toSource,
            boolean evenIfReceived,
            OutgoingMessage message) {
        MessagePosition position = MessageKeys.parse(key);
        if (position.archived()) {
            throw new InvalidRequestException("An archived message cannot be replaced. Replay it, or send a new one");
        }
        Queue queue = catalog.findToChange(reference);
        ConsumerGroup chosen = catalog.consumerGroup(queue, group);
        FoundMessage original = search.find(queue, chosen, position, false)
                .orElseThrow(() -> InvalidRequestException.conflict(
                        "The message has since been moved or deleted, so nothing was sent"));
        if (!evenIfReceived && original.position().lastReceive() != position.lastReceive()) {
            throw InvalidRequestException.refused(
                    HttpStatus.CONFLICT.value(),
                    "OriginalReceived",
                    "The message has since been received, so nothing was sent");
        }
        QueueKey destination = toSource ? source(queue, chosen, original) : queue.key();
        String recipient = destination.equals(queue.key()) ? chosen.name() : ConsumerGroup.PRIMARY;
        SendResult sent = sender.send(
                        destination,
                        recipient,
                        List.of(message.orSystemAttributes(
                                original.message().attributes().system())))
                .getFirst();
        return new Replacement(
                sent,
                destination.name(),
                sent.stored() ? delete(queue, chosen, original.position(), evenIfReceived) : Original.KEPT);
    }

    private static QueueKey source(Queue queue, ConsumerGroup consumerGroup, FoundMessage message) {
        String source = message.message().deadLetterSource();
        if (source == null && !consumerGroup.isDeadLetterGroup()) {
            throw new InvalidRequestException("The message was never dead-lettered, so it has no queue to return to");
        }
        return source == null ? queue.key() : queue.key().sibling(source);
    }

    private Original delete(Queue queue, ConsumerGroup consumerGroup, MessagePosition message, boolean evenIfReceived) {
        try {
            return tasks.apply(queue, consumerGroup, BulkAction.DELETE, List.of(message), evenIfReceived)
                                    .done()
                            > 0
                    ? Original.DELETED
                    : Original.CHANGED;
        } catch (EngineException _) {
            return Original.UNKNOWN;
        }
    }
}
