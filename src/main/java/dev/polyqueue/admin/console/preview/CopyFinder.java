package dev.polyqueue.admin.console.preview;

import dev.polyqueue.admin.console.catalog.QueueCatalog;
import dev.polyqueue.admin.console.message.ConsoleMessageFilter;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.engine.bulk.BulkEffect;
import dev.polyqueue.engine.concurrent.Deadline;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.message.search.MessageSearchService;
import dev.polyqueue.engine.message.search.MessageState;
import dev.polyqueue.engine.message.search.SearchCriteria;
import dev.polyqueue.engine.message.search.SearchCursor;
import dev.polyqueue.engine.message.search.SearchOrder;
import dev.polyqueue.engine.message.search.SearchPage;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueCache;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Finds what a delete leaves in other consumer groups, dead letters and archives. */
@Component
@ConditionalOnConsole
final class CopyFinder {

    /** Each place is searched this far, even after the time for the search is up. */
    private static final int MIN_READ = 2_000;

    private static final int MAX_PER_STEP = 1_000;

    /** Holds even for large messages, and is well below the time after which a silent task counts as failed. */
    private static final Duration MAX_TIME = Duration.ofSeconds(10);

    private record Store(Queue queue, ConsumerGroup group, boolean archived) {}

    private final QueueCatalog catalog;
    private final QueueCache queues;
    private final MessageSearchService search;
    private final ApiRegistry apis;

    CopyFinder(QueueCatalog catalog, QueueCache queues, MessageSearchService search, ApiRegistry apis) {
        this.catalog = catalog;
        this.queues = queues;
        this.search = search;
        this.apis = apis;
    }

    /**
     * Conditions on the content are applied to all other places. Without any, it looks for the deleted messages' copies
     * in the other consumer groups.
     *
     * @param searched null if the messages were not chosen by a search, or its conditions are no longer known
     * @param time how long to go on in large places
     */
    List<Effect> find(BulkEffect delete, @Nullable ConsoleMessageFilter searched, Duration time) {
        Queue queue = delete.queue();
        Stream<Store> stores = storesOf(queue, queue.allConsumerGroups());
        if (searched != null && isAboutContent(searched)) {
            Store own = new Store(queue, delete.group(), delete.action().isOnArchive());
            Stream<Store> others = Stream.concat(stores, deadLetterQueue(queue));
            return count(others.filter(store -> !store.equals(own)), searched, _ -> true, time);
        }
        if (delete.messages() == 0) {
            return List.of();
        }
        ConsumerGroup owner = queue.ownerOf(delete.group());
        Stream<Store> others =
                stores.filter(store -> !queue.ownerOf(store.group).equals(owner));
        Set<Long> origins = delete.origins();
        return origins == null
                ? others.findAny().stream()
                        .map(_ -> Effect.note("elsewhere", "The other consumer groups keep their copies."))
                        .toList()
                : count(
                        others,
                        ConsoleMessageFilter.of(Map.of(), apis.of(queue)),
                        each -> each.isOrRepeats(origins),
                        time);
    }

    private static boolean isAboutContent(ConsoleMessageFilter filter) {
        return filter.needsBody()
                || !filter.criteria().inAttributes().isEmpty()
                || !filter.criteria().messageGroup().isEmpty();
    }

    private static Stream<Store> storesOf(Queue queue, List<ConsumerGroup> groups) {
        return groups.stream()
                .flatMap(group -> Stream.of(new Store(queue, group, false), new Store(queue, group, true)));
    }

    private Stream<Store> deadLetterQueue(Queue queue) {
        return Optional.ofNullable(queue.settings().redrive())
                .map(Redrive::deadLetterQueue)
                .flatMap(name -> queues.find(queue.key().sibling(name)))
                .filter(target -> target.id() != queue.id())
                .stream()
                .flatMap(target -> storesOf(target, List.of(target.primary())));
    }

    private List<Effect> count(
            Stream<Store> stores, ConsoleMessageFilter filter, Predicate<Message> isWanted, Duration time) {
        Deadline enough = Deadline.after(time);
        Deadline end = Deadline.after(MAX_TIME);
        SearchCriteria asked =
                filter.withOrder(SearchOrder.LAST_SENT_FIRST, false).criteria();
        List<Effect> effects = new ArrayList<>();
        for (Store store : stores.toList()) {
            MessageState state = store.archived ? MessageState.ARCHIVED : MessageState.ANY;
            SearchCriteria criteria = asked.with(state, asked.order(), asked.bodyBytes());
            long found = 0;
            long read = 0;
            SearchCursor cursor = null;
            do {
                SearchPage page = search.next(store.queue, store.group, criteria, cursor, MAX_PER_STEP);
                found += page.messages().stream()
                        .map(FoundMessage::message)
                        .filter(filter.exact().and(isWanted))
                        .count();
                read += page.read();
                cursor = page.end();
            } while (cursor != null && !end.hasPassed() && (read < MIN_READ || !enough.hasPassed()));
            if (found > 0 || cursor != null) {
                effects.add(describe(store, found, cursor == null));
            }
        }
        return effects;
    }

    private Effect describe(Store store, long found, boolean isComplete) {
        Place place = Place.of(catalog, store.queue, store.group, store.archived);
        String template = found == 0
                ? "Any matches in %s stay there. It is too large to check here, so search it."
                : "# {matches|match} in %s, and {stays|stay} there.";
        return Effect.of("elsewhere", found, isComplete, template, place).in(place);
    }
}
