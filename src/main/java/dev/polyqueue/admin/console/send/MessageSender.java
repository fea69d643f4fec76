package dev.polyqueue.admin.console.send;

import dev.polyqueue.admin.console.catalog.QueueCatalog;
import dev.polyqueue.admin.console.message.MessageKeys;
import dev.polyqueue.admin.console.send.SendResult.GroupOutcome;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.api.OutgoingMessage;
import dev.polyqueue.api.OutgoingMessage.Attribute;
import dev.polyqueue.api.OutgoingMessage.Field;
import dev.polyqueue.api.QueueAdminAdapter;
import dev.polyqueue.api.QueueAdminAdapter.ConsumerGroupActions;
import dev.polyqueue.engine.QueueNotFoundException;
import dev.polyqueue.engine.StoreUnavailableException;
import dev.polyqueue.engine.concurrent.Futures;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.message.search.MessagePosition.Queued;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.engine.message.service.SendRequest;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.transaction.Outage;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.apache.commons.lang3.time.DurationFormatUtils;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/** Sends messages by the rules of the queue's API, as its clients do. */
@Service
@ConditionalOnConsole
class MessageSender {

    private final QueueCatalog catalog;
    private final QueueService queues;
    private final MessageService messages;
    private final ApiRegistry apis;

    MessageSender(QueueCatalog catalog, QueueService queues, MessageService messages, ApiRegistry apis) {
        this.catalog = catalog;
        this.queues = queues;
        this.messages = messages;
        this.apis = apis;
    }

    /**
     * Sends messages in the given order, all or none.
     *
     * @param group the only consumer group that gets them, or its dead-letter group. As in a redrive, no filter applies
     *     and nothing is forwarded to another queue. Null to send as a client does
     * @throws InvalidRequestException with the API's error text if any message is invalid, or with status 503 if the
     *     database failed before the commit
     * @throws StoreUnavailableException if the messages may have been stored
     */
    List<SendResult> send(QueueKey key, @Nullable String group, List<OutgoingMessage> outgoing) {
        try {
            return store(key, group, outgoing);
        } catch (StoreUnavailableException failure) {
            throw failure.isRolledBack()
                    ? InvalidRequestException.refused(503, "Unavailable", Outage.explain(failure))
                    : failure;
        }
    }

    private List<SendResult> store(QueueKey key, @Nullable String group, List<OutgoingMessage> outgoing) {
        return Futures.await(messages.onCurrentQueue(() -> {
            Queue queue = queues.find(key).orElseThrow(QueueNotFoundException::new);
            outgoing.forEach(message -> check(queue, message));
            List<SendRequest> requests = requests(queue, group, outgoing);
            return messages.send(requests).thenApply(sent -> {
                List<SendResult> results = new ArrayList<>();
                SendRequest first = requests.getFirst(); // copies in other queues are not reported
                for (int i = 0; i < outgoing.size(); i++) {
                    results.add(result(queue, first, first.messages().get(i), sent.get(i)));
                }
                return results;
            });
        }));
    }

    private List<SendRequest> requests(Queue queue, @Nullable String group, List<OutgoingMessage> outgoing) {
        QueueAdminAdapter api = apis.of(queue);
        if (group == null) {
            return api.requests(queue, outgoing);
        }
        return List.of(new SendRequest(
                queue,
                outgoing.stream().map(message -> api.newMessage(queue, message)).toList(),
                queue.ownerOf(catalog.consumerGroup(queue, group))));
    }

    /**
     * Returns a message as it would be stored.
     *
     * @throws InvalidRequestException if the API does not accept the message
     */
    NewMessage check(Queue queue, OutgoingMessage message) {
        QueueAdminAdapter api = apis.of(queue);
        Set<Field> unsupported = message.fields();
        unsupported.removeAll(api.messageFields(queue));
        if (!unsupported.isEmpty()) {
            throw new InvalidRequestException("Messages in this queue cannot have a "
                    + name(unsupported.iterator().next()) + ". Besides a body and attributes, they can have only "
                    + String.join(
                            " and ",
                            api.messageFields(queue).stream()
                                    .map(MessageSender::name)
                                    .toList()));
        }
        Set<@Nullable String> names = new HashSet<>();
        for (Attribute attribute : message.attributes()) {
            if (!names.add(attribute.name())) {
                throw new InvalidRequestException("The attribute " + attribute.name() + " appears twice. Remove one");
            }
        }
        return api.newMessage(queue, message);
    }

    /** Whether the queue would drop the message, unless it is sent to one group. */
    boolean isSkippedByAllGroups(Queue queue, NewMessage message) {
        return apis.of(queue) instanceof ConsumerGroupActions api
                && queue.consumerGroups().stream()
                        .allMatch(group ->
                                api.whySkipped(group, message.attributes()).isPresent());
    }

    private static String name(Field field) {
        return field.name().toLowerCase(Locale.ROOT).replace('_', ' ').replace(" id", " ID");
    }

    private SendResult result(Queue queue, SendRequest request, NewMessage message, SentMessage sent) {
        String id = apis.messageId(queue, sent.id());
        if (sent.duplicate()) {
            return new SendResult(
                    id,
                    null,
                    false,
                    "This message is a duplicate: one with the same deduplication ID was sent"
                            + (queue.hasFifoChannels() ? " to this channel" : "") + " less than " + window(queue)
                            + " ago. Use a different ID",
                    null);
        }
        List<GroupOutcome> outcomes = request.recipient() == null ? outcomes(queue, message) : List.of();
        if (sent.dropped()) {
            return new SendResult(
                    id, null, false, "The message was dropped because it matches no consumer group's filter", outcomes);
        }
        return new SendResult(
                id,
                queue.id() == request.queue().id() ? MessageKeys.format(Queued.of(message, sent)) : null,
                true,
                null,
                outcomes.size() > 1 ? outcomes : null);
    }

    private static String window(Queue queue) {
        return DurationFormatUtils.formatDurationWords(
                queue.settings().deduplicationWindow().toMillis(), true, true);
    }

    private List<GroupOutcome> outcomes(Queue queue, NewMessage message) {
        return apis.of(queue) instanceof ConsumerGroupActions api
                ? api.sortedGroups(queue).stream()
                        .map(group -> new GroupOutcome(
                                group.name(),
                                api.groupName(queue, group),
                                api.whySkipped(group, message.attributes()).orElse(null)))
                        .toList()
                : List.of();
    }
}
