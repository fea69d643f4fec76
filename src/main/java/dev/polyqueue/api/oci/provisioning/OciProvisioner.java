package dev.polyqueue.api.oci.provisioning;

import dev.polyqueue.api.oci.OciErrors;
import dev.polyqueue.api.oci.OciException;
import dev.polyqueue.api.oci.Ocid;
import dev.polyqueue.api.oci.Tenancies;
import dev.polyqueue.api.oci.queue.Capabilities;
import dev.polyqueue.api.oci.queue.CreateQueueDetails;
import dev.polyqueue.api.oci.queue.FifoQueueConfig;
import dev.polyqueue.api.oci.queue.QueueType;
import dev.polyqueue.api.oci.resource.LifecycleState;
import dev.polyqueue.api.oci.resource.OciConsumerGroup;
import dev.polyqueue.api.oci.resource.OciQueue;
import dev.polyqueue.api.oci.resource.OciQueueDirectory;
import dev.polyqueue.api.oci.resource.OciResourceService;
import dev.polyqueue.api.oci.resource.Precondition;
import dev.polyqueue.api.oci.resource.ResourceAttributes;
import dev.polyqueue.api.oci.workrequest.OciWorkRequestService;
import dev.polyqueue.api.oci.workrequest.OperationType;
import dev.polyqueue.api.oci.workrequest.Work;
import dev.polyqueue.engine.queue.ConsumerGroup.ConsumerGroupDefinition;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.Queue.QueueDraft;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.queue.Revision;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.transaction.TransactionRunner;
import dev.polyqueue.provisioning.ApiSection.EngineServices;
import dev.polyqueue.provisioning.ArchivePeriod;
import dev.polyqueue.provisioning.DeclarationId;
import dev.polyqueue.provisioning.Edits;
import dev.polyqueue.provisioning.Losses;
import dev.polyqueue.provisioning.Reconciler;
import dev.polyqueue.provisioning.Reconciler.Change;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.util.function.SingletonSupplier;

/** Creates declared queues and consumer groups, and changes existing ones to match. */
@Service
class OciProvisioner {

    private final QueueService queues;
    private final OciQueueDirectory directory;
    private final OciResourceService resources;
    private final OciWorkRequestService workRequests;
    private final TransactionRunner transactions;
    private final ClockRegistry clocks;

    OciProvisioner(
            QueueService queues,
            OciQueueDirectory directory,
            OciResourceService resources,
            OciWorkRequestService workRequests,
            TransactionRunner transactions,
            ClockRegistry clocks) {
        this.queues = queues;
        this.directory = directory;
        this.resources = resources;
        this.workRequests = workRequests;
        this.transactions = transactions;
        this.clocks = clocks;
    }

    /** Finds the existing queue of a declaration. */
    @FunctionalInterface
    interface Finder {
        Optional<OciQueue> find(DeclaredQueue declared);
    }

    /**
     * Finds a declared queue by its OCID, or else the oldest queue with its display name in its compartment. It lists
     * the account's queues at most once, so it serves for one pass over the declarations.
     */
    Finder finder(String account) {
        Supplier<Map<List<String>, OciQueue>> byName = SingletonSupplier.of(() -> directory.queues(account).stream()
                .filter(queue -> !isDeleting(queue))
                .collect(Collectors.toMap(
                        queue -> List.of(queue.compartment(), queue.displayName()),
                        queue -> queue,
                        BinaryOperator.minBy(Comparator.comparingLong(OciQueue::timeCreated)))));
        return declared -> directory
                .findQueue(account, declared.ocid().toString())
                .or(() -> {
                    CreateQueueDetails details = declared.details();
                    return Optional.ofNullable(
                                    byName.get().get(List.of(details.compartmentId(), details.displayName())))
                            .flatMap(queue -> directory.findQueue(account, queue.id()));
                });
    }

