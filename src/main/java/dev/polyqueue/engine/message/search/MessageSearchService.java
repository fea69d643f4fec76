package dev.polyqueue.engine.message.search;

import dev.polyqueue.engine.message.archive.ArchivePolicy;
import dev.polyqueue.engine.message.search.MessagePosition.Archived;
import dev.polyqueue.engine.message.search.MessagePosition.Queued;
import dev.polyqueue.engine.message.search.MessageSearchRepository.Row;
import dev.polyqueue.engine.message.search.MessageSearchRepository.Search;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import java.util.ArrayList;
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
    private final ArchivePolicy policy;
    private final ClockRegistry clocks;

    MessageSearchService(
            MessageSearchRepository repository,
            MessagePresenceRepository presence,
            ArchiveSearchRepository archive,
            RereadRepository rereads,
            ArchivePolicy policy,
            ClockRegistry clocks) {
        this.repository = repository;
        this.presence = presence;
        this.archive = archive;
        this.rereads = rereads;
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
            @Nullable MessagePosition after,
            int limit) {
        return next(queue, consumerGroup, criteria, after, limit, clocks.now(queue.account()));
    }

    /** @param now the time on the account's clock that decides the messages' states */
    public SearchPage next(
            Queue queue,
            ConsumerGroup consumerGroup,
            SearchCriteria criteria,
            @Nullable MessagePosition after,
            int limit,
            long now) {
        if (criteria.state() == MessageState.ARCHIVED) {
            Search all = new Search(queue, consumerGroup.id(), criteria, now, Long.MIN_VALUE);
            return page(archive.next(all, consumerGroup.archiveId(), (Archived) after, MAX_ROWS, limit));
        }
        long sentAfter = criteria.state() == MessageState.ANY ? hiddenUntil(queue, now) : queue.expiredUntil(now);
        if (!criteria.ids().isEmpty() && after == null) {
            Optional<FoundMessage> found = repository.findById(queue, consumerGroup.id(), criteria.ids());
            if (found.isPresent()) {
                Optional<FoundMessage> matching =
                        found.filter(each -> criteria.admits(each.message(), each.state(queue, now)));
                return new SearchPage(matching.stream().toList(), null, 1);
            }
        }
        Search search = new Search(queue, consumerGroup.id(), criteria, now, sentAfter);
        Queued from = (Queued) after;
        if (queue.isFifo()) {
            return fifo(search, from, limit);
        }
        boolean isById = from == null
                ? criteria.order().isBySending() && repository.hasAtMost(queue, consumerGroup.id(), MAX_SORTED)
                : from.isById();
        return isById ? byId(search, from, limit) : standard(search, from, limit);
    }

    /**
     * The time of sending up to which messages are left out. Maintenance can take a whole retention period to reach an
     * expired message. If it will archive it, the message stays in sight until then.
     */
    private long hiddenUntil(Queue queue, long now) {
        return policy.periodOf(queue).isZero() ? queue.expiredUntil(now) : Long.MIN_VALUE;
    }

    private SearchPage fifo(Search search, @Nullable Queued after, int limit) {
        Queued start = after == null ? Queued.fifo(0, 0, Long.MIN_VALUE, "") : after;
        return page(repository.fifo(search, start, MAX_ROWS, limit));
    }

    private static SearchPage page(List<Row> rows) {
        if (rows.isEmpty()) {
            return new SearchPage(List.of(), null, 0);
        }
        Row last = rows.getLast();
        return new SearchPage(matching(rows), last.found().position(), last.number());
    }

    private SearchPage byId(Search search, @Nullable Queued after, int limit) {
        long id = after != null ? after.id() : search.criteria().order().isNewestFirst() ? Long.MAX_VALUE : 0;
        List<Row> rows = repository.byId(search, id, MAX_ROWS, limit);
        if (rows.isEmpty()) {
            return new SearchPage(List.of(), null, 0);
        }
        Row last = rows.getLast();
        long lastId = last.found().position().id();
        boolean hasMore = repository.hasAfter(search, lastId);
        return new SearchPage(matching(rows), hasMore ? Queued.afterId(lastId) : null, last.number(), true);
    }

    private SearchPage standard(Search search, @Nullable Queued after, int limit) {
        SearchOrder order = search.criteria().order();
        boolean descending = order.isNewestFirst() || order == SearchOrder.AT_LEAST_ONCE;
        List<FoundMessage> found = new ArrayList<>();
        int read = 0;
        int buckets = 0; // counted so that a step also ends if there are many
        long bytes = 0;
        Queued position = after;
        while (found.size() < limit && read + buckets < MAX_ROWS && bytes < MAX_PAGE_BYTES) {
            List<Row> rows = position == null
                    ? List.of()
                    : repository.standard(search, position, MAX_ROWS - read, limit - found.size());
            if (rows.isEmpty()) {
                long bucket = position != null ? position.bucket() : descending ? Long.MAX_VALUE : Long.MIN_VALUE;
                Optional<Integer> next =
                        repository.nextBucket(search.queue(), search.consumerGroupId(), bucket, descending);
                if (next.isEmpty()) {
                    return new SearchPage(found, null, read);
                }
                long start = order.isNewestFirst() ? Long.MAX_VALUE : Long.MIN_VALUE;
                position = Queued.standard(next.get(), start, 0);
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
        }
        return new SearchPage(found, position, read);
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
