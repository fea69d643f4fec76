package dev.polyqueue.api.oci.resource;

import dev.polyqueue.api.oci.OciCaller;
import dev.polyqueue.api.oci.OciErrors;
import dev.polyqueue.api.oci.OciException;
import dev.polyqueue.api.oci.OciSettings;
import dev.polyqueue.api.oci.Ocid;
import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueListing;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.time.Clock;
import dev.polyqueue.engine.time.Clocks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Finds queues and consumer groups. The methods that take a caller also check that it may use the queue, and throw an
 * {@link OciException} if it may not, or there is no such resource.
 *
 * <p>Lookups for management operations remove resources whose deletion is complete. Message operations use the methods
 * that begin with {@code open}, which never write to the database.
 */
@Component
public class OciQueueDirectory {

    private static final int PAGE_SIZE = 1000;

    private final QueueService queues;
    private final OciResourceService resources;
    private final Clock clock;
    private final String region;

    OciQueueDirectory(QueueService queues, OciResourceService resources, Clocks clocks, OciSettings settings) {
        this.queues = queues;
        this.resources = resources;
        this.clock = clocks.of(Ocid.account());
        this.region = settings.region();
    }

    /** Finds a queue that accepts message operations: it is neither being created nor being deleted. */
    public OciQueue openQueue(String queueId, OciCaller caller) {
        OciQueue queue = queues.find(Ocid.queue(queueId).key())
                .map(OciQueue::new)
                .filter(found -> found.lifecycle().acceptsMessages(clock.now()))
                .orElseThrow(() -> OciErrors.notFound("queue " + queueId));
        caller.checkMayUseQueue(queue.displayName());
        return queue;
    }

    /**
     * Finds the consumer group whose messages a request addresses.
     *
     * @param consumerGroupId null for the primary consumer group
     */
    public OciConsumerGroup openConsumerGroup(String queueId, @Nullable String consumerGroupId, OciCaller caller) {
        OciQueue queue = openQueue(queueId, caller);
        return queue.findConsumerGroup(consumerGroupId, clock.now())
                .or(() -> queues.findAgain(queue.engineQueue()) // another node may have just created it
                        .flatMap(found -> new OciQueue(found).findConsumerGroup(consumerGroupId, clock.now())))
                .orElseThrow(() -> OciErrors.notFound("consumer group " + consumerGroupId));
    }

    /**
     * Like {@link #openConsumerGroup}, but finds its dead letters if the queue's OCID ends in {@link Ocid#DEAD_LETTERS}
     * (D26).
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

    /** Finds a queue in any lifecycle state. */
    public OciQueue queue(String queueId, OciCaller caller) {
        OciQueue queue = findQueue(queueId).orElseThrow(() -> OciErrors.notFound("queue " + queueId));
        caller.checkMayUseQueue(queue.displayName());
        return queue;
    }

    /** Finds a consumer group in any lifecycle state. */
    public OciConsumerGroup consumerGroup(String consumerGroupId, OciCaller caller) {
        OciConsumerGroup consumerGroup = findConsumerGroup(consumerGroupId)
                .orElseThrow(() -> OciErrors.notFound("consumer group " + consumerGroupId));
        caller.checkMayUseQueue(consumerGroup.queue().displayName());
        return consumerGroup;
    }

    /** Finds a queue by its OCID. */
    public Optional<OciQueue> findQueue(String queueId) {
        Ocid queue = Ocid.parse(Ocid.QUEUE, queueId);
        return queue == null ? Optional.empty() : queues.find(queue.key()).flatMap(this::removeIfDeleted);
    }

    /** Finds a consumer group by its OCID. A primary one has the OCID of its queue. */
    public Optional<OciConsumerGroup> findConsumerGroup(String consumerGroupId) {
        return findQueue(consumerGroupId)
                .or(() -> Optional.ofNullable(Ocid.parse(Ocid.CONSUMER_GROUP, consumerGroupId))
                        .flatMap(this::queueOf))
                .flatMap(queue -> consumerGroups(queue).stream()
                        .filter(candidate -> candidate.id().equals(consumerGroupId))
                        .findFirst());
    }

    /** All queues of the server's region. */
    public List<OciQueue> queues() {
        List<OciQueue> found = new ArrayList<>();
        String after = null;
        List<Queue> page;
        do {
            page = list("", after);
            page.forEach(queue -> removeIfDeleted(queue).ifPresent(found::add));
            after = page.isEmpty() ? null : page.get(page.size() - 1).key().name();
        } while (page.size() == PAGE_SIZE);
        return found;
    }

    /** The consumer groups of a queue. */
    public List<OciConsumerGroup> consumerGroups(OciQueue queue) {
        for (OciConsumerGroup consumerGroup : queue.allConsumerGroups()) {
            if (consumerGroup.state(clock.now()) == LifecycleState.DELETED) {
                resources.remove(consumerGroup);
            }
        }
        return queue.consumerGroups(clock.now());
    }

    private Optional<OciQueue> removeIfDeleted(Queue found) {
        OciQueue queue = new OciQueue(found);
        if (queue.lifecycle().isDeleted(clock.now())) {
            resources.remove(queue);
            return Optional.empty();
        }
        return Optional.of(queue);
    }

    /** Finds the queue by the start of its name, which is part of the consumer group's OCID. */
    private Optional<OciQueue> queueOf(Ocid consumerGroup) {
        return list(consumerGroup.queuePrefix(), null).stream()
                .filter(candidate ->
                        candidate.consumerGroup(consumerGroup.unique()).isPresent())
                .findFirst()
                .flatMap(this::removeIfDeleted);
    }

    private List<Queue> list(String prefix, @Nullable String after) {
        return queues.list(new QueueListing(Dialect.OCI, Ocid.account(), region, prefix, after, PAGE_SIZE));
    }
}
