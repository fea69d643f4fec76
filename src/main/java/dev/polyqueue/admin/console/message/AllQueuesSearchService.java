package dev.polyqueue.admin.console.message;

import dev.polyqueue.admin.console.catalog.QueueReference;
import dev.polyqueue.admin.console.message.SearchScope.Place;
import dev.polyqueue.admin.console.message.SearchScope.Target;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.api.QueueAdminAdapter.ConsumerGroupActions;
import dev.polyqueue.engine.concurrent.Deadline;
import dev.polyqueue.engine.message.search.SearchCursor;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/** Searches the consumer groups and archives of all queues, or of one, in turn, one page at a time. */
@Service
@ConditionalOnConsole
class AllQueuesSearchService {

    /** No further queue is searched after this time. The client then requests the rest. */
    private static final Duration MAX_TIME = Duration.ofMillis(500);

    /**
     * The ID of the consumer group to continue with, after an {@code a} for its archive or after its depth and a
     * {@code d}, and optionally the key of the last message read there.
     */
    private static final Pattern CURSOR =
            Pattern.compile("(?:(?<archived>a)|(?<depth>[0-9]{1,9})d)?(?<group>[0-9]{1,9})(?::(?<key>.+))?");

    private final SearchScopeResolver scopes;
    private final MessageBrowseService search;
    private final ApiRegistry apis;

    AllQueuesSearchService(SearchScopeResolver scopes, MessageBrowseService search, ApiRegistry apis) {
        this.scopes = scopes;
        this.search = search;
        this.apis = apis;
    }

    /** @param only the queue to search; null for all of the account's */
    SearchResults search(Map<String, String> parameters, @Nullable QueueReference only, String after, int limit) {
        Matcher cursor = CURSOR.matcher(after);
        if (!cursor.matches()) {
            throw new InvalidRequestException("after must be the next value from an earlier response");
        }
        Place first = new Place(
                cursor.group("archived") != null,
                Integer.parseInt(Objects.requireNonNullElse(cursor.group("depth"), "0")),
                Integer.parseInt(cursor.group("group")));
        SearchCursor position = MessageKeys.parseCursor(cursor.group("key"));
        SearchScope scope = scopes.resolve(ConsoleMessageFilter.withoutPaging(parameters), only);
        Deque<Target> targets = scopes.likelyTargets(scope).stream()
                .filter(target -> Place.ORDER.compare(target.place(), first) >= 0)
                .collect(Collectors.toCollection(ArrayDeque::new));
        boolean resumes = !targets.isEmpty() && targets.element().place().equals(first);
        List<SearchResult> results = new ArrayList<>();
        String next = searchInTurn(targets, scope, resumes ? position : null, limit, results);
        long remaining =
                targets.stream().map(target -> target.queue().id()).distinct().count();
        return new SearchResults(results, scope.entries.size(), remaining, next);
    }

    /**
     * Searches and removes one target after the other, until there are enough results or the time is up.
     *
     * @param position where to continue in the first target
     * @return the cursor for the next request; null if all targets were searched
     */
    private @Nullable String searchInTurn(
            Deque<Target> targets,
            SearchScope scope,
            @Nullable SearchCursor position,
            int limit,
            List<SearchResult> results) {
        Deadline deadline = Deadline.after(MAX_TIME);
        while (!targets.isEmpty()) {
            Target target = targets.element();
            Queue queue = target.queue();
            ConsoleMessageFilter filter = scopes.filter(scope, target);
            MessagePage found = search.page(queue, target.consumerGroup(), filter, position, limit - results.size());
            found.messages().forEach(message -> results.add(result(target, found.now(), message)));
            if (found.next() != null) {
                return target.place().cursor() + ":" + found.next();
            }
            targets.remove();
            position = null;
            if (results.size() >= limit || deadline.hasPassed()) {
                break;
            }
        }
        return targets.isEmpty() ? null : targets.element().place().cursor();
    }

    private SearchResult result(Target target, Instant now, MessageView message) {
        Queue queue = target.queue();
        ConsumerGroup consumerGroup = target.consumerGroup();
        return new SearchResult(
                queue.key().provider().queueApi().name(),
                queue.account(),
                queue.key().region(),
                consumerGroup.isDeadLetterGroup()
                        ? apis.of(queue).deadLetterQueueName(queue, consumerGroup)
                        : target.entry().name(),
                apis.of(queue).parentQueueName(queue, consumerGroup),
                queue.key().name(),
                apis.of(queue) instanceof ConsumerGroupActions ? consumerGroup.name() : null,
                queue.consumerGroups().size() > 1 && apis.of(queue) instanceof ConsumerGroupActions actions
                        ? actions.shortGroupName(queue, queue.ownerOf(consumerGroup))
                        : null,
                consumerGroup.isDeadLetterGroup() || !target.entry().sources().isEmpty(),
                now,
                message);
    }
}
