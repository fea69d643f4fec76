package dev.polyqueue.engine.transaction;

import dev.polyqueue.engine.EngineException;
import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.StoreUnavailableException;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.LongToIntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Group commit: a worker takes the jobs that have queued up while its previous batch was running, runs them in one
 * transaction, and completes their futures after the commit. There is no timer, so a single job never waits.
 *
 * <p>One job must neither fail nor hold up the others. If a batch is rolled back, its keys are set aside for a retry
 * worker. That worker runs the jobs of each key in a separate transaction, until they get their locks or time out. If
 * the failure was not a lock conflict, it runs the jobs one by one. A batch whose commit has failed never runs again,
 * because it may have taken effect.
 *
 * @param <J> the jobs
 */
public final class BatchExecutor<J extends Job<?>> implements MeterBinder, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(BatchExecutor.class);
    private static final FailureLog failures = new FailureLog(BatchExecutor.class);
    private static final int MAX_BATCH_ROWS = 500;
    private static final long MAX_BATCH_BYTES = 1 << 20;
    private static final int MAX_WAITING_JOBS = 20_000;

    private final Consumer<Batch<J>> transaction;
    private final DatabaseTimeouts timeouts;
    private final LongPredicate reachable;
    private final LongToIntFunction preferredWriter;
    private final List<Writer> writers = new ArrayList<>();
    private final Retrier retrier;

    /** Guards the waiting jobs of all workers. */
    private final Lock lock = new ReentrantLock();

    /** The waiting jobs of the keys that are set aside, in the order in which the keys get their turn. */
    private final SequencedMap<Long, Deque<J>> setAside = new LinkedHashMap<>();

    /** Each key's latest job that a writer has not finished. New jobs follow it, whichever writer is preferred now. */
    private final Map<Long, J> latest = new HashMap<>();

    private volatile boolean closed;

    /**
     * @param name for threads and metrics
     * @param writerCount the number of batches that can run at once; those of one key never do
     * @param preferredWriter the index of the writer for a key. If it changes, the key moves after its next batch
     * @param reachable whether the rows of a key can be reached. If not, its jobs fail without a transaction
     * @param transaction runs a batch in one transaction, and sets the result of each job
     */
    public BatchExecutor(
            String name,
            int writerCount,
            LongToIntFunction preferredWriter,
            DatabaseTimeouts timeouts,
            LongPredicate reachable,
            Consumer<Batch<J>> transaction) {
        this.reachable = reachable;
        this.preferredWriter = preferredWriter;
        this.transaction = transaction;
        this.timeouts = timeouts;
        for (int i = 0; i < writerCount; i++) {
            writers.add(new Writer(name + "-" + (i + 1), i));
        }
        this.retrier = new Retrier(name + "-retry");
        workers().forEach(worker -> worker.thread.start());
    }

    public boolean isClosed() {
        return closed;
    }

    /**
     * Queues a job. It fails with {@link OverloadedException} if too many wait, and with
     * {@link StoreUnavailableException} if it waits too long.
     */
    public void submit(J job) {
        job.submittedAt = System.nanoTime();
        EngineException refusal = locked(() -> enqueue(job));
        if (refusal != null) {
            job.fail(refusal);
        }
    }

    private @Nullable EngineException enqueue(J job) {
        if (closed) {
            return StoreUnavailableException.stopping();
        }
        Worker worker = job.expectsLockWait() && !latest.containsKey(job.key()) ? retrier : workerOf(job.key());
        if (worker.waitingJobs() >= MAX_WAITING_JOBS) {
            worker.statistics.refused();
            return new OverloadedException();
        }
        worker.add(job);
        return null;
    }

    private Worker workerOf(long key) {
        if (setAside.containsKey(key)) {
            return retrier;
        }
        J before = latest.get(key);
        return writers.get(before == null ? preferredWriter.applyAsInt(key) : before.writer);
    }

    private Stream<Worker> workers() {
        return Stream.concat(writers.stream(), Stream.of(retrier));
    }

    private <T extends @Nullable Object> T locked(Supplier<T> action) {
        lock.lock();
        try {
            return action.get();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        workers().forEach(worker -> worker.statistics.bindTo(registry));
    }

    /** Fails the waiting jobs. Batches that have begun run to their end. */
    @Override
    public void close() {
        closed = true;
        workers().forEach(worker -> worker.thread.interrupt());
    }

    /** A thread that runs batches. An {@link Error} ends it, and with it the process. */
    private abstract class Worker {

        final Condition hasWork = lock.newCondition();
        final BatchStatistics statistics;
        final Thread thread;
        private volatile List<J> running = List.of();

        Worker(String name) {
            this.statistics = new BatchStatistics(name, () -> locked(this::waitingJobs), this::stalledNanos);
            this.thread = Thread.ofPlatform().name(name).daemon().unstarted(this::work);
        }

        /** The queues of its waiting jobs. This and the next four methods require the lock. */
        abstract Collection<Deque<J>> queues();

        abstract void add(J job);

        /** Removes the next batch from the waiting jobs; null if there are none. */
        abstract @Nullable Batch<J> nextBatch();

        /** @param again the jobs of the batch that must run again; empty if all are finished */
        abstract void finish(Batch<J> batch, List<J> again, boolean lockConflict);

        final int waitingJobs() {
            int count = 0;
            for (Deque<J> queue : queues()) {
                count += queue.size();
            }
            return count;
        }

        private long stalledNanos() {
            long now = System.nanoTime();
            return locked(() -> Stream.concat(
                            running.stream(),
                            queues().stream().flatMap(queue -> queue.stream().limit(1)))
                    .mapToLong(job -> now - job.submittedAt)
                    .max()
                    .orElse(0));
        }

        private void work() {
            try {
                while (!closed) {
                    run(awaitBatch());
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
            List<J> left = new ArrayList<>();
            locked(() -> {
                for (Batch<J> batch = nextBatch(); batch != null; batch = nextBatch()) {
                    left.addAll(batch.jobs());
                    finish(batch, List.of(), false);
                }
                return left;
            });
            left.forEach(job -> job.fail(StoreUnavailableException.stopping()));
        }

        private Batch<J> awaitBatch() throws InterruptedException {
            lock.lock();
            try {
                Batch<J> batch;
                while ((batch = nextBatch()) == null) {
                    hasWork.await();
                }
                running = batch.jobs();
                return batch;
            } finally {
                lock.unlock();
            }
        }

        private void run(Batch<J> batch) {
            List<J> jobs = failExpiredOrUnreachable(batch.jobs());
            RuntimeException failure = jobs.isEmpty() ? null : attempt(new Batch<>(jobs, batch.lockTimeout()));
            boolean again = failure != null && !closed && shouldRetry(jobs, failure);
            if (again) {
                jobs.forEach(Job::rolledBack);
            }
            boolean lockConflict = failure != null && TransactionRetry.isLockConflict(failure);
            boolean queued = locked(() -> {
                running = List.of();
                boolean repeat = again && !closed; // else the other workers may have ended
                finish(batch, repeat ? jobs : List.of(), lockConflict);
                return repeat;
            });
            if (failure == null) {
                jobs.forEach(Job::complete);
            } else if (!queued) {
                EngineException callerFailure = toEngineException(failure, jobs.size());
                jobs.forEach(job -> job.fail(callerFailure));
            }
        }

        private List<J> failExpiredOrUnreachable(List<J> jobs) {
            long oldest = System.nanoTime() - timeouts.request().toNanos();
            List<J> runnable = new ArrayList<>(jobs.size());
            for (J job : jobs) {
                if (job.submittedAt - oldest < 0) {
                    job.fail(StoreUnavailableException.timedOut());
                } else if (!job.isReachable(reachable)) {
                    job.fail(StoreUnavailableException.unreachable());
                } else {
                    runnable.add(job);
                }
            }
            return runnable;
        }

        private @Nullable RuntimeException attempt(Batch<J> batch) {
            long startedAt = System.nanoTime();
            RuntimeException failure = null;
            try {
                transaction.accept(batch);
            } catch (RuntimeException e) {
                failure = e;
            }
            statistics.ran(batch.jobs().size(), System.nanoTime() - startedAt, failure != null);
            return failure;
        }

        private boolean shouldRetry(List<J> jobs, RuntimeException failure) {
            if (jobs.stream().allMatch(Job::hasResult)) {
                return false; // it was the commit that failed
            }
            Outage outage = Outage.of(failure);
            // On a full disk, deletions may work. Without one Citus worker, the queues on the others do.
            boolean hitsEveryJob = outage != null && outage != Outage.DISK_FULL && !Outage.isOnOtherNode(failure);
            return TransactionRetry.isLockConflict(failure) || jobs.size() > 1 && !hitsEveryJob;
        }

        private EngineException toEngineException(RuntimeException failure, int jobs) {
            if (failure instanceof EngineException known) {
                return known;
            }
            SQLException sql = Outage.sql(failure);
            if (sql == null) {
                log.error("Cannot execute a batch of {} requests", jobs, failure);
            } else if (!TransactionRetry.isUnavailability(failure)) {
                failures.log(failure, "The database refused a batch of {} requests", jobs);
            } else if (Outage.of(failure) == null && !closed) { // the connection pool reports outages, once for all
                log.warn("The database failed to execute a batch of {} requests: {}", jobs, sql.getMessage());
            }
            return new StoreUnavailableException(failure);
        }

        /** Removes as many jobs as fit into a batch. */
        final List<J> take(Deque<J> queue) {
            List<J> jobs = new ArrayList<>();
            int rows = 0;
            long bytes = 0;
            while (!queue.isEmpty() && rows < MAX_BATCH_ROWS && bytes < MAX_BATCH_BYTES) {
                J job = queue.remove();
                jobs.add(job);
                rows += job.rows();
                bytes += job.bytes();
            }
            return jobs;
        }
    }

    /** Runs the jobs of many keys together. */
    private final class Writer extends Worker {

        private final int index;
        private final Deque<J> waiting = new ArrayDeque<>();
        private final List<Deque<J>> queues = List.of(waiting);

        Writer(String name, int index) {
            super(name);
            this.index = index;
        }

        @Override
        void add(J job) {
            job.writer = index;
            latest.put(job.key(), job);
            waiting.add(job);
            hasWork.signal();
        }

        @Override
        Collection<Deque<J>> queues() {
            return queues;
        }

        @Override
        @Nullable
        Batch<J> nextBatch() {
            return waiting.isEmpty() ? null : new Batch<>(take(waiting), null);
        }

        @Override
        void finish(Batch<J> batch, List<J> again, boolean lockConflict) {
            again.forEach(retrier::add);
            Set<Long> leaving = new HashSet<>();
            for (J job : batch.jobs()) {
                long key = job.key();
                latest.remove(key, job);
                if (setAside.containsKey(key) || !closed && preferredWriter.applyAsInt(key) != index) {
                    leaving.add(key);
                }
            }
            if (!leaving.isEmpty()) {
                List<J> moving = waiting.stream()
                        .filter(job -> leaving.contains(job.key()))
                        .toList();
                waiting.removeIf(job -> leaving.contains(job.key()));
                leaving.forEach(latest::remove);
                moving.forEach(job -> workerOf(job.key()).add(job));
            }
        }
    }

    /** Runs the jobs of the keys that are set aside, one key at a time. */
    private final class Retrier extends Worker {

        Retrier(String name) {
            super(name);
        }

        @Override
        void add(J job) {
            setAside.computeIfAbsent(job.key(), _ -> new ArrayDeque<>()).add(job);
            hasWork.signal();
        }

        @Override
        Collection<Deque<J>> queues() {
            return setAside.values();
        }

        @Override
        @Nullable
        Batch<J> nextBatch() {
            if (setAside.isEmpty()) {
                return null;
            }
            Deque<J> queue = setAside.sequencedValues().getFirst();
            // The keys share the lock timeout, so that each gets its turn soon, however many are locked.
            return new Batch<>(
                    queue.element().mustRunAlone ? List.of(queue.remove()) : take(queue),
                    timeouts.lock().dividedBy(setAside.size()));
        }

        @Override
        void finish(Batch<J> batch, List<J> again, boolean lockConflict) {
            long key = batch.jobs().getFirst().key();
            Deque<J> queue = Objects.requireNonNull(setAside.remove(key));
            for (J job : again.reversed()) {
                job.mustRunAlone |= !lockConflict;
                queue.addFirst(job);
            }
            if (!queue.isEmpty() && (!again.isEmpty() || queue.element().mustRunAlone || closed)) {
                setAside.put(key, queue);
            } else {
                queue.forEach(workerOf(key)::add);
            }
        }
    }
}
