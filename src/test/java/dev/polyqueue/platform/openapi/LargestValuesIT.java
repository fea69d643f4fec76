package dev.polyqueue.platform.openapi;

import static dev.polyqueue.platform.openapi.RequestTemplate.FILLER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.api.aws.AwsAction;
import dev.polyqueue.api.aws.AwsActionHandlerMapping;
import dev.polyqueue.api.aws.protocol.Member;
import dev.polyqueue.platform.http.ApiRequest;
import dev.polyqueue.platform.openapi.RequestTemplate.Slot;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.ServerProcess;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * Puts an oversized value into each text parameter of each action in turn, on a server with 256 MB of heap. Values that
 * may grow when they are parsed are as large as a request can carry. The other parameters are those of the examples in
 * the OpenAPI documents, and of {@code largest-values.yaml}. Springdoc generates the documents from the controllers,
 * except those of SQS and SNS, which are compared with them here.
 */
@Order(1)
@Extended
class LargestValuesIT {

    /** Ends the values in {@code largest-values.yaml} that are to be made large. */
    private static final String MARK = "...";

    /** Less than the shortest filler, which is that of a header. */
    private static final int MAX_ROW_CHARS = 50_000;

    /** MNS returns the receipt handles that it refuses, and its requests can have 1 MiB. */
    private static final int MAX_RESPONSE_CHARS = 2 << 20;

    /** Enough to notice a text that is stored, returned or logged. */
    private static final int OVERSIZED = MAX_RESPONSE_CHARS * 11 / 10;

    /** For the texts that could fill the heap: documents, and those in {@code largest-values.yaml}. */
    private static final int LARGEST = ApiRequest.MAX_BODY_BYTES;

    /** An oversized parameter that these ignore would take the messages that their examples expect. */
    private static final Set<String> RECEIVES = Set.of("ReceiveMessage", "BatchReceiveMessage", "GetMessages");

    /**
     * Their examples need a task that runs only for some seconds, or a receipt handle that must still be unused.
     */
    private static final Set<String> FRAGILE =
            Set.of("ListMessageMoveTasks", "CancelMessageMoveTask", "BatchDeleteMessage");

    /** These delete what the other operations need. */
    private static final Set<String> DELETIONS = Set.of(
            "DeleteQueue",
            "DeleteTopic",
            "DeleteConsumerGroup",
            "DeleteEventSourceMapping",
            "Unsubscribe",
            "removeFaults");

    private static final Set<String> ACTIONS = Set.of("Action", "X-Amz-Target");

    /** Those that are already reported. */
    private static final Set<String> LARGE_ROWS = new HashSet<>();

    private static ServerProcess server;
    private static SingleConnectionDataSource connection;
    private static String selectLargeRows;

    private final List<String> failures = new ArrayList<>();

    /** Requests that would disturb the examples after them, or delay them until a handle has expired. */
    private final List<Runnable> postponed = new ArrayList<>();

    /** The parts of a request that an API reads before it knows the action, and that are therefore tried only once. */
    private final Set<String> triedOnce = new HashSet<>();

    @BeforeAll
    static void start() {
        TestDatabase database = TestPostgres.newDatabase();
        server = ServerProcess.start(
                database,
                Map.of("POLYQUEUE_TEST_TOOLS", "true", "POLYQUEUE_LAMBDA_ENDPOINT", SharedServer.NO_FUNCTION),
                "-Xmx256m");
        connection = new SingleConnectionDataSource(database.url(), database.user(), database.password(), true);
        selectLargeRows = new JdbcTemplate(connection)
                .queryForList("SELECT relid::regclass::text FROM pg_stat_user_tables", String.class).stream()
                        .map(table ->
                                "SELECT '%s ' || md5(stored::text) FROM %1$s AS stored WHERE length(stored::text) > %d"
                                        .formatted(table, MAX_ROW_CHARS))
                        .collect(Collectors.joining(" UNION "));
    }

    @AfterAll
    static void stop() {
        RequestTemplate.forgetFillers();
        connection.destroy();
        server.close();
    }

