package dev.polyqueue.admin.console.message;

import dev.polyqueue.admin.console.catalog.AccountFilter;
import dev.polyqueue.admin.console.catalog.QueueCatalog;
import dev.polyqueue.admin.console.catalog.QueueCatalog.Entry;
import dev.polyqueue.admin.console.catalog.QueueReference;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.api.QueueAdminAdapter.ConsumerGroupActions;
import dev.polyqueue.engine.concurrent.Deadline;
import dev.polyqueue.engine.message.archive.ArchivePolicy;
import dev.polyqueue.engine.message.archive.ArchiveService;
import dev.polyqueue.engine.message.search.MessageSearchService;
import dev.polyqueue.engine.message.search.MessageState;
import dev.polyqueue.engine.message.search.SearchCursor;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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

    private final QueueCatalog catalog;
    private final MessageBrowseService search;
    private final MessageSearchService messages;
    private final ArchiveService archives;
    private final ArchivePolicy policy;
    private final ApiRegistry apis;
    private final DeadLetterCauseFinder causes;

    AllQueuesSearchService(
            QueueCatalog catalog,
            MessageBrowseService search,
            MessageSearchService messages,
            ArchiveService archives,
            ArchivePolicy policy,
            ApiRegistry apis,
            DeadLetterCauseFinder causes) {
        this.catalog = catalog;
        this.search = search;
        this.messages = messages;
        this.archives = archives;
        this.policy = policy;
        this.apis = apis;
        this.causes = causes;
    }

    /** @param only the queue to search; null for all of the account's */
    SearchResults search(
            Map<String, String> parameters,
            @Nullable String account,
            @Nullable QueueReference only,
            String after,
            int limit) {
        Matcher cursor = CURSOR.matcher(after);
        if (!cursor.matches()) {
            throw new InvalidRequestException("after must be the next value from an earlier response");
        }
        Map<String, String> others = ConsoleMessageFilter.withoutPaging(parameters);
        others.remove("queue");
        SearchParameters given = SearchParameters.of(others);
        if (only == null && Stream.of("api", "region", "group", "except").anyMatch(given.plain()::containsKey)) {
            throw new InvalidRequestException(
                    "This search covers all of an account's queues, so it does not accept api, region or group,"
                            + " nor except. Add a queue");
        }
        Place first = new Place(
                cursor.group("archived") != null,
                Integer.parseInt(Objects.requireNonNullElse(cursor.group("depth"), "0")),
                Integer.parseInt(cursor.group("group")));
        SearchCursor position = MessageKeys.parseCursor(cursor.group("key"));
        Queue named = only == null ? null : catalog.findCurrent(only);
        String group = parameters.get("group");
        ConsumerGroup chosen = named == null || group == null ? null : catalog.consumerGroup(named, group);
        AccountFilter accounts = AccountFilter.of(account, apis);
        List<Entry> queues = named != null
                ? List.of(catalog.currentEntry(named))
                : catalog.all().stream()
                        .filter(entry -> accounts.includes(entry.queue().account()))
                        .toList();
        // Also refuses invalid parameters if there is nothing to search
        MessageState state = ConsoleMessageFilter.of(given, named == null ? apis.of(Provider.AWS) : apis.of(named))
                .criteria()
                .state();
        Deque<Target> targets = targets(queues, state)
                .filter(target -> chosen == null || target.consumerGroup.id() == chosen.id())
                .filter(target -> Place.ORDER.compare(target.place(), first) >= 0)
                .sorted(Comparator.comparing(Target::place, Place.ORDER))
                .collect(Collectors.toCollection(ArrayDeque::new));
        boolean resumes = !targets.isEmpty() && targets.element().place().equals(first);
        List<SearchResult> results = new ArrayList<>();
        String next = searchInTurn(targets, given, resumes ? position : null, limit, results);
        long remaining = targets.stream()
                .map(target -> target.entry.queue().id())
                .distinct()
                .count();
        return new SearchResults(results, queues.size(), remaining, next);
    }

    /**
     * A target's place in the search. Searching by ID keeps a cursor valid while queues are created and deleted.
     * Dead letters follow their sources, and the archives come last, so that a message is not missed if it moves there
     * meanwhile.
     *
     * @param depth see {@link DeadLetterPaths#depthOf}; 0 for an archive
     */
    private record Place(boolean archived, int depth, int consumerGroupId) {

        static final Comparator<Place> ORDER = Comparator.comparing(Place::archived)
                .thenComparingInt(Place::depth)
                .thenComparingInt(Place::consumerGroupId);

        String cursor() {
            return (archived ? "a" : depth > 0 ? depth + "d" : "") + consumerGroupId;
        }
    }

    /** A consumer group to search, or its archive. */
    private record Target(Entry entry, ConsumerGroup consumerGroup, Place place) {}

    /** Leaves out the consumer groups and archives that can neither have nor get a message in the given state. */
    private Stream<Target> targets(List<Entry> entries, MessageState state) {
        List<Queue> queues = entries.stream().map(Entry::queue).toList();
        DeadLetterPaths paths = new DeadLetterPaths(queues);
        Set<Integer> withMessages =
                state == MessageState.ARCHIVED ? Set.of() : paths.withTargets(messages.groupsWithMessages(queues));
        boolean withArchives = state == MessageState.ANY || state == MessageState.ARCHIVED;
        Set<Integer> withArchived = withArchives ? archives.usage(queues).keySet() : Set.of();
        List<Target> targets = new ArrayList<>();
        for (Entry entry : entries) {
            boolean archivesNew =
                    withArchives && !policy.periodOf(entry.queue()).isZero();
            for (ConsumerGroup group : entry.queue().allConsumerGroups()) {
                boolean hasMessages = withMessages.contains(group.id());
                if (hasMessages) {
                    targets.add(new Target(entry, group, new Place(false, paths.depthOf(group), group.id())));
                }
                if (withArchived.contains(group.id()) || (hasMessages && archivesNew)) {
                    targets.add(new Target(entry, group, new Place(true, 0, group.id())));
                }
            }
        }
        return targets.stream();
    }

    /**
     * Searches and removes one target after the other, until there are enough results or the time is up.
     *
     * @param position where to continue in the first target
     * @return the cursor for the next request; null if all targets were searched
     */
    private @Nullable String searchInTurn(
            Deque<Target> targets,
            SearchParameters given,
            @Nullable SearchCursor position,
            int limit,
            List<SearchResult> results) {
        Deadline deadline = Deadline.after(MAX_TIME);
        while (!targets.isEmpty()) {
            Target target = targets.element();
            Queue queue = target.entry.queue();
            ConsoleMessageFilter filter = causes.filter(given, queue, target.consumerGroup, target.place.archived);
            MessagePage found = search.page(queue, target.consumerGroup, filter, position, limit - results.size());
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
        Queue queue = target.entry.queue();
        ConsumerGroup consumerGroup = target.consumerGroup;
        return new SearchResult(
                queue.key().provider().queueApi().name(),
                queue.account(),
                queue.key().region(),
                consumerGroup.isDeadLetterGroup()
                        ? apis.of(queue).deadLetterQueueName(queue, consumerGroup)
                        : target.entry.name(),
                apis.of(queue).parentQueueName(queue, consumerGroup),
                queue.key().name(),
                apis.of(queue) instanceof ConsumerGroupActions ? consumerGroup.name() : null,
                queue.consumerGroups().size() > 1 && apis.of(queue) instanceof ConsumerGroupActions actions
                        ? actions.shortGroupName(queue, queue.ownerOf(consumerGroup))
                        : null,
                consumerGroup.isDeadLetterGroup() || !target.entry.sources().isEmpty(),
                now,
                message);
    }
}
