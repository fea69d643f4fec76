package dev.polyqueue.bench;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Gatherers;

/** Warms the contenders up and measures them, in turn or together, so that all meet the same disturbances. */
record Schedule(Map<Contender, Deployment> contenders, Timing timing, Results results) {

    private static final Duration WARM_UP_ROUND = Duration.ofSeconds(9);

    private static final Duration PAUSE = Duration.ofMillis(400);
    private static final int MAX_PAUSES = 12;

    /** A compiler that takes less than this share of a core has done most of its work. */
    private static final double QUIET = 0.1;

    private record Entry(Case measured, Contender contender, Deployment deployment, Workload workload) {

        String failure() {
            return "`%s` failed in the case `%s`".formatted(contender.name(), measured.name());
        }
    }

    private interface Step {
        void run() throws Exception;
    }

    /**
     * Runs the cases of SQS first, so that all products have seen the same requests when they are compared: the JIT
     * compiler starts over when it meets another API.
     */
    void run(List<Case> cases) throws Exception {
        boolean warm = false;
        for (Case.Kind kind : List.of(Case.Kind.SQS, Case.Kind.SNS, Case.Kind.POLYQUEUE)) {
            List<Entry> entries = prepare(ofKind(cases, kind));
            if (!entries.isEmpty()) {
                warmUp(entries);
                warm = true;
                measure(entries);
                if (kind == Case.Kind.SQS) {
                    rest();
                }
                finish(entries);
            }
        }
        List<Case> last = new ArrayList<>(ofKind(cases, Case.Kind.LARGE));
        last.addAll(ofKind(cases, Case.Kind.BACKLOG));
        for (Case alone : last) {
            List<Entry> entries = prepare(List.of(alone));
            if (!warm) {
                warmUp(entries);
            }
            warm = true;
            measure(entries);
            finish(entries);
        }
    }

    private static List<Case> ofKind(List<Case> cases, Case.Kind kind) {
        return cases.stream().filter(candidate -> candidate.kind() == kind).toList();
    }

    private List<Entry> prepare(List<Case> cases) throws Exception {
        List<Entry> entries = new ArrayList<>();
        for (Case next : cases) {
            Benchmark.log("Preparing " + next.name());
            for (Contender contender : contenders.keySet()) {
                if (contender.runs(next)) {
                    Deployment deployment = contenders.get(contender);
                    entries.add(new Entry(next, contender, deployment, contender.workload(next, deployment)));
                }
            }
        }
        return entries;
    }

    /** Gives each contender the machine, for its cases in turn, until its compiler is quiet. */
    private void warmUp(List<Entry> entries) {
        contenders.forEach((contender, deployment) -> {
            List<Entry> own = entries.stream()
                    .filter(entry -> entry.contender == contender)
                    .toList();
            if (own.isEmpty()) {
                return;
            }
            Benchmark.log("Warming up " + contender.name());
            Instant start = Instant.now();
            double compiling;
            do {
                compiling = warmUpRound(own, deployment);
            } while (Instant.now().isBefore(start.plus(compiling < QUIET ? timing.warmUp() : timing.maxWarmUp())));
            Benchmark.log("Its compiler now takes %.0f %% of a core".formatted(100 * compiling));
        });
    }

    /** Returns the share of a core that the compiler has taken. */
    private double warmUpRound(List<Entry> entries, Deployment deployment) {
        long start = System.nanoTime();
        double before = deployment.compilerSeconds();
        entries.forEach(entry -> attempt(entry, () -> entry.workload.run(WARM_UP_ROUND.dividedBy(entries.size()))));
        return (deployment.compilerSeconds() - before) / ((System.nanoTime() - start) / 1e9);
    }

    private void rest() throws InterruptedException {
        Benchmark.log("Resting");
        Thread.sleep(timing.rest().toMillis());
        contenders.forEach((contender, deployment) -> {
            if (results.memoryUnderLoad().containsKey(contender.name())) {
                results.addMemoryAfterLoad(contender.name(), deployment.memory());
            }
        });
    }

    private void measure(List<Entry> entries) throws InterruptedException {
        int atOnce = timing.together() ? contenders.size() : 1;
        for (int repetition = 0; repetition < timing.repetitions(); repetition++) {
            for (List<Entry> ofCase : inTurn(entries, repetition)) {
                for (List<Entry> group :
                        ofCase.stream().gather(Gatherers.windowFixed(atOnce)).toList()) {
                    awaitQuiet();
                    measureAtOnce(group);
                }
            }
        }
    }

    private void measureAtOnce(List<Entry> entries) {
        Map<Entry, Future<Measurement>> runs = new LinkedHashMap<>();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            entries.stream()
                    .filter(entry -> !results.failures().contains(entry.failure()))
                    .forEach(entry -> runs.put(entry, threads.submit(() -> entry.workload.run(timing.duration()))));
        }
        runs.forEach((entry, run) -> attempt(entry, () -> record(entry, run.get())));
    }

    private void record(Entry entry, Measurement measurement) {
        results.add(entry.measured, entry.contender.name(), measurement);
        if (entry.measured.kind() == Case.Kind.SQS) {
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

    /** Rotates the contenders, so that the previous case's leftovers don't always hit the same one. */
    private static Collection<List<Entry>> inTurn(List<Entry> entries, int repetition) {
        Map<Case, List<Entry>> byCase = new LinkedHashMap<>();
        entries.forEach(entry ->
                byCase.computeIfAbsent(entry.measured, key -> new ArrayList<>()).add(entry));
        byCase.values().forEach(ofCase -> Collections.rotate(ofCase, -repetition));
        return byCase.values();
    }

    /**
     * Lets the last contender finish its work in the background, such as deleting a queue, which would count against
     * the next.
     */
    private static void awaitQuiet() throws InterruptedException {
        for (int i = 0; i < MAX_PAUSES; i++) {
            double before = Procfs.machineSeconds();
            Thread.sleep(PAUSE.toMillis());
            if (Procfs.machineSeconds() - before < PAUSE.toMillis() / 1e3 / 2) { // half a core
                return;
            }
        }
    }

    private void finish(List<Entry> entries) {
        entries.forEach(entry -> attempt(entry, entry.workload::finish));
    }

    /** A failure of Polyqueue ends the run. Another product only drops out of the case, and the report says so. */
    private void attempt(Entry entry, Step step) {
        String failure = entry.failure();
        if (results.failures().contains(failure)) {
            return;
        }
        try {
            step.run();
        } catch (Exception e) {
            if (entry.contender instanceof Polyqueue) {
                throw new IllegalStateException(failure + ": " + e.getMessage(), e);
            }
            Benchmark.log(failure + ": " + e.getMessage());
            results.addFailure(failure);
        }
    }
}
