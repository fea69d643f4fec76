package dev.polyqueue.engine.message.batch;

import dev.polyqueue.engine.citus.Distribution;
import dev.polyqueue.engine.citus.NodeAffinity;
import dev.polyqueue.engine.message.store.StatementWriter;
import dev.polyqueue.engine.transaction.Batch;
import dev.polyqueue.engine.transaction.BatchExecutor;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/** The writer, which collects concurrent jobs into batches and commits each batch in one transaction. */
@Component
final class MessageWriter implements StatementWriter, MeterBinder, AutoCloseable {

    private final MessageBatchService service;
    private final Distribution distribution;
    private final NodeAffinity affinity;
    private final int threadsPerNode;

    /** Each writer's latest probe. It is reused until it ends, so that probes cannot fill a stalled writer's queue. */
    private final Map<Integer, CompletableFuture<?>> probes = new ConcurrentHashMap<>();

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
        this.threadsPerNode = threadsPerNode;
        this.batches = new BatchExecutor<>(
                "writer",
                affinity.nodes() * threadsPerNode,
                this::writerOf,
                timeouts,
                distribution::isReachable,
                this::commit);
    }

    /** Adds a job to the next batch, which a writer thread passes to {@link #commit}. Completes after that. */
    <T> CompletableFuture<T> submit(MessageJob<T> job) {
        batches.submit(job);
        return job.future();
    }

    boolean isClosed() {
        return batches.isClosed();
    }

    private int writerOf(long queueId) {
        int thread = Math.floorMod(Math.floorDiv(queueId, affinity.nodes()), threadsPerNode);
        return affinity.nodeOf(queueId) * threadsPerNode + thread;
    }

    private void commit(Batch<MessageJob<?>> batch) {
        distribution.onAnyNode(affinity.nodeOf(batch.jobs().getFirst().key()), () -> service.execute(batch));
    }

    @Override
    public CompletableFuture<Integer> write(long queueId, long sourceQueueId, IntSupplier statements) {
        return submit(new CallbackJob<>(queueId, sourceQueueId, _ -> statements.getAsInt()));
    }

    /**
     * Has each writer thread run statements for an unused queue ID. Completes when one node's threads have all
     * committed, because one slow node must not take the server out of service.
     */
    CompletableFuture<?> probe(LongConsumer statements) {
        Map<Integer, Long> idsByWriter = new HashMap<>();
        LongStream.range(NodeAffinity.MIN_PROBE_ID, 0).forEach(id -> idsByWriter.put(writerOf(id), id));
        Map<Integer, CompletableFuture<?>> byNode = new HashMap<>();
        idsByWriter.forEach((writer, id) -> {
            CallbackJob<Boolean> job = new CallbackJob<>(id, _ -> {
                statements.accept(id);
                return true;
            });
            CompletableFuture<?> probe =
                    probes.compute(writer, (_, last) -> last == null || last.isDone() ? submit(job) : last);
            byNode.merge(writer / threadsPerNode, probe, CompletableFuture::allOf);
        });
        CompletableFuture<Void> result = CompletableFuture.allOf(byNode.values().toArray(CompletableFuture[]::new));
        byNode.values().forEach(node -> node.thenRun(() -> result.complete(null)));
        return result;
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
