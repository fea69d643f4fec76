package dev.polyqueue.bench;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Warms the contenders up and measures them, one at a time and in turn, so that all meet the same disturbances. */
record Schedule(Map<Contender, Deployment> contenders, Timing timing, Results results) {

    private static final Duration WARM_UP_SLICE = Duration.ofMillis(1500);

    private record Entry(Case measured, Contender contender, Deployment deployment, Workload workload) {}

    void run(List<Case> cases) throws Exception {
        List<Case> together = cases.stream().filter(one -> one.kind() != Case.Kind.BACKLOG).toList();
        List<Entry> entries = prepare(together.isEmpty() ? List.of(Case.CYCLE) : together);
        for (Contender contender : contenders.keySet()) {
            warmUp(entries.stream().filter(entry -> entry.contender == contender).toList());
        }
        if (!together.isEmpty()) {
            measure(entries);
            Benchmark.log("Resting");
            Thread.sleep(timing.rest().toMillis());
            contenders.forEach((contender, deployment) -> results.addMemoryAfterLoad(contender.name(), deployment.memory()));
        }
        finish(entries);
        for (Case alone : cases) {
            if (!together.contains(alone)) {
                entries = prepare(List.of(alone));
                measure(entries);
                finish(entries);
            }
        }
    }

    private List<Entry> prepare(List<Case> cases) throws Exception {
        List<Entry> entries = new ArrayList<>();
        for (Case next : cases) {
            Benchmark.log("Preparing " + next.name());
            for (Contender contender : contenders.keySet()) {
                if (contender.runs(next)) {
                    Deployment deployment = contenders.get(contender);
                    entries.add(new Entry(next, contender, deployment, next.setup().on(deployment)));
                }
            }
        }
        return entries;
    }

    /** Runs all of a contender's cases in turn, since the JIT compiler starts over when it meets a new kind of request. */
    private void warmUp(List<Entry> entries) {
        Entry first = entries.get(0);
        Benchmark.log("Warming up " + first.contender.name());
        Instant end = Instant.now().plus(timing.warmUp().multipliedBy(first.deployment.servers()));
        for (int i = 0; Instant.now().isBefore(end); i++) {
            run(entries.get(i % entries.size()), WARM_UP_SLICE);
        }
    }

    private void measure(List<Entry> entries) {
        for (int repetition = 0; repetition < timing.repetitions(); repetition++) {
            for (Entry entry : entries) {
                Measurement measurement = run(entry, timing.duration());
                results.add(entry.measured, entry.contender.name(), measurement);
                if (entry.measured.kind() != Case.Kind.BACKLOG) {
                    results.addMemoryUnderLoad(entry.contender.name(), entry.deployment.memory());
                }
                Benchmark.log("%-13s %-14s %9s   server %5.0f us   database %5.0f us   others %2.0f %%"
                        .formatted(
                                entry.measured.name(),
                                entry.contender.name(),
                                entry.measured.unit().format(measurement.value()),
                                measurement.serverMicros(),
                                measurement.databaseMicros(),
                                measurement.othersPercent()));
            }
        }
    }

    private static Measurement run(Entry entry, Duration duration) {
        try {
            return entry.workload.run(duration);
        } catch (Exception e) {
            throw failure(entry, e);
        }
    }

    private static void finish(List<Entry> entries) {
        for (Entry entry : entries) {
            try {
                entry.workload.finish();
            } catch (Exception e) {
                throw failure(entry, e);
            }
        }
    }

    private static IllegalStateException failure(Entry entry, Exception cause) {
        return new IllegalStateException(
                "%s has failed in the case %s: %s".formatted(entry.contender.name(), entry.measured.name(), cause.getMessage()),
                cause);
    }
}
