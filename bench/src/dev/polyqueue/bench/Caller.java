package dev.polyqueue.bench;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Sends a {@link Suite}'s requests to one contender, one at a time, and times them. Any failure throws. */
final class Caller {

    /** A batch reports the failures of its entries with status 200. */
    private static final Pattern FAILED_ENTRY =
            Pattern.compile("\"Failed\": ?\\[\\s*\\{|<Failed>\\s*<member|\"(server|client)Failures\":[1-9]");

    private static final Duration MAX_IDLE = Duration.ofSeconds(30);
    private static final Duration MAX_PEER_FILL = Duration.ofSeconds(40);

    private final Deployment deployment;
    private final Client client;
    private final URI function;
    private Contender contender;
    private Instant lastCall = Instant.now();
    private Instant fillDeadline = Instant.MAX;
    private int size;
    private int names;
    private String operation = "";
    private double totalMillis;
    private Map<String, List<Double>> millis = new LinkedHashMap<>();

    Caller(Deployment deployment) throws IOException {
        this.deployment = deployment;
        this.client = deployment.connect();
        this.function = new EmptyFunction(client, message -> {}).url();
    }

    void start(Contender contender) throws Exception {
        this.contender = contender;
        Benchmark.log("Starting " + name());
        contender.start(deployment);
    }

    String name() {
        return contender.name();
    }

    boolean isPeer() {
        return !(contender instanceof Polyqueue);
    }

    /** An endpoint that answers while this caller waits for a response. */
    URI function() {
        return function;
    }

    Client client() {
        return client;
    }

    int size() {
        return size;
    }

    /** The operation that was timed last, for the message about a failure. */
    String operation() {
        return operation;
    }

    /** Empties the server, fills it, and returns the suite's scenarios. */
    List<Runnable> fill(Suite suite, int size) {
        this.size = size;
        operation = "setup";
        fillDeadline = isPeer() ? Instant.now().plus(MAX_PEER_FILL) : Instant.MAX;
        try {
            clear();
            return suite.fill().apply(this);
        } finally {
            fillDeadline = Instant.MAX;
        }
    }

    private void clear() {
        if (contender instanceof ElasticMq) {
            call(SqsApi.request("ListQueues", "{}"))
                    .json()
                    .path("QueueUrls")
                    .forEach(url -> call(new SqsApi(false).deleteQueue(new Api.Queue(url.asString()))));
        } else if (isPeer()) {
            call(new Request("POST", "/moto-api/reset", "", ""));
        } else {
            call(new Request("DELETE", "/_polyqueue/accounts/default", "", ""));
        }
    }

    /** Runs a scenario, and adds its times to those of each operation. */
    void run(Runnable scenario, Map<String, List<Double>> millis) {
        this.millis = millis;
        operation = "setup";
        scenario.run();
    }

    /** Sends a request without timing it. */
    Response call(Request request) {
        return send(request, elapsed -> {});
    }

    Response time(String operation, Request request) {
        this.operation = operation;
        return send(request, elapsed -> record(operation, elapsed));
    }

    /** For a request that must handle every thing: divides its time by their number. */
    Response timePerThing(String operation, Request request) {
        this.operation = operation;
        return send(request, elapsed -> record(operation, elapsed / size));
    }

    /** Like {@link #timePerThing}, with the processor time of the server and its database, less the JIT compiler's. */
    Response cpuPerThing(String operation, Request request) {
        this.operation = operation;
        double before = cpuSeconds();
        Response response = call(request);
        record(operation, 1e3 * (cpuSeconds() - before) / size);
        return response;
    }

    /** Like {@link #timePerThing}, for work in the background: also counts the pauses between the requests. */
    <T> T waitPerThing(String operation, Supplier<T> requests) {
        this.operation = operation;
        long start = System.nanoTime();
        T result = requests.get();
        record(operation, (System.nanoTime() - start) / 1e6 / size);
        return result;
    }

    /** Times the requests together, whether or not they are timed by themselves. */
    void timeTogether(String operation, Runnable requests) {
        this.operation = operation;
        double before = totalMillis;
        requests.run();
        record(operation, totalMillis - before);
    }

    void repeat(int count, IntConsumer action) {
        IntStream.range(0, count).forEach(action);
    }

    String newName() {
        return "new-" + names++;
    }

    /** Formats JSON that is written with single quotes. A backtick is a quote inside a string. */
    static String json(String format, Object... arguments) {
        return format.formatted(arguments).replace('\'', '"').replace("`", "\\\"");
    }

    static String join(int count, String separator, IntFunction<String> item) {
        return IntStream.range(0, count).mapToObj(item).collect(joining(separator));
    }

    private Response send(Request request, Consumer<Double> timer) {
        Instant now = Instant.now();
        if (now.isAfter(fillDeadline)) {
            throw new IllegalStateException("It takes more than " + MAX_PEER_FILL.toSeconds() + " s");
        }
        if (now.isAfter(lastCall.plus(MAX_IDLE))) {
            client.hangUp();
        }
        lastCall = now;
        try {
            long start = System.nanoTime();
            Response response = client.call(request);
            double elapsed = (System.nanoTime() - start) / 1e6;
            if (FAILED_ENTRY.matcher(response.body()).find()) {
                throw new IllegalStateException("An entry has failed: " + response.body());
            }
            totalMillis += elapsed;
            timer.accept(elapsed);
            return response;
        } catch (RuntimeException e) {
            client.hangUp();
            throw e;
        }
    }

    private void record(String operation, double elapsed) {
        millis.computeIfAbsent(operation, any -> new ArrayList<>()).add(elapsed);
    }

    private double cpuSeconds() {
        Usage usage = deployment.usage();
        return usage.server() + usage.database() - deployment.compilerSeconds();
    }
}
