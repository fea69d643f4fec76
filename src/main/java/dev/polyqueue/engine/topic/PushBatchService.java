package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.message.store.JointWrite;
import dev.polyqueue.engine.topic.PushChange.Add;
import dev.polyqueue.engine.topic.PushChange.End;
import dev.polyqueue.engine.topic.PushChange.Postpone;
import dev.polyqueue.engine.transaction.Batch;
import dev.polyqueue.engine.transaction.DiskSpace;
import dev.polyqueue.engine.transaction.LockTimeout;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Stores and settles pushes, either in its own transaction or in one that also sends messages to queues. */
@Service
class PushBatchService implements JointWrite.Writer<PushChange> {

    private final PushRepository repository;
    private final FifoTopicService fifoTopics;
    private final DiskSpace disk;
    private final LockTimeout lockTimeout;

    PushBatchService(PushRepository repository, FifoTopicService fifoTopics, DiskSpace disk, LockTimeout lockTimeout) {
        this.repository = repository;
        this.fifoTopics = fifoTopics;
        this.disk = disk;
        this.lockTimeout = lockTimeout;
    }

    /** Runs the jobs and sets their results. */
    @Transactional
    void execute(Batch<PushJob> batch) {
        lockTimeout.applyTo(batch);
        Iterator<Boolean> applied =
                write(batch.jobs().stream().map(job -> job.change).toList()).iterator();
        batch.jobs().forEach(job -> job.setResult(applied.next()));
    }

    @Override
    public List<Boolean> write(List<PushChange> changes) {
        decide(only(Add.class, changes).stream()
                .flatMap(add -> Stream.ofNullable(add.check()))
                .toList());
        fifoTopics.decide(only(Add.class, changes).stream()
                .filter(add -> !add.isOutdated())
                .flatMap(add -> Stream.ofNullable(add.sequencing()))
                .toList());
        List<Add> adds = only(Add.class, changes).stream()
                .filter(add -> !add.pushes().isEmpty() && !add.isRefused())
                .toList();
        if (!adds.isEmpty()) {
            disk.require(adds.stream().mapToLong(Add::bytes).sum());
            repository.insert(adds);
        }
        List<PushLease> ends = only(End.class, changes).stream().map(End::lease).toList();
        Set<PushLease> ended = new HashSet<>(ends.isEmpty() ? List.of() : repository.end(ends));
        List<Postpone> postponements = only(Postpone.class, changes);
        Set<PushLease> postponed =
                new HashSet<>(postponements.isEmpty() ? List.of() : repository.postpone(postponements));

        List<Boolean> applied = new ArrayList<>(changes.size());
        for (PushChange change : changes) { // if two changes have the same lease, only one is applied
            applied.add(
                    switch (change) {
                        case End end -> ended.remove(end.lease());
                        case Postpone postpone -> postponed.remove(postpone.lease());
                        case Add add -> !add.isRefused();
                    });
        }
        return applied;
    }

    /** One statement serves the whole batch. */
    private void decide(List<VersionCheck> checks) {
        if (checks.isEmpty()) {
            return;
        }
        Set<Long> ids = checks.stream().map(VersionCheck::topicId).collect(Collectors.toSet());
        Set<TopicVersion> current = repository.topicVersions(ids);
        checks.forEach(check -> check.compareWith(current));
    }

    private static <T> List<T> only(Class<T> kind, List<PushChange> changes) {
        return changes.stream().filter(kind::isInstance).map(kind::cast).toList();
    }
}
