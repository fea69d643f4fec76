package dev.polyqueue.engine.message.search;

import dev.polyqueue.engine.message.archive.ArchiveOriginRepository;
import dev.polyqueue.engine.message.archive.ArchivePolicy;
import dev.polyqueue.engine.message.search.MessagePosition.Archived;
import dev.polyqueue.engine.message.search.MessagePosition.Queued;
import dev.polyqueue.engine.message.search.MessageSearchRepository.Row;
import dev.polyqueue.engine.message.search.MessageSearchRepository.Search;
import dev.polyqueue.engine.message.search.SearchCursor.Pass;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueSettings.Bucketing;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/**
 * Searches the messages of a consumer group without receiving them, however many there are. Each call is one short
 * transaction, so that a long search delays nobody.
 */
@Service
@Transactional(readOnly = true, timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS)
public class MessageSearchService {

    /** PostgreSQL reads this many rows with 1 kB bodies in about 10 milliseconds. */
    private static final int MAX_ROWS = 5_000;

    /** This many messages can be sorted in a few milliseconds. */
    static final int MAX_SORTED = 10_000;

    /** A step ends once the bodies and attributes that it returns have this size. */
    static final int MAX_PAGE_BYTES = 256 << 10;

    private final MessageSearchRepository repository;
    private final MessagePresenceRepository presence;
    private final ArchiveSearchRepository archive;
    private final RereadRepository rereads;
    private final ArchiveOriginRepository origins;
    private final ArchivePolicy policy;
    private final ClockRegistry clocks;

    MessageSearchService(
            MessageSearchRepository repository,
            MessagePresenceRepository presence,
            ArchiveSearchRepository archive,
            RereadRepository rereads,
            ArchiveOriginRepository origins,
            ArchivePolicy policy,
            ClockRegistry clocks) {
        this.repository = repository;
        this.presence = presence;
        this.archive = archive;
        this.rereads = rereads;
        this.origins = origins;
        this.policy = policy;
        this.clocks = clocks;
    }

    /**
     * The IDs of those consumer groups and dead-letter groups that have a message in any state, even an expired one.
     * Work on many queues can skip the others.
     */
    public Set<Integer> groupsWithMessages(List<Queue> queues) {
        return presence.groupsWithMessages(queues);
    }

    /**
     * Reads the next messages.
     *
     * @param after the end of the previous step with the same criteria, or null to begin
     */
    public SearchPage next(
            Queue queue,
            ConsumerGroup consumerGroup,
            SearchCriteria criteria,
            @Nullable SearchCursor after,
            int limit) {
        return next(queue, consumerGroup, criteria, after, limit, clocks.now(queue.account()));
    }

    /** @param now the time on the account's clock that decides the messages' states */
    public SearchPage next(
            Queue queue,
            ConsumerGroup consumerGroup,
            SearchCriteria criteria,
            @Nullable SearchCursor after,
            int limit,
            long now) {
        if (criteria.state() == MessageState.ARCHIVED) {
            Search all = new Search(queue, consumerGroup.id(), criteria, now, Long.MIN_VALUE);
            Archived from = after == null ? null : (Archived) after.after();
            return page(Pass.BY_KEY, archive.next(all, consumerGroup.archiveId(), from, MAX_ROWS, limit), null);
        }
        long sentAfter = criteria.state() != MessageState.ANY
                ? queue.expiredUntil(now)
                : criteria.withExpired() ? Long.MIN_VALUE : hiddenUntil(queue, now);
        if (!criteria.ids().isEmpty() && after == null) {
            Optional<FoundMessage> found = repository.findById(queue, consumerGroup.id(), criteria.ids());
            if (found.isPresent()) {
                Optional<FoundMessage> matching =
                        found.filter(each -> criteria.admits(each.message(), each.state(queue, now)));
                return new SearchPage(matching.stream().toList(), Pass.BY_ID, null, 1);
            }
        }
        Search search = new Search(queue, consumerGroup.id(), criteria, now, sentAfter);
        if (queue.isFifo()) {
            Queued from = after == null ? Queued.fifo(0, 0, Long.MIN_VALUE, "") : (Queued) after.after();
            return page(Pass.BY_KEY, repository.fifo(search, from, MAX_ROWS, limit), null);
        }
        if (after == null) {
            return criteria.order().isBySending() && repository.hasAtMost(queue, consumerGroup.id(), MAX_SORTED)
                    ? byId(search, start(search), limit)
                    : byKey(search, null, limit);
        }
        Queued from = (Queued) after.after();
        return switch (after.pass()) {
            case BY_ID -> byId(search, from, limit);
            case BY_KEY -> byKey(search, from, limit);
            case RECEIVED_ONCE ->
                page(
                        Pass.RECEIVED_ONCE,
                        repository.receivedOnce(search, from, MAX_ROWS, limit),
                        new SearchCursor(Pass.MOVED, start(search)));
            case MOVED -> page(Pass.MOVED, repository.moved(search, from.id(), MAX_ROWS, limit), null);
        };
    }

    /**
     * The time of sending up to which messages are left out. Maintenance can take a whole retention period to reach an
     * expired message. If it will archive it, the message stays in sight until then.
     */
    private long hiddenUntil(Queue queue, long now) {
        return policy.periodOf(queue).isZero() ? queue.expiredUntil(now) : Long.MIN_VALUE;
    }

