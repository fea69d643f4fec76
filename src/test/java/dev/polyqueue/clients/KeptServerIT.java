package dev.polyqueue.clients;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import dev.polyqueue.cache.CachedJar;
import dev.polyqueue.cache.UserCache;
import dev.polyqueue.clients.TestRuns.Client;
import dev.polyqueue.clients.TestRuns.Run;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.FunctionEndpoint;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.ServerProcess;
import dev.polyqueue.testing.TestEnvironment;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.FileSystemUtils;

/** Servers that are kept between test runs. The tests are ordered, so that they need few starts. */
@Extended
@Order(1)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 15, unit = MINUTES)
class KeptServerIT {

    private static final String STALE = "stale";
    private static final String OTHER_ACCOUNT = "123456789012";
    private static final String APPLICATION_OPTIONS =
            "-XX:+UseParallelGC -Dserver.address=0.0.0.0 -Dserver.port=18080 -Duser.timezone=IST";
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** Each shows {@link #STALE} or {@link #OTHER_ACCOUNT} after {@link #leaveTraces}. */
    private static final List<String> VIEWS =
            List.of("queues", "topics", "accounts", "diagram", "tail", "clocks", "events", "requests", "faults");

    /** These hold nothing of an account, or messages that no queue refers to any more, which maintenance removes. */
    private static final Set<String> TABLES_THAT_KEEP_ROWS = Set.of(
            "flyway_schema_history",
            "schema_compatibility",
            "cluster",
            "cluster_secret",
            "change_counter",
            "definition_size",
            "running_server",
            "clock_lead",
            "discarded_consumer_group",
            "consumer_group_owner",
            "delivery",
            "moved_delivery",
            "dead_letter_address",
            "payload",
            "archived_message",
            "archive_usage",
            "replay_record",
            "fifo_delivery",
            "fifo_message_group",
            "fifo_deduplication",
            "receive_attempt");

    @TempDir
    static Path directory;

    private static TestRuns runs;

    @BeforeAll
    static void createUser() throws IOException {
        runs = new TestRuns(directory);
    }

    @AfterEach
    void endRuns() throws Exception {
        runs.endAll();
    }

    @AfterAll
    static void stopServers() throws Exception {
        runs.outputOf("stop");
    }

    @Order(1)
    @ParameterizedTest
    @ValueSource(strings = {"", "CI", "POLYQUEUE_EPHEMERAL"})
    void anAbandonedStartLeavesNothingBehind(String variable) throws Exception {
        Run run = runs.start("lease", variable.isEmpty() ? Map.of() : Map.of(variable, "true"));

        assertThat(run.awaitText("Polyqueue is starting a server"))
                .contains(variable.isEmpty() ? "will keep it" : "for this test run");
        await().atMost(PATIENCE).until(() -> run.process().children().findAny().isPresent());
        List<ProcessHandle> processes = run.process().descendants().toList();
        run.finish();

        assertThat(processes).allMatch(process -> process.info().command().isEmpty());
        assertThat(runs.temporary).isEmptyDirectory();
    }

    @Order(2)
    @ParameterizedTest
    @EnumSource
    void aSecondRunReusesTheServerAndSeesNothingOfTheFirst(Client client) throws Exception {
        assumeInstalled(client);
        boolean isFirstEver = runs.outputOf("status").contains("No kept server is running");
        Run first = runs.start(client);
        assertThat(first.hasStartedAServer()).isEqualTo(isFirstEver);
        leaveTraces(first.url());
        first.finish();
        assertTraces(first.url()); // for the links in the run's failures

        Run second = runs.start(client);

        assertThat(second.hasStartedAServer()).isFalse();
        assertNoTraces(second.url());
        assertThatThrownBy(() -> get(first.url(), "queues")).hasCauseInstanceOf(IOException.class);
        second.finish();
    }

    @Order(3)
    @Test
    void requestsThatOutlastARunDoNotReachTheNext() throws Exception {
        Run first = lease(Map.of());
        sqs(first.url(), "CreateQueue", "{'QueueName': 'stale'}");
        call(first.url(), "POST", "faults", "{'action': 'CreateQueue', 'delay': '60s'}");
        var poll =
                sqsAsync(first.url(), "ReceiveMessage", "{'QueueUrl': '/000000000000/stale', 'WaitTimeSeconds': 20}");
        var delayed = sqsAsync(first.url(), "CreateQueue", "{'QueueName': 'stale-too'}");
        await().until(() -> get(first.url(), "faults").contains("\"hits\":1"));
        first.finish();

        Run second = lease(Map.of());

        assertThat(second.hasStartedAServer()).isFalse();
        CompletableFuture.allOf(poll, delayed).exceptionally(closed -> null).join();
        assertNoTraces(second.url());
    }

    @Order(3)
    @Test
    void aCheckThatOutlastsARunDoesNotMoveTheClockOfTheNext() throws Exception {
        Run first = lease(Map.of());
        String check = "{'queue': 'orders', 'wait': '60s', 'processingTime': '10ms'}";
        var unused = Http.sendAsync(request(
                first.url() + "/_polyqueue/clock/advance-until-dead-lettered", "POST", "application/json", check));
        get(first.url(), "queues");
        first.finish();

        String url = lease(Map.of()).url();
        String queues = "[{name: orders, deadLetterQueue: {name: dead, maxReceiveCount: 3}}, {name: dead}]";
        call(url, "PUT", "accounts/default", "{'queues': '{sqs: {queues: " + queues + "}}'}");
        sqs(url, "SendMessage", "{'QueueUrl': '/000000000000/orders', 'MessageBody': 'once'}");

        String receive = "{'QueueUrl': '/000000000000/orders', 'VisibilityTimeout': 600, 'WaitTimeSeconds': 2}";
        assertThat(send(sqsRequest(url, "ReceiveMessage", receive))).contains("once");
        assertThat(send(sqsRequest(url, "ReceiveMessage", receive))).doesNotContain("once");
    }

    /** While its code cache is full, Java fails requests that reach code that has not run before. */
    @Order(4)
    @Test
    void theCodeCacheHasRoomToSpare() throws Exception {
        Run run = lease(Map.of());
        leaveTraces(run.url());
        String jcmd = Path.of(TestRuns.JAVA).resolveSibling("jcmd").toString();
        String pid = Long.toString(keptServer(run).process().pid());

        String report = runs.start(List.of(jcmd, pid, "Compiler.codecache"), Map.of())
                .finish()
                .output();

        Matcher usage = Pattern.compile("size=(\\d+)Kb.* max_used=(\\d+)Kb").matcher(report);
        assertThat(usage.find()).as(report).isTrue();
        assertThat(Long.parseLong(usage.group(2))).as(report).isLessThan(Long.parseLong(usage.group(1)) / 2);
    }

    @Order(4)
    @Test
    void cleanupCoversEveryTable() throws Exception {
        Run first = lease(Map.of());
        leaveTraces(first.url());
        first.finish();
        JdbcClient database = databaseOf(lease(Map.of()));

        String allAccounts = (String) ReflectionTestUtils.getField(
                Class.forName("dev.polyqueue.engine.testtools.AccountRepository"), "ALL_ACCOUNTS");
        assertThat(database.sql("""
                        SELECT table_name FROM information_schema.columns
                        JOIN information_schema.tables USING (table_schema, table_name)
                        WHERE column_name = 'account' AND table_type = 'BASE TABLE'
                          AND table_schema NOT IN ('pg_catalog', 'information_schema')
                        """).query(String.class).list())
                .isNotEmpty()
                .allSatisfy(table -> assertThat(allAccounts).containsPattern("FROM " + table + "\\b"));
        assertThat(database.sql("SELECT schemaname || '.' || relname FROM pg_stat_user_tables")
                        .query(String.class)
                        .list())
                .filteredOn(table -> database.sql("SELECT EXISTS (SELECT FROM " + table + ")")
                        .query(Boolean.class)
                        .single())
                .map(table -> table.substring(table.indexOf('.') + 1))
                .isSubsetOf(TABLES_THAT_KEEP_ROWS);
    }

    @Order(5)
    @Test
    void eachLeaseReadsItsOwnQueueFiles() throws Exception {
        Map<String, String> variables = Map.of("POLYQUEUE_QUEUES", "queues.yaml, optional:missing.yaml");
        Path file = runs.project.resolve("queues.yaml");
        Files.writeString(file, "sqs: {queues: [{name: stale}]}");
        Run first = lease(variables);
        assertThat(call(first.url(), "POST", "accounts", "{}")).contains(STALE);
        first.finish();

        Files.writeString(file, "sqs: {queues: [{name: orders, VisibilityTimeot: 1}]}");
        Run mistaken = runs.start("lease", variables);
        assertThat(mistaken.exitStatus()).isOne();
        assertThat(mistaken.output()).contains("queues.yaml", "VisibilityTimeot");

        Files.writeString(file, "sqs: {queues: [{name: orders}]}");
        Run corrected = lease(variables);
        assertThat(corrected.hasStartedAServer()).isFalse();
        assertThat(get(corrected.url(), "queues")).contains("orders").doesNotContain(STALE);
    }

    @Order(6)
    @Test
    void nothingIsPushedBetweenLeases() throws Exception {
        AtomicInteger pushes = new AtomicInteger();
        HttpServer endpoint = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        endpoint.createContext("/", exchange -> {
            pushes.incrementAndGet();
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        endpoint.start();
        try {
            Run run = lease(Map.of());
            String subscribe = "Action=Subscribe&TopicArn=arn:aws:sns:us-east-1:000000000000:news&Protocol=http"
                    + "&Endpoint=http://127.0.0.1:" + endpoint.getAddress().getPort();
            sns(run.url(), "Action=CreateTopic&Name=news");
            sns(run.url(), subscribe + "/during");
            await().atMost(PATIENCE).until(() -> pushes.get() == 1);
            Path log = keptServer(run).log();
            run.finish();
            await().until(() -> Files.readString(log).contains("The lease has ended"));

            sns(run.url(), subscribe + "/after");

            await().until(() -> Files.readString(log).contains("does not push messages between test runs"));
            assertThat(pushes).hasValue(1);
        } finally {
            endpoint.stop(0);
        }
    }

    @Order(6)
    @Test
    void anInvocationEndsWithItsRunAndTheNextGetsNoTrigger() throws Exception {
        try (FunctionEndpoint handler = new FunctionEndpoint().answering(FunctionEndpoint.Answer.silent())) {
            Run first = lease(Map.of());
            String send = "{'QueueUrl': '/000000000000/stale', 'MessageBody': 'stale'}";
            sqs(first.url(), "CreateQueue", "{'QueueName': 'stale'}");
            call(first.url(), "POST", "queues/stale/triggers", "{'endpoint': '" + handler.url() + "'}");
            sqs(first.url(), "SendMessage", send);
            handler.awaitInvocations(1);
            first.finish();
            await().until(() -> handler.openConnections() == 0);

            String url = lease(Map.of()).url();

            assertNoTraces(url);
            sqs(url, "CreateQueue", "{'QueueName': 'stale'}");
            sqs(url, "SendMessage", send);
            call(url, "POST", "clock/advance", "{'by': '0s'}"); // waits for any invocation
            assertThat(handler.invocations()).hasSize(1);
        }
    }

    @Order(7)
    @Test
    void aKeptServerIsControlledOnlyByItsUserAndHoldsNothingFromTheRun() throws Exception {
        assumeTrue(Files.isDirectory(Path.of("/proc/self")), "needs /proc");
        KeptServer server = keptServer(lease(Map.of()));
        Path process = Path.of("/proc", Long.toString(server.process().pid()));

        assertThat(server.log().resolveSibling("socket")).startsWith(runs.cache.resolve("polyqueue"));
        assertThat(Files.getPosixFilePermissions(runs.cache.resolve("polyqueue")))
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));
        assertThat(Files.readString(process.resolve("environ")))
                .contains("XDG_CACHE_HOME=")
                .doesNotContain("PYTHONPATH", "POLYQUEUE_PORT");
        assertThat(process.resolve("cwd").toRealPath()).isEqualTo(server.log().getParent());
        assertThat(Files.readString(process.resolve("stat")).split(" ")[4])
                .as("its process group")
                .isEqualTo(Long.toString(server.process().pid()));
        assertThat(process.resolve("fd/1").toRealPath()).isEqualTo(server.log());
        assertThat(Files.readString(process.resolve("cmdline"))).doesNotContain(runs.project.toString());
    }

    @Order(7)
    @Test
    void aRunInAnotherContainerLeavesTheServerAlone() throws Exception {
        List<String> unshare = List.of("unshare", "--map-current-user", "--net");
        assumeTrue(
                TestEnvironment.process("bash", "-c", String.join(" ", unshare) + " true")
                                .start()
                                .waitFor()
                        == 0,
                "needs root or user namespaces; SlotsTest does not");
        lease(Map.of()).finish();

        Run other = runs.start(
                Stream.concat(unshare.stream(), runs.command("lease").stream()).toList(), Map.of());
        other.awaitText("Polyqueue is starting a server");
        other.finish();
        runs.start(
                        Stream.concat(unshare.stream(), runs.command("stop").stream())
                                .toList(),
                        Map.of())
                .finish();

        assertThat(lease(Map.of()).hasStartedAServer()).isFalse();
    }

    @Order(8)
    @ParameterizedTest
    @EnumSource
    void twoConcurrentRunsDoNotInterfereAndAKilledOneGivesUpItsLease(Client client) throws Exception {
        assumeInstalled(client);
        Run first = runs.start(client);
        leaveTraces(first.url());

        Run second = runs.start(client);
        assertNoTraces(second.url());
        assertTraces(first.url());

        first.kill();
        Run third = runs.start(client);
        assertThat(third.hasStartedAServer()).isFalse();
        assertNoTraces(third.url());
        second.finish();
        third.finish();
    }

    @Order(9)
    @Test
    void aServerEndsWithItsRunIfBothKeptOnesAreLeased() throws Exception {
        lease(Map.of());
        lease(Map.of());

        assertThat(runs.start("lease", Map.of()).awaitText("Polyqueue is starting a server"))
                .contains("for this test run");
    }

    @Order(10)
    @ParameterizedTest
    @EnumSource
    void aKilledServerCostsTheNextRunOnlyTime(Client client) throws Exception {
        assumeInstalled(client);
        Run first = lease(Map.of());
        ProcessHandle server = keptServer(first).process();
        first.finish();
        server.destroyForcibly();
        TestRuns.awaitEnd(server);

        Run second = runs.start(client);

        assertNoTraces(second.url());
        second.finish();
    }

    @Order(11)
    @Test
    void aRunWithDifferentSettingsGetsAnotherServer() throws Exception {
        lease(Map.of()).finish();

        Run other = runs.start("lease", Map.of("JAVA_TOOL_OPTIONS", "-Xmx300m"));

        assertThat(other.awaitText("Polyqueue is starting a server")).contains("will keep it");
    }

    @Order(12)
    @Test
    void aHungServerIsReplaced() throws Exception {
        Run first = lease(Map.of());
        ProcessHandle server = keptServer(first).process();
        first.finish();
        assertThat(TestEnvironment.process("bash", "-c", "kill -STOP " + server.pid())
                        .start()
                        .waitFor())
                .isZero();

        Run second = lease(Map.of());

        assertThat(second.hasStartedAServer()).isTrue();
        assertThat(server.info().command()).isEmpty();
    }

    /** PostgreSQL goes on answering from its open files for a while, so the server seems to be well. */
    @Order(12)
    @Test
    void aServerWhoseFilesWereDeletedIsReplaced() throws Exception {
        Run first = lease(Map.of());
        KeptServer server = keptServer(first);
        first.finish();
        lease(Map.of()).finish(); // opens every file that cleaning needs
        FileSystemUtils.deleteRecursively(server.directory());

        Run second = lease(Map.of());

        assertThat(second.hasStartedAServer()).isTrue();
        assertThat(server.process().info().command()).isEmpty();
        assertNoTraces(second.url());
    }

    @Order(13)
    @Test
    void anUnusedServerPausesAndThenEndsAndDeletesItsData() throws Exception {
        Run first = lease(Map.of());
        KeptServer server = keptServer(first);
        first.finish();
        await().atMost(PATIENCE).until(() -> Files.readString(server.log()).contains("Pausing"));

        Run last = lease(Map.of("POLYQUEUE_KEEP_SECONDS", "1"));
        assertThat(last.hasStartedAServer()).isFalse();
        last.finish();

        TestRuns.awaitEnd(server.process());
        assertThat(runs.outputOf("status")).contains("No kept server is running");
        assertThat(runs.temporary).isEmptyDirectory();
    }

    @Order(14)
    @Test
    void stopEndsAServerEvenWhileItIsStarting() throws Exception {
        Run run = runs.start("lease", Map.of());
        await().atMost(PATIENCE).until(() -> runs.outputOf("status").contains("starting or not responding"));
        ProcessHandle server = run.process().children().findAny().orElseThrow();

        assertThat(runs.outputOf("stop")).contains("Stopped process " + server.pid());

        assertThat(server.info().command()).isEmpty();
        run.finish();
        assertThat(runs.temporary).isEmptyDirectory();
    }

    @Order(15)
    @ParameterizedTest
    @EnumSource
    void javaOptionsForTheApplicationNeitherStopNorExposeTheServer(Client client) throws Exception {
        assumeInstalled(client);

        Run run;
        try (ServerSocket taken = new ServerSocket(0)) {
            // JUnit's own JVM takes the port. In the other languages, an application that the tests start would
            run = runs.start(
                    client, withDebugger(client == Client.JUNIT ? ServerProcess.freePort() : taken.getLocalPort()));
            run.url();
        }

        int port = URI.create(run.url()).getPort();
        assertThat(port).isNotEqualTo(18080);
        try (Socket socket = new Socket()) { // only a server on all addresses has this one too
            assertThatThrownBy(() -> socket.connect(new InetSocketAddress("127.0.0.2", port), 1000))
                    .isInstanceOf(IOException.class);
        }
        run.finish();
    }

    @Order(16)
    @Test
    void aRunWithAnotherJarGetsAnotherServerWhichKeepsItsCacheEntry() throws Exception {
        lease(Map.of("JAVA_TOOL_OPTIONS", APPLICATION_OPTIONS)).finish();
        runs.changeJar();
        Path extracted = addJarToCache();

        Run run = lease(withDebugger(ServerProcess.freePort()));

        assertThat(run.output()).contains("will keep it").doesNotContain("cannot keep");
        assertThat(keptServer(run).process().info().commandLine().orElseThrow())
                .contains(extracted.toString(), "-XX:CompileThresholdScaling=");
        run.finish();
        assertKeptInCacheDespiteNewerJars(extracted);
    }

    private static Map<String, String> withDebugger(int port) {
        String debugger = "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:" + port;
        return Map.of("JAVA_TOOL_OPTIONS", debugger + " " + APPLICATION_OPTIONS);
    }

    /** Stands in for the extraction, which a thin jar cannot do. The cache's own methods would lock the entry. */
    private static Path addJarToCache() throws IOException {
        String checksum = CachedJar.of(runs.jar).checksum();
        Path entry = Files.createDirectories(runs.cache.resolve("polyqueue/entries/jar-" + checksum));
        CRC32 crc = new CRC32();
        crc.update(Files.readAllBytes(runs.jar));
        Files.writeString(entry.resolve("checksums"), crc.getValue() + " " + Files.size(runs.jar) + " polyqueue.jar\n");
        return Files.copy(runs.jar, entry.resolve("polyqueue.jar"));
    }

    private static void assertKeptInCacheDespiteNewerJars(Path extracted) throws Exception {
        UserCache cache = UserCache.open(runs.cache.resolve("polyqueue")).orElseThrow();
        for (String jar : List.of("a", "b", "c", "d")) {
            cache.findOrCreate("jar-" + UserCache.key(jar), entry -> {});
        }
        assertThat(extracted).exists();

        runs.outputOf("stop");
        cache.findOrCreate("jar-" + UserCache.key("e"), entry -> {});
        assertThat(extracted).doesNotExist();
    }

    private static void assumeInstalled(Client client) throws Exception {
        String check = switch (client) {
            case JUNIT -> "true";
            case PYTEST -> OtherLanguagesIT.HAS_PYTEST;
            case NODE -> OtherLanguagesIT.HAS_NODE;
        };
        assumeTrue(TestEnvironment.process("bash", "-c", check).start().waitFor() == 0, check + " fails");
    }

    private static Run lease(Map<String, String> variables) throws IOException {
        Run run = runs.start("lease", variables);
        run.url();
        return run;
    }

    private record KeptServer(ProcessHandle process, Path log) {

        Path directory() throws IOException {
            return Path.of(Files.readAllLines(log.resolveSibling("server")).get(3));
        }
    }

    private static KeptServer keptServer(Run run) throws Exception {
        String status = runs.outputOf("status");
        Matcher line = Pattern.compile("Process (\\d+): leased, console at " + run.url() + "/console/. Log: (.*)")
                .matcher(status);
        assertThat(line.find()).as(status).isTrue();
        return new KeptServer(ProcessHandle.of(Long.parseLong(line.group(1))).orElseThrow(), Path.of(line.group(2)));
    }

    private static JdbcClient databaseOf(Run run) throws Exception {
        Path data = keptServer(run).directory();
        try (Stream<Path> files = Files.find(data, 3, (file, attributes) -> file.endsWith("postmaster.pid"))) {
            Path pidFile = files.findAny().orElseThrow();
            return JdbcClient.create(new DriverManagerDataSource(
                    "jdbc:postgresql://127.0.0.1:" + Files.readAllLines(pidFile).get(3) + "/polyqueue",
                    "polyqueue",
                    Files.readString(pidFile.getParent().resolveSibling("password"))));
        }
    }

    /** Leaves things in the default accounts and in another one, none of which a client deletes. */
    private static void leaveTraces(String url) {
        String queues = "{'queues': '{sqs: {queues: [{name: stale}]}, sns: {topics: [{name: stale}]},"
                + " lambda: {functions: [{name: stale, endpoint: http://localhost:9,"
                + " triggers: [{queue: stale, Enabled: false}]}]},"
                + " oci: {compartmentId: stale, queues: [{displayName: stale}]},"
                + " mns: {queues: [{name: stale}], topics: [{name: stale}]}}'}";
        call(url, "PUT", "accounts/default", queues);
        call(url, "PUT", "accounts/" + OTHER_ACCOUNT, queues);
        sqs(url, "SendMessage", "{'QueueUrl': '/000000000000/stale', 'MessageBody': 'stale'}");
        sqs(url, "CreateQueue", "{'QueueName': 'deleted'}");
        sqs(url, "DeleteQueue", "{'QueueUrl': '/000000000000/deleted'}");
        call(url, "POST", "clock/advance?account=" + OTHER_ACCOUNT, "{'by': '1h'}");
        call(url, "POST", "faults", "{'action': 'SendMessage', 'queue': 'stale', 'error': true}");
    }

    private static void assertTraces(String url) {
        for (String view : VIEWS) {
            assertThat(get(url, view)).as(view).containsAnyOf(STALE, OTHER_ACCOUNT);
        }
    }

    private static void assertNoTraces(String url) {
        for (String view : VIEWS) {
            assertThat(get(url, view)).as(view).doesNotContain(STALE, OTHER_ACCOUNT);
        }
        sqs(url, "CreateQueue", "{'QueueName': 'deleted'}");
    }

    private static String get(String url, String path) {
        return call(url, "GET", path, "");
    }

    private static String call(String url, String method, String path, String json) {
        return send(request(url + "/_polyqueue/" + path, method, "application/json", json));
    }

    private static void sns(String url, String form) {
        send(request(url, "POST", "application/x-www-form-urlencoded", form + "&Version=2010-03-31"));
    }

    private static void sqs(String url, String action, String json) {
        send(sqsRequest(url, action, json));
    }

    private static CompletableFuture<?> sqsAsync(String url, String action, String json) {
        return Http.sendAsync(sqsRequest(url, action, json));
    }

    private static HttpRequest.Builder sqsRequest(String url, String action, String json) {
        return request(url, "POST", "application/x-amz-json-1.0", json.replace("'/", "'" + url + "/"))
                .header("X-Amz-Target", "AmazonSQS." + action);
    }

    private static HttpRequest.Builder request(String url, String method, String type, String body) {
        return Http.request(url)
                .header("Content-Type", type)
                .method(
                        method,
                        body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body.replace('\'', '"')));
    }

    private static String send(HttpRequest.Builder request) {
        HttpResponse<String> response = Http.send(request);
        assertThat(response.statusCode())
                .as(() -> response.uri() + ": " + response.body() + "\n" + runs.serverLogs())
                .isBetween(200, 299);
        return response.body();
    }
}
