package dev.polyqueue.engine.message.batch;

import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.message.Claim;
import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.message.standard.StandardMessages;
import dev.polyqueue.engine.transaction.BatchExecutor;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import dev.polyqueue.engine.citus.Distribution;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/** The batch executor for everything that requests change of messages. */
@Component
public class MessageWriter implements MeterBinder, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(MessageWriter.class);

    /** A claim waits a little for responses to be read, before its receivers are throttled. */
    private static final int MEMORY_ATTEMPTS = 100;

    private static final Executor MEMORY_PAUSE =
            CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS, Runnable::run);

    private final BatchExecutor<MessageJob<?>> executor;
    private final StandardMessages standard;
    private final MemoryBudget memory;
    private final MessageObserver observer;

    MessageWriter(
            MessageBatchService service,
            StandardMessages standard,
            MemoryBudget memory,
            MessageObserver observer,
            DatabaseTimeouts timeouts,
            Distribution distribution,
            @Value("${polyqueue.database.writers:1}") int writers) {
        this.standard = standard;
        this.memory = memory;
        this.observer = observer;
        this.executor = new BatchExecutor<>(
                "writer",
                writers,
                timeouts,
                distribution::isReachable,
                batch -> distribution.onAnyNode(() -> service.execute(batch)));
    }

    <T> CompletableFuture<T> submit(MessageJob<T> job) {
        executor.submit(job);
        return job.future();
    }

    CompletableFuture<List<SentMessage>> send(SendJob job) {
        return memory.whileReserved(job.memory(), () -> submit(job));
    }

    void claim(Claim claim) {
        claim(new ClaimJob(claim, observer), MEMORY_ATTEMPTS);
    }

    private void claim(ClaimJob job, int attemptsLeft) {
        job.future()
                .handle((result, failure) -> {
                    if (failure != null) {
                        job.abandon((RuntimeException) failure);
                    } else if (!job.lacksMemory(result)) {
                        job.deliver(result);
                    } else if (attemptsLeft > 1) {
                        MEMORY_PAUSE.execute(() -> claim(job.again(), attemptsLeft - 1));
                    } else {
                        job.abandon(new OverloadedException());
                    }
                    return true;
                })
                .exceptionally(bug -> {
                    log.error("Cannot answer the receivers of a claim", bug);
                    return false;
                });
        executor.submit(job);
    }

    /** Completes when each writer has committed a write, as it would for a send. */
    public CompletableFuture<?> probe() {
        return CompletableFuture.allOf(executor.probeKeys().stream()
                .map(key -> submit(new CallbackJob<>(key, job -> {
                    standard.probe();
                    return true;
                })))
                .toArray(CompletableFuture[]::new));
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        executor.bindTo(registry);
    }

    @Override
    public void close() {
        executor.close();
    }
}
