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
import dev.polyqueue.engine.message.search.MessageState;
import dev.polyqueue.engine.message.search.SearchCriteria;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/** Lists the message groups of a FIFO queue, with the clients that block them. */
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
        ConsumerGroup chosen = catalog.consumerGroup(queue, group);
        MessageGroups found = search.groups(queue, chosen, text.strip(), blocked, order.order(), after, limit);
        return page(queue, chosen, found, limit);
    }

    private MessageGroupPage page(Queue queue, ConsumerGroup chosen, MessageGroups found, int limit) {
        long now = clocks.now(queue.account());
        List<MessageGroup> groups = found.groups();
        Map<String, FoundMessage> blockers = new HashMap<>();
        groups.forEach(
                group -> blocker(queue, chosen, group, now).ifPresent(blocker -> blockers.put(group.name(), blocker)));
        Map<Receive, String> known = holders(
                queue,
                blockers.values().stream()
                        .filter(blocker -> blocker.receiveCount() > 0)
                        .map(MessageGroupService::receive)
                        .collect(Collectors.toSet()));
        List<MessageGroupView> views = new ArrayList<>();
        for (MessageGroup group : groups) {
            FoundMessage blocker = blockers.get(group.name());
            views.add(new MessageGroupView(
                    group.name(),
                    group.messages(),
                    view(queue, group.first(), now),
                    group.readyAt() > now ? Instant.ofEpochMilli(group.readyAt()) : null,
                    blocker == null ? null : view(queue, blocker, now),
                    blocker == null ? null : known.get(receive(blocker))));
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
        return MessageView.inList(queue, apis.messageId(queue, found.message().id()), found, now);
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
