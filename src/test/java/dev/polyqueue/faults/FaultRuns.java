package dev.polyqueue.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.springframework.util.FileSystemUtils;

/**
 * Runs the schedule of {@code -Dfaults.seed}, and with {@code -Dfaults.minutes} those of the following seeds too, until
 * that time is over. A seed repeats the faults, but not the instants at which they meet requests. A seed that fails
 * leaves its evidence in {@code target/faults}.
 */
final class FaultRuns {

    private static final long FIRST_SEED = Long.getLong("faults.seed", 1);
    private static final Duration LONG_RUN = Duration.ofMinutes(Long.getLong("faults.minutes", 0));
    private static final int VIOLATIONS_SHOWN = 10;

    @FunctionalInterface
    interface Storages {
        Storage create(long seed) throws SQLException;
    }

    private final List<Fault> faults;
    private final Summary summary;

    FaultRuns(List<Fault> faults) {
        this.faults = faults;
        this.summary = new Summary(faults);
    }

    void run(Storages storages) throws Exception {
        long end = System.nanoTime() + LONG_RUN.toNanos();
        try {
            long seed = FIRST_SEED;
            do {
                run(Schedule.of(seed, faults), storages.create(seed));
                seed++;
            } while (System.nanoTime() - end < 0);
        } finally {
            System.out.println(summary);
        }
        assertThat(summary.actionsThatNeverSucceeded()).isEmpty();
        assertThat(summary.heavyQueuesWithoutLargeMessages()).isEmpty();
        if (!LONG_RUN.isZero()) {
            assertThat(summary.faultsThatHitNothing())
                    .as("faults that hit no request")
                    .isEmpty();
        }
    }

    private void run(Schedule schedule, Storage storage) throws Exception {
        System.out.println("Fault test: running seed " + schedule.seed());
        Path evidence = Path.of("target", "faults", "seed-" + schedule.seed());
        FileSystemUtils.deleteRecursively(evidence);
        History history = new History();
        List<Violation> violations = List.of();
        RecordingFunction function = new RecordingFunction(history);
        Cluster cluster = new Cluster(storage, function);
        try (cluster;
                Workload workload = new Workload(cluster.start(), history, schedule.seed())) {
            Nemesis nemesis = new Nemesis(cluster, workload, history);
            nemesis.run(schedule);
            function.stopFailing();
            workload.drain(nemesis.running());
            violations = workload.violations(nemesis.running().getFirst());
            assertThat(violations.stream().limit(VIOLATIONS_SHOWN))
                    .as("the first of %d violations with seed %d, see %s", violations.size(), schedule.seed(), evidence)
                    .isEmpty();
            assertThat(history.injections())
                    .as("the faults with seed %d, which end early if servers are slow to recover", schedule.seed())
                    .extracting(Injection::fault)
                    .containsAll(faults);
        } catch (Exception | AssertionError failure) {
            keep(evidence, schedule, history, violations, cluster);
            throw failure;
        } finally {
            summary.add(schedule.seed(), history, violations);
        }
    }

    private static void keep(
            Path directory, Schedule schedule, History history, List<Violation> violations, Cluster cluster)
            throws IOException {
        Files.createDirectories(directory);
        Files.write(directory.resolve("schedule.txt"), lines(schedule.steps()));
        Files.write(directory.resolve("history.txt"), history.lines());
        Files.write(directory.resolve("violations.txt"), lines(violations));
        for (Node node : cluster.nodes()) {
            Files.writeString(
                    directory.resolve("server-" + node.number() + ".log"),
                    node.process().output());
        }
    }

    private static List<String> lines(List<?> items) {
        return items.stream().map(Object::toString).toList();
    }
}
