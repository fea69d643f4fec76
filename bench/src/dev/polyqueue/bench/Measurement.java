package dev.polyqueue.bench;

import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * One repetition.
 *
 * @param value messages a second, or the median latency in milliseconds
 * @param p99 of the latency; not a number for a rate
 */
record Measurement(double value, double p99, long messages, Usage usage) {

    /** How long the load runs before it is measured. */
    static final Duration RAMP_UP = Duration.ofMillis(250);

    /** Lets the load run that the client has begun, and measures how fast its count of messages grows. */
    static Measurement ofRate(Deployment deployment, Client client, Duration duration, LongSupplier count) {
        client.runFor(RAMP_UP);
        Usage before = deployment.usage();
        long countBefore = count.getAsLong();
        client.runFor(duration);
        long messages = count.getAsLong() - countBefore;
        return ofRate(deployment.usage().minus(before), messages);
    }

    static Measurement ofRate(Usage usage, long messages) {
        return new Measurement(messages / usage.elapsed(), Double.NaN, messages, usage);
    }

    static Measurement ofLatency(Usage usage, List<Double> millis) {
        List<Double> sorted = millis.stream().sorted().toList();
        int count = sorted.size();
        return new Measurement(sorted.get(count / 2), sorted.get(count * 99 / 100), count, usage);
    }

    double serverMicros() {
        return usage.server() * 1e6 / messages;
    }

    double databaseMicros() {
        return usage.database() * 1e6 / messages;
    }

    double generatorPercent() {
        return percentOfMachine(usage.generator());
    }

    double othersPercent() {
        return percentOfMachine(usage.others());
    }

    private double percentOfMachine(double seconds) {
        return 100 * seconds / usage.elapsed() / Runtime.getRuntime().availableProcessors();
    }
}
