package dev.polyqueue.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.security.RawRequest.Response;
import dev.polyqueue.testing.ServerProcess;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestPostgres;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.TestUsers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/**
 * Sends bodies that are many times larger as trees to a secured server with the smallest documented heap. The routes
 * come from Spring, so a new API is covered too. The queues and topics that they name exist.
 */
@Slow
class DenseBodiesIT {

    private static final String JSON = "application/json";
    private static final String FORM = "application/x-www-form-urlencoded";
    private static final String LINES = "application/x-ndjson";
    private static final String IMPORT = "/_polyqueue/queues/x/import?api=SQS&account=000000000000&region=us-east-1";
    private static final String NOBODY = "nobody";
    private static final String TOPIC = "arn:aws:sns:us-east-1:000000000000:x";
    private static final String THROTTLED = "(?s).*(Throttl|TooManyRequests|QpsLimitExceeded).*";

    /** As many as the server has threads. */
    private static final int CLIENTS = 64;

    private static final ExecutorService THREADS = Executors.newFixedThreadPool(CLIENTS);

    @TempDir
    private static Path directory;

    private static ServerProcess server;
    private static int port;
    private static List<Route> routes;
    private static String ociQueue;

    private enum Format {
        JSON,
        XML,
        FORM;

        static Format of(RawRequest request) {
            if (request.headers().containsKey("x-acs-version") || request.body().startsWith("Action=")) {
                return FORM;
            }
            return "2015-06-06".equals(request.headers().get("x-mns-version")) ? XML : JSON;
        }
    }

    @BeforeAll
    static void start() throws IOException {
        Path keys = directory.resolve("keys.yaml");
        new KeysFileFixture(keys).create();
        server = ServerProcess.launch(
                TestPostgres.newDatabase(),
                Map.of(
                        "POLYQUEUE_KEYS_FILE", keys.toString(),
                        "POLYQUEUE_TEST_TOOLS", "true",
                        "POLYQUEUE_TRANSFER_TIMEOUT", "5m"),
                "-Xmx256m");
        routes = Route.allOf(TestServer.shared()).stream()
                .filter(Route::takesBody)
                .filter(route -> !route.request().method().matches("GET|HEAD"))
                // Spring's order varies. A kind's first route stands for it, and the shortest names nothing missing
                .sorted(Comparator.comparingInt(
                                (Route route) -> route.request().target().length())
                        .thenComparing(Route::toString))
                .toList();
        port = URI.create(server.awaitReady().url()).getPort();

        create(sqs("CreateQueue", "{\"QueueName\":\"x\"}"));
        create(sns("CreateTopic&Name=x"));
        create(new Route(Api.MNS, RawRequest.of("PUT", "/queues/x").with("x-mns-version", "2015-06-06")));
        create(new Route(Api.MNS, RawRequest.of("PUT", "/topics/x").with("x-mns-version", "2015-06-06")));
        String subscription =
                "<Subscription><Endpoint>acs:mns:cn-local:1234567890123456:queues/x</Endpoint></Subscription>";
        create(new Route(
                Api.MNS,
                RawRequest.of("PUT", "/topics/x/subscriptions/x")
                        .with("x-mns-version", "2015-06-06")
                        .withBody("text/xml", subscription)));
        create(post(Api.OCI, "/20210201/queues", JSON, "{\"displayName\":\"oci\",\"compartmentId\":\"c\"}"));
        String queues = create(new Route(Api.OCI, RawRequest.of("GET", "/20210201/queues?compartmentId=c")));
        ociQueue = queues.replaceFirst("(?s).*?\"(ocid1\\.queue[^\"]*)\".*", "$1");
    }

    @AfterAll
    static void stop() {
        THREADS.shutdownNow();
        server.close();
    }

    @AfterEach
    void theServerIsHealthyAndHoldsNothing() {
        assertThat(server.output()).doesNotContain("OutOfMemoryError", "ERROR");
        await().until(() -> gauge("used") == 0);
        assertThat(server.ready()).isTrue();
    }

