package dev.polyqueue.api.oci.resource;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import dev.polyqueue.api.oci.OciSettings;
import dev.polyqueue.api.oci.Ocid;
import dev.polyqueue.api.oci.paging.PageToken;
import dev.polyqueue.api.oci.workrequest.OciWorkRequestService;
import dev.polyqueue.api.oci.workrequest.Work;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.testtools.DeletionRecords;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.workrequest.DeletedResource;
import dev.polyqueue.engine.workrequest.DeletedResource.Kind;
import dev.polyqueue.engine.workrequest.DeletedResourceListing;
import dev.polyqueue.engine.workrequest.DeletedResourceListing.Entry;
import dev.polyqueue.engine.workrequest.DeletedResourceListing.Position;
import dev.polyqueue.engine.workrequest.WorkRequestService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/**
 * The queues and consumer groups that Get and List still show as {@code DELETED} (contract section 2.5). Each has its
 * own record of its last state. The engine no longer has them as queues, so nothing else sees them.
 */
@Component
class DeletedResourceFinder implements DeletionRecords {

    private static final Duration SHOWN_FOR = Duration.ofHours(24);

    /** The fewest names to read at a time. */
    private static final int MIN_BATCH = 500;

    /** Its JSON is stored, so a change to the records in {@link Queue} needs a migration. */
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .changeDefaultVisibility(visibility -> visibility.withIsGetterVisibility(Visibility.NONE))
            .build();

    private final OciWorkRequestService workRequests;
    private final WorkRequestService store;
    private final ClockRegistry clocks;
    private final String region;

    DeletedResourceFinder(
            OciWorkRequestService workRequests, WorkRequestService store, ClockRegistry clocks, OciSettings settings) {
        this.workRequests = workRequests;
        this.store = store;
        this.clocks = clocks;
        this.region = settings.region();
    }

    /** Records the deletion of a queue or one of its consumer groups, which is already marked as deleting. */
    void record(Work work, OciQueue queue, String resourceId) {
        boolean wholeQueue = queue.id().equals(resourceId);
        List<DeletedResource> deleted = new ArrayList<>();
        if (wholeQueue) {
            deleted.add(recordOf(Kind.QUEUE, queue, queue, queue.engineQueue().primary()));
        }
        queue.allConsumerGroups().stream()
                .filter(group -> wholeQueue || group.id().equals(resourceId))
                .map(group -> recordOf(Kind.CONSUMER_GROUP, group, queue, group.engineConsumerGroup()))
                .forEach(deleted::add);
        workRequests.recordDeletion(work, queue.compartment(), queue.displayName(), resourceId, deleted);
    }

    private static DeletedResource recordOf(Kind kind, OciResource resource, OciQueue queue, ConsumerGroup group) {
        return new DeletedResource(
                kind,
                resource.id(),
                queue.id(),
                queue.key().region(),
                queue.compartment(),
                resource.displayName(),
                resource.timeCreated(),
                MAPPER.writeValueAsString(finished(queue.engineQueue(), group)));
    }

    @Override
    public void forget(String account) {
        workRequests.forgetDeletions(account);
    }

    /**
     * The queue with only its primary consumer group and the given one. All operations are marked as finished, so that
     * the resource stays deleted even if a test sets the clock back.
     */
    private static Queue finished(Queue queue, ConsumerGroup group) {
        List<ConsumerGroup> consumerGroups = Stream.of(queue.primary(), group)
                .distinct()
                .map(each -> new ConsumerGroup(
                        each.id(),
                        each.archiveId(),
                        each.name(),
                        each.primary(),
                        null,
                        each.definition()
                                .withAttributes(ResourceAttributes.finished(
                                        each.definition().attributes())),
                        each.createdAt(),
                        each.modifiedAt()))
                .toList();
        return new Queue(
                queue.id(),
                queue.key(),
                queue.kind(),
                queue.definition()
                        .withAttributes(
                                ResourceAttributes.finished(queue.definition().attributes())),
                consumerGroups,
                queue.createdAt(),
                queue.modifiedAt(),
                queue.version());
    }

    Optional<OciQueue> findQueue(String account, String id) {
        return find(account, Kind.QUEUE, id).map(DeletedResourceFinder::queue);
    }

    /** Includes the consumer groups that were deleted with their queue. */
    Optional<OciConsumerGroup> findConsumerGroup(String account, String id) {
        return find(account, Kind.CONSUMER_GROUP, id).map(DeletedResourceFinder::consumerGroup);
    }

