package dev.polyqueue.admin.console.message;

import dev.polyqueue.admin.console.catalog.QueueCatalog;
import dev.polyqueue.admin.console.catalog.QueueReference;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.engine.message.DeliveryAttempt;
import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.message.search.MessageGroup;
import dev.polyqueue.engine.message.search.MessageGroups;
import dev.polyqueue.engine.message.search.MessageSearchService;
import dev.polyqueue.engine.message.search.MessageState;
import dev.polyqueue.engine.message.search.SearchCriteria;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/** Lists the message groups of a FIFO queue, with the clients that block them. */
@Service
@ConditionalOnConsole
class MessageGroupService {

    /** The most messages that one receive gets from a FIFO queue, namely in OCI Queue. */
    private static final int MAX_BATCH = 20;

    private final QueueCatalog catalog;
    private final MessageSearchService search;
    private final ClockRegistry clocks;
    private final ApiRegistry apis;

    MessageGroupService(QueueCatalog catalog, MessageSearchService search, ClockRegistry clocks, ApiRegistry apis) {
        this.catalog = catalog;
        this.search = search;
        this.clocks = clocks;
        this.apis = apis;
    }

    MessageGroupPage list(
            QueueReference reference,
            @Nullable String group,
            String text,
            boolean blocked,
            MessageGroupSort order,
            long after,
            int limit) {
        Queue queue = fifoQueue(reference);
        ConsumerGroup chosen = catalog.consumerGroup(queue, group);
        MessageGroups found = search.groups(queue, chosen, text.strip(), blocked, order.order(), after, limit);
        return page(queue, chosen, found, limit);
    }

    MessageBatch batch(QueueReference reference, @Nullable String group, String name) {
        Queue queue = fifoQueue(reference);
        SearchCriteria inGroup = ConsoleMessageFilter.of(Map.of("messageGroup", name), apis.of(queue))
                .criteria();
        List<FoundMessage> front = search.next(queue, catalog.consumerGroup(queue, group), inGroup, null, MAX_BATCH)
                .messages();
        long now = clocks.now(queue.account());
        Stream<FoundMessage> received = front.stream()
                .skip(1)
                .filter(found -> found.message().attempts().latest().isPresent());
        return new MessageBatch(Stream.concat(front.stream().limit(1), received)
                .map(found -> view(queue, found, now))
                .toList());
    }

    private Queue fifoQueue(QueueReference reference) {
        Queue queue = catalog.find(reference);
        if (!queue.isFifo()) {
            throw new InvalidRequestException(
                    apis.queueName(queue) + " has no message groups, because it is not a FIFO queue");
        }
        return queue;
    }

    private MessageGroupPage page(Queue queue, ConsumerGroup chosen, MessageGroups found, int limit) {
        long now = clocks.now(queue.account());
        List<MessageGroup> groups = found.groups();
        List<MessageGroupView> views = new ArrayList<>();
        for (MessageGroup group : groups) {
            FoundMessage blocker = blocker(queue, chosen, group, now).orElse(null);
            views.add(new MessageGroupView(
                    group.name(),
                    group.messages(),
                    view(queue, group.first(), now),
                    group.readyAt() > now ? Instant.ofEpochMilli(group.readyAt()) : null,
                    blocker == null ? null : view(queue, blocker, now),
                    blocker == null ? null : holder(blocker)));
        }
        long lastCursor = groups.size() < limit ? 0 : groups.get(limit - 1).cursor();
        return new MessageGroupPage(
                views,
                found.total(),
                found.blocked(),
                Instant.ofEpochMilli(now),
                lastCursor == 0 ? null : String.valueOf(lastCursor));
    }

    /** In OCI Queue, a later message of the batch keeps the channel busy after the first is visible again. */
    private Optional<FoundMessage> blocker(Queue queue, ConsumerGroup chosen, MessageGroup group, long now) {
        if (group.readyAt() <= now) {
            return Optional.empty();
        }
        if (group.first().state(now) != MessageState.VISIBLE) {
            return Optional.of(group.first());
        }
        SearchCriteria inFlight = ConsoleMessageFilter.of(
                        Map.of("state", "inFlight", "messageGroup", group.name()), apis.of(queue))
                .criteria();
        return search.next(queue, chosen, inFlight, null, 1).messages().stream().findFirst();
    }

    private MessageView view(Queue queue, FoundMessage found, long now) {
        return MessageView.inList(queue, apis.of(queue), found, now);
    }

    private static @Nullable String holder(FoundMessage blocker) {
        return blocker.message()
                .attempts()
                .latest()
                .map(DeliveryAttempt::consumer)
                .filter(name -> !name.isEmpty())
                .orElse(null);
    }
}
