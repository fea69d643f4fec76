package dev.polyqueue.api.oci.resource;

import dev.polyqueue.api.oci.OciCaller;
import dev.polyqueue.api.oci.OciErrors;
import dev.polyqueue.api.oci.OciException;
import dev.polyqueue.api.oci.OciSettings;
import dev.polyqueue.api.oci.Ocid;
import dev.polyqueue.api.oci.paging.Page;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueListing;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.time.ClockRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Finds queues and consumer groups. The methods that take a caller throw an {@link OciException} if the resource does
 * not exist, or the caller may not use the queue.
 *
 * <p>Lookups for management operations remove resources whose deletion is complete. Message operations use the methods
 * that begin with {@code open}, which never write to the database.
 */
@Component
public class OciQueueDirectory {

    private static final int PAGE_SIZE = 1000;

    private final QueueService queues;
    private final OciResourceService resources;
    private final DeletedResourceFinder deleted;
    private final ClockRegistry clocks;
    private final String region;

    OciQueueDirectory(
            QueueService queues,
            OciResourceService resources,
            DeletedResourceFinder deleted,
            ClockRegistry clocks,
            OciSettings settings) {
        this.queues = queues;
        this.resources = resources;
        this.deleted = deleted;
        this.clocks = clocks;
        this.region = settings.region();
    }

    /** Finds a queue that accepts message operations: it is neither being created nor being deleted. */
    public OciQueue openQueue(String queueId, OciCaller caller) {
        OciQueue queue = queues.find(Ocid.queue(queueId).key(caller.account()))
                .map(OciQueue::new)
                .filter(found -> found.lifecycle().acceptsMessages(now(found)))
                .orElseThrow(() -> OciErrors.notFound("queue " + queueId));
        caller.checkMayUseQueue(queue.displayName(), () -> OciErrors.notFound("queue " + queueId));
        return queue;
    }

    /**
     * Finds the consumer group whose messages a request addresses.
     *
     * @param consumerGroupId null for the primary consumer group
     */
    public OciConsumerGroup openConsumerGroup(String queueId, @Nullable String consumerGroupId, OciCaller caller) {
        OciQueue queue = openQueue(queueId, caller);
        queue.checkMayNameConsumerGroup(consumerGroupId);
        OciConsumerGroup consumerGroup = findConsumerGroupOf(queue, consumerGroupId)
                .orElseThrow(() -> OciErrors.notFound("consumer group " + consumerGroupId));
        caller.recordConsumerGroup(
                consumerGroup.displayName(), consumerGroup.queue().hasSeveralGroups());
        return consumerGroup;
    }

    /** @param consumerGroupId null for the primary consumer group */
    public Optional<OciConsumerGroup> findConsumerGroupOf(OciQueue queue, @Nullable String consumerGroupId) {
        return queue.findConsumerGroup(consumerGroupId, now(queue));
    }

    /**
     * Like {@link #openConsumerGroup}, but finds its dead letters if the queue's OCID ends in
     * {@link Ocid#DEAD_LETTERS}.
     */
    public OciConsumerGroup openConsumerGroupOrDeadLetters(
            String queueId, @Nullable String consumerGroupId, OciCaller caller) {
        OciConsumerGroup source = openConsumerGroup(Ocid.withoutDeadLetters(queueId), consumerGroupId, caller);
        if (!queueId.endsWith(Ocid.DEAD_LETTERS)) {
            return source;
        }
        return source.engineQueue()
                .deadLetterGroup(source.engineConsumerGroup())
                .map(deadLetters -> new OciConsumerGroup(source.queue(), deadLetters))
                .orElseThrow(() -> OciErrors.notFound("queue " + queueId));
    }

    /** Finds a queue in any lifecycle state but {@code DELETED}. */
    public OciQueue queue(String queueId, OciCaller caller) {
        return allowedQueue(findQueue(caller.account(), queueId), queueId, caller);
    }

    /** Finds a queue in any lifecycle state. */
    public OciQueue queueOrDeleted(String queueId, OciCaller caller) {
        return allowedQueue(findQueueOrDeleted(caller.account(), queueId), queueId, caller);
    }

    private static OciQueue allowedQueue(Optional<OciQueue> found, String queueId, OciCaller caller) {
        OciQueue queue = found.orElseThrow(() -> OciErrors.notFound("queue " + queueId));
        caller.checkMayUseQueue(queue.displayName(), () -> OciErrors.notFound("queue " + queueId));
        return queue;
    }

    /** Finds a consumer group in any lifecycle state but {@code DELETED}. */
    public OciConsumerGroup consumerGroup(String id, OciCaller caller) {
        return allowedConsumerGroup(findConsumerGroup(caller.account(), id), id, caller);
    }

    /** Finds a consumer group in any lifecycle state. */
    public OciConsumerGroup consumerGroupOrDeleted(String id, OciCaller caller) {
        return allowedConsumerGroup(findConsumerGroupOrDeleted(caller.account(), id), id, caller);
    }

    private static OciConsumerGroup allowedConsumerGroup(
            Optional<OciConsumerGroup> found, String id, OciCaller caller) {
        OciConsumerGroup consumerGroup = found.orElseThrow(() -> OciErrors.notFound("consumer group " + id));
        caller.recordConsumerGroup(
                consumerGroup.displayName(), consumerGroup.queue().hasSeveralGroups());
        caller.checkMayUseQueue(consumerGroup.queue().displayName(), () -> OciErrors.notFound("consumer group " + id));
        return consumerGroup;
    }

    /** Finds a queue by its OCID. */
    public Optional<OciQueue> findQueue(String account, String queueId) {
        Ocid queue = Ocid.parse(Ocid.QUEUE, queueId);
        return queue == null
                ? Optional.empty()
                : queues.find(queue.key(account)).flatMap(this::removeIfDeleted);
    }

