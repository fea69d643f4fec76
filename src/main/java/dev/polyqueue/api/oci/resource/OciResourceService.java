package dev.polyqueue.api.oci.resource;

import dev.polyqueue.api.oci.OciErrors;
import dev.polyqueue.api.oci.OciException;
import dev.polyqueue.api.oci.workrequest.OciWorkRequestService;
import dev.polyqueue.api.oci.workrequest.Work;
import dev.polyqueue.engine.queue.ConsumerGroup.ConsumerGroupDefinition;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.queue.Revision;
import dev.polyqueue.engine.time.ClockRegistry;
import java.util.Optional;
import java.util.function.Function;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** The steps that all changes of existing queues and consumer groups share. They join the caller's transaction. */
@Service
@Transactional
public class OciResourceService {

    private final QueueService queues;
    private final OciWorkRequestService workRequests;
    private final DeletedResourceFinder deleted;
    private final ClockRegistry clocks;

    OciResourceService(
            QueueService queues,
            OciWorkRequestService workRequests,
            DeletedResourceFinder deleted,
            ClockRegistry clocks) {
        this.queues = queues;
        this.workRequests = workRequests;
        this.deleted = deleted;
        this.clocks = clocks;
    }

    /**
     * Locks a queue, changes it and records the work request.
     *
     * @param change gets the current state of the queue
     * @return the queue after the change
     * @throws OciException if the queue no longer exists or the precondition does not hold
     */
    public OciQueue change(OciQueue target, Work work, Precondition precondition, Function<OciQueue, Revision> change) {
        OciQueue after = revise(
                        work,
                        target.key(),
                        current -> Optional.of(new OciQueue(current))
                                .filter(before -> !before.lifecycle().isDeleted(work.acceptedAt()))
                                .map(before -> {
                                    precondition.check(before, work.acceptedAt());
                                    Revision revision = change.apply(before);
                                    QueueDefinition changed = revision.definition();
                                    return revision.withDefinition(changed.withAttributes(
                                            ResourceAttributes.changed(changed.attributes(), work)));
                                }))
                .map(OciQueue::new)
                .orElseThrow(() -> OciErrors.notFound("queue " + target.id()));
        record(work, after, target.id());
        return after;
    }

    /** Starts work that changes only the lifecycle state and the etag of a queue; otherwise like {@code change}. */
    public OciQueue markBusy(OciQueue target, Work work, Precondition precondition) {
        return change(target, work, precondition, before -> Revision.of(before.engineQueue()));
    }

    /**
     * Locks a queue and returns its current state, without changing it.
     *
     * @throws OciException if the queue no longer exists or the precondition does not hold
     */
    public OciQueue check(OciQueue target, Precondition precondition) {
        long now = clocks.now(target.account());
        OciQueue current = queues.lock(target.key())
                .map(OciQueue::new)
                .filter(found -> !found.lifecycle().isDeleted(now))
                .orElseThrow(() -> OciErrors.notFound("queue " + target.id()));
        precondition.check(current, now);
        return current;
    }

    /**
     * Like {@link #markBusy}, for work that has already taken effect. An operation that began meanwhile, such as a
     * deletion, keeps its lifecycle state.
     *
     * @param locked the result of {@link #check} in this transaction
     */
    public void recordDone(OciQueue locked, Work work) {
        if (locked.lifecycle().isInProgress(work.acceptedAt())) {
            record(work, locked, locked.id());
        } else {
            markBusy(locked, work, Precondition.NONE);
        }
    }

    /**
     * Locks the queue of a consumer group, changes the consumer group and records the work request.
     *
     * @param change gets the current state of the consumer group
     * @throws OciException if the consumer group no longer exists or the precondition does not hold
     */
    public void change(
            OciConsumerGroup target,
            Work work,
            Precondition precondition,
            Function<OciConsumerGroup, ConsumerGroupDefinition> change) {
        OciQueue after = revise(
                        work,
                        target.queue().key(),
                        current -> new OciQueue(current)
                                .consumerGroups(work.acceptedAt()).stream()
                                        .filter(candidate -> candidate.id().equals(target.id()))
                                        .findFirst()
                                        .map(before -> {
                                            precondition.check(before, work.acceptedAt());
                                            return revision(before, change.apply(before), work);
                                        }))
                .map(OciQueue::new)
                .orElseThrow(() -> OciErrors.notFound("consumer group " + target.id()));
        record(work, after, target.id());
    }

    /** Deletions and purges only mark a resource, and must work when the stored definitions are at their limit. */
    private Optional<Queue> revise(Work work, QueueKey key, Function<Queue, Optional<Revision>> revision) {
        return switch (work.operation()) {
            case DELETE_QUEUE, DELETE_CONSUMER_GROUP, PURGE_QUEUE -> queues.reviseState(key, revision);
            default -> queues.revise(key, revision);
        };
    }

    private void record(Work work, OciQueue after, String resourceId) {
        if (Lifecycle.during(work).state() == LifecycleState.DELETING) {
            deleted.record(work, after, resourceId);
        } else {
            workRequests.record(work, after.compartment(), after.displayName(), resourceId);
        }
    }

    private static Revision revision(OciConsumerGroup before, ConsumerGroupDefinition changed, Work work) {
        return Revision.of(before.engineQueue())
                .withConsumerGroup(
                        before.engineConsumerGroup().name(),
                        changed.withAttributes(ResourceAttributes.changed(changed.attributes(), work)));
    }

    /** Removes a queue permanently and invalidates the retry token that it was created with. */
    public void remove(OciQueue queue) {
        queues.delete(queue.key());
        invalidateRetryToken(queue);
    }

    /** Removes a consumer group permanently and invalidates the retry token that it was created with. */
    public void remove(OciConsumerGroup consumerGroup) {
        queues.removeConsumerGroup(
                consumerGroup.queue().key(), consumerGroup.engineConsumerGroup().name());
        invalidateRetryToken(consumerGroup);
    }

    private void invalidateRetryToken(OciResource resource) {
        String workRequest = resource.attribute(ResourceAttributes.CREATED_BY);
        if (workRequest != null) {
            workRequests.invalidateRetryToken(workRequest);
        }
    }
}