    /** The bodies are too short to need the budget themselves, so only their trees can be throttled. */
    @Test
    void everyRouteReservesMemoryForItsTreeAndOnlyForAKnownCaller() throws IOException {
        assertThat(routes.stream().map(Route::api)).contains(Api.values()).containsNull();
        List<Socket> stalled = new ArrayList<>();
        try {
            for (long bytes : List.of(gauge("limit") / 4, gauge("limit") / 4 - 100_000)) {
                Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
                stalled.add(socket);
                String head = "POST / HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + bytes + "\r\n\r\n";
                socket.getOutputStream().write((head + " ".repeat(100_000)).getBytes(StandardCharsets.US_ASCII));
            }
            await().until(() -> gauge("used") > gauge("limit") / 2 - 200_000);

            for (Route route : routes) {
                Route dense = withBodies(route, 2_000).get(0);
                String name = route.toString();
                Response refused = as(NOBODY, dense).send(port);
                if (route.request().headers().containsKey("x-acs-version")) {
                    assertThat(refused.text()).as(name).contains("at most 250 parameters");
                    continue;
                }
                if (!name.matches(".*Action=(ConfirmSubscription|Unsubscribe).*")) { // public
                    assertThat(refused.status()).as(name).isIn(400, 401, 403);
                    assertThat(refused.text()).as(name).doesNotMatch(THROTTLED);
                }
                assertThat(as("all", dense).send(port).text()).as(name).matches(THROTTLED);
            }
        } finally {
            for (Socket socket : stalled) {
                socket.close();
            }
        }
    }

    @Test
    void everyKindOfRouteSurvivesAFloodWithoutAKeyAndWithAKey() {
        Map<String, Route> kinds = new LinkedHashMap<>();
        for (Route route : routes) {
            RawRequest request = route.request();
            String kind = route.api() + " " + Format.of(request) + " "
                    + request.headers().keySet();
            kinds.merge(kind, route, (first, other) -> !sends(first) && sends(other) ? other : first);
        }
        for (Route route : kinds.values()) {
            List<Route> bodies = withBodies(route, 99_000);
            for (String caller : List.of(NOBODY, sends(route) ? "send" : "all")) {
                flood(caller, bodies.subList(0, 1));
                flood(caller, bodies.subList(1, bodies.size()));
            }
        }
    }

    private static boolean sends(Route route) {
        RawRequest request = route.request();
        return request.method().equals("POST")
                && (request.target().endsWith("/messages")
                        || request.toString().matches(".*(SendMessage|Publish)\\b.*"));
    }

    @Test
    void documentsWithinStringsAreWithinTheBudget() {
        String document = jsonShapes(99_000).get(0);
        String quoted = JsonMapper.shared().writeValueAsString(document);
        flood(
                "all",
                List.of(
                        sqs("CreateQueue", "{\"QueueName\":\"y\",\"Attributes\":{\"Policy\":" + quoted + "}}"),
                        sqs("CreateQueue", "{\"QueueName\":\"y\",\"Attributes\":{\"RedrivePolicy\":" + quoted + "}}")));
        flood(
                "all",
                List.of(
                        sns("SetTopicAttributes&TopicArn=" + TOPIC + "&AttributeName=DeliveryPolicy&AttributeValue="
                                + document),
                        sns("Subscribe&TopicArn=" + TOPIC + "&Protocol=sqs&Endpoint=" + TOPIC.replace("sns", "sqs")
                                + "&Attributes.entry.1.key=FilterPolicy&Attributes.entry.1.value=" + document)));
        RawRequest management = RawRequest.of("POST", "/")
                .with("x-acs-version", "2022-01-19")
                .with("x-acs-action", "CreateQueue")
                .withBody(FORM, "QueueName=y&DlqPolicy=" + jsonShapes(75_000).get(0));
        flood("all", List.of(new Route(Api.MNS, management)));
    }

    @Test
    void queueFilesImportsAndOtherFormatsAreWithinTheBudget() {
        String values = "sqs: {queues: [" + "a,".repeat(15_000) + "a]}";
        String aliases = "sqs: {queues: [&a [" + "a,".repeat(250) + "a], " + "*a,".repeat(250) + "a]}";
        flood(
                "all",
                Stream.of(values, aliases)
                        .map(file -> post(null, "/_polyqueue/accounts", JSON, "{\"queues\":\"" + file + "\"}"))
                        .toList());
        Route yaml = post(null, "/_polyqueue/accounts", "application/yaml", "queues: ''");
        assertThat(as("all", yaml).send(port).text()).contains("The body must be JSON");
        String line = "{\"body\":\"a\",\"attributes\":[" + "{},".repeat(30_000) + "{}]}\n";
        flood("all", List.of(post(null, IMPORT, LINES, line.repeat(2))));
    }

    /** Each empty entry becomes a record and a constraint violation. */
    @Test
    void batchesOfEmptyEntriesAreWithinTheBudget() {
        String entries = "[" + "{},".repeat(49_000) + "{}]";
        flood(
                "send",
                List.of(
                        post(
                                Api.OCI,
                                "/20210201/queues/" + ociQueue + "/messages",
                                JSON,
                                "{\"messages\":" + entries + "}"),
                        sqs("SendMessageBatch", "{\"QueueUrl\":\"x\",\"Entries\":" + entries + "}"),
                        mnsJson("{\"Messages\":" + entries + "}")));
    }

