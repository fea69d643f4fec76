package dev.polyqueue.bench;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.springframework.util.FileSystemUtils;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures how long a user waits for a server, beside ElasticMQ; see "Starts" in {@code bench/README.md}. */
@Command(
        name = "starts",
        description = "Measure starts, the first minute and tests with an SDK",
        sortOptions = false,
        usageHelpWidth = 120)
final class Starts implements Callable<Integer> {

    private static final Duration PATIENCE = Duration.ofMinutes(15);
    private static final Path JAVA_HOME = Path.of(System.getProperty("java.home"));
    private static final String JAVA = JAVA_HOME.resolve("bin/java").toString();
    private static final Path CHECKOUT = Path.of("").toAbsolutePath();
    private static final Path JAR = Path.of("target", "polyqueue.jar").toAbsolutePath();
    private static final Path TESTS = Path.of("bench", "python").toAbsolutePath();
    private static final String THROWAWAY = "--polyqueue.throwaway=true";
    private static final String IMAGE = "polyqueue-bench";
    private static final String ELASTICMQ = "ElasticMQ, until a message is accepted";

    private static final List<String> ANY_AWS_ACCOUNT = List.of(
            "AWS_ACCESS_KEY_ID=any",
            "AWS_SECRET_ACCESS_KEY=any",
            "AWS_REGION=us-east-1",
            "AWS_DEFAULT_REGION=us-east-1",
            "AWS_CONFIG_FILE=/dev/null",
            "AWS_EC2_METADATA_DISABLED=true");

    private static final String TEST = """
            import boto3


            def test_a_message_arrives(polyqueue):
                orders = boto3.resource("sqs").create_queue(QueueName="orders")
                orders.send_message(MessageBody="42")
                assert orders.receive_messages()[0].body == "42"
            """;

