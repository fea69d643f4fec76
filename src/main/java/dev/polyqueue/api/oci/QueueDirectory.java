package dev.polyqueue.api.oci;

import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueListing;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.time.Clock;
import dev.polyqueue.engine.workrequest.WorkRequestService;
import dev.polyqueue.api.oci.Lifecycle.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds queues and consumer groups. Lookups for management operations also remove resources whose deletion is complete.
 * Message operations use the methods that begin with {@code open}, which never write to the database.
 */
public final class QueueDirectory {

    private static final int PAGE_SIZE = 1000;

    private final QueueService queues;
    private final WorkRequestService workRequests;
    private final Clock clock;
    private final String region;

    public QueueDirectory(QueueService queues, WorkRequestService workRequests, Clock clock, String region) {
        this.queues = queues;
        this.workRequests = workRequests;
        this.clock = clock;
        this.region = region;
    }

    /**
     * Finds a queue that accepts message operations.
     *
     * @throws OciException if the queue does not exist or is being created or deleted
     */
    OciQueue openQueue(String ocid) {
        return queues.find(Ocid.queue(ocid).key())
                .map(OciQueue::new)
                .filter(queue -> queue.lifecycle().acceptsMessages(clock.now()))
                .orElseThrow(() -> OciErrors.notFound("queue " + ocid));
    }

    /**
     * Finds the consumer group whose messages a request addresses.
     *
     * @throws OciException if there is no such queue or group
     */
    OciGroup openGroup(Call call) {
        return openGroup(openQueue(call.id()), call);
    }

    /**
     * Like {@link #openGroup}, but finds the dead letters of the group if the queue's OCID ends in {@link
     * Ocid#DEAD_LETTERS} (D26).
     */
    OciGroup openGroupOrDeadLetters(Call call) {
        String queueId = call.id();
        if (!queueId.endsWith(Ocid.DEAD_LETTERS)) {
            return openGroup(call);
        }
        OciQueue queue = openQueue(queueId.substring(0, queueId.length() - Ocid.DEAD_LETTERS.length()));
        return queue.queue()
                .deadLetterGroup(openGroup(queue, call).group())
                .map(deadLetters -> new OciGroup(queue, deadLetters))
                .orElseThrow(() -> OciErrors.notFound("queue " + queueId));
    }

    /** Reads the queue from the store if it lacks the group, which another node may have just created. */
    private OciGroup openGroup(OciQueue queue, Call call) {
        String id = call.text("consumerGroupId");
        return queue.findGroup(id, clock.now())
                .or(() -> queues.findAgain(queue.queue())
                        .flatMap(found -> new OciQueue(found).findGroup(id, clock.now())))
                .orElseThrow(() -> OciErrors.notFound("consumer group " + id));
    }

    /** Finds a queue by its OCID. */
    public Optional<OciQueue> find(String ocid) {
        Ocid queue = Ocid.parse(Ocid.QUEUE, ocid);
        return queue == null ? Optional.empty() : queues.find(queue.key()).flatMap(this::removeIfDeleted);
    }

    /** @throws OciException if there is no such queue */
    OciQueue queue(String ocid) {
        return find(ocid).orElseThrow(() -> OciErrors.notFound("queue " + ocid));
    }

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

    /** @throws OciException if there is no such consumer group */
    OciGroup group(String ocid) {
        return findGroup(ocid).orElseThrow(() -> OciErrors.notFound("consumer group " + ocid));
    }

    /** Finds a consumer group by its OCID. A primary group has the OCID of its queue. */
    Optional<OciGroup> findGroup(String ocid) {
        Optional<OciQueue> owner = find(ocid);
        if (owner.isEmpty()) {
            Ocid group = Ocid.parse(Ocid.GROUP, ocid);
            owner = group == null ? Optional.empty() : owner(group);
        }
        return owner.flatMap(queue ->
                groups(queue).stream().filter(group -> group.id().equals(ocid)).findFirst());
    }

    /** The consumer groups of a queue. */
    public List<OciGroup> groups(OciQueue queue) {
        for (OciGroup group : queue.allGroups()) {
            if (group.state(clock.now()) == State.DELETED) {
                remove(group);
            }
        }
        return queue.groups(clock.now());
    }

    /** Removes a queue permanently and invalidates the retry token that it was created with. */
    void remove(OciQueue queue) {
        invalidateRetryToken(queue);
        queues.delete(queue.queue().key());
    }

    /** Removes a consumer group permanently and invalidates the retry token that it was created with. */
    void remove(OciGroup group) {
        invalidateRetryToken(group);
        queues.removeGroup(group.engineQueue().key(), group.group().name());
    }

    private void invalidateRetryToken(OciResource resource) {
        String workRequest = resource.attribute(OciQueue.CREATED_BY);
        if (workRequest != null) {
            workRequests.spendToken(Dialect.OCI, workRequest);
        }
    }

    private Optional<OciQueue> removeIfDeleted(Queue found) {
        OciQueue queue = new OciQueue(found);
        if (queue.lifecycle().isDeleted(clock.now())) {
            remove(queue);
            return Optional.empty();
        }
        return Optional.of(queue);
    }

    /** Finds the queue of a group by the start of its name, which is part of the group's OCID. */
    private Optional<OciQueue> owner(Ocid group) {
        return list(group.queuePrefix(), null).stream()
                .filter(candidate -> candidate.group(group.unique()).isPresent())
                .findFirst()
                .flatMap(this::removeIfDeleted);
    }

    private List<Queue> list(String prefix, @Nullable String after) {
        return queues.list(new QueueListing(Dialect.OCI, Ocid.account(), region, prefix, after, PAGE_SIZE));
    }
}
