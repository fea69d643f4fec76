package dev.polyqueue.engine.transaction;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.DoubleSupplier;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/** The metrics of one worker of a {@link BatchExecutor}. */
final class BatchStatistics implements MeterBinder {

    private static final double NANOS_PER_SECOND = 1e9;

    private final String executor;
    private final IntSupplier waiting;
    private final LongSupplier stalledNanos;
    private final LongAdder jobs = new LongAdder();
    private final LongAdder batches = new LongAdder();
    private final LongAdder failures = new LongAdder();
    private final LongAdder refusals = new LongAdder();
    private final LongAdder nanos = new LongAdder();

    /** @param stalledNanos the age of the oldest unfinished job */
    BatchStatistics(String executor, IntSupplier waiting, LongSupplier stalledNanos) {
        this.executor = executor;
        this.waiting = waiting;
        this.stalledNanos = stalledNanos;
    }

    /** @param nanos how long the batch took, including connecting and committing */
    void ran(int jobs, long nanos, boolean failed) {
        this.jobs.add(jobs);
        this.batches.increment();
        this.nanos.add(nanos);
        if (failed) {
            failures.increment();
        }
    }

    /** Records a job that was refused because too many were waiting. */
    void refused() {
        refusals.increment();
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        gauge(registry, "waiting.requests", "requests waiting for a batch", waiting::getAsInt);
        gauge(
                registry,
                "stalled.seconds",
                "age of the oldest unfinished request",
                () -> stalledNanos.getAsLong() / NANOS_PER_SECOND);
        counter(registry, "requests", "requests executed in batches", jobs::sum);
        counter(registry, "transactions", "batches executed", batches::sum);
        counter(registry, "failed.transactions", "batches that were rolled back or could not commit", failures::sum);
        counter(registry, "refused.requests", "requests rejected because too many were waiting", refusals::sum);
        counter(registry, "seconds", "time spent on batches", () -> nanos.sum() / NANOS_PER_SECOND);
    }

    private void gauge(MeterRegistry registry, String name, String description, DoubleSupplier value) {
        Gauge.builder("polyqueue.batch." + name, this, _ -> value.getAsDouble())
                .description(description)
                .tag("executor", executor)
                .register(registry);
    }

    private void counter(MeterRegistry registry, String name, String description, DoubleSupplier sum) {
        FunctionCounter.builder("polyqueue.batch." + name, this, _ -> sum.getAsDouble())
                .description(description)
                .tag("executor", executor)
                .register(registry);
    }
}
