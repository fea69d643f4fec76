package dev.polyqueue.admin.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.polyqueue.admin.testtools.history.MessageHistory;
import dev.polyqueue.api.ApiNames;
import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.message.search.MessageGroup;
import dev.polyqueue.engine.message.search.MessageGroupOrder;
import dev.polyqueue.engine.message.search.MessageGroups;
import dev.polyqueue.engine.message.search.MessageSearchService;
import dev.polyqueue.engine.message.search.MessageState;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Shows the message groups of FIFO queues, and which message blocks them. */
@Tag(name = "Messages")
@RestController
@ConditionalOnConsole
@RequestMapping(QueuesController.PATH + "/{queue}/message-groups")
class MessageGroupsController {

    private static final int MAX_PAGE = 500;
    private static final int MAX_HOLDERS = 10_000;

    private final QueueCatalog catalog;
    private final MessageSearchService search;
    private final Clocks clocks;
    private final ApiNames apis;
    private final @Nullable MessageHistory history;
    private final Map<Receive, String> holders = Caffeine.newBuilder()
            .maximumSize(MAX_HOLDERS)
            .executor(Runnable::run)
            .<Receive, String>build()
            .asMap();

    /** A receive of a message, of which the client never changes. */
    private record Receive(long messageId, int count) {}

    /** @param history null if the test tools are off */
    MessageGroupsController(
            QueueCatalog catalog,
            MessageSearchService search,
            Clocks clocks,
            ApiNames apis,
            @Nullable MessageHistory history) {
        this.catalog = catalog;
        this.search = search;
        this.clocks = clocks;
        this.apis = apis;
        this.history = history;
    }

    /**
     * A message group in a response.
     *
     * @param messages how many there are; 1,000 also stands for more
     * @param first the message that comes next. If it is hidden, the group is blocked until it is visible or deleted
     * @param holder the client that has the first message; absent if that is not known
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record MessageGroupView(
            String name,
            int messages,
            MessageView first,
            @Nullable String holder) {}

    /**
     * A page of message groups.
     *
     * @param total how many the queue has
     * @param blocked how many of them are blocked
     * @param next as {@code after}, selects the next page; absent on the last one
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record MessageGroupPage(
            List<MessageGroupView> groups,
            long total,
            long blocked,
            Instant now,
            @Nullable String next) {}

    /**
     * Lists the message groups of a FIFO queue. A message group is blocked while its first message is hidden, because
     * somebody has received it or it is delayed.
     *
     * @param text a part of the name, in any case
     * @param blocked whether to list only those that are blocked
     * @param order {@code oldest}, or {@code received} for those whose first message was received most often
     * @param after the value of {@code next} in the previous response
     * @param limit how many to list at most, from 1 to 500
     */
    @GetMapping
    CompletableFuture<MessageGroupPage> listMessageGroups(
            QueueReference reference,
            @RequestParam(name = "search", defaultValue = "") String text,
            @RequestParam(defaultValue = "false") boolean blocked,
            @RequestParam(defaultValue = "oldest") String order,
            @RequestParam(defaultValue = "0") long after,
            @RequestParam(defaultValue = "50") int limit) {
        if (limit < 1 || limit > MAX_PAGE) {
            throw new InvalidRequestException("limit must be from 1 to " + MAX_PAGE + ", not " + limit);
        }
        Queue queue = catalog.find(reference);
        if (!queue.isFifo()) {
            throw new InvalidRequestException(apis.queueName(queue) + " has no message groups, because it is not a FIFO queue");
        }
        return search.groups(queue, queue.primary(), text.strip(), blocked, order(order), after, limit)
                .thenApplyAsync(found -> page(queue, found, limit));
    }

    private static MessageGroupOrder order(String name) {
        return switch (name) {
            case "", "oldest" -> MessageGroupOrder.OLDEST_FIRST;
            case "received" -> MessageGroupOrder.MOST_RECEIVED_FIRST;
            default -> throw new InvalidRequestException("order must be oldest or received, not " + name);
        };
    }

    private MessageGroupPage page(Queue queue, MessageGroups found, int limit) {
        long now = clocks.now(queue.account());
        List<MessageGroup> groups = found.groups();
        Map<Receive, String> known = holders(
                queue,
                groups.stream()
                        .map(MessageGroup::first)
                        .filter(first -> first.state(now) == MessageState.IN_FLIGHT)
                        .map(MessageGroupsController::receive)
                        .collect(Collectors.toSet()));
        List<MessageGroupView> views = groups.stream()
                .map(group -> new MessageGroupView(
                        group.name(),
                        group.messages(),
                        MessageView.inList(
                                apis.messageId(queue, group.first().message().id()), group.first(), now),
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

    /** Asks the history only about receives that are new. */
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