    /** The route with bodies of about so many tokens, the one with the largest tree first. */
    private static List<Route> withBodies(Route route, int tokens) {
        String target = route.request().target();
        RawRequest request = route.request()
                .to(target.replace("/20210201/queues/x", "/20210201/queues/" + ociQueue)
                        .replaceAll("^(/_polyqueue/queues/x/import.*)", "$1" + IMPORT.substring(IMPORT.indexOf('?'))));
        List<String> bodies = switch (Format.of(request)) {
            case JSON -> jsonShapes(tokens);
            case XML -> xmlShapes(Math.min(tokens, 9_900));
            case FORM -> formShapes(request.body(), Math.min(tokens, 9_900));
        };
        String type = switch (Format.of(request)) {
            case JSON -> route.api() == Api.SQS ? Route.SQS_JSON : target.contains("/import") ? LINES : JSON;
            case XML -> "text/xml";
            case FORM -> FORM;
        };
        return bodies.stream()
                .map(body -> new Route(route.api(), request.withBody(type, body)))
                .toList();
    }

    /** Deep, wide, many names, tiny strings, and beyond the limit. */
    private static List<String> jsonShapes(int tokens) {
        return Stream.of(
                        "[" + join(tokens / 301, "{\"\":".repeat(100) + "1" + "}".repeat(100), ",") + "]",
                        "[" + "[],".repeat(tokens / 2) + "1]",
                        "{" + join(tokens / 2, "\"%x\":1", ",") + "}",
                        "[" + "\"a\",".repeat(tokens) + "1]",
                        "[" + "{},".repeat(tokens) + "1]")
                .map(shape -> "{\"MessageBody\":\"a\",\"x\":" + shape + "}")
                .toList();
    }

    private static List<String> xmlShapes(int nodes) {
        return List.of(
                "<Messages>" + join(nodes, "<a%x/>", "") + "</Messages>",
                "<Message>" + ("<a>".repeat(15) + "</a>".repeat(15)).repeat(nodes / 15) + "</Message>",
                "<Messages " + join(nodes, "a%x=''", " ") + "/>",
                join(10 * nodes, "<?a%x?>", "") + "<Messages/>");
    }

    private static List<String> formShapes(String action, int nodes) {
        return Stream.of(join(nodes / 7, "a.%x.a.a.a.a.a.a", "&"), join(nodes, "%x", "&"), join(nodes, "a.%d=a", "&"))
                .map(shape -> action + "&" + shape)
                .toList();
    }

    private static String join(int count, String format, String separator) {
        return IntStream.range(0, count).mapToObj(format::formatted).collect(Collectors.joining(separator));
    }

    /** Sends the requests from all clients at once. Each may succeed, be invalid, be denied or be throttled. */
    private static void flood(String caller, List<Route> requests) {
        List<RawRequest> signed =
                requests.stream().map(route -> as(caller, route)).toList();
        List<CompletableFuture<Response>> responses = IntStream.range(0, CLIENTS)
                .mapToObj(i -> CompletableFuture.supplyAsync(
                        () -> signed.get(i % signed.size()).send(port), THREADS))
                .toList();
        RawRequest first = signed.get(0);
        assertThat(responses.stream()
                        .map(response -> response.handle((answer, failure) -> answer == null ? 0 : answer.status())
                                .join()))
                .as("%s %s %s", first.method(), first.target(), first.headers())
                .allMatch(status -> status >= 200 && status < 500 && status != 404);
    }

    private static RawRequest as(String caller, Route route) {
        if (caller.equals(NOBODY)) {
            return route.request();
        }
        return route.api() == null
                ? route.request().with("Authorization", TestUsers.basic(TestUsers.OPERATOR))
                : Signatures.sign(route.api(), caller, route.request(), server.url());
    }

    private static String create(Route route) {
        Response response = as("all", route).send(port);
        assertThat(response.status()).as(response.text()).isBetween(200, 204);
        return response.text();
    }

    private static Route post(@Nullable Api api, String path, String type, String body) {
        return new Route(api, RawRequest.of("POST", path).withBody(type, body));
    }

    private static Route sqs(String action, String body) {
        return new Route(
                Api.SQS, post(null, "/", Route.SQS_JSON, body).request().with("X-Amz-Target", "AmazonSQS." + action));
    }

    private static Route sns(String parameters) {
        return post(Api.SNS, "/", FORM, "Version=2010-03-31&Action=" + parameters);
    }

    private static Route mnsJson(String body) {
        return new Route(
                Api.MNS, post(null, "/queues/x/messages", JSON, body).request().with("x-mns-version", "2026-04-09"));
    }

    private static long gauge(String name) {
        String text =
                create(new Route(null, RawRequest.of("GET", "/actuator/metrics/polyqueue.memory.budget." + name)));
        return (long) Double.parseDouble(text.replaceFirst("(?s).*\"value\":([0-9.E]+).*", "$1"));
    }
}
