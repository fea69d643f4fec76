package dev.polyqueue.admin.console.message;

import com.github.benmanes.caffeine.cache.Caffeine;
import dev.polyqueue.admin.console.catalog.QueueCatalog;
import dev.polyqueue.admin.console.catalog.QueueReference;
import dev.polyqueue.admin.testtools.history.MessageHistory;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.message.search.MessageGroup;
import dev.polyqueue.engine.message.search.MessageGroups;
import dev.polyqueue.engine.message.search.MessageSearchService;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/** Lists the message groups of a FIFO queue, with the clients that hold their first messages. */
@Service
@ConditionalOnConsole
class MessageGroupService {
    private static final int MAX_HOLDERS = 10_000;

    private final QueueCatalog catalog;
    private final MessageSearchService search;
    private final ClockRegistry clocks;
    private final ApiRegistry apis;
    private final @Nullable MessageHistory history;
    private final Map<Receive, String> holders = Caffeine.newBuilder()
            .maximumSize(MAX_HOLDERS)
            .executor(Runnable::run)
            .<Receive, String>build()
            .asMap();

    /** Identifies one receive of a message. Its client never changes, so it can be cached. */
    private record Receive(long messageId, int count) {}

    /** @param history null if the test tools are off */
    MessageGroupService(
            QueueCatalog catalog,
            MessageSearchService search,
            ClockRegistry clocks,
            ApiRegistry apis,
            @Nullable MessageHistory history) {
        this.catalog = catalog;
        this.search = search;
        this.clocks = clocks;
        this.apis = apis;
        this.history = history;
    }

    MessageGroupPage list(
            QueueReference reference,
            @Nullable String group,
            String text,
            boolean blocked,
            MessageGroupSort order,
            long after,
            int limit) {
        Queue queue = catalog.find(reference);
        if (!queue.isFifo()) {
            throw new InvalidRequestException(
                    apis.queueName(queue) + " has no message groups, because it is not a FIFO queue");
        }
        MessageGroups found = search.groups(
                queue, QueueCatalog.consumerGroup(queue, group), text.strip(), blocked, order.order(), after, limit);
        return page(queue, found, limit);
    }

    private MessageGroupPage page(Queue queue, MessageGroups found, int limit) {
        long now = clocks.now(queue.account());
        List<MessageGroup> groups = found.groups();
        Map<Receive, String> known = holders(
                queue,
                groups.stream()
                        .filter(group -> group.readyAt() > now)
                        .map(MessageGroup::first)
                        .filter(first -> first.receiveCount() > 0)
                        .map(MessageGroupService::receive)
                        .collect(Collectors.toSet()));
        List<MessageGroupView> views = groups.stream()
                .map(group -> new MessageGroupView(
                        group.name(),
                        group.messages(),
                        MessageView.inList(
                                queue,
                                apis.messageId(queue, group.first().message().id()),
                                group.first(),
                                now),
                        group.readyAt() > now ? Instant.ofEpochMilli(group.readyAt()) : null,
                        known.get(receive(group.first()))))
                .toList();
        long lastCursor = groups.size() < limit ? 0 : groups.get(limit - 1).cursor();
        return new MessageGroupPage(
                views,
                found.total(),
                found.blocked(),
                Instant.ofEpochMilli(now),
                lastCursor == 0 ? null : String.valueOf(lastCursor));
    }

    private static Receive receive(FoundMessage found) {
        return new Receive(found.message().id(), found.receiveCount());
    }

    /** Finds the clients of receives. The history is searched only for those that are not cached. */
    private Map<Receive, String> holders(Queue queue, Set<Receive> receives) {
        Set<Receive> unknown = new HashSet<>(receives);
        unknown.removeAll(holders.keySet());
        if (history != null && !unknown.isEmpty()) {
            Map<Long, String> clients = history.lastClients(
                    queue, unknown.stream().map(Receive::messageId).collect(Collectors.toSet()));
            unknown.forEach(receive -> holders.put(receive, clients.getOrDefault(receive.messageId, "")));
        }
        return receives.stream()
                .filter(receive -> !holders.getOrDefault(receive, "").isEmpty())
                .collect(Collectors.toMap(receive -> receive, receive -> holders.getOrDefault(receive, "")));
    }
}
