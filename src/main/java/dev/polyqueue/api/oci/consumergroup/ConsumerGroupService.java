package dev.polyqueue.api.oci.consumergroup;

import dev.polyqueue.api.oci.OciCaller;
import dev.polyqueue.api.oci.OciErrors;
import dev.polyqueue.api.oci.OciException;
import dev.polyqueue.api.oci.Ocid;
import dev.polyqueue.api.oci.paging.Page;
import dev.polyqueue.api.oci.resource.LifecycleState;
import dev.polyqueue.api.oci.resource.Listing;
import dev.polyqueue.api.oci.resource.OciConsumerGroup;
import dev.polyqueue.api.oci.resource.OciQueue;
import dev.polyqueue.api.oci.resource.OciQueueDirectory;
import dev.polyqueue.api.oci.resource.OciResourceService;
import dev.polyqueue.api.oci.resource.Precondition;
import dev.polyqueue.api.oci.resource.QueueCapability;
import dev.polyqueue.api.oci.resource.ResourceFilter;
import dev.polyqueue.api.oci.resource.WithEtag;
import dev.polyqueue.api.oci.workrequest.NewResource;
import dev.polyqueue.api.oci.workrequest.OciWorkRequestService;
import dev.polyqueue.api.oci.workrequest.OperationType;
import dev.polyqueue.api.oci.workrequest.RetryToken;
import dev.polyqueue.api.oci.workrequest.Work;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.queue.Revision;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/**
 * Creates, finds, changes and deletes consumer groups. Each change is one transaction, which also records a work
 * request and returns its OCID. The methods without a caller are for the console.
 */
@Service
public class ConsumerGroupService {

    private final QueueService queues;
    private final OciQueueDirectory directory;
    private final OciResourceService resources;
    private final OciWorkRequestService workRequests;
    private final ClockRegistry clocks;

    ConsumerGroupService(
            QueueService queues,
            OciQueueDirectory directory,
            OciResourceService resources,
            OciWorkRequestService workRequests,
            ClockRegistry clocks) {
        this.queues = queues;
        this.directory = directory;
        this.resources = resources;
        this.workRequests = workRequests;
        this.clocks = clocks;
    }

    @Transactional(timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS)
    String create(CreateConsumerGroupDetails details, @Nullable String retryToken, OciCaller caller) {
        // A missing queue is reported later, because the error depends on whether the request is a retry.
        directory
                .findQueue(caller.account(), details.queueId())
                .ifPresent(
                        queue -> caller.checkMayUseQueue(queue.displayName(), () -> noRelatedQueue(details.queueId())));
        return create(caller.account(), details, RetryToken.of(retryToken, details, caller));
    }

    @Transactional(timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS)
    public String create(String account, CreateConsumerGroupDetails details) {
        return create(account, details, null);
    }

    private String create(String account, CreateConsumerGroupDetails details, @Nullable RetryToken token) {
        return workRequests.createOnce(
                account,
                OperationType.CREATE_CONSUMER_GROUP,
                token,
                () -> {
                    OciQueue queue = relatedQueue(account, details.queueId());
                    return new NewResource(
                            Ocid.newConsumerGroup(queue.ocid()), queue.compartment(), queue.displayName());
                },
                (id, work) ->
                        addUnlessPresent(details, Objects.requireNonNull(Ocid.parse(Ocid.CONSUMER_GROUP, id)), work));
    }

    private void addUnlessPresent(CreateConsumerGroupDetails details, Ocid ocid, Work work) {
        var revised = queues.revise(
                relatedQueue(work.account(), details.queueId()).key(),
                current -> Optional.of(withNewConsumerGroup(new OciQueue(current), details, ocid, work)));
        if (revised.isEmpty()) {
            throw noRelatedQueue(details.queueId());
        }
    }

    /** Changes nothing if the queue has the consumer group already, as it does when a request is retried. */
    private static Revision withNewConsumerGroup(
            OciQueue queue, CreateConsumerGroupDetails details, Ocid ocid, Work work) {
        Revision unchanged = Revision.of(queue.engineQueue());
        Optional<OciConsumerGroup> existing =
                queue.engineQueue().consumerGroup(ocid.unique()).map(found -> new OciConsumerGroup(queue, found));
        if (existing.isPresent()) {
            if (existing.get().lifecycle().state() == LifecycleState.DELETING) {
                throw OciErrors.invalidatedRetryToken();
            }
            return unchanged;
        }
        long now = work.acceptedAt();
        if (queue.lifecycle().isDeleted(now)) {
            throw noRelatedQueue(queue.id());
        }
        if (queue.isFifo()) {
            throw OciErrors.noConsumerGroups("use a standard queue");
        }
        if (!queue.supportsConsumerGroups()) {
            throw OciErrors.invalid("The queue does not have the capability " + QueueCapability.CONSUMER_GROUPS);
        }
        Precondition.NOT_BUSY.check(queue, now);
        checkNameIsFree(queue, details.displayName(), ocid.toString(), now);
        return unchanged.withNewConsumerGroup(details.toDraft(ocid, work));
    }

