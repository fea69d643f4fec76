package dev.polyqueue.api.oci.provisioning;

import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.queue.Revision;
import dev.polyqueue.engine.time.Clock;
import dev.polyqueue.api.oci.Changes;
import dev.polyqueue.api.oci.Changes.Precondition;
import dev.polyqueue.api.oci.JsonFields;
import dev.polyqueue.api.oci.Lifecycle.State;
import dev.polyqueue.api.oci.OciErrors;
import dev.polyqueue.api.oci.OciException;
import dev.polyqueue.api.oci.OciGroup;
import dev.polyqueue.api.oci.OciQueue;
import dev.polyqueue.api.oci.OciSettings;
import dev.polyqueue.api.oci.Ocid;
import dev.polyqueue.api.oci.QueueDetails;
import dev.polyqueue.api.oci.QueueDetails.NewQueue;
import dev.polyqueue.api.oci.QueueDirectory;
import dev.polyqueue.api.oci.WorkOperation;
import dev.polyqueue.api.oci.WorkRequests;
import dev.polyqueue.api.oci.WorkRequests.Work;
import dev.polyqueue.api.oci.provisioning.QueueReader.DeclaredGroup;
import dev.polyqueue.api.oci.provisioning.QueueReader.DeclaredQueue;
import dev.polyqueue.provisioning.DialectPart;
import dev.polyqueue.provisioning.Problems;
import dev.polyqueue.provisioning.Report;
import dev.polyqueue.provisioning.Report.Change;
import dev.polyqueue.provisioning.Section;
import dev.polyqueue.provisioning.Value;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** The section {@code oci} of a file: queues with their consumer groups, in the terms of the API. */
public final class OciPart implements DialectPart {

    private static final String KEY = "oci";
    private static final String QUEUES = "queues";

    @Override
    public String key() {
        return KEY;
    }

    @Override
    public Declarations read(List<Value> parts, Environment environment, Problems problems) {
        String region = Binder.get(environment)
                .bindOrCreate(OciSettings.PREFIX, OciSettings.class)
                .region();
        QueueReader reader = new QueueReader(region, problems);
        Map<Ocid, DeclaredQueue> queues = new LinkedHashMap<>();
        for (Value part : parts) {
            Section section = new Section(part, KEY, List.of(OciQueue.COMPARTMENT, QUEUES), problems);
            String compartment = compartment(section, problems);
            for (Value value : section.items(QUEUES)) {
                DeclaredQueue queue = reader.read(value, compartment);
                if (queue != null) {
                    String what = "the queue " + queue.displayName() + " of this compartment";
                    problems.addUnique(queues, queue.ocid(), queue, what);
                }
            }
        }
        return new OciDeclarations(List.copyOf(queues.values()), region);
    }

    private static @Nullable String compartment(Section section, Problems problems) {
        String compartment = section.text(OciQueue.COMPARTMENT);
        if (compartment != null) {
            JsonFields only = JsonFields.of(Map.of(OciQueue.COMPARTMENT, compartment));
            problems.check(
                    section.place(OciQueue.COMPARTMENT),
                    OciException.class,
                    () -> only.requiredIdentifier(OciQueue.COMPARTMENT));
        }
        return compartment;
    }

    private record OciDeclarations(List<DeclaredQueue> queues, String region) implements Declarations {

        @Override
        public void check(EngineParts engine, Problems problems) {
            Provisioner provisioner = new Provisioner(engine, region);
            queues.forEach(queue -> problems.check(queue.place(), OciException.class, () -> provisioner.check(queue)));
        }

        @Override
        public void apply(EngineParts engine, Report report, Problems problems) {
            Provisioner provisioner = new Provisioner(engine, region);
            queues.forEach(
                    queue -> problems.check(queue.place(), OciException.class, () -> provisioner.apply(queue, report)));
        }
    }

    /** Creates declared queues and consumer groups, and changes existing ones to match. */
    private static final class Provisioner {

        private final QueueService queues;
        private final Clock clock;
        private final QueueDirectory directory;
        private final WorkRequests workRequests;
        private final Changes changes;

        /** Ignores the configured delay of work requests, because the server starts only when they are finished. */
        Provisioner(EngineParts engine, String region) {
            this.queues = engine.queues();
            this.clock = engine.clocks().of(Ocid.account());
            this.directory = new QueueDirectory(queues, engine.workRequests(), clock, region);
            this.workRequests = new WorkRequests(engine.workRequests(), clock, Duration.ZERO, region);
            this.changes = new Changes(queues, workRequests, engine.transactions());
        }

        /** @throws dev.polyqueue.api.oci.OciException if the queue exists and cannot be changed to match */
        void check(DeclaredQueue queue) {
            find(queue).ifPresent(existing -> {
                checkNotDeleting(existing);
                queue.queue().details().revise(existing, workRequests.accept(WorkOperation.UPDATE_QUEUE));
            });
        }

