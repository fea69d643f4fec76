package dev.polyqueue.api.oci;

import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.queue.Revision;
import dev.polyqueue.engine.time.Clock;
import dev.polyqueue.api.oci.Changes.Changed;
import dev.polyqueue.api.oci.Changes.NewResource;
import dev.polyqueue.api.oci.Changes.Precondition;
import dev.polyqueue.api.oci.Lifecycle.State;
import dev.polyqueue.api.oci.Listing.Selection;
import dev.polyqueue.api.oci.WorkRequests.Work;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The operations on consumer groups (contract section 2.4). */
final class GroupOperations {

    private final QueueDirectory directory;
    private final QueueService queues;
    private final Changes changes;
    private final Clock clock;

    GroupOperations(QueueDirectory directory, QueueService queues, Changes changes, Clock clock) {
        this.directory = directory;
        this.queues = queues;
        this.changes = changes;
        this.clock = clock;
    }

    OciResponse create(Call call) {
        JsonFields in = call.fields();
        in.requiredText(OciQueue.DISPLAY_NAME);
        String queueId = in.requiredIdentifier("queueId");
        return create(queueId, GroupDetails.readNew(in), call);
    }

    /** Creates a consumer group without a retry token. */
    void create(OciQueue queue, JsonFields fields) {
        fields.requiredText(OciQueue.DISPLAY_NAME);
        create(queue.id(), GroupDetails.readNew(fields), null);
    }

    private OciResponse create(String queueId, GroupDetails details, @Nullable Call call) {
        return changes.create(
                WorkOperation.CREATE_CONSUMER_GROUP,
                call,
                () -> {
                    OciQueue queue = relatedQueue(queueId);
                    return new NewResource(Ocid.newGroup(queue.ocid()).toString(), queue.compartment());
                },
                (ocid, work) -> add(relatedQueue(queueId), details, ocid, work));
    }

    private OciQueue relatedQueue(String id) {
        return directory.find(id).orElseThrow(() -> noQueue(id));
    }

    private static OciException noQueue(String id) {
        return OciErrors.relatedNotFound("queue " + id);
    }

    private void add(OciQueue queue, GroupDetails details, String ocid, Work work) {
        QueueKey key = queue.queue().key();
        Optional<Queue> revised = queues.revise(key, current -> revise(new OciQueue(current), details, ocid, work));
        if (revised.isEmpty() && queues.find(key).isEmpty()) {
            throw noQueue(queue.id());
        }
    }

    /** Adds the group to the queue; empty if the queue has it already. */
    private static Optional<Revision> revise(OciQueue queue, GroupDetails details, String ocid, Work work) {
        String name = Objects.requireNonNull(Ocid.parse(Ocid.GROUP, ocid)).unique();
        Optional<ConsumerGroup> existing = queue.queue().group(name);
        if (existing.isPresent()) {
            if (new OciGroup(queue, existing.get()).lifecycle().state() == State.DELETING) {
                throw OciErrors.invalidatedRetryToken();
            }
            return Optional.empty();
        }
        long now = work.acceptedAt();
        if (queue.lifecycle().isDeleted(now)) {
            throw noQueue(queue.id());
        }
        if (!queue.supportsGroups()) { // D11
            throw OciErrors.invalid("The queue does not have the capability " + OciQueue.CONSUMER_GROUPS);
        }
        Precondition.NOT_BUSY.check(queue, now);
        details.checkName(queue, null, now);
        return Optional.of(Revision.of(queue.queue()).withNewGroup(details.draft(name, work)));
    }

    /** Lists consumer groups (contract sections 2.4 and 2.8). */
    OciResponse list(Call call) {
        Selection selection = Selection.of(call);
        Listing listing = Listing.of(call);
        long now = clock.now();
        List<OciGroup> found = candidates(call.identifier("queueId"), selection.id()).stream()
                .filter(group -> selection.selects(group, now))
                .filter(group -> call.rights().allowsQueue(group.queue().displayName()))
                .toList();
        return listing.page(found).answer(group -> GroupView.of(group, null, now));
    }

    private List<OciGroup> candidates(@Nullable String queueId, @Nullable String id) {
        if (queueId != null) {
            return directory.groups(directory.queue(queueId));
        }
        return id != null
                ? directory.findGroup(id).stream().toList()
                : directory.queues().stream()
                        .flatMap(queue -> directory.groups(queue).stream())
                        .toList();
    }

    OciResponse get(Call call) {
        long now = clock.now();
        OciGroup group = directory.group(call.id());
        Integer deadLetterCount = group.group().definition().maxReceiveCount();
        return OciResponse.ok(GroupView.of(group, deadLetterCount, now), Map.of("etag", group.etag(now)));
    }

    OciResponse update(Call call) {
        GroupDetails details = GroupDetails.readUpdate(call.fields());
        return update(directory.group(call.id()), details, Precondition.of(call));
    }

    OciResponse update(OciGroup group, GroupDetails details, Precondition precondition) {
        if (group.group().primary()) {
            details.checkForPrimary();
        }
        return changes.change(group, WorkOperation.UPDATE_CONSUMER_GROUP, precondition, (before, work) -> {
                    details.checkName(before.queue(), before.id(), work.acceptedAt());
                    return details.applyTo(before.group().definition());
                })
                .answer();
    }

    /** Deletes a consumer group other than the primary one (contract sections 2.5 and 4.1). */
    OciResponse delete(Call call) {
        return delete(directory.group(call.id()), Precondition.of(call));
    }

    OciResponse delete(OciGroup group, Precondition precondition) {
        if (group.group().primary()) {
            throw OciErrors.conflict("The primary consumer group cannot be deleted");
        }
        // A disabled group receives no more messages while its deletion is in progress.
        Changed changed = changes.change(
                group,
                WorkOperation.DELETE_CONSUMER_GROUP,
                precondition,
                (before, work) -> before.group().definition().withEnabled(false));
        if (changed.work().isDone()) {
            directory.remove(group);
        }
        return changed.answer();
    }
}