    /** Finds a consumer group by its OCID. A primary one has the OCID of its queue. */
    public Optional<OciConsumerGroup> findConsumerGroup(String account, String consumerGroupId) {
        return findQueue(account, consumerGroupId)
                .or(() -> Optional.ofNullable(Ocid.parse(Ocid.CONSUMER_GROUP, consumerGroupId))
                        .flatMap(ocid -> queueOf(account, ocid)))
                .flatMap(queue -> consumerGroups(queue).stream()
                        .filter(candidate -> candidate.id().equals(consumerGroupId))
                        .findFirst());
    }

    public Optional<OciQueue> findQueueOrDeleted(String account, String queueId) {
        return findQueue(account, queueId).or(() -> deleted.findQueue(account, queueId));
    }

    public Optional<OciConsumerGroup> findConsumerGroupOrDeleted(String account, String consumerGroupId) {
        return findConsumerGroup(account, consumerGroupId)
                .or(() -> deleted.findConsumerGroup(account, consumerGroupId));
    }

    /** A page of the queues in the server's region that the caller may use, including deleted ones. */
    public Page<OciQueue> listQueues(
            @Nullable String compartment, ResourceFilter filter, Listing listing, OciCaller caller) {
        String account = caller.account();
        long now = clocks.now(account);
        Predicate<OciQueue> wanted = queue -> (compartment == null || compartment.equals(queue.compartment()))
                && filter.matches(queue, now)
                && caller.rights().allowsQueue(queue.displayName());
        String id = filter.id();
        return id != null
                ? listing.page(
                        findQueueOrDeleted(account, id).filter(wanted).stream().toList())
                : page(
                        listing,
                        queues(account),
                        wanted,
                        missing -> deleted.queues(
                                account, compartment, filter, listing, caller.rights()::allowsQueue, missing));
    }

    /**
     * Like {@link #listQueues}, for their consumer groups.
     *
     * @param queueId null for all queues
     * @throws OciException if that queue neither exists nor is shown as deleted
     */
    public Page<OciConsumerGroup> listConsumerGroups(
            @Nullable String queueId, ResourceFilter filter, Listing listing, OciCaller caller) {
        String account = caller.account();
        long now = clocks.now(account);
        Predicate<OciConsumerGroup> wanted =
                group -> (queueId == null || queueId.equals(group.queue().id()))
                        && filter.matches(group, now)
                        && caller.rights().allowsQueue(group.queue().displayName());
        if (queueId != null && findQueueOrDeleted(account, queueId).isEmpty()) {
            throw OciErrors.notFound("queue " + queueId);
        }
        String id = filter.id();
        if (id != null) {
            return listing.page(findConsumerGroupOrDeleted(account, id).filter(wanted).stream()
                    .toList());
        }
        Stream<OciQueue> existing = queueId == null ? queues(account).stream() : findQueue(account, queueId).stream();
        return page(
                listing,
                existing.flatMap(queue -> consumerGroups(queue).stream()).toList(),
                wanted,
                missing -> deleted.consumerGroups(account, queueId, filter, listing, missing));
    }

    /**
     * Leaves out deleted resources that also exist: one exists while it is being deleted, and a queue file can create
     * it again with the same OCID.
     */
    private static <T extends OciResource> Page<T> page(
            Listing listing, List<T> existing, Predicate<T> wanted, Function<Predicate<T>, List<T>> findDeleted) {
        Set<String> ids = existing.stream().map(OciResource::id).collect(Collectors.toSet());
        List<T> found = new ArrayList<>(findDeleted.apply(wanted.and(each -> !ids.contains(each.id()))));
        existing.stream().filter(wanted).forEach(found::add);
        return listing.page(found);
    }

    /** All queues of an account in the server's region. */
    public List<OciQueue> queues(String account) {
        List<OciQueue> found = new ArrayList<>();
        String after = null;
        List<Queue> page;
        do {
            page = queues.list(new QueueListing(Provider.OCI, account, region, "", after, PAGE_SIZE));
            page.forEach(queue -> removeIfDeleted(queue).ifPresent(found::add));
            after = page.isEmpty() ? null : page.getLast().key().name();
        } while (page.size() == PAGE_SIZE);
        return found;
    }

    /** The consumer groups of a queue. */
    public List<OciConsumerGroup> consumerGroups(OciQueue queue) {
        for (OciConsumerGroup consumerGroup : queue.allConsumerGroups()) {
            if (consumerGroup.state(now(queue)) == LifecycleState.DELETED) {
                resources.remove(consumerGroup);
            }
        }
        return queue.consumerGroups(now(queue));
    }

    private Optional<OciQueue> removeIfDeleted(Queue found) {
        OciQueue queue = new OciQueue(found);
        if (queue.lifecycle().isDeleted(now(queue))) {
            resources.remove(queue);
            return Optional.empty();
        }
        return Optional.of(queue);
    }

    /** Finds the queue by the start of its name, which is part of the consumer group's OCID. */
    private Optional<OciQueue> queueOf(String account, Ocid consumerGroup) {
        QueueListing listing =
                new QueueListing(Provider.OCI, account, region, consumerGroup.queuePrefix(), null, PAGE_SIZE);
        return queues.listNames(listing).stream()
                .flatMap(name -> queues.findCurrent(new QueueKey(Provider.OCI, account, region, name)).stream())
                .filter(candidate ->
                        candidate.consumerGroup(consumerGroup.unique()).isPresent())
                .findFirst()
                .flatMap(this::removeIfDeleted);
    }

    private long now(OciQueue queue) {
        return clocks.now(queue.account());
    }
}
