package dev.polyqueue.api.oci.resource;

import dev.polyqueue.api.oci.OciCaller;
import dev.polyqueue.api.oci.OciErrors;
import dev.polyqueue.api.oci.OciException;
import dev.polyqueue.api.oci.OciSettings;
import dev.polyqueue.api.oci.Ocid;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueListing;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.time.ClockRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
                .or(() -> queues.findAgain(queue.engineQueue()) // another server may have just created it
                        .flatMap(found -> new OciQueue(found).findConsumerGroup(consumerGroupId, now(queue))))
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
        return findQueue(account, queueId)
                .or(() -> deleted.addToQueues(account, queueId, List.of())
                        .filter(queue -> queue.id().equals(queueId))
                        .findFirst());
    }

    public Optional<OciConsumerGroup> findConsumerGroupOrDeleted(String account, String consumerGroupId) {
        return findConsumerGroup(account, consumerGroupId)
                .or(() -> deleted.addToConsumerGroups(account, consumerGroupId, List.of())
                        .filter(consumerGroup -> consumerGroup.id().equals(consumerGroupId))
                        .findFirst());
    }

    /** Like {@link #queues}, including deleted ones. */
    public Stream<OciQueue> queuesAndDeleted(String account) {
        return deleted.addToQueues(account, null, queues(account)).filter(this::isInRegion);
    }

    /** The consumer groups of all queues of an account in the server's region, including deleted ones. */
    public Stream<OciConsumerGroup> consumerGroupsAndDeleted(String account) {
        List<OciConsumerGroup> existing = queues(account).stream()
                .flatMap(queue -> consumerGroups(queue).stream())
                .toList();
        return deleted.addToConsumerGroups(account, null, existing).filter(each -> isInRegion(each.queue()));
    }

    /** The consumer groups of a queue, including deleted ones; empty if {@link #findQueueOrDeleted} finds no queue. */
    public Optional<Stream<OciConsumerGroup>> consumerGroupsAndDeleted(String account, String queueId) {
        return findQueue(account, queueId)
                .map(this::consumerGroups)
                .or(() -> findQueueOrDeleted(account, queueId).map(queue -> List.of()))
                .map(existing -> deleted.addToConsumerGroups(account, queueId, existing)
                        .filter(each -> each.queue().id().equals(queueId)));
    }

    private boolean isInRegion(OciQueue queue) {
        return queue.key().region().equals(region);
    }

    /** All queues of an account in the server's region. */
    public List<OciQueue> queues(String account) {
        List<OciQueue> found = new ArrayList<>();
        String after = null;
        List<Queue> page;
        do {
            page = list(account, "", after);
            page.forEach(queue -> removeIfDeleted(queue).ifPresent(found::add));
            after = page.isEmpty() ? null : page.get(page.size() - 1).key().name();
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
        return list(account, consumerGroup.queuePrefix(), null).stream()
                .filter(candidate ->
                        candidate.consumerGroup(consumerGroup.unique()).isPresent())
                .findFirst()
                .flatMap(this::removeIfDeleted);
    }

    private List<Queue> list(String account, String prefix, @Nullable String after) {
        return queues.list(new QueueListing(Provider.OCI, account, region, prefix, after, PAGE_SIZE));
    }

    private long now(OciQueue queue) {
        return clocks.now(queue.account());
    }
}
