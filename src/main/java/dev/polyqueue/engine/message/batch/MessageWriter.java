package dev.polyqueue.engine.message.batch;

import dev.polyqueue.engine.citus.Distribution;
import dev.polyqueue.engine.citus.NodeAffinity;
import dev.polyqueue.engine.message.store.StatementWriter;
import dev.polyqueue.engine.transaction.Batch;
import dev.polyqueue.engine.transaction.BatchExecutor;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import java.util.function.LongToIntFunction;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/** The writer, which collects concurrent jobs into batches and commits each batch in one transaction. */
@Component
final class MessageWriter implements StatementWriter, MeterBinder, AutoCloseable {

    private final MessageBatchService service;
    private final Distribution distribution;
    private final NodeAffinity affinity;
    private final BatchExecutor<MessageJob<?>> batches;

    MessageWriter(
            MessageBatchService service,
            Distribution distribution,
            NodeAffinity affinity,
            DatabaseTimeouts timeouts,
            @Value("${polyqueue.database.writers:1}") int threadsPerNode) {
        this.service = service;
        this.distribution = distribution;
        this.affinity = affinity;
        int nodes = affinity.nodes();
        LongToIntFunction writerOf = queueId -> affinity.nodeOf(queueId) * threadsPerNode
                + Math.floorMod(Math.floorDiv(queueId, nodes), threadsPerNode);
        this.batches = new BatchExecutor<>(
                "writer", nodes * threadsPerNode, writerOf, timeouts, distribution::isReachable, this::commit);
    }

    /** Adds a job to the next batch, which a writer thread passes to {@link #commit}. Completes after that. */
    <T> CompletableFuture<T> submit(MessageJob<T> job) {
        batches.submit(job);
        return job.future();
    }

    private void commit(Batch<MessageJob<?>> batch) {
        distribution.onAnyNode(affinity.nodeOf(batch.jobs().get(0).key()), () -> service.execute(batch));
    }

    @Override
    public CompletableFuture<Integer> write(long queueId, IntSupplier statements) {
        return submit(new CallbackJob<>(queueId, job -> statements.getAsInt()));
    }

    /** @see BatchExecutor#probeKeys */
    List<Long> probeKeys() {
        return batches.probeKeys();
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        batches.bindTo(registry);
    }

    @Override
    public void close() {
        batches.close();
    }
}
