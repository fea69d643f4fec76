package dev.polyqueue.api.oci.resource;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import dev.polyqueue.api.oci.Ocid;
import dev.polyqueue.api.oci.workrequest.Deletion;
import dev.polyqueue.api.oci.workrequest.OciWorkRequestService;
import dev.polyqueue.api.oci.workrequest.Work;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.testtools.DeletionRecords;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/**
 * The queues and consumer groups that Get and List still show as {@code DELETED} (contract section 2.5). Their
 * last state is kept in the work request of the deletion. The engine no longer has them, so nothing else sees them.
 */
@Component
class DeletedResourceFinder implements DeletionRecords {

    private static final Duration SHOWN_FOR = Duration.ofHours(24);
    private static final int MAX_DELETIONS = 1000;

    /** Its JSON is stored, so a change to the records in {@link Queue} needs a migration. */
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .changeDefaultVisibility(visibility -> visibility.withIsGetterVisibility(Visibility.NONE))
            .build();

    private final OciWorkRequestService workRequests;

    DeletedResourceFinder(OciWorkRequestService workRequests) {
        this.workRequests = workRequests;
    }

    /** Records the deletion of a queue or one of its consumer groups, which is already marked as deleting. */
    void record(Work work, OciQueue queue, String resourceId) {
        workRequests.recordDeletion(
                work,
                queue.compartment(),
                queue.displayName(),
                resourceId,
                MAPPER.writeValueAsString(finished(queue.engineQueue())));
    }

    @Override
    public void forget(String account) {
        workRequests.forgetDeletions(account);
    }

    /**
     * The queue with all its operations marked as finished, so that it stays deleted even if a test sets the clock
     * back.
     */
    private static Queue finished(Queue queue) {
        List<ConsumerGroup> consumerGroups = queue.consumerGroups().stream()
                .map(each -> new ConsumerGroup(
                        each.id(),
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

    /**
     * The given queues, followed by the account's deleted queues that are not among them.
     *
     * @param relatedId the OCID of a queue or one of its consumer groups, to read only that queue's deletions; null to
     *     read those of all queues
     */
    Stream<OciQueue> addToQueues(String account, @Nullable String relatedId, List<OciQueue> existing) {
        return distinct(existing, deletions(account, relatedId).flatMap(deletion -> {
            OciQueue queue = lastState(deletion);
            return queue.id().equals(deletion.resourceId()) ? Stream.of(queue) : Stream.empty();
        }));
    }

    /** Like {@link #addToQueues}, for consumer groups. Includes those that were deleted with their queue. */
    Stream<OciConsumerGroup> addToConsumerGroups(
            String account, @Nullable String relatedId, List<OciConsumerGroup> existing) {
        return distinct(existing, deletions(account, relatedId).flatMap(deletion -> {
            OciQueue queue = lastState(deletion);
            return queue.allConsumerGroups().stream()
                    .filter(consumerGroup -> queue.id().equals(deletion.resourceId())
                            || consumerGroup.id().equals(deletion.resourceId()));
        }));
    }

    private Stream<Deletion> deletions(String account, @Nullable String relatedId) {
        Optional<String> prefix = relatedId == null ? Optional.of("") : queuePrefix(relatedId);
        return prefix
                .map(found -> workRequests.deletions(account, found, SHOWN_FOR, MAX_DELETIONS))
                .orElse(List.of())
                .stream();
    }

    /** Empty if the ID is malformed. */
    private static Optional<String> queuePrefix(String id) {
        return Optional.ofNullable(Ocid.parse(Ocid.QUEUE, id))
                .or(() -> Optional.ofNullable(Ocid.parse(Ocid.CONSUMER_GROUP, id)))
                .map(Ocid::queuePrefix);
    }

    private static OciQueue lastState(Deletion deletion) {
        return new OciQueue(MAPPER.readValue(deletion.lastState(), Queue.class));
    }

    /**
     * Drops deleted resources that also exist: one exists while it is being deleted, and a queue file can create it
     * again with the same OCID.
     */
    private static <T extends OciResource> Stream<T> distinct(List<T> existing, Stream<T> deleted) {
        Set<String> seen = existing.stream().map(OciResource::id).collect(Collectors.toCollection(HashSet::new));
        return Stream.concat(existing.stream(), deleted.filter(resource -> seen.add(resource.id())));
    }
}
