package dev.polyqueue.api.oci.queue;

import dev.polyqueue.api.oci.OciCaller;
import dev.polyqueue.api.oci.OciErrors;
import dev.polyqueue.api.oci.OciSettings;
import dev.polyqueue.api.oci.Ocid;
import dev.polyqueue.api.oci.paging.Page;
import dev.polyqueue.api.oci.resource.LifecycleState;
import dev.polyqueue.api.oci.resource.Listing;
import dev.polyqueue.api.oci.resource.OciQueue;
import dev.polyqueue.api.oci.resource.OciQueueDirectory;
import dev.polyqueue.api.oci.resource.OciResourceService;
import dev.polyqueue.api.oci.resource.Precondition;
import dev.polyqueue.api.oci.resource.ResourceAttributes;
import dev.polyqueue.api.oci.resource.ResourceFilter;
import dev.polyqueue.api.oci.resource.WithEtag;
import dev.polyqueue.api.oci.workrequest.NewResource;
import dev.polyqueue.api.oci.workrequest.OciWorkRequestService;
import dev.polyqueue.api.oci.workrequest.OperationType;
import dev.polyqueue.api.oci.workrequest.RetryToken;
import dev.polyqueue.api.oci.workrequest.Work;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.queue.Revision;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/**
 * Creates, finds, changes and deletes queues. Each change is one transaction, which also records a work request. The
 * methods with a caller return the work request's OCID; those without one are for the console.
 */
@Service
public class OciQueueService {

    private final QueueService queues;
    private final OciQueueDirectory directory;
    private final OciResourceService resources;
    private final OciWorkRequestService workRequests;
    private final ClockRegistry clocks;
    private final String region;

    OciQueueService(
            QueueService queues,
            OciQueueDirectory directory,
            OciResourceService resources,
            OciWorkRequestService workRequests,
            ClockRegistry clocks,
            OciSettings settings) {
        this.queues = queues;
        this.directory = directory;
        this.resources = resources;
        this.workRequests = workRequests;
        this.clocks = clocks;
        this.region = settings.region();
    }

    @Transactional
    String create(CreateQueueDetails details, @Nullable String retryToken, OciCaller caller) {
        caller.checkMayUseQueue(details.displayName());
        return create(
                caller.account(), details, Ocid.random(Ocid.QUEUE, region), RetryToken.of(retryToken, details, caller));
    }

    @Transactional
    public QueueKey create(String account, CreateQueueDetails details) {
        Ocid ocid = Ocid.random(Ocid.QUEUE, region);
        create(account, details, ocid, null);
        return ocid.key(account);
    }

    private String create(String account, CreateQueueDetails details, Ocid ocid, @Nullable RetryToken token) {
        return workRequests.createOnce(
                account,
                OperationType.CREATE_QUEUE,
                token,
                () -> new NewResource(ocid, details.compartmentId(), details.displayName()),
                (queueId, work) -> createUnlessPresent(details, Ocid.queue(queueId), work));
    }

    private void createUnlessPresent(CreateQueueDetails details, Ocid ocid, Work work) {
        Optional<OciQueue> existing = queues.find(ocid.key(work.account())).map(OciQueue::new);
        if (existing.isEmpty()) {
            queues.create(details.toDraft(ocid, work));
        } else if (existing.get().lifecycle().state() == LifecycleState.DELETING) {
            throw OciErrors.invalidatedRetryToken();
        }
    }

    /** Lists the queues that the caller may use. */
    Page<QueueSummary> list(@Nullable String compartmentId, ResourceFilter filter, Listing listing, OciCaller caller) {
        long now = clocks.now(caller.account());
        String endpoint = caller.messagesEndpoint();
        return directory
                .listQueues(compartmentId, filter, listing, caller)
                .map(queue -> QueueSummary.of(queue, endpoint, now));
    }

    WithEtag<Queue> get(String queueId, OciCaller caller) {
        long now = clocks.now(caller.account());
        OciQueue queue = directory.queueOrDeleted(queueId, caller);
        return new WithEtag<>(Queue.of(queue, caller.messagesEndpoint(), now), queue.etag(now));
    }

    @Transactional(timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS)
    String update(String queueId, UpdateQueueDetails details, Precondition precondition, OciCaller caller) {
        OciQueue queue = directory.queue(queueId, caller);
        if (details.displayName() != null) {
            caller.checkMayUseQueue(details.displayName());
        }
        return update(queue, details, precondition);
    }

    @Transactional(timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS)
    public String update(OciQueue queue, UpdateQueueDetails details, Precondition precondition) {
        Work work = workRequests.accept(queue.account(), OperationType.UPDATE_QUEUE);
        resources.change(queue, work, precondition, before -> details.revise(before, work));
        return work.id();
    }

    @Transactional(timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS)
    String changeCompartment(String queueId, String compartmentId, Precondition precondition, OciCaller caller) {
        Work work = workRequests.accept(caller.account(), OperationType.MOVE_QUEUE);
        resources.change(directory.queue(queueId, caller), work, precondition, before -> {
            Map<String, String> attributes = new HashMap<>(before.attributes());
            attributes.put(ResourceAttributes.COMPARTMENT, compartmentId);
            return Revision.of(before.engineQueue())
                    .withDefinition(before.definition().withAttributes(attributes));
        });
        return work.id();
    }

    /**
     * Starts a deletion. If work requests are delayed, {@link OciQueueDirectory} removes the queue at the first lookup
     * after the delay.
     */
    @Transactional(timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS)
    String delete(String queueId, Precondition precondition, OciCaller caller) {
        Work work = workRequests.accept(caller.account(), OperationType.DELETE_QUEUE);
        OciQueue deleting = resources.markBusy(directory.queue(queueId, caller), work, precondition);
        if (work.isImmediate()) {
            resources.remove(deleting);
        }
        return work.id();
    }

    /** Deletes a queue at once, even if another operation on it is in progress. */
    @Transactional(timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS)
    public void delete(OciQueue queue) {
        Work work =
                workRequests.accept(queue.account(), OperationType.DELETE_QUEUE).immediately();
        if (queue.lifecycle().isDeleted(work.acceptedAt())) { // already deleted, but not yet removed
            resources.remove(queue);
        } else {
            resources.remove(resources.markBusy(queue, work, Precondition.NONE));
        }
    }
}