    /** A position before all messages, in the direction of the search. */
    private static Queued start(Search search) {
        long first = search.criteria().order().isNewestFirst() ? Long.MAX_VALUE : 0;
        return Queued.standard(0, first, first);
    }

    /** @param nextPass where the search continues if there are no rows */
    private static SearchPage page(Pass pass, List<Row> rows, @Nullable SearchCursor nextPass) {
        if (rows.isEmpty()) {
            return new SearchPage(List.of(), pass, nextPass, 0);
        }
        Row last = rows.getLast();
        int read = pass == Pass.RECEIVED_ONCE || pass == Pass.MOVED ? 0 : last.number();
        return new SearchPage(
                matching(rows), pass, new SearchCursor(pass, last.found().position()), read);
    }

    private SearchPage byId(Search search, Queued after, int limit) {
        SearchPage page = page(Pass.BY_ID, repository.byId(search, after.id(), MAX_ROWS, limit), null);
        SearchCursor end = page.end();
        return end == null || repository.hasAfter(search, end.after().id())
                ? page
                : new SearchPage(page.messages(), Pass.BY_ID, null, page.read());
    }

    private SearchPage byKey(Search search, @Nullable Queued after, int limit) {
        boolean newestFirst = search.criteria().order().isNewestFirst();
        // In SQS, a first receive moves a message to the next lower bucket
        boolean descending = newestFirst || search.queue().settings().bucketing() == Bucketing.RECEIVE_STATE;
        List<FoundMessage> found = new ArrayList<>();
        int read = 0;
        int buckets = 0; // counted so that a step also ends if there are many
        long bytes = 0;
        Queued position = after;
        do {
            List<Row> rows = position == null
                    ? List.of()
                    : repository.standard(search, position, MAX_ROWS - read, limit - found.size());
            if (rows.isEmpty()) {
                long bucket = position != null ? position.bucket() : descending ? Long.MAX_VALUE : Long.MIN_VALUE;
                Optional<Integer> next =
                        repository.nextBucket(search.queue(), search.consumerGroupId(), bucket, descending);
                if (next.isEmpty()) {
                    Pass nextPass = search.hasPassForReceivedOnce() ? Pass.RECEIVED_ONCE : Pass.MOVED;
                    return new SearchPage(found, Pass.BY_KEY, new SearchCursor(nextPass, start(search)), read);
                }
                position = Queued.standard(next.get(), newestFirst ? Long.MAX_VALUE : Long.MIN_VALUE, 0);
                buckets++;
            } else {
                for (FoundMessage each : matching(rows)) {
                    found.add(each);
                    bytes += each.message().body().length
                            + each.message().attributes().valueBytes();
                }
                Row last = rows.getLast();
                read += last.number();
                position = (Queued) last.found().position();
            }
        } while (found.size() < limit && read + buckets < MAX_ROWS && bytes < MAX_PAGE_BYTES);
        return new SearchPage(found, Pass.BY_KEY, new SearchCursor(Pass.BY_KEY, position), read);
    }

    private static List<FoundMessage> matching(List<Row> rows) {
        return rows.stream().filter(Row::matches).map(Row::found).toList();
    }

    /**
     * Finds a message by its position, even if a receive or a visibility change has moved it since.
     *
     * @param withBody whether to return the body, which may be large
     */
    public Optional<FoundMessage> find(
            Queue queue, ConsumerGroup consumerGroup, MessagePosition position, boolean withBody) {
        return switch (position) {
            case Archived archived -> archive.find(queue, consumerGroup.archiveId(), archived.key(), withBody);
            case Queued queued -> repository.find(queue, consumerGroup.id(), queued, withBody);
        };
    }

    /**
     * Reads selected messages again, unless they have been received since. Stops early if they are large.
     *
     * @param positions at least one. Either all are archived, or none
     */
    public Reread reread(
            Queue queue, ConsumerGroup consumerGroup, List<MessagePosition> positions, boolean withBodies) {
        long now = clocks.now(queue.account());
        return rereads.read(queue, consumerGroup, positions, withBodies, now, hiddenUntil(queue, now));
    }

    /** The given IDs, and the origins of those that belong to replays in a consumer group's archive. */
    public Set<Long> withOrigins(Queue queue, ConsumerGroup consumerGroup, Set<Long> ids) {
        Set<Long> all = new HashSet<>(ids);
        all.addAll(origins.originsOf(queue, consumerGroup, ids));
        return all;
    }

    /**
     * Reads a page of the message groups of a FIFO queue.
     *
     * @param text a part of the name, in upper or lower case; empty for all
     * @param blocked whether to return only groups whose first message is hidden, or in OCI any message
     * @param after the cursor of the previous page's last group, or 0 to begin
     */
    public MessageGroups groups(
            Queue queue,
            ConsumerGroup consumerGroup,
            String text,
            boolean blocked,
            MessageGroupOrder order,
            long after,
            int limit) {
        long now = clocks.now(queue.account());
        List<MessageGroup> groups =
                repository.groups(queue, consumerGroup.id(), text, blocked ? now : Long.MIN_VALUE, order, after, limit);
        return repository.withCounts(queue, consumerGroup.id(), groups, now);
    }
}