    /** @throws OciException if the queue exists and cannot be changed to match */
    void check(Finder finder, DeclaredQueue declared, Edits edits) {
        finder.find(declared).ifPresent(existing -> {
            checkNotDeleting(existing);
            if (existing.isFifo()
                    && Capabilities.of(declared.details().capabilities()).supportsConsumerGroups()) {
                throw OciErrors.conflict("The stored queue " + existing.displayName()
                        + " is a FIFO queue, and cannot become a standard one with consumer groups. Start with the"
                        + " earlier declaration and delete the stored queue first, or choose another displayName");
            }
            revise(declared, existing, edits, accept(existing.account(), OperationType.UPDATE_QUEUE));
            if (existing.supportsConsumerGroups()) {
                List<OciConsumerGroup> groups = directory.consumerGroups(existing);
                declared.consumerGroups()
                        .forEach(
                                group -> named(group.displayName(), groups).ifPresent(OciProvisioner::checkNotPrimary));
            }
        });
    }

    /**
     * Uses one transaction per object, so that the log reports only committed changes.
     *
     * @throws OciException if the queue or one of its consumer groups cannot be created or changed
     */
    void apply(String account, Finder finder, DeclaredQueue declared, EngineServices engine, Reconciler reconciler) {
        Optional<OciQueue> applied = reconciler.reconcile(
                declared,
                () -> finder.find(declared),
                () -> transactions.call(() -> create(account, declared)),
                (existing, edits) -> {
                    QueueDefinition wanted = declared.withArchive(existing.definition());
                    return change(declared, existing, edits.keepingArchive(existing.engineQueue(), wanted))
                            .losing(ArchivePeriod.KEY, () -> Losses.ofArchive(existing.engineQueue(), wanted, engine));
                },
                OciErrors::unavailable);
        applied.ifPresent(queue -> {
            reconciler.keep(DeclarationId.of(DeclaredQueue.KIND, queue.id()));
            reportUnchangeable(declared, queue, reconciler);
            reportAbandonedGroups(declared, queue, reconciler);
        });
        boolean editsCapabilities = reconciler.changes().editsOf(declared).touches(ResourceAttributes.CAPABILITIES);
        if (applied.filter(OciQueue::supportsConsumerGroups).isPresent()) {
            comparePrimary(declared, applied.orElseThrow(), editsCapabilities, reconciler);
        } else if (!reconciler.isPlan() || (applied.isPresent() && !editsCapabilities)) {
            return; // if the file declares any groups, somebody has removed the capability, which is reported
        }
        for (DeclaredConsumerGroup consumerGroup : declared.consumerGroups()) {
            reconciler.reconcile(
                    consumerGroup,
                    () -> applied.flatMap(queue -> find(consumerGroup.displayName(), declared, queue)),
                    () -> transactions.call(() -> create(consumerGroup, applied.orElseThrow())),
                    (existing, edits) -> change(consumerGroup, declared, existing, edits),
                    OciErrors::unavailable);
        }
    }

    /** The title of the queue that a recorded file's declaration has created. */
    Optional<String> titleIfExists(DeclarationId id) {
        return id.isOf(DeclaredQueue.KIND) && id.names().size() == 1
                ? directory
                        .findQueue(Tenancies.DEFAULT_ACCOUNT, id.names().getFirst())
                        .map(queue -> DeclaredQueue.title(queue.displayName()))
                : Optional.empty();
    }

    private void reportAbandonedGroups(DeclaredQueue declared, OciQueue queue, Reconciler reconciler) {
        List<String> names = reconciler.abandoned().stream()
                .flatMap(id -> id.nameIn(declared.id()).stream())
                .toList();
        if (names.isEmpty() || !queue.supportsConsumerGroups()) {
            return;
        }
        List<OciConsumerGroup> groups = directory.consumerGroups(queue);
        for (String name : names) {
            match(name, declared, groups)
                    .filter(group -> !group.isPrimary())
                    .filter(group -> declared.consumerGroups().stream()
                            .noneMatch(each ->
                                    match(each.displayName(), declared, groups).equals(Optional.of(group))))
                    .ifPresent(group -> reconciler.reportAbandoned(
                            DeclaredConsumerGroup.title(group.displayName(), queue.displayName()),
                            group.definition().enabled() ? ", and keeps getting messages" : ""));
        }
    }

