package dev.polyqueue.bench;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Times every operation beside few things and beside many; see "Operations" in {@code bench/README.md}. */
@Command(
        name = "operations",
        description = "Time every operation beside ten things and beside a thousand",
        sortOptions = false,
        usageHelpWidth = 120)
final class Operations implements Callable<Integer> {

    static final String POLYQUEUE = "polyqueue";
    static final String BASELINE = "baseline";
    static final String MOTO = "moto";

    /** The suites that are compared with other products come last, when the JIT compiler has had the most time. */
    private static final List<Suite> SUITES = Stream.of(
                    ConsoleOperations.SUITES,
                    PreviewOperations.SUITES,
                    TestToolOperations.SUITES,
                    OciOperations.SUITES,
                    MnsOperations.SUITES,
                    CycleOperations.SUITES,
                    LambdaOperations.SUITES,
                    SnsOperations.SUITES,
                    SqsOperations.SUITES)
            .flatMap(List::stream)
            .toList();

    private static final Duration TURN = Duration.ofMillis(250);
    private static final int ROUNDS_PER_TURN = 10;
    private static final int MAX_WARM_UP_ROUNDS = 300;

    /** Slow operations get fewer turns. */
    private static final Duration MAX_PHASE = Duration.ofSeconds(12);

    @Option(names = "--jar", paramLabel = "FILE", description = "The jar to time (${DEFAULT-VALUE})")
    private Path jar = Path.of("target", "polyqueue.jar");

    @Option(names = "--baseline", paramLabel = "FILE", description = "Another jar, which takes turns with the first")
    private Path baseline;

    @Option(
            names = "--only",
            paramLabel = "PATTERN",
            description = "Time only the rows that this regular expression finds, and those that run with them")
    private Pattern only = Pattern.compile("");

    @Option(
            names = "--peers",
            split = ",",
            paramLabel = "NAME",
            description = "The other products: elasticmq, moto or none (default: both)")
    private List<String> peers = List.of(Benchmark.PEER, MOTO);

    @Option(names = "--python", paramLabel = "PROGRAM", description = "A Python with moto[server] (${DEFAULT-VALUE})")
    private String python = "python3";

    @Option(
            names = "--warm-up",
            paramLabel = "SECONDS",
            description = "Maximum warm-up per suite, for Polyqueue (${DEFAULT-VALUE})")
    private int warmUp = 5;

    @Option(names = "--turns", paramLabel = "N", description = "Turns per size and contender (${DEFAULT-VALUE})")
    private int turns = 8;

    @Option(names = "--smoke", description = "Only check that every operation succeeds, once, at the small size")
    private boolean smoke;

    @Option(
            names = "--out",
            paramLabel = "DIRECTORY",
            description = "Directory for results, logs and data (${DEFAULT-VALUE})")
    private Path out = Path.of("target", "bench");

    @Option(names = "--help", usageHelp = true, description = "Show this help")
    private boolean help;

    private final OperationsReport report = new OperationsReport();
    private final List<Caller> callers = new ArrayList<>();

    @Override
    public Integer call() throws Exception {
        start(POLYQUEUE, caller -> polyqueue(POLYQUEUE, jar, caller));
        if (baseline != null) {
            start(BASELINE, caller -> polyqueue(BASELINE, baseline, caller));
        }
        for (Contender peer : List.of(new ElasticMq(Benchmark.PEER, false), SnsEmulator.moto(python))) {
            if (peers.contains(peer.name())) {
                start(peer.name(), caller -> peer);
            }
        }
        SUITES.forEach(this::measure);
        String markdown = report.markdown();
        Files.writeString(out.resolve("operations.md"), markdown);
        Files.writeString(out.resolve("operations.csv"), report.csv());
        System.out.println(markdown);
        Benchmark.log("Wrote operations.md and operations.csv to " + out);
        return report.hasFailed(POLYQUEUE) ? 1 : 0;
    }

    private static Contender polyqueue(String name, Path jar, Caller caller) {
        return Polyqueue.of(name, jar, "--polyqueue.lambda.endpoint=" + caller.function());
    }

    private void start(String name, Function<Caller, Contender> contender) throws Exception {
        Deployment deployment = new Deployment(out.resolve("contenders").resolve(name));
        Runtime.getRuntime().addShutdownHook(new Thread(deployment::stop));
        Caller caller = new Caller(deployment);
        caller.start(contender.apply(caller));
        callers.add(caller);
    }

    /** The small size is timed before and after the large one, so that the JIT compiler's progress favors neither. */
    private void measure(Suite suite) {
        Phase trial = new Phase(suite, suite.small(), callers.get(0), scenario -> true, report);
        trial.run(1, Duration.ZERO);
        Set<Integer> chosen = trial.scenariosMatching(only);
        if (chosen.isEmpty()) {
            return;
        }
        Benchmark.log("Timing %s at %d and %d".formatted(suite.name(), suite.small(), suite.large()));
        if (smoke) {
            measure(suite, suite.small(), chosen::contains, 1);
            return;
        }
        fill(suite, suite.small(), chosen::contains)
                .forEach(phase -> phase.run(MAX_WARM_UP_ROUNDS, warmUp(phase.contender())));
        measure(suite, suite.small(), chosen::contains, turns / 2);
        measure(suite, suite.large(), chosen::contains, turns);
        measure(suite, suite.small(), chosen::contains, turns - turns / 2);
    }

    /** Earlier suites warm up Polyqueue, but ElasticMQ has only one. moto has no JIT compiler. */
    private Duration warmUp(String contender) {
        return switch (contender) {
            case MOTO -> Duration.ZERO;
            case Benchmark.PEER -> Duration.ofSeconds(4L * warmUp);
            default -> Duration.ofSeconds(warmUp);
        };
    }

    private void measure(Suite suite, int size, IntPredicate chosen, int turnCount) {
        List<Phase> phases = new ArrayList<>(fill(suite, size, chosen));
        Instant deadline = Instant.now().plus(MAX_PHASE);
        for (int turn = 0; turn < turnCount && Instant.now().isBefore(deadline); turn++) {
            phases.forEach(phase -> phase.run(smoke ? 1 : ROUNDS_PER_TURN, TURN));
            Collections.rotate(phases, 1);
        }
        phases.forEach(Phase::report);
    }

    private List<Phase> fill(Suite suite, int size, IntPredicate chosen) {
        return callers.stream()
                .filter(caller -> !caller.isPeer() || suite.peers().contains(caller.name()))
                .map(caller -> new Phase(suite, size, caller, chosen, report))
                .toList();
    }
}
