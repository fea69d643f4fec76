package dev.polyqueue.admin.console.message;

import dev.polyqueue.admin.console.catalog.AccountFilter;
import dev.polyqueue.admin.console.catalog.QueueCatalog.Entry;
import dev.polyqueue.engine.message.search.MessageState;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The queues that a search of several covers, and its conditions. */
public final class SearchScope {

    /** A consumer group to search, or its archive. */
    public record Target(Entry entry, ConsumerGroup consumerGroup, Place place) {

        public Queue queue() {
            return entry.queue();
        }

        public boolean isArchive() {
            return place.archived;
        }
    }

    /**
     * A target's place in the search. Searching by ID keeps a cursor valid while queues are created and deleted.
     * Dead letters follow their sources, and the archives come last, so that a message is not missed if it moves there
     * meanwhile.
     *
     * @param depth see {@link DeadLetterPaths#depthOf}; 0 for an archive
     */
    public record Place(boolean archived, int depth, int consumerGroupId) {

        static final Comparator<Place> ORDER = Comparator.comparing(Place::archived)
                .thenComparingInt(Place::depth)
                .thenComparingInt(Place::consumerGroupId);

        String cursor() {
            return (archived ? "a" : depth > 0 ? depth + "d" : "") + consumerGroupId;
        }
    }

    final SearchParameters given;
    final List<Entry> entries;
    final MessageState state;
    private final AccountFilter accounts;
    private final @Nullable Queue named;
    private final @Nullable ConsumerGroup chosen;

    SearchScope(
            SearchParameters given,
            List<Entry> entries,
            MessageState state,
            AccountFilter accounts,
            @Nullable Queue named,
            @Nullable ConsumerGroup chosen) {
        this.given = given;
        this.entries = entries;
        this.state = state;
        this.accounts = accounts;
        this.named = named;
        this.chosen = chosen;
    }

    SearchScope with(SearchParameters otherConditions, MessageState otherState) {
        return new SearchScope(otherConditions, entries, otherState, accounts, named, chosen);
    }

    public List<Queue> queues() {
        return entries.stream().map(Entry::queue).toList();
    }

    public AccountFilter accounts() {
        return accounts;
    }

    /** Whether the user has named a queue. */
    public boolean isOneQueue() {
        return named != null;
    }

    public boolean includes(Queue queue, ConsumerGroup group) {
        return (named == null ? accounts.includes(queue.account()) : named.id() == queue.id())
                && (chosen == null || chosen.name().equals(group.name()));
    }

    /** Whether it has a condition besides a period and a state, and none of them has an empty value. */
    public boolean hasConditionsWithValues() {
        return given.hasConditionsWithValues();
    }
}