    private Optional<OciConsumerGroup> find(String name, DeclaredQueue declared, OciQueue queue) {
        return queues.find(queue.key())
                .flatMap(queues::findAgain) // another server may have just created it
                .flatMap(current -> match(name, declared, directory.consumerGroups(new OciQueue(current))));
    }

    /** The group with a name, or else the one that was created for that name, unless its new name is declared too. */
    private static Optional<OciConsumerGroup> match(
            String name, DeclaredQueue declared, List<OciConsumerGroup> candidates) {
        Predicate<OciConsumerGroup> wasCreatedForIt = group -> group.id()
                .equals(Ocid.deriveConsumerGroup(group.queue().ocid(), name).toString());
        Predicate<OciConsumerGroup> isUndeclared = group -> declared.consumerGroups().stream()
                .noneMatch(each -> each.displayName().equalsIgnoreCase(group.displayName()));
        return named(name, candidates)
                .or(() -> candidates.stream()
                        .filter(wasCreatedForIt.and(isUndeclared))
                        .findFirst());
    }

    private static Optional<OciConsumerGroup> named(String name, List<OciConsumerGroup> candidates) {
        return candidates.stream()
                .filter(candidate -> candidate.displayName().equalsIgnoreCase(name))
                .findFirst();
    }

    /** As in UpdateQueue, a capability's settings apply to the primary consumer group only when it is added. */
    private static void comparePrimary(
            DeclaredQueue declared, OciQueue queue, boolean isEdited, Reconciler reconciler) {
        OciConsumerGroup primary =
                new OciConsumerGroup(queue, queue.engineQueue().primary());
        Capabilities wanted = Capabilities.of(declared.details().capabilities());
        ConsumerGroupDefinition actual = primary.definition();
        String name = wanted.primaryDisplayName() == null ? null : wanted.primaryName();
        String ignored = Stream.of(
                        difference("isPrimaryConsumerGroupEnabled", actual.enabled(), wanted.primaryEnabled()),
                        difference("primaryConsumerGroupDisplayName", primary.displayName(), name),
                        difference(
                                "primaryConsumerGroupDeadLetterQueueDeliveryCount",
                                Objects.requireNonNullElse(actual.maxReceiveCount(), "unset"),
                                wanted.primaryDeliveryCount()))
                .flatMap(Optional::stream)
                .collect(Collectors.joining("; "));
        if (ignored.isEmpty()) {
            return;
        }
        String how =
                ignored + ". A file cannot change an existing primary group; use the console or UpdateConsumerGroup";
        if (isEdited) {
            reconciler.reportImpossible(declared.location(), declared, how);
        } else {
            reconciler.reportChangedByHand(declared, how);
        }
    }

    private static Optional<String> difference(String key, Object actual, @Nullable Object wanted) {
        return wanted == null || wanted.equals(actual)
                ? Optional.empty()
                : Optional.of(key + " is " + actual + ", not " + wanted);
    }

    /** Ignores the configured delay of work requests, because clients expect declared queues to be ready. */
    private Work accept(String account, OperationType operation) {
        return workRequests.accept(account, operation).immediately();
    }

    private Optional<OciQueue> create(String account, DeclaredQueue declared) {
        Work work = accept(account, OperationType.CREATE_QUEUE);
        QueueDraft draft = declared.details().toDraft(declared.ocid(), work);
        Optional<OciQueue> created = queues.create(new QueueDraft(
                        draft.key(), draft.kind(), declared.withArchive(draft.definition()), draft.primary()))
                .map(OciQueue::new);
        created.ifPresent(queue -> workRequests.record(work, queue.compartment(), queue.displayName(), queue.id()));
        return created;
    }

    private Change<OciQueue> change(DeclaredQueue declared, OciQueue existing, Edits edits) {
        checkNotDeleting(existing);
        long now = clocks.now(existing.account());
        return new Change<>(
                Change.differences(
                        existing.definition(), declared.changesFor(existing, edits, now), QueueWriter::valueOf),
                () -> {
                    Work work = accept(existing.account(), OperationType.UPDATE_QUEUE);
                    return Optional.of(resources.change(
                            existing, work, Precondition.NONE, before -> revise(declared, before, edits, work)));
                });
    }