    private Optional<String> find(String account, Kind kind, String id) {
        return Ocid.parse(Ocid.QUEUE, id) == null && Ocid.parse(Ocid.CONSUMER_GROUP, id) == null
                ? Optional.empty()
                : store.lastState(account, kind, id, shownSince(account));
    }

    /** The deleted queues in the server's region that may be on a page. */
    List<OciQueue> queues(
            String account,
            @Nullable String compartment,
            ResourceFilter filter,
            Listing listing,
            Predicate<String> allowsName,
            Predicate<OciQueue> wanted) {
        Scope scope = new Scope(account, Kind.QUEUE, region, null, compartment);
        return list(scope, filter, listing, allowsName, DeletedResourceFinder::queue, wanted);
    }

    /** @param queueId null for the consumer groups of all queues in the server's region */
    List<OciConsumerGroup> consumerGroups(
            String account,
            @Nullable String queueId,
            ResourceFilter filter,
            Listing listing,
            Predicate<OciConsumerGroup> wanted) {
        Scope scope = new Scope(account, Kind.CONSUMER_GROUP, queueId == null ? region : null, queueId, null);
        return list(scope, filter, listing, _ -> true, DeletedResourceFinder::consumerGroup, wanted);
    }

    private record Scope(
            String account,
            Kind kind,
            @Nullable String region,
            @Nullable String queueId,
            @Nullable String compartment) {}

    /** Reads on until it has one more than a page, which tells whether there is another page. */
    private <T extends OciResource> List<T> list(
            Scope scope,
            ResourceFilter filter,
            Listing listing,
            Predicate<String> allowsName,
            Function<String, T> parse,
            Predicate<T> wanted) {
        if (filter.state() != null && filter.state() != LifecycleState.DELETED) {
            return List.of();
        }
        List<T> found = new ArrayList<>();
        int size = Math.max(listing.limit() + 1, MIN_BATCH);
        int unwanted = 0;
        Position after = start(listing);
        while (true) {
            DeletedResourceListing next = listingOf(scope, filter, listing, after, size);
            List<Entry> batch = store.listDeleted(next);
            // Reads ahead by the number of unwanted records, so that many of them need few queries
            int missing = listing.limit() + 1 - found.size() + unwanted;
            List<Position> chosen = batch.stream()
                    .filter(entry -> allowsName.test(entry.name()))
                    .limit(missing)
                    .map(Entry::position)
                    .toList();
            List<T> read = store
                    .lastStates(next, chosen.stream().map(Position::id).toList())
                    .stream()
                    .map(parse)
                    .filter(wanted)
                    .toList();
            found.addAll(read);
            unwanted += chosen.size() - read.size();
            boolean usedUp = chosen.size() < missing;
            if (found.size() > listing.limit() || (usedUp && batch.size() < size)) {
                return found;
            }
            after = usedUp ? batch.get(size - 1).position() : chosen.get(missing - 1);
        }
    }

    private static @Nullable Position start(Listing listing) {
        PageToken after = listing.after();
        if (after == null) {
            return null;
        }
        if (after.id().indexOf('\0') >= 0) { // PostgreSQL accepts no text that contains it
            throw PageToken.invalidToken();
        }
        String key = listing.by() == SortBy.DISPLAY_NAME ? after.key() : Long.toString(after.number());
        return new Position(key, after.id());
    }

    private DeletedResourceListing listingOf(
            Scope scope, ResourceFilter filter, Listing listing, @Nullable Position after, int limit) {
        return new DeletedResourceListing(
                scope.account(),
                scope.kind(),
                shownSince(scope.account()),
                scope.region(),
                scope.queueId(),
                scope.compartment(),
                filter.displayName(),
                listing.by() == SortBy.DISPLAY_NAME,
                listing.order() == SortOrder.ASC,
                after,
                limit);
    }

    private long shownSince(String account) {
        return clocks.now(account) - SHOWN_FOR.toMillis();
    }

    private static OciQueue queue(String lastState) {
        return new OciQueue(MAPPER.readValue(lastState, Queue.class));
    }

    private static OciConsumerGroup consumerGroup(String lastState) {
        OciQueue queue = queue(lastState);
        List<ConsumerGroup> groups = queue.engineQueue().allConsumerGroups();
        return new OciConsumerGroup(queue, groups.getLast());
    }
}
