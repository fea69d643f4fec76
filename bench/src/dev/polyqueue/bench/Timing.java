package dev.polyqueue.bench;

import java.time.Duration;
import picocli.CommandLine.Option;

/** How long each part of the benchmark takes. */
final class Timing {

    @Option(
            names = "--warm-up",
            paramLabel = "SECONDS",
            description = "Minimum warm-up per contender (${DEFAULT-VALUE})")
    private int warmUp = 60;

    @Option(
            names = "--max-warm-up",
            paramLabel = "SECONDS",
            description = "Maximum warm-up per contender (${DEFAULT-VALUE})")
    private int maxWarmUp = 300;

    @Option(
            names = "--repetitions",
            paramLabel = "N",
            description = "Repetitions per case and contender (${DEFAULT-VALUE})")
    private int repetitions = 3;

    @Option(names = "--seconds", paramLabel = "SECONDS", description = "Length of a repetition (${DEFAULT-VALUE})")
    private int seconds = 3;

    @Option(
            names = "--rest",
            paramLabel = "SECONDS",
            description = "Idle time before memory is measured (${DEFAULT-VALUE})")
    private int rest = 30;

    @Option(names = "--together", description = "Measure a case on all contenders at the same moment")
    private boolean together;

    boolean together() {
        return together;
    }

    Duration warmUp() {
        return Duration.ofSeconds(warmUp);
    }

    Duration maxWarmUp() {
        return Duration.ofSeconds(Math.max(warmUp, maxWarmUp));
    }

    int repetitions() {
        return repetitions;
    }

    Duration duration() {
        return Duration.ofSeconds(seconds);
    }

    Duration rest() {
        return Duration.ofSeconds(rest);
    }

    String describe() {
        return ("Each contender was warmed up until its JIT compiler settled, for %d to %d s. %d repetitions of %d s. "
                        + "Memory after load was read after %d s of rest.%s")
                .formatted(
                        warmUp,
                        maxWarmUp().toSeconds(),
                        repetitions,
                        seconds,
                        rest,
                        together ? " The contenders ran at the same moment, so only their ratios count." : "");
    }
}