    private static Revision revise(DeclaredQueue declared, OciQueue before, Edits edits, Work work) {
        long now = work.acceptedAt();
        return declared.capabilitiesFor(before, edits, now)
                .revise(before, work)
                .withDefinition(Change.applyAll(declared.changesFor(before, edits, now), before.definition()));
    }

    private static void reportUnchangeable(DeclaredQueue declared, OciQueue existing, Reconciler reconciler) {
        CreateQueueDetails details = declared.details();
        int retention = (int) existing.settings().retention().toSeconds();
        reportIfDiffers(declared, QueueReader.RETENTION, retention, details.retentionInSeconds(), reconciler);
        reportIfDiffers(declared, QueueType.NAME, QueueType.ofQueue(existing), details.queueType(), reconciler);
        FifoQueueConfig actual = FifoQueueConfig.of(existing);
        FifoQueueConfig wanted = details.fifoConfig();
        if (actual != null && wanted != null) {
            actual.byName()
                    .forEach((key, value) -> reportIfDiffers(
                            declared, key, value, wanted.byName().get(key), reconciler));
        }
        if (!existing.compartment().equals(declared.details().compartmentId())) {
            reconciler.reportChangedByHand(
                    declared,
                    "the queue was moved to the compartment " + existing.compartment() + " and will stay there");
        }
    }

    private static void reportIfDiffers(
            DeclaredQueue declared, String key, Object actual, @Nullable Object wanted, Reconciler reconciler) {
        if (wanted != null && !wanted.equals(actual)) {
            reconciler.reportImpossible(
                    declared.location(key),
                    declared,
                    key + " is " + actual + " and cannot be changed to " + wanted
                            + "; delete the queue and apply the file again to recreate it");
        }
    }

    private void checkNotDeleting(OciQueue queue) {
        if (isDeleting(queue)) {
            throw OciErrors.incorrectState(queue.id() + " is being deleted; try again when the deletion is complete");
        }
    }

    private boolean isDeleting(OciQueue queue) {
        return queue.state(clocks.now(queue.account())) == LifecycleState.DELETING;
    }

    /** Returns empty if the queue has the consumer group already. */
    private Optional<OciConsumerGroup> create(DeclaredConsumerGroup declared, OciQueue queue) {
        Work work = accept(queue.account(), OperationType.CREATE_CONSUMER_GROUP);
        Ocid ocid = Ocid.deriveConsumerGroup(queue.ocid(), declared.displayName());
        Optional<Queue> revised = queues.revise(queue.key(), current -> {
            boolean exists = current.consumerGroup(ocid.unique()).isPresent()
                    || named(declared.displayName(), new OciQueue(current).consumerGroups(work.acceptedAt()))
                            .isPresent();
            return exists
                    ? Optional.empty()
                    : Optional.of(Revision.of(current)
                            .withNewConsumerGroup(declared.details().toDraft(ocid, work)));
        });
        revised.ifPresent(_ -> workRequests.record(work, queue.compartment(), queue.displayName(), ocid.toString()));
        return revised.flatMap(
                after -> named(declared.displayName(), new OciQueue(after).consumerGroups(work.acceptedAt())));
    }

    private static void checkNotPrimary(OciConsumerGroup existing) {
        if (existing.isPrimary()) {
            throw OciErrors.conflict("The name " + existing.displayName()
                    + " is used by the primary consumer group; choose another name");
        }
    }

    private Change<OciConsumerGroup> change(
            DeclaredConsumerGroup declared, DeclaredQueue queue, OciConsumerGroup existing, Edits edits) {
        checkNotPrimary(existing);
        return Change.of(existing.definition(), declared.changesFor(edits), QueueWriter::valueOf, change -> {
            resources.change(
                    existing,
                    accept(existing.queue().account(), OperationType.UPDATE_CONSUMER_GROUP),
                    Precondition.NONE,
                    before -> change.apply(before.definition()));
            return find(declared.displayName(), queue, existing.queue());
        });
    }
}