    private OciQueue relatedQueue(String account, String queueId) {
        return directory.findQueue(account, queueId).orElseThrow(() -> noRelatedQueue(queueId));
    }

    private static OciException noRelatedQueue(String queueId) {
        return OciErrors.relatedNotFound("queue " + queueId);
    }

    /** Lists the consumer groups of the queues that the caller may use. */
    Page<ConsumerGroupSummary> list(
            @Nullable String queueId, ResourceFilter filter, Listing listing, OciCaller caller) {
        long now = clocks.now(caller.account());
        return directory
                .listConsumerGroups(queueId, filter, listing, caller)
                .map(consumerGroup -> ConsumerGroupSummary.of(consumerGroup, now));
    }

    WithEtag<ConsumerGroup> get(String id, OciCaller caller) {
        long now = clocks.now(caller.account());
        OciConsumerGroup consumerGroup = directory.consumerGroupOrDeleted(id, caller);
        return new WithEtag<>(ConsumerGroup.of(consumerGroup, now), consumerGroup.etag(now));
    }

    @Transactional(timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS)
    String update(String id, UpdateConsumerGroupDetails details, Precondition precondition, OciCaller caller) {
        return update(directory.consumerGroup(id, caller), details, precondition);
    }

    @Transactional(timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS)
    public String update(
            OciConsumerGroup consumerGroup, UpdateConsumerGroupDetails details, Precondition precondition) {
        if (consumerGroup.isPrimary()) {
            checkPrimaryUpdate(details, consumerGroup);
        }
        Work work = workRequests.accept(consumerGroup.queue().account(), OperationType.UPDATE_CONSUMER_GROUP);
        resources.change(consumerGroup, work, precondition, before -> {
            checkNameIsFree(before.queue(), details.displayName(), before.id(), work.acceptedAt());
            return details.applyTo(before.definition());
        });
        return work.id();
    }

    @Transactional(timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS)
    String delete(String id, Precondition precondition, OciCaller caller) {
        return delete(directory.consumerGroup(id, caller), precondition);
    }

    @Transactional(timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS)
    public String delete(OciConsumerGroup consumerGroup, Precondition precondition) {
        if (consumerGroup.isPrimary()) {
            throw OciErrors.conflict("The primary consumer group cannot be deleted");
        }
        Work work = workRequests.accept(consumerGroup.queue().account(), OperationType.DELETE_CONSUMER_GROUP);
        // Once disabled, it receives no more messages while its deletion is in progress.
        resources.change(
                consumerGroup, work, precondition, before -> before.definition().withEnabled(false));
        if (work.isImmediate()) {
            resources.remove(consumerGroup);
        }
        return work.id();
    }

    /**
     * Checks an update of the primary consumer group. It may not set a filter, and may only repeat the current delivery
     * count or reset it to the queue's.
     */
    private static void checkPrimaryUpdate(UpdateConsumerGroupDetails details, OciConsumerGroup primary) {
        if (details.filter() != null && !details.filter().isEmpty()) {
            throw OciErrors.invalid("The primary consumer group cannot have a filter");
        }
        Integer count = details.deadLetterQueueDeliveryCount();
        if (count != null
                && count != UpdateConsumerGroupDetails.INHERIT_QUEUE_COUNT
                && !count.equals(primary.definition().maxReceiveCount())) {
            throw OciErrors.invalid(
                    "The dead-letter delivery count of the primary consumer group can only be set with the capability");
        }
    }

    /** Checks that no consumer group but the one with this OCID has the display name, ignoring case. */
    private static void checkNameIsFree(OciQueue queue, @Nullable String displayName, String id, long now) {
        for (OciConsumerGroup other : queue.consumerGroups(now)) {
            if (other.displayName().equalsIgnoreCase(displayName) && !other.id().equals(id)) {
                throw OciErrors.conflict("The queue already has a consumer group " + other.displayName());
            }
        }
    }
}
