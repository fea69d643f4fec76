package dev.polyqueue.engine.topic;

import dev.polyqueue.engine.database.Batch;
import dev.polyqueue.engine.database.Job;
import dev.polyqueue.engine.database.LockTimeout;
import dev.polyqueue.engine.topic.PushRepository.Key;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** The transaction in which messages are published and their pushes settled. */
@Service
class PushBatchService {

    private final PushRepository repository;
    private final LockTimeout lockTimeout;

    PushBatchService(PushRepository repository, LockTimeout lockTimeout) {
        this.repository = repository;
        this.lockTimeout = lockTimeout;
    }

    /** Runs the jobs and sets their results. */
    @Transactional
    void execute(Batch<Job<?>> batch) {
        lockTimeout.applyTo(batch);
        List<PublishJob> publishes = batch.jobs(PublishJob.class);
        if (!publishes.isEmpty()) {
            repository.insert(publishes);
            publishes.forEach(job -> job.setResult(true));
        }
        List<SettlePushJob> settles = batch.jobs(SettlePushJob.class);
        List<Lease> ends = settles.stream()
                .filter(SettlePushJob::ends)
                .map(job -> job.lease)
                .toList();
        List<SettlePushJob> postponements =
                settles.stream().filter(job -> !job.ends()).toList();
        Set<Key> settled = new HashSet<>();
        if (!ends.isEmpty()) {
            settled.addAll(repository.end(ends));
        }
        if (!postponements.isEmpty()) {
            settled.addAll(repository.postpone(postponements));
        }
        settles.forEach(job -> job.setResult(settled.contains(Key.of(job.lease))));
    }
}
