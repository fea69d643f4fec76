package dev.polyqueue.bench;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command; see {@code bench/README.md}. */
@Command(
        name = "bench/run.sh",
        subcommands = {Starts.class, Operations.class},
        sortOptions = false,
        usageHelpWidth = 120)
public final class Benchmark implements Callable<Integer> {

    /** The contender that ratios refer to. */
    static final String PEER = "elasticmq";

    private static final List<Contender> PRODUCTS =
            List.of(Polyqueue.of("polyqueue", 1, 0), new ElasticMq(PEER, false), new ElasticMq(PEER + "-h2", true));

    /** They run only the cases that tell most about them, to save time, and the chart leaves them out. */
    private static final List<Contender> VARIANTS = List.of(
            Polyqueue.of("two-servers", 2, 0, "cycle", "wake"),
            Polyqueue.of("database-2ms", 1, 2, "cycle", "tens", "fifo", "wake"));

    private static final List<Contender> BUILT_IN =
            Stream.concat(PRODUCTS.stream(), VARIANTS.stream()).toList();

    private static final List<Contender> KNOWN =
            Stream.concat(BUILT_IN.stream(), SnsEmulator.ALL.stream()).toList();

    private static final Instant START = Instant.now();

    @Option(names = "--cases", split = ",", paramLabel = "NAME", description = "The cases to run")
    private List<Case> cases = new ArrayList<>(Case.DEFAULT);

    @Option(
            names = "--contenders",
            split = ",",
            paramLabel = "NAME",
            description = "The contenders to run (default: all but fauxqs and moto, or none with --add)")
    private List<Contender> chosen = new ArrayList<>();

    @ArgGroup(exclusive = false, multiplicity = "0..*", heading = "To add a contender, any number of times:%n")
    private List<Polyqueue> added = new ArrayList<>();

    @Option(names = "--pgmq", paramLabel = "URL", description = "Add pgmq: a JDBC URL with user and password")
    private String pgmqUrl;

    @Option(names = "--rabbitmq", paramLabel = "URI", description = "Add a running RabbitMQ, such as amqp://localhost")
    private URI rabbitMqUri;

    @Mixin
    private Timing timing;

    @Option(
            names = "--out",
            paramLabel = "DIRECTORY",
            description = "Directory for results, logs and data (${DEFAULT-VALUE})")
    private Path out = Path.of("target", "bench");

    @Option(names = "--help", usageHelp = true, description = "Show this help")
    private boolean help;

    public static void main(String[] args) {
        Locale.setDefault(Locale.ROOT);
        System.exit(new CommandLine(new Benchmark())
                .registerConverter(Case.class, name -> named(name, Case.ALL, Case::name))
                .registerConverter(Contender.class, name -> named(name, KNOWN, Contender::name))
                .execute(args));
    }

    static void log(String line) {
        Duration elapsed = Duration.between(START, Instant.now());
        System.err.printf("%2d:%02d  %s%n", elapsed.toMinutes(), elapsed.toSecondsPart(), line);
    }

    @Override
    public Integer call() throws Exception {
        List<Contender> contenders = new ArrayList<>(chosen.isEmpty() && added.isEmpty() ? BUILT_IN : chosen);
        contenders.addAll(added);
        if (pgmqUrl != null) {
            contenders.add(new Pgmq(new Database(pgmqUrl)));
        }
        if (rabbitMqUri != null) {
            contenders.add(new RabbitMq(rabbitMqUri));
        }
        contenders.removeIf(contender -> cases.stream().noneMatch(contender::runs));
        if (contenders.isEmpty()
                || contenders.stream().map(Contender::name).distinct().count() < contenders.size()) {
            throw new IllegalArgumentException("The cases need contenders that can run them, with different names");
        }
        Map<Contender, Deployment> deployments = new LinkedHashMap<>();
        for (Contender contender : contenders) {
            deployments.put(contender, new Deployment(out.resolve("contenders").resolve(contender.name())));
        }
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> deployments.values().forEach(Deployment::stop)));
        for (Contender contender : contenders) {
            log("Starting " + contender.name());
            contender.start(deployments.get(contender));
        }
        Results results = new Results();
        String verdict = "**The run has failed, and these results are incomplete.**";
        try {
            new Schedule(deployments, timing, results).run(cases);
            verdict = results.failures().isEmpty()
                    ? "No message was lost, duplicated or out of order."
                    : "**Some repetitions are missing: %s.**".formatted(String.join("; ", results.failures()));
        } finally {
            if (!results.contenders().isEmpty()) {
                contenders.removeIf(contender -> contender instanceof Polyqueue polyqueue && polyqueue.isVariant());
                write(results, contenders, verdict);
            }
        }
        return 0;
    }

    /** Describes the conditions of a run in one sentence. */
    static String machine() {
        OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        return "%s, Java %s, %d processors (%s) shared by all processes, %.0f GiB of memory."
                .formatted(
                        LocalDate.now(),
                        System.getProperty("java.version"),
                        system.getAvailableProcessors(),
                        system.getArch(),
                        system.getTotalMemorySize() / (double) (1L << 30));
    }

    private void write(Results results, List<Contender> charted, String verdict) throws IOException {
        String conditions = String.join("\n", machine(), timing.describe(), verdict);
        String markdown = Report.markdown(results, conditions);
        Files.writeString(out.resolve("results.md"), markdown);
        Files.writeString(out.resolve("results.csv"), Report.csv(results));
        List<String> names = charted.stream().map(Contender::name).toList();
        Files.writeString(
                out.resolve("results.svg"), Chart.svg(results, names.isEmpty() ? results.contenders() : names));
        System.out.println(markdown);
        log("Wrote results.md, results.csv and results.svg to " + out);
    }

    private static <T> T named(String name, List<T> known, Function<T, String> nameOf) {
        return known.stream()
                .filter(candidate -> nameOf.apply(candidate).equals(name))
                .findAny()
                .orElseThrow(() -> new CommandLine.TypeConversionException(
                        name + " is none of " + known.stream().map(nameOf).toList()));
    }
}