    @Option(names = "--repetitions", paramLabel = "N", description = "Repetitions per start (${DEFAULT-VALUE})")
    private int repetitions = 3;

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "PART",
            description = "Measure only these parts: ${COMPLETION-CANDIDATES}")
    private Set<Part> parts = EnumSet.allOf(Part.class);

    @Option(
            names = "--baseline",
            paramLabel = "DIRECTORY",
            description = "Another built checkout, whose first minute and tests are measured too")
    private Path baseline;

    @Option(
            names = "--python",
            paramLabel = "PROGRAM",
            description = "A Python with scripts/requirements.txt (${DEFAULT-VALUE})")
    private String python = "python3";

    @Option(
            names = "--out",
            paramLabel = "DIRECTORY",
            description = "Directory for results, logs and data (${DEFAULT-VALUE})")
    private Path out = Path.of("target", "bench");

    @Option(names = "--help", usageHelp = true, description = "Show this help")
    private boolean help;

    private final Map<String, List<Double>> seconds = new LinkedHashMap<>();
    private Path work;
    private boolean hasDocker;
    private volatile Deployment running;

    private enum Part {
        FIRST_MINUTE,
        SDK_TESTS,
        CONSUMER_TESTS,
        STARTS;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    @FunctionalInterface
    private interface Start {
        void run(Deployment deployment) throws Exception;
    }

    @Override
    public Integer call() throws Exception {
        work = out.resolve("starts").toAbsolutePath();
        FileSystemUtils.deleteRecursively(work);
        Files.writeString(Files.createDirectories(work).resolve("test_one.py"), TEST);
        if (!succeeds(List.of(python, "-c", "import pytest, boto3, moto.server, celery, pycurl, mns, oci"))) {
            throw new IllegalArgumentException(
                    python + " lacks packages from scripts/requirements.txt. Name another with --python");
        }
        Runtime.getRuntime().addShutdownHook(new Thread(this::stopServers));
        String markdown = "# Starts\n\n" + Benchmark.machine() + "\n";
        if (parts.contains(Part.FIRST_MINUTE)) {
            markdown += "\n" + measureFirstMinute();
        }
        if (parts.contains(Part.SDK_TESTS) || parts.contains(Part.CONSUMER_TESTS)) {
            markdown += "\n" + measureSdkTests();
        }
        if (parts.contains(Part.STARTS)) {
            markdown += "\n" + measureStarts();
        }
        Files.writeString(out.resolve("starts.md"), markdown);
        System.out.println(markdown);
        Benchmark.log("Wrote starts.md to " + out);
        return 0;
    }

    private String measureFirstMinute() throws Exception {
        Map<String, Start> servers = new LinkedHashMap<>();
        servers.put("ElasticMQ", new ElasticMq(Benchmark.PEER, false)::start);
        servers.put("moto", this::startMoto);
        addServers(servers, "", CHECKOUT, work);
        servers.put("The image with Java's default inlining", entryPoint(work, "-XX:+TieredCompilation"));
        servers.put("The image as a throwaway container", entryPoint(work, THROWAWAY));
        if (baseline != null) {
            addServers(servers, " (baseline)", baseline.toAbsolutePath(), work.resolve("baseline"));
        }
        FirstMinute results = new FirstMinute();
        List<String> order = new ArrayList<>(servers.keySet());
        for (int i = 0; i < repetitions; i++) {
            for (String name : order) {
                running = new Deployment(work.resolve("server"));
                long begin = System.nanoTime();
                servers.get(name).run(running);
                results.runTests(name, running, begin);
                stopRunning();
            }
            Collections.rotate(order, 1);
        }
        return results.markdown();
    }

    private void startMoto(Deployment deployment) throws Exception {
        SnsEmulator.moto(python).start(deployment);
    }

    /** Each server keeps running through all rounds, as a kept server does. The first round does not count. */
    private String measureSdkTests() throws Exception {
        Map<String, Path> checkouts = new LinkedHashMap<>(Map.of(SdkTests.POLYQUEUE, CHECKOUT));
        if (baseline != null) {
            checkouts.put(SdkTests.BASELINE, baseline.toAbsolutePath());
        }
        running = new Deployment(work.resolve("server"));
        new ElasticMq(Benchmark.PEER, false).start(running);
        startMoto(running);
        List<Path> caches = List.of(work.resolve("warm-cache"), work.resolve("baseline/warm-cache"));
        Map<String, String> urls = new LinkedHashMap<>();
        for (String name : checkouts.keySet()) {
            Path checkout = checkouts.get(name);
            for (List<String> command : clients(checkout).preparations()) {
                run(command);
            }
            running.lease(prepareLease(checkout.resolve("target/polyqueue.jar"), caches.get(urls.size())));
            urls.put(name, running.url(2 + urls.size()).toString());
        }
        SdkTests results = new SdkTests();
        for (int round = 0; parts.contains(Part.SDK_TESTS) && round <= repetitions; round++) {
            SdkTests counted = round == 0 ? new SdkTests() : results;
            runBoto3(counted, SdkTests.POLYQUEUE, running.url(2).toString());
            runBoto3(counted, SdkTests.ELASTICMQ, running.url(0).toString(), "-k", "not topic");
            runBoto3(counted, SdkTests.MOTO, running.url(1).toString());
            for (String name : checkouts.keySet()) {
                runSmallTests(counted, name, checkouts.get(name), urls.get(name));
            }
            counted.addPytest("pytest", SdkTests.MOTO, runTests(CHECKOUT, "AWS_CONFIG_FILE=/dev/null", "test_moto.py"));
            Benchmark.log("Round %d of %d of the tests with an SDK".formatted(round, repetitions));
        }
        for (int round = 1; parts.contains(Part.CONSUMER_TESTS) && round <= repetitions; round++) {
            for (String name : checkouts.keySet()) {
                runConsumers(
                        results, name, checkouts.get(name), "POLYQUEUE_URL=" + urls.get(name), "-ppytest_polyqueue");
            }
            runConsumers(results, SdkTests.ELASTICMQ, CHECKOUT, "AWS_ENDPOINT_URL=" + running.url(0), "-knot _loop");
            runConsumers(results, SdkTests.MOTO, CHECKOUT, "AWS_ENDPOINT_URL=" + running.url(1), "-knot _loop");
            Benchmark.log("Round %d of %d of the tests with a consumer".formatted(round, repetitions));
        }
        stopRunning();
        return results.markdown();
    }

    private void runBoto3(SdkTests results, String server, String url, String... options) throws Exception {
        results.addPytest("boto3", server, runTests(CHECKOUT, "BENCH_URL=" + url, "test_boto3.py", options));
    }

    private void runSmallTests(SdkTests results, String server, Path checkout, String url) throws Exception {
        String variable = "POLYQUEUE_URL=" + url;
        results.addPytest("pytest", server, runTests(checkout, variable, "test_plugin.py", "-ppytest_polyqueue"));
        results.addPytest("pytest", server, runTests(checkout, "BENCH_URL=" + url, "test_alone.py"));
        Path report = work.resolve("times.txt");
        run(isolated(List.of(variable), clients(checkout).junit(JAVA, Path.of("java/SmallTests.java"), report)));
        results.addLines("JUnit", server, report);
        for (String shape : SdkTests.SHAPES) {
            run(isolated(List.of(variable), clients(checkout).node("small-tests.cjs", report, shape)));
        }
        results.addLines("Node", server, report);
    }

    /** These tests mostly wait, on a server that cannot end a poll or move its clock. */
    private void runConsumers(SdkTests results, String server, Path checkout, String variable, String pytestOption)
            throws Exception {
        for (String file : List.of("test_retries.py", "test_consumers.py")) {
            results.addPytest("pytest", server, runTests(checkout, variable, file, pytestOption));
        }
        Path report = work.resolve("times.txt");
        Path source = Path.of("java/consumers/ConsumerTests.java");
        run(isolated(List.of(variable), clients(checkout).junit(JAVA, source, report)));
        results.addLines("JUnit", server, report);
        run(isolated(List.of(variable), clients(checkout).node("consumer-test.cjs", report)));
        results.addLines("Node", server, report);
    }

    private TestClients clients(Path checkout) {
        return new TestClients(checkout, work.resolve("junit-libraries"));
    }

    /** Returns pytest's report. */
    private Path runTests(Path checkout, String variable, String file, String... options) throws Exception {
        Path report = work.resolve("report.xml");
        List<String> arguments = new ArrayList<>(List.of(options));
        arguments.addAll(List.of("--junitxml=" + report, TESTS.resolve(file).toString()));
        runPytest(checkout, variable, arguments);
        return report;
    }

    private void runPytest(Path checkout, String variable, List<String> arguments) throws Exception {
        List<String> variables = List.of(
                variable, "PYTHONPATH=" + checkout.resolve("clients/python"), "PYTEST_DISABLE_PLUGIN_AUTOLOAD=1");
        List<String> command = new ArrayList<>(List.of(python, "-m", "pytest", "-q", "-pno:cacheprovider"));
        command.addAll(arguments);
        run(isolated(variables, command));
    }

    /** Fills a cache, and returns the command with which the clients would start a server from it. */
    private List<String> prepareLease(Path jar, Path cache) throws Exception {
        List<String> variables = List.of("XDG_CACHE_HOME=" + cache, "POLYQUEUE_EPHEMERAL=true");
        List<String> java = List.of(JAVA, "-XX:TieredStopAtLevel=1", "-jar", jar.toString());
        Benchmark.log("Filling the clients' cache for " + jar);
        run(isolated(
                variables, Stream.concat(java.stream(), Stream.of("prepare")).toList()));
        return isolated(
                variables, Stream.concat(java.stream(), Stream.of("lease")).toList());
    }

    /** Prepares a checkout's caches in the directory, and adds the ways to start its server. */
    private void addServers(Map<String, Start> servers, String suffix, Path checkout, Path directory) throws Exception {
        Path jar = checkout.resolve("target/polyqueue.jar");
        Path cache = directory.resolve("warm-cache");
        List<String> lease = prepareLease(jar, cache);
        List<String> plain = isolated(List.of("XDG_CACHE_HOME=" + cache), List.of(JAVA, "-jar", jar.toString()));
        servers.put(
                "`java -jar`" + suffix,
                deployment -> deployment.startServer(port -> server(plain, deployment, port), Polyqueue.READINESS));
        servers.put("The clients' server with a warm cache" + suffix, deployment -> deployment.lease(lease));
        Benchmark.log("Preparing the image's files" + suffix);
        prepareImageFiles(checkout, directory.resolve("image"));
        servers.put("The image" + suffix, entryPoint(directory));
    }

    /** Starts the image's entry point without a container. */
    private Start entryPoint(Path directory, String... options) {
        List<String> program = new ArrayList<>(List.of(options));
        program.add(0, directory.resolve("image/docker-entrypoint.sh").toString());
        // A container has no cache, and the deployment's data is deleted after each start
        return deployment -> deployment.startServer(
                port -> onThisJava(deployment.data().resolve("cache"), server(program, deployment, port)),
                Polyqueue.READINESS);
    }

    private String measureStarts() throws Exception {
        hasDocker = succeeds(List.of("docker", "info"));
        if (hasDocker) {
            Benchmark.log("Building the image");
            String checkout = Path.of("").toAbsolutePath().toString();
            run(List.of("docker", "build", "--tag", IMAGE, checkout));
        }
        for (int i = 0; i < repetitions; i++) {
            measureServer(ELASTICMQ, deployment -> {
                new ElasticMq(Benchmark.PEER, false).start(deployment);
                sendMessage(deployment);
            });
            measurePytest();
            measureJar();
            measureImage();
        }
        return markdown();
    }

    private void measurePytest() throws Exception {
        FileSystemUtils.deleteRecursively(cache());
        measureTest("One pytest test, the first ever");
        awaitClassArchive(cache());
        measureTest("One pytest test, with a kept server");
        stopKeptServers();
        measureTest("One pytest test, with a warm cache but no kept server");
        stopKeptServers();
    }

    private void measureJar() throws Exception {
        Start start = deployment -> {
            deployment.startServer(
                    port -> isolated(List.of(), server(List.of(JAVA, "-jar", JAR.toString()), deployment, port)),
                    Polyqueue.READINESS);
            sendMessage(deployment);
        };
        measureServer("`java -jar` with the cache, until a message is accepted", start);
        FileSystemUtils.deleteRecursively(cache());
        measureServer("`java -jar` the first time, until a message is accepted", start);
    }

    private void measureImage() throws Exception {
        if (hasDocker) {
            IntFunction<List<String>> command =
                    port -> List.of("docker", "run", "--rm", "--publish", "127.0.0.1:" + port + ":9324", IMAGE);
            measureServer(
                    "The image, until healthy", deployment -> deployment.startServer(command, Polyqueue.READINESS));
        } else if (Files.exists(work.resolve("image"))) { // the first minute has prepared it
            measureServer(
                    "The image's entry point and files without a container, on its Java, until healthy",
                    entryPoint(work));
        }
    }

    /** Builds the directory that a checkout's image has as /opt/polyqueue. */
    private void prepareImageFiles(Path checkout, Path image) throws Exception {
        String jar = checkout.resolve("target/polyqueue.jar").toString();
        run(List.of(JAVA, "-Djarmode=tools", "-jar", jar, "extract", "--destination", image.toString()));
        Files.copy(
                checkout.resolve("docker/docker-entrypoint.sh"),
                image.resolve("docker-entrypoint.sh"),
                StandardCopyOption.COPY_ATTRIBUTES);
        String train = checkout.resolve("docker/train.sh").toString();
        String extracted = image.resolve("polyqueue.jar").toString();
        run(onThisJava(cache(), List.of("env", "REQUIRE_TRAINING=true", train, extracted, image.toString())));
    }

    private void measureServer(String name, Start start) throws Exception {
        running = new Deployment(work.resolve("server"));
        long begin = System.nanoTime();
        start.run(running);
        record(name, begin);
        stopRunning();
    }

    private void stopRunning() {
        running.stop();
        running = null;
    }

    private void measureTest(String name) throws Exception {
        long begin = System.nanoTime();
        runPytest(CHECKOUT, "POLYQUEUE_JAR=" + JAR, List.of("-ppytest_polyqueue", "test_one.py"));
        record(name, begin);
    }

    private void record(String name, long begin) {
        double elapsed = (System.nanoTime() - begin) / 1e9;
        seconds.computeIfAbsent(name, any -> new ArrayList<>()).add(elapsed);
        Benchmark.log("%5.1f s  %s".formatted(elapsed, name));
    }

    /** The first run leaves a background process, which must not compete with the next measurement. */
    private void awaitClassArchive(Path cache) throws Exception {
        File entries = cache.resolve("polyqueue/entries").toFile();
        Instant deadline = Instant.now().plus(PATIENCE);
        while (entries.list((directory, name) -> name.matches("classes-[0-9a-f-]+")).length == 0) {
            if (Instant.now().isAfter(deadline)) {
                throw new IllegalStateException("No class archive has appeared in " + entries);
            }
            Thread.sleep(200);
        }
    }

    private void stopKeptServers() throws Exception {
        run(isolated(List.of(), List.of(JAVA, "-jar", JAR.toString(), "stop")));
    }

    private void stopServers() {
        Deployment deployment = running;
        if (deployment != null) {
            deployment.stop();
        }
        try {
            stopKeptServers();
        } catch (Exception e) {
            Benchmark.log("Cannot stop the kept server: " + e);
        }
    }

    private String markdown() {
        StringBuilder table = new StringBuilder("## Until a server is ready\n\n");
        table.append("| Start | Seconds, median of %d | Range | Ratio to ElasticMQ |\n".formatted(repetitions));
        table.append("| --- | --: | --: | --: |\n");
        double peer = median(seconds.get(ELASTICMQ));
        seconds.forEach((name, values) -> {
            List<Double> sorted = values.stream().sorted().toList();
            table.append("| %s | %.1f | %.1f to %.1f | %.1f |\n"
                    .formatted(
                            name, median(values), sorted.get(0), sorted.get(sorted.size() - 1), median(values) / peer));
        });
        return table.toString();
    }

    static double median(List<Double> values) {
        List<Double> sorted = values.stream().sorted().toList();
        return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
    }

    private static void sendMessage(Deployment deployment) throws IOException {
        try (Client client = deployment.connect()) {
            String queue = new SqsApi(false).createQueue(client, "orders").address();
            client.call(SqsApi.request("SendMessage", "{\"QueueUrl\":\"" + queue + "\",\"MessageBody\":\"42\"}"));
        }
    }

    private static List<String> server(List<String> program, Deployment deployment, int port) {
        List<String> command = new ArrayList<>(program);
        command.addAll(List.of("--server.address=127.0.0.1", "--polyqueue.port=" + port));
        if (!program.contains(THROWAWAY)) {
            command.add("--polyqueue.data-dir=" + deployment.data());
        }
        return command;
    }

    private List<String> onThisJava(Path cache, List<String> command) {
        String path = JAVA_HOME.resolve("bin") + ":" + System.getenv("PATH");
        return isolated(List.of("PATH=" + path, "XDG_CACHE_HOME=" + cache), command);
    }

    /** Gives a command this Java and a cache of its own, and hides the variables that would choose another server. */
    private List<String> isolated(List<String> variables, List<String> command) {
        List<String> all = new ArrayList<>(List.of("env", "--unset=CI"));
        System.getenv().keySet().stream()
                .filter(name -> name.startsWith("POLYQUEUE_") || name.startsWith("AWS_"))
                .forEach(name -> all.add("--unset=" + name));
        all.addAll(List.of("XDG_CACHE_HOME=" + cache(), "JAVA_HOME=" + JAVA_HOME));
        all.addAll(ANY_AWS_ACCOUNT);
        all.addAll(variables);
        all.addAll(command);
        return all;
    }

    private Path cache() {
        return work.resolve("cache");
    }

    private void run(List<String> command) throws Exception {
        if (!succeeds(command)) {
            throw new IllegalStateException(String.join(" ", command) + " has failed, see " + log());
        }
    }

    private boolean succeeds(List<String> command) throws InterruptedException {
        try {
            Process process = new ProcessBuilder(command)
                    .directory(work.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()))
                    .start();
            if (!process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
                process.destroy();
                return false;
            }
            return process.exitValue() == 0;
        } catch (IOException notInstalled) {
            return false;
        }
    }

    private Path log() {
        return work.resolve("commands.log");
    }
}