    @ParameterizedTest
    @EnumSource
    @Timeout(value = 20, unit = TimeUnit.MINUTES) // sends gigabytes, which takes long on a busy machine
    void noTextIsStoredUnboundedOrStopsTheServer(ApiDocument api) throws IOException {
        Story story = Story.of(api, new Caller(server.url()));
        Map<Boolean, List<Operation>> byDeleting = Document.of(api).operations().stream()
                .collect(Collectors.partitioningBy(operation -> DELETIONS.contains(operation.id())));

        byDeleting.get(false).forEach(operation -> tryExamples(api, operation, story));
        tryPostponed();
        furtherRequests(api).forEach(request -> tryMarkedValues(request, story));
        readEveryQueueAndTopic();
        byDeleting.get(true).forEach(operation -> tryExamples(api, operation, story));
        tryPostponed();

        assertThat(failures).isEmpty();
        assertThat(server.ready()).isTrue();
        assertThat(server.output()).doesNotContain("OutOfMemoryError", "ERROR").hasSizeLessThan(MAX_RESPONSE_CHARS);
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS", "SNS"})
    void everyStringThatAnAwsControllerAcceptsIsTried(ApiDocument api) throws IOException {
        List<RequestTemplate> requests = new ArrayList<>(furtherRequests(api));
        for (Operation operation : Document.of(api).operations()) {
            examples(operation).forEach(example -> requests.add(RequestTemplate.of(api, operation, example.body())));
        }
        TestServer.shared()
                .bean(api.id() + "HandlerMapping", AwsActionHandlerMapping.class)
                .getHandlerMethods()
                .values()
                .forEach(handler -> {
                    AwsAction action = handler.getMethodAnnotation(AwsAction.class);
                    Set<String> tried = requests.stream()
                            .filter(request ->
                                    action != null && request.operation().id().equals(action.value()))
                            .flatMap(request -> request.slots().stream())
                            .flatMap(slot -> Stream.of(
                                    slot.name().toLowerCase(Locale.ROOT).split("[./]")))
                            .collect(Collectors.toSet());
                    if (action != null && !action.value().startsWith("Peek")) {
                        assertThat(
                                        Stream.of(handler.getMethod().getParameterTypes())
                                                .filter(Class::isRecord)
                                                .flatMap(type -> texts("", type))
                                                .filter(name -> !name.endsWith(
                                                        "listvalues")) // reserved, so no request with them is valid
                                        )
                                .as(action.value())
                                .isSubsetOf(tried);
                    }
                });
    }

    /** The names of the members that hold texts, in lower case. */
    private static Stream<String> texts(String name, Type type) {
        if (type instanceof ParameterizedType collection) {
            return Stream.of(collection.getActualTypeArguments()).flatMap(element -> texts(name, element));
        }
        if (type instanceof Class<?> structure && structure.isRecord()) {
            return Stream.of(structure.getRecordComponents())
                    .flatMap(member ->
                            texts(Member.of(structure, member.getName()).name(), member.getGenericType()));
        }
        return type == String.class || type == byte[].class ? Stream.of(name.toLowerCase(Locale.ROOT)) : Stream.of();
    }

    private static List<Operation.Example> examples(Operation operation) {
        return operation.examples().stream().filter(each -> !each.refused()).toList();
    }

    private static List<RequestTemplate> furtherRequests(ApiDocument api) throws IOException {
        List<Operation> operations = Document.of(api).operations();
        List<RequestTemplate> requests = new ArrayList<>();
        try (InputStream in = LargestValuesIT.class.getResourceAsStream("/largest-values.yaml")) {
            for (JsonNode entry : YAMLMapper.shared().readTree(in).path(api.id())) {
                Operation operation = operations.stream()
                        .filter(each -> each.id().equals(entry.get("action").stringValue()))
                        .findFirst()
                        .orElseThrow();
                RequestTemplate request = RequestTemplate.of(api, operation, entry.get("body"));
                for (Map.Entry<String, JsonNode> parameter :
                        entry.path("parameters").properties()) {
                    request = request.withParameter(
                            parameter.getKey(),
                            parameter.getValue().isNull()
                                    ? null
                                    : parameter.getValue().asString());
                }
                requests.add(request);
            }
        }
        return requests;
    }

    /**
     * Sends each example after its large variants, so that it proves the other parameters valid without having used up
     * a name or a handle. Large headers are postponed, because most are ignored, and their requests would use these up.
     */
    private void tryExamples(ApiDocument api, Operation operation, Story story) {
        story.prepare(operation);
        Set<String> tried = new HashSet<>();
        for (Operation.Example example : examples(operation)) {
            RequestTemplate request = RequestTemplate.of(api, operation, example.body());
            boolean receives = RECEIVES.contains(operation.id());
            List<Slot> slots = withoutWaiting(request).slots().stream()
                    .filter(slot -> (ACTIONS.contains(slot.name()) ? triedOnce : tried).add(slot.name()))
                    .toList();
            Map<Boolean, List<Slot>> byLate = slots.stream()
                    .collect(Collectors.partitioningBy(slot -> receives
                            || FRAGILE.contains(operation.id())
                            || request.placeOf(slot.name()).equals("header")));
            postponed.add(() -> tryLargest(byLate.get(true), OVERSIZED, story::fill));
            boolean done = tryLargest(byLate.get(false), OVERSIZED, story::fill);
            Answer answer = send(request, "", 0, story::fill);
            if (example.expects(answer.status())) {
                story.learnFrom(operation, example, answer);
            } else if (!done) {
                failures.add("%s %s is not valid: %s".formatted(operation, example.name(), answer));
            }
        }
        if (operation.hasBody() && operation.bodyType().contains("json")) {
            RequestTemplate request = RequestTemplate.of(api, operation, null);
            postponed.add(() -> tryLargest(
                    "a body of many values",
                    request.withBody("{\"a\":[" + FILLER + "{}]}"),
                    "{},",
                    LARGEST,
                    story::fill));
            if (operation.bodyType().endsWith("ndjson")) {
                tryLargest("many lines", request.withBody(FILLER), "{}\n", LARGEST, story::fill);
            }
        }
    }

    private void tryPostponed() {
        postponed.forEach(Runnable::run);
        postponed.clear();
    }

    private static RequestTemplate withoutWaiting(RequestTemplate request) {
        boolean receives = RECEIVES.contains(request.operation().id());
        if (request.body() instanceof ObjectNode example) {
            ObjectNode body = example.deepCopy();
            if (receives) {
                body.put("WaitTimeSeconds", 0);
            } else if (request.operation().id().equals("advanceUntilDeadLettered")) {
                body.put("wait", "1ms");
            }
            return RequestTemplate.of(request.api(), request.operation(), body);
        }
        return receives
                ? request.withParameter(
                        request.api() == ApiDocument.OCI_QUEUE ? "timeoutInSeconds" : "waitseconds", "0")
                : request;
    }

    private void tryMarkedValues(RequestTemplate request, Story story) {
        UnaryOperator<String> fill = text -> story.fill(text).replace(MARK, "");
        List<Slot> slots = request.slots().stream()
                .filter(slot -> slot.value().endsWith(MARK))
                .toList();
        tryLargest(slots, LARGEST, fill);
        // one character outside Latin-1 doubles the memory of a string, and a URL is split at its slashes
        Slot first = slots.get(0);
        tryLargest(first.name() + " in UTF-16", first.with().apply(first.value() + "€" + FILLER), "a/", LARGEST, fill);
        Answer answer = send(request, "", 0, fill);
        if (answer.status() >= 300) {
            failures.add("%s %s %s is not valid: %s"
                    .formatted(request.operation(), request.parameters(), request.body(), answer));
        }
    }

    /** Returns whether the server has accepted one of the requests, which it may if it ignores the text. */
    private boolean tryLargest(List<Slot> slots, int bytes, UnaryOperator<String> fill) {
        boolean accepted = false;
        for (Slot slot : slots) {
            accepted |= tryLargest(slot.name(), slot.with().apply(slot.value() + FILLER), "x", bytes, fill);
            if (slot.value().contains("{")) { // a document in JSON or YAML
                String name = slot.name() + " " + slot.value();
                accepted |=
                        tryLargest(name + " with spaces", slot.with().apply(slot.value() + FILLER), " ", LARGEST, fill);
                accepted |=
                        tryLargest(name + " as a list", slot.with().apply("[" + FILLER + "{}]"), "{},", LARGEST, fill);
            }
        }
        return accepted;
    }

    private boolean tryLargest(
            String name, RequestTemplate request, String unit, int bytes, UnaryOperator<String> fill) {
        String what = request.operation() + " with " + name;
        Answer answer;
        try {
            answer = send(request, unit, bytes, fill);
        } catch (UncheckedIOException noAnswer) {
            throw new AssertionError(what + " got no answer after " + failures + "\n" + server.output(), noAnswer);
        }
        String body = answer.response().body();
        boolean failed =
                answer.status() >= 500 && !FuzzClient.PARTIAL.matcher(body).find();
        if (failed || answer.status() == 413) {
            failures.add("%s: %.300s".formatted(what, answer));
        }
        if (body.length() > MAX_RESPONSE_CHARS) {
            failures.add(what + " is in the response");
        }
        if (answer.status() >= 400) {
            return false;
        }
        for (String row : new JdbcTemplate(connection).queryForList(selectLargeRows, String.class)) {
            if (LARGE_ROWS.add(row)) {
                failures.add(what + " is stored in " + row);
            }
        }
        return true;
    }

    private void readEveryQueueAndTopic() {
        for (JsonNode queue : get("/_polyqueue/queues").json().get("queues")) {
            String path = "/_polyqueue/queues/" + queue.get("key").stringValue();
            get(path + owner(queue));
            get(path + "/messages" + owner(queue));
            receive(queue);
        }
        for (JsonNode topic : get("/_polyqueue/topics").json().get("topics")) {
            get("/_polyqueue/topics/" + topic.get("name").stringValue() + owner(topic));
        }
    }

    private static String owner(JsonNode queueOrTopic) {
        return Stream.of("api", "account", "region")
                .map(name -> name + "=" + queueOrTopic.get(name).stringValue())
                .collect(Collectors.joining("&", "?", ""));
    }

    private void receive(JsonNode queue) {
        String account = queue.get("account").stringValue();
        String key = queue.get("key").stringValue();
        switch (queue.get("api").stringValue()) {
            case "SQS" ->
                get("/%s/%s?Action=ReceiveMessage&AttributeName.1=All&VisibilityTimeout=0&WaitTimeSeconds=0"
                        .formatted(account, key));
            case "OCI" ->
                get("/20210201/queues/ocid1.queue.%s.%s.%s/messages?timeoutInSeconds=0&visibilityInSeconds=0"
                        .formatted(account, queue.get("region").stringValue(), key));
            default -> {
                Answer answer =
                        new Answer(Http.send(Http.request(server.url() + "/queues/" + key + "/messages?waitseconds=0")
                                .header("x-mns-version", "2015-06-06")));
                if (answer.status() != 200 && !answer.toString().contains("MessageNotExist")) {
                    failures.add("%s cannot be read: %.300s".formatted(key, answer));
                }
            }
        }
    }

    private Answer get(String target) {
        Answer answer = new Answer(Http.get(server.url() + target));
        if (answer.status() != 200) {
            failures.add("%s cannot be read: %.300s".formatted(target, answer));
        }
        return answer;
    }

    /**
     * Repeats a throttled request: the memory of the previous one is released only after its response has been sent.
     */
    private static Answer send(RequestTemplate request, String unit, int bytes, UnaryOperator<String> fill) {
        HttpRequest built = request.build(server.url(), unit, bytes, fill);
        return await().atMost(Duration.ofMinutes(1))
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .until(
                        () -> new Answer(Http.send(built)),
                        answer -> answer.status() != 429
                                && !(answer.status() == 403
                                        && answer.response().body().contains("Throttled"))
                                && !answer.response().body().contains("<Code>Throttling</Code>"));
    }
}
