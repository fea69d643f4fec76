package dev.polyqueue.engine.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.engine.StoreUnavailableException;
import dev.polyqueue.testing.LogCapture;
import dev.polyqueue.testing.Patience;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which jobs share a transaction, and which run again when it fails. The transactions are made up. */
class BatchExecutorTest {

    private static final String UNDEFINED_COLUMN = "42703";

    private static final class NamedJob extends Job<String> {

        final String name;

        NamedJob(long queue, String name) {
            super(queue);
            this.name = name;
        }
    }

    private final List<List<String>> attempts = new CopyOnWriteArrayList<>();
    private final List<String> committed = new CopyOnWriteArrayList<>();

    /** The SQLSTATE with which the statement of a job fails. */
    private final Map<String, String> failures = new ConcurrentHashMap<>();

    private final Semaphore gate = new Semaphore(1);
    private volatile String commitFailure;
    private volatile int preferredWriter;
    private final Map<String, String> threads = new ConcurrentHashMap<>();
    private BatchExecutor<NamedJob> executor = executor(Patience.TIMEOUT);

    @RegisterExtension
    final LogCapture log = new LogCapture(BatchExecutor.class);

    @AfterEach
    void close() {
        executor.close();
    }

    @Test
    void jobsThatWaitTogetherShareATransaction() {
        List<NamedJob> jobs = together(new NamedJob(1, "a"), new NamedJob(2, "b"), new NamedJob(1, "c"));

        jobs.forEach(this::assertSucceeds);
        assertThat(attempts).containsExactly(List.of("first"), List.of("a", "b", "c"));
    }

    @Test
    void aBusyQueueChangesWritersBetweenBatchesAndKeepsItsOrder() {
        gate.acquireUninterruptibly();
        submit(new NamedJob(1, "running"));
        await().until(gate::hasQueuedThreads);
        submit(new NamedJob(1, "waiting"));

        preferredWriter = 1;
        NamedJob last = submit(new NamedJob(1, "last"));
        submit(new NamedJob(2, "other"));
        await().until(() -> gate.getQueueLength() == 2);
        gate.release();

        assertSucceeds(last);
        assertThat(attempts).containsExactly(List.of("running"), List.of("other"), List.of("waiting", "last"));
        assertThat(threads).containsEntry("running", "test-1").containsEntry("waiting", "test-2");
    }

    @Test
    void aJobThatFailsDoesNotFailTheOthersInItsQueue() {
        failures.put("b", "22000");
        List<NamedJob> jobs = together(new NamedJob(1, "a"), new NamedJob(1, "b"), new NamedJob(1, "c"));

        assertFails(jobs.get(1));
        assertSucceeds(jobs.get(2));
        assertThat(committed).containsExactly("first", "a", "c");
    }

    @Test
    void aRefusedStatementIsLoggedOnceWithItsStackTrace() {
        failures.put("a", UNDEFINED_COLUMN);

        assertFails(submit(new NamedJob(1, "a")));
        assertFails(submit(new NamedJob(1, "a")));

        assertThat(log.warningsWithStackTrace())
                .containsOnlyOnce("The database refused a batch of 1 requests: no such column");
    }

    @ParameterizedTest
    @ValueSource(strings = {"55P03", "40P01"})
    void aLockedQueueHoldsUpNoOtherAndKeepsItsOrder(String lockConflict) {
        failures.put("locked", lockConflict);
        List<NamedJob> jobs = together(new NamedJob(1, "locked"), new NamedJob(2, "beside"));
        assertSucceeds(jobs.get(1));
        NamedJob behind = submit(new NamedJob(1, "behind"));
        assertSucceeds(submit(new NamedJob(2, "later")));
        assertThat(behind.future()).isNotDone();

        failures.clear();

        assertSucceeds(behind);
        assertThat(committed).containsExactly("first", "beside", "later", "locked", "behind");
    }

    @Test
    void aJobThatNeverGetsItsLockFailsAfterTheTimeout() {
        executor.close();
        executor = executor(Duration.ofMillis(100));
        failures.put("locked", "55P03");

        assertFails(submit(new NamedJob(1, "locked")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"08006", "53100", "40P01"})
    void aBatchWhoseCommitHasFailedNeverRunsAgain(String state) {
        commitFailure = state;

        together(new NamedJob(1, "a"), new NamedJob(2, "b")).forEach(this::assertFails);

        assertThat(attempts).containsExactly(List.of("first"), List.of("a", "b"));
    }

    @Test
    void aBatchIsNotSplitIfTheDatabaseIsDown() {
        failures.put("a", "08006");

        together(new NamedJob(1, "a"), new NamedJob(2, "b")).forEach(this::assertFails);

        assertThat(attempts).hasSize(2);
    }

    @Test
    void closingFailsWaitingJobsAndLaterOnes() {
        failures.put("locked", "55P03");
        NamedJob locked = submit(new NamedJob(1, "locked"));
        await().until(() -> attempts.size() > 1);

        executor.close();

        assertFails(locked);
        assertFails(submit(new NamedJob(2, "late")));
    }

    @Test
    void aMetricShowsAWriterThatMakesNoProgress() {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        executor.bindTo(registry);
        Gauge stalled = registry.get("polyqueue.batch.stalled.seconds")
                .tag("executor", "test-1")
                .gauge();
        gate.acquireUninterruptibly();
        NamedJob job = submit(new NamedJob(1, "slow"));
        await().until(() -> stalled.value() > 0.05);

        gate.release();

        assertSucceeds(job);
        assertThat(stalled.value()).isZero();
    }

    private BatchExecutor<NamedJob> executor(Duration timeout) {
        return new BatchExecutor<>(
                "test",
                2,
                key -> preferredWriter,
                new DatabaseTimeouts(timeout, timeout, timeout),
                key -> true,
                this::transaction);
    }

    private void transaction(Batch<NamedJob> batch) {
        List<String> names = batch.jobs().stream().map(job -> job.name).toList();
        if (attempts.size() < 100) {
            attempts.add(names);
        }
        gate.acquireUninterruptibly();
        gate.release();
        for (NamedJob job : batch.jobs()) {
            fail(failures.get(job.name));
            job.setResult(job.name);
            threads.put(job.name, Thread.currentThread().getName());
        }
        fail(names.contains("first") ? null : commitFailure);
        committed.addAll(names);
    }

    private static void fail(String state) {
        if (UNDEFINED_COLUMN.equals(state)) { // a class of its own, which no other test has had logged
            throw new UnsupportedOperationException("no such column", new SQLException("made up", state));
        }
        if (state != null) {
            throw new IllegalStateException(new SQLException("made up", state));
        }
    }

    /** Submits jobs while the writer is busy with another one. */
    private List<NamedJob> together(NamedJob... jobs) {
        gate.acquireUninterruptibly();
        submit(new NamedJob(9, "first"));
        await().until(gate::hasQueuedThreads);
        Stream.of(jobs).forEach(this::submit);
        gate.release();
        return List.of(jobs);
    }

    private NamedJob submit(NamedJob job) {
        executor.submit(job);
        return job;
    }

    private void assertSucceeds(NamedJob job) {
        assertThat(job.future()).succeedsWithin(Patience.TIMEOUT).isEqualTo(job.name);
    }

    private void assertFails(NamedJob job) {
        assertThat(job.future())
                .failsWithin(Patience.TIMEOUT)
                .withThrowableOfType(ExecutionException.class)
                .withCauseInstanceOf(StoreUnavailableException.class);
    }
}