        /** @throws dev.polyqueue.api.oci.OciException if the queue or one of its groups cannot be created or changed */
        void apply(DeclaredQueue queue, Report report) {
            OciQueue provisioned = report.provision(
                    queue,
                    () -> find(queue),
                    () -> create(queue),
                    existing -> change(queue, existing),
                    OciErrors::unavailable);
            reportUnchangeable(queue, provisioned, report);
            for (DeclaredGroup group : queue.groups()) {
                report.provision(
                        group,
                        () -> queues.find(provisioned.queue().key())
                                .flatMap(queues::findAgain) // another node may have just created the group
                                .flatMap(current -> find(group, new OciQueue(current))),
                        () -> create(group, provisioned),
                        existing -> change(group, existing),
                        OciErrors::unavailable);
            }
        }

        /** Finds a declared queue by its OCID, or else the oldest queue with its display name in its compartment. */
        private Optional<OciQueue> find(DeclaredQueue queue) {
            Optional<OciQueue> byOcid = directory.find(queue.ocid().toString());
            return byOcid.isPresent()
                    ? byOcid
                    : directory.queues().stream()
                            .filter(other -> other.displayName().equals(queue.displayName())
                                    && other.compartment().equals(queue.queue().compartment())
                                    && !isDeleting(other))
                            .min(Comparator.comparingLong(OciQueue::timeCreated));
        }

        private Optional<OciQueue> create(DeclaredQueue queue) {
            Work work = workRequests.accept(WorkOperation.CREATE_QUEUE);
            Optional<Queue> created = queues.create(queue.queue().draft(queue.ocid(), work));
            created.ifPresent(made -> workRequests.add(
                    work, queue.queue().compartment(), queue.ocid().toString(), null));
            return created.map(OciQueue::new);
        }

        private Change<OciQueue> change(DeclaredQueue queue, OciQueue existing) {
            checkNotDeleting(existing);
            return Change.of(existing.queue().definition(), queue.byKey(), () -> {
                QueueDetails details = queue.queue().details();
                return Optional.of(
                        changes.change(existing, WorkOperation.UPDATE_QUEUE, Precondition.NONE, details::revise)
                                .queue());
            });
        }

        private static void reportUnchangeable(DeclaredQueue queue, OciQueue existing, Report report) {
            Integer retention = queue.queue().retention();
            long actual = existing.queue().settings().retention().toSeconds();
            if (retention != null && retention != actual) {
                report.differs(
                        queue.retentionPlace(),
                        queue,
                        NewQueue.RETENTION + " is " + actual + " and cannot be changed to " + retention
                                + "; delete the queue and restart the server to create it again");
            }
            if (!existing.compartment().equals(queue.queue().compartment())) {
                report.differs(
                        queue.place(),
                        queue,
                        "the queue was moved to the compartment " + existing.compartment() + " and stays there");
            }
        }

        private void checkNotDeleting(OciQueue queue) {
            if (isDeleting(queue)) {
                throw OciErrors.incorrectState(
                        queue.id() + " is being deleted; restart the server when the deletion is complete");
            }
        }

        private boolean isDeleting(OciQueue queue) {
            return queue.state(clock.now()) == State.DELETING;
        }

        private Optional<OciGroup> find(DeclaredGroup group, OciQueue queue) {
            return directory.groups(queue).stream()
                    .filter(other -> other.displayName().equalsIgnoreCase(group.displayName()))
                    .findFirst();
        }

        private Optional<OciGroup> create(DeclaredGroup group, OciQueue queue) {
            Work work = workRequests.accept(WorkOperation.CREATE_CONSUMER_GROUP);
            Ocid ocid = Ocid.deriveGroup(queue.ocid(), group.displayName());
            Optional<Queue> revised =
                    queues.revise(queue.queue().key(), current -> revision(group, current, ocid, work));
            revised.ifPresent(created -> workRequests.add(work, queue.compartment(), ocid.toString(), null));
            return revised.flatMap(created -> find(group, new OciQueue(created)));
        }

        /** Adds the group to the queue; empty if the queue has it already. */
        private Optional<Revision> revision(DeclaredGroup group, Queue current, Ocid ocid, Work work) {
            boolean exists = current.group(ocid.unique()).isPresent()
                    || find(group, new OciQueue(current)).isPresent();
            return exists
                    ? Optional.empty()
                    : Optional.of(
                            Revision.of(current).withNewGroup(group.group().draft(ocid.unique(), work)));
        }

        private Change<OciGroup> change(DeclaredGroup group, OciGroup existing) {
            if (existing.group().primary()) {
                throw OciErrors.conflict("The name " + existing.displayName()
                        + " is used by the primary consumer group; choose another name");
            }
            return Change.of(existing.group().definition(), group.byKey(), () -> {
                changes.change(
                        existing,
                        WorkOperation.UPDATE_CONSUMER_GROUP,
                        Precondition.NONE,
                        (current, work) -> group.group().applyTo(current.group().definition()));
                return Optional.of(existing);
            });
        }
    }
}
