package dev.polyqueue.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.api.mns.conformance.Receiver;
import dev.polyqueue.command.CommandRun;
import dev.polyqueue.security.RawRequest.Response;
import dev.polyqueue.security.keys.UserDirectory;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.Patience;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.TestUsers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.catalina.Context;
import org.apache.catalina.Session;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.tomcat.TomcatWebServer;
import tools.jackson.databind.json.JsonMapper;

/** Logins with passwords and with OpenID Connect, over HTTP and in a browser. */
@Slow
class LoginIT {

    private static final String QUEUES = "/_polyqueue/queues";
    private static final String SESSION = "POLYQUEUE_SESSION";
    private static final AtomicInteger ADDRESSES = new AtomicInteger();

    @TempDir
    private static Path directory;

    private static OpenIdProvider provider;
    private static TestServer server;

    /** Each test has its own, so that its failures throttle no other. */
    private final String address = "192.0.2." + ADDRESSES.incrementAndGet();

    @BeforeAll
    static void start() throws IOException {
        provider = new OpenIdProvider();
        server = TestServer.start(Stream.concat(
                        provider.settings(),
                        Stream.of(
                                "polyqueue.keys-file=" + writeUsers(""),
                                "polyqueue.forwarded-headers=true",
                                "polyqueue.push.hosts=127.0.0.1"))
                .toArray(String[]::new));
        provider.allow(server.url());
    }

    @AfterAll
    static void stop() {
        server.close();
        provider.close();
    }

    private static Path writeUsers(String more) throws IOException {
        return Files.writeString(
                directory.resolve("keys.yaml"),
                TestUsers.YAML + TestUsers.entry("busy", "viewer") + TestUsers.entry("oscar", "operator") + more);
    }

    private Response send(RawRequest request) {
        return request.with("X-Forwarded-For", address).send(server.port());
    }

    private Response send(String user, RawRequest request) {
        return send(request.with("Authorization", TestUsers.basic(user)));
    }

    private static RawRequest get(String path) {
        return RawRequest.of("GET", path);
    }

    private static RawRequest createQueue(String name) {
        return RawRequest.of("POST", QUEUES + "?api=SQS").withBody("application/json", "{\"name\":\"" + name + "\"}");
    }

    private static RawRequest form(String name, String password) {
        return RawRequest.of("POST", "/console/login")
                .withBody(
                        "application/x-www-form-urlencoded",
                        "username=" + name + "&password=" + URLEncoder.encode(password, StandardCharsets.UTF_8));
    }

    /** Adds a token as a page does, which reads it from its cookie. */
    private static RawRequest withToken(RawRequest request, String session) {
        return request.with("Cookie", session + "; XSRF-TOKEN=token").with("X-XSRF-TOKEN", "token");
    }

    /** Returns the cookie of the new session. */
    private String logIn(String user) {
        Response response = send(withToken(form(user, TestUsers.PASSWORD), "a=b"));
        assertThat(response.status()).isEqualTo(204);
        String cookie = response.text()
                .lines()
                .filter(line -> line.contains(SESSION))
                .findFirst()
                .orElseThrow();
        assertThat(cookie).contains("HttpOnly", "SameSite=Lax");
        return cookie.substring(cookie.indexOf(SESSION), cookie.indexOf(';'));
    }

    private int statusWith(String session) {
        return send(get(QUEUES).with("Cookie", session)).status();
    }

    @Test
    void programsUseHttpBasicAndGetNoSession() {
        assertThat(send(get("/actuator/prometheus")).header("WWW-Authenticate"))
                .get()
                .asString()
                .startsWith("Basic ");

        Response metrics = send(TestUsers.VIEWER, get("/actuator/prometheus"));
        assertThat(metrics.status()).isEqualTo(200);
        assertThat(metrics.text()).doesNotContain(SESSION);
        assertThat(send(TestUsers.OPERATOR, RawRequest.of("POST", "/_polyqueue/reset?account=700000000001"))
                        .status())
                .isBetween(200, 204);
        assertThat(send(get(QUEUES).with("Authorization", "Basic ?")).status()).isEqualTo(401);
    }

    @Test
    void anonymousCallersGetNoSessionAndNoHealthDetails() {
        for (String path :
                List.of(QUEUES, "/console/", "/console/login.html", "/console/login/oauth2/authorization/sso")) {
            assertThat(send(get(path)).text()).doesNotContain(SESSION);
        }
        assertThat(send(withToken(form("nobody", "wrong"), "a=b")).text())
                .contains("BadCredentials")
                .doesNotContain(SESSION);
        assertThat(send(get("/console/login/oauth2/authorization/unknown")).status())
                .isBetween(400, 404);
        for (String path : List.of("/actuator/health", "/actuator/health/readiness")) {
            assertThat(send(get(path)).text()).contains("UP").doesNotContain("components");
            assertThat(send(TestUsers.VIEWER, get(path)).text()).contains("components");
        }
    }

    @Test
    void aSessionChangesNothingWithoutTheTokenOfItsPage() {
        assertThat(send(form(TestUsers.OPERATOR, TestUsers.PASSWORD)).text()).contains("InvalidCsrfToken");
        String session = logIn(TestUsers.OPERATOR);
        RawRequest logout = RawRequest.of("POST", "/console/logout");

        assertThat(send(createQueue("forged").with("Cookie", session)).text()).contains("InvalidCsrfToken");
        assertThat(send(logout.with("Cookie", session)).text()).contains("InvalidCsrfToken");
        assertThat(send(withToken(createQueue("forged"), session).with("Origin", "http://localhost:1"))
                        .status())
                .isEqualTo(403);
        assertThat(send(withToken(createQueue("wanted"), session)).status()).isBetween(200, 201);

        assertThat(send(withToken(logout, session)).status()).isEqualTo(204);
        assertThat(statusWith(session)).isEqualTo(401);
    }

    @Test
    void changingOrRemovingAUserEndsItsSessions() throws IOException {
        writeUsers(TestUsers.entry("leaver", "operator") + TestUsers.entry("demoted", "operator"));
        await().until(() -> server.bean(UserDirectory.class).find("leaver").isPresent());
        List<String> sessions = List.of(logIn("leaver"), logIn("demoted"), logIn(TestUsers.VIEWER));
        assertThat(sessions).map(this::statusWith).containsExactly(200, 200, 200);
        assertThat(send("leaver", get(QUEUES)).status()).isEqualTo(200);

        writeUsers(TestUsers.entry("demoted", "viewer"));
        await().until(() -> server.bean(UserDirectory.class).find("leaver").isEmpty());

        assertThat(sessions).map(this::statusWith).containsExactly(401, 401, 200);
        assertThat(send("leaver", get(QUEUES)).status()).isEqualTo(401);
        assertThat(send("demoted", createQueue("demoted")).status()).isEqualTo(403);
    }

    @Test
    void anEventStreamEndsWithItsUserOrItsSession() throws IOException {
        writeUsers(TestUsers.entry("watcher", "viewer"));
        await().until(() -> server.bean(UserDirectory.class).find("watcher").isPresent());
        String session = logIn(TestUsers.VIEWER);
        try (Socket removed = streamEvents("Authorization: " + TestUsers.basic("watcher"));
                Socket removedInSession = streamEvents("Cookie: " + logIn("watcher"));
                Socket loggedOut = streamEvents("Cookie: " + session);
                Socket remaining = streamEvents("Authorization: " + TestUsers.basic(TestUsers.VIEWER));
                Socket remainingInSession = streamEvents("Cookie: " + logIn(TestUsers.VIEWER))) {
            writeUsers("");
            await().until(() -> server.bean(UserDirectory.class).find("watcher").isEmpty());
            send(withToken(RawRequest.of("POST", "/console/logout"), session));

            send(TestUsers.OPERATOR, createQueue("watched"));
            RawRequest message = RawRequest.of("POST", QUEUES + "/watched/messages?api=SQS&account=000000000000")
                    .withBody("application/json", "{\"body\":\"confidential\"}");
            Response sent = send(TestUsers.OPERATOR, message);
            assertThat(sent.status()).as(sent.text()).isBetween(200, 204);

            assertThat(List.of(removed, removedInSession, loggedOut, remaining, remainingInSession))
                    .map(stream -> delivers(stream, "confidential"))
                    .containsExactly(false, false, false, true, true);
        }
    }

    private static Socket streamEvents(String credentials) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port());
        socket.setSoTimeout(Patience.SOCKET_MILLIS);
        String request = "GET /_polyqueue/events HTTP/1.1\r\nHost: localhost\r\nAccept: text/event-stream\r\n"
                + credentials + "\r\n\r\n";
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        assertThat(socket.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 200");
        return socket;
    }

    /** Reads until the text arrives or the stream ends. */
    private static boolean delivers(Socket stream, String text) throws IOException {
        Scanner lines = new Scanner(stream.getInputStream(), StandardCharsets.UTF_8);
        while (lines.hasNextLine()) {
            if (lines.nextLine().contains(text)) {
                return true;
            }
        }
        return false;
    }

    @Test
    void theTwentyFirstSessionOfAUserEndsTheFirst() {
        List<String> sessions = Stream.generate(() -> logIn("busy")).limit(21).toList();

        assertThat(statusWith(sessions.get(0))).isEqualTo(401);
        assertThat(sessions.subList(1, 21)).map(this::statusWith).containsOnly(200);
    }

    @Test
    void guessingIsThrottledInTheFormAndInHttpBasic() {
        RawRequest basic = get(QUEUES).with("Authorization", TestUsers.basic("guessed", "wrong"));
        for (RawRequest guess : List.of(basic, withToken(form("guessed", "wrong"), "a=b"))) {
            assertThat(Stream.generate(() -> send(guess))
                            .limit(1_000)
                            .filter(response -> response.status() != 401)
                            .findFirst())
                    .hasValueSatisfying(throttled -> {
                        assertThat(throttled.status()).isEqualTo(429);
                        assertThat(throttled.header("Retry-After")).isPresent();
                    });
        }
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    @ResourceLock(Resources.SYSTEM_OUT)
    void aViewerMayPlanAndAnOperatorMayApplyWithAnAuditLineForEachChange(CapturedOutput log) throws IOException {
        Path file = Files.writeString(directory.resolve("q.yaml"), "sqs: {queues: [{name: one}, {name: two}]}");
        Path password = Files.writeString(directory.resolve("password"), TestUsers.PASSWORD + "\n");
        Map<String, String> nobody = Map.of("POLYQUEUE_URL", server.url());
        Map<String, String> viewer = Map.of(
                "POLYQUEUE_URL",
                server.url(),
                "POLYQUEUE_USER",
                TestUsers.VIEWER,
                "POLYQUEUE_PASSWORD",
                TestUsers.PASSWORD);

        assertThat(CommandRun.of(nobody, null, "plan", file).expect(1)).contains("requires a login");
        assertThat(CommandRun.of(viewer, null, "plan", file).expect(0)).contains("2 to create");
        assertThat(CommandRun.of(viewer, null, "apply", file, "-y").expect(1)).contains("require the operator role");
        CommandRun.of(nobody, question -> TestUsers.PASSWORD, "plan", file, "--user", TestUsers.VIEWER)
                .expect(0);
        CommandRun.of(nobody, null, "apply", file, "-y", "--user", TestUsers.OPERATOR, "--password-file", password)
                .expect(0);

        assertThat(log.getAll().lines().filter(line -> line.contains("apply user=")))
                .satisfiesExactly(
                        line -> assertThat(line).contains("user=olivia").endsWith("action=create object=SQS_queue_one"),
                        line -> assertThat(line)
                                .contains("user=olivia")
                                .endsWith("action=create object=SQS_queue_two"));
    }

    @Test
    void aViewerSeesNoEndpointsPasswordPathOrQuery() {
        try (Receiver receiver = new Receiver().answering(500)) {
            String host = "127.0.0.1:" + receiver.port();
            String queues = """
                    sns:
                      topics:
                        - name: news
                          subscriptions:
                            - {Protocol: http, Endpoint: "http://ci:hush-1@HOST/hush-2?token=hush-3"}
                            - {Protocol: lambda, Endpoint: "arn:aws:lambda:us-east-1:000000000000:function:f"}
                    mns: {topics: [{name: news, subscriptions: [{name: web, Endpoint: "http://HOST/hush-4?token=hush-5"}]}]}
                    lambda: {functions: [{name: f, endpoint: "http://ci:hush-6@HOST/hush-7"}]}
                    """.replace("HOST", host);
            String account = "account=148148148148";
            Function<String, Response> load = file -> send(
                    TestUsers.OPERATOR,
                    RawRequest.of("PUT", "/_polyqueue/accounts/148148148148")
                            .withBody(
                                    "application/json",
                                    JsonMapper.shared().writeValueAsString(Map.of("queues", file))));
            Response declared = load.apply(queues);
            assertThat(declared.status()).as(declared.text()).isBetween(200, 204);
            UnaryOperator<String> read = path ->
                    send(TestUsers.VIEWER, get("/_polyqueue" + path + account)).text();
            Supplier<String> export = () -> Http.send(Http.request(server.url() + "/_polyqueue/queue-file?" + account)
                            .header("Authorization", TestUsers.basic(TestUsers.VIEWER)))
                    .body();
            String exported = export.get();
            Response masked = load.apply(exported + "sqs: {queues: [{name: added}]}");
            assertThat(masked.status()).as(masked.text()).isEqualTo(400);
            assertThat(masked.text()).containsPattern("(?s)(the endpoint has \\*{4}.*){3}");
            assertThat(export.get()).isEqualTo(exported);
            for (String api : List.of("SNS", "MNS")) {
                send(
                        TestUsers.OPERATOR,
                        RawRequest.of("POST", "/_polyqueue/topics/news/messages?api=" + api + "&" + account)
                                .withBody("application/json", "{\"body\": \"a\"}"));
                await().untilAsserted(() ->
                        assertThat(read.apply("/events?type=pushFailed&")).containsPattern(api + "[^}]*" + host));
            }

            assertThat(List.of(
                            "/topics?",
                            "/topics/news?api=SNS&",
                            "/topics/news?api=MNS&",
                            "/topics/news/subscriptions/web/events?api=MNS&",
                            "/diagram?",
                            "/queue-file?",
                            "/events?",
                            "/warnings?"))
                    .allSatisfy(path -> assertThat(read.apply(path))
                            .contains(host + "/****")
                            .doesNotContain("hush-"));
            assertThat(read.apply("/report?")).doesNotContain("hush-");
            assertThat(receiver.posts()).map(Receiver.Post::target).contains("/hush-2?token=hush-3");
            send(TestUsers.OPERATOR, RawRequest.of("DELETE", "/_polyqueue/accounts/148148148148"));
        }
    }

    @Test
    void aCommandTakesItsLoginFromTheUrlAsTheTestClientsDo() {
        String login = TestUsers.VIEWER + ":" + URLEncoder.encode(TestUsers.PASSWORD, StandardCharsets.UTF_8);

        CommandRun.of(Map.of("POLYQUEUE_URL", server.url().replace("//", "//" + login + "@")), null, "queues")
                .expect(0);
    }

    @Test
    void aViewersCommandsReadAndOnlyAnOperatorsChange() {
        send(TestUsers.OPERATOR, createQueue("commanded"));
        Map<String, String> login = Map.of("POLYQUEUE_URL", server.url(), "POLYQUEUE_PASSWORD", TestUsers.PASSWORD);

        for (String command : List.of("queues", "find", "dead-letters", "tasks", "export")) {
            CommandRun.of(login, null, command, "commanded", "--user", TestUsers.VIEWER)
                    .expect(0);
            assertThat(CommandRun.of(login, null, command, "commanded").expect(1))
                    .contains("requires a login");
        }
        for (String command : List.of("pause", "resume", "delete")) {
            assertThat(CommandRun.of(login, null, command, "commanded", "--user", TestUsers.VIEWER)
                            .expect(1))
                    .contains("require the operator role");
            CommandRun.of(login, null, command, "commanded", "--user", TestUsers.OPERATOR)
                    .expect(0);
        }
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    @ResourceLock(Resources.SYSTEM_OUT)
    void changesExportsAndLoginsAreLoggedWithoutMessagesAndPasswords(CapturedOutput log) {
        String queue = QUEUES + "/audited";
        String account = "account=000000000000";
        send(TestUsers.OPERATOR, createQueue("audited"));
        send(
                TestUsers.OPERATOR,
                RawRequest.of("POST", queue + "/messages?" + account)
                        .withBody("application/json", "{\"body\":\"hush-1\"}"));
        send(TestUsers.VIEWER, get(queue + "/export?bodyContains=hush-1&" + account));
        assertThat(send(TestUsers.VIEWER, RawRequest.of("POST", queue + "/selections?search=hush-1&" + account))
                        .status())
                .isEqualTo(201);
        RawRequest check = RawRequest.of("POST", queue + "/import/check?" + account)
                .withBody("application/x-ndjson", "{\"body\":\"hush-1\"}");
        assertThat(send(TestUsers.VIEWER, check).status()).isEqualTo(200);
        send(TestUsers.VIEWER, RawRequest.of("POST", queue + "/purge?account=a%0Achange%20user=x"));
        send(TestUsers.OPERATOR, RawRequest.of("POST", queue + "/purge?" + account));
        send(
                TestUsers.VIEWER,
                RawRequest.of("POST", queue + "/tasks")
                        .withBody("application/json", "{" + " ".repeat(300_000) + "\"action\":\"delete\"}"));
        send(withToken(form("hush-2", "hush-3"), "a=b"));
        logIn(TestUsers.VIEWER);

        String olivia = "user=olivia address=" + address;
        String victor = "user=victor address=" + address;
        await().untilAsserted(() -> assertThat(log.getOut()
                        .lines()
                        .filter(line -> line.contains(address + " ") || line.endsWith(address))
                        .toList()
                        .toString())
                .contains(
                        "change " + olivia + " method=POST path=" + QUEUES + " api=SQS name=audited status=20",
                        "change " + olivia + " method=POST path=" + queue + "/messages " + account + " status=20",
                        "export " + victor + " method=GET path=" + queue + "/export " + account + " status=200",
                        "change " + victor + " method=POST path=" + queue + "/purge account=a_change_user=x status=403",
                        "change " + olivia + " method=POST path=" + queue + "/purge " + account + " status=20",
                        "change " + victor + " method=POST path=" + queue + "/tasks action=delete status=403",
                        "login-failed user=- address=" + address,
                        "login " + victor)
                .doesNotContain("hush-"));
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    @ResourceLock(Resources.SYSTEM_OUT)
    void onlyItsAuthorizedUserCanRetryAChangeWhichIsLoggedOnce(CapturedOutput log) {
        Supplier<RawRequest> create = () -> createQueue("retried").with("Idempotency-Key", "one-key");

        assertThat(send(TestUsers.OPERATOR, create.get()).status()).isEqualTo(201);
        String session = logIn(TestUsers.OPERATOR);
        assertThat(send(withToken(create.get(), session)).status()).isEqualTo(201);

        assertThat(send(create.get().with("Cookie", session)).status())
                .as("without the CSRF token")
                .isEqualTo(403);
        assertThat(send(TestUsers.VIEWER, create.get()).status()).isEqualTo(403);
        assertThat(send("oscar", create.get()).text()).contains("already exists");
        assertThat(log.getOut().lines().filter(line -> line.endsWith("name=retried status=201")))
                .satisfiesExactly(
                        line -> assertThat(line).contains("change user=olivia"),
                        line -> assertThat(line).contains("retry user=olivia"));

        assertThat(send(TestUsers.OPERATOR, createQueue("reused").with("Idempotency-Key", "one-key"))
                        .status())
                .isEqualTo(422);
        await().untilAsserted(() -> assertThat(
                        log.getOut().lines().filter(line -> line.contains("olivia") && line.endsWith("status=422")))
                .singleElement()
                .asString()
                .contains("change user=olivia"));
    }

    @Test
    void inABrowserEitherLoginReturnsToSwaggerUi() {
        try (LoginPages pages = new LoginPages(server.url())) {
            pages.open("/swagger-ui.html");
            pages.logIn(TestUsers.VIEWER, TestUsers.PASSWORD);
            pages.see(By.id("swagger-ui"));
        }
        try (LoginPages pages = new LoginPages(server.url())) {
            pages.open("/swagger-ui.html");
            pages.logInAtProvider("viewer");
            pages.see(By.id("swagger-ui"));
        }
    }

    @Test
    void inABrowserAnOperatorChangesWhatAViewerOnlySeesUntilThePageIsLeftAlone() throws IOException {
        try (LoginPages pages = new LoginPages(server.url())) {
            pages.open("/console/#/server");
            pages.logIn(TestUsers.OPERATOR, "wrong");
            pages.seeText("Incorrect username or password");
            pages.browser.picture("login");
            pages.logIn(TestUsers.OPERATOR, TestUsers.PASSWORD);
            assertThat(pages.user()).containsExactly(TestUsers.OPERATOR, "operator");
            assertThat(pages.browser.driver().getCurrentUrl()).endsWith("/console/#/server");
            pages.see(By.linkText("Queues")).click();
            pages.createQueue("seen");
            pages.browser.picture("login-operator");
            pages.logOut();

            pages.logIn(TestUsers.VIEWER, TestUsers.PASSWORD);
            pages.see(By.linkText("seen")).click();
            pages.seeText("No messages");
            assertThat(pages.user()).containsExactly(TestUsers.VIEWER, "viewer");
            assertThat(pages.browser.driver().findElements(By.tagName("button")))
                    .map(WebElement::getText)
                    .filteredOn(text -> !text.isEmpty())
                    .containsExactly("Shortcuts", "Log out");
            pages.browser
                    .driver()
                    .executeCdpCommand(
                            "Emulation.setDeviceMetricsOverride",
                            Map.of("width", 390, "height", 700, "deviceScaleFactor", 1, "mobile", false));
            pages.browser.picture("login-viewer-narrow");
            assertThat(pages.browser
                            .driver()
                            .executeScript("return document.documentElement.scrollWidth <= innerWidth"))
                    .isEqualTo(true);

            String idleAfterKey = """
                    return import('/console/session.js').then(({ idleHeader }) => {
                      const idle = () => Number(idleHeader()['Polyqueue-Idle']);
                      const before = idle();
                      document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'Shift' }));
                      return idle() < before;
                    })""";
            assertThat(pages.browser.driver().executeScript(idleAfterKey))
                    .as("a key counts as activity")
                    .isEqualTo(true);
            sessionOf(pages).setMaxInactiveInterval(8); // the page polls more often
            pages.see(By.name("password"));
            assertThat(pages.browser.complaints()).allMatch(complaint -> complaint.contains("status of 401"));
        }
    }

    private static Session sessionOf(LoginPages pages) throws IOException {
        Context context = (Context)
                ((TomcatWebServer) server.webServer()).getTomcat().getHost().findChildren()[0];
        return context.getManager()
                .findSession(
                        pages.browser.driver().manage().getCookieNamed(SESSION).getValue());
    }

    @Test
    void inABrowserAnIdTokenMayBeSignedWithEs256() {
        try (LoginPages pages = new LoginPages(server.url())) {
            pages.open("/");
            pages.logInAtProvider(OpenIdProvider.WITH_ES256);
            assertThat(pages.user()).containsExactly(OpenIdProvider.WITH_ES256, "viewer");
        }
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    @ResourceLock(Resources.SYSTEM_OUT)
    void inABrowserTheOpenIdProvidersClaimDeterminesTheRole(CapturedOutput log) {
        try (LoginPages pages = new LoginPages(server.url())) {
            pages.open("/");
            pages.logInAtProvider("admin");
            assertThat(pages.user()).containsExactly("admin", "operator");
            pages.createQueue("from-sso");
        }
        try (LoginPages pages = new LoginPages(server.url())) {
            pages.open("/");
            pages.logInAtProvider("viewer");
            assertThat(pages.user()).containsExactly("viewer", "viewer");
            pages.logOut();
        }
        try (LoginPages pages = new LoginPages(server.url())) {
            pages.open("/");
            pages.logInAtProvider("operator"); // which is not the name of that role here
            pages.seeText("Your account does not have a role on this server");
            pages.open("/console/");
            pages.see(By.name("password"));
        }
        assertThat(log.getOut().lines().filter(line -> line.contains("reason=no_role")))
                .singleElement()
                .asString()
                .endsWith(" reason=no_role");
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    @ResourceLock(Resources.SYSTEM_OUT)
    void aMissingRolesClaimIsNamedInTheLog(CapturedOutput log) {
        try (LoginPages pages = new LoginPages(server.url())) {
            pages.open("/");
            pages.logInAtProvider(OpenIdProvider.ACCESS_TOKEN_ONLY);
            pages.seeText("Your account does not have a role on this server");
        }
        assertThat(log.getOut().lines().filter(line -> line.contains("reason=no_role")))
                .singleElement()
                .asString()
                .endsWith(" reason=no_role missing_claim=realm_access.roles looked_in=id_token,user_info");
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    @ResourceLock(Resources.SYSTEM_OUT)
    void aCallbackCannotReportAMissingClaim(CapturedOutput log) {
        Response redirect = send(get("/console/login/oauth2/authorization/sso"));
        String state = redirect.header("Location").orElseThrow().replaceFirst(".*(state=[^&]+).*", "$1");
        send(get("/console/login/oauth2/code/sso?error=no_role&error_description=forged&" + state)
                .with("Cookie", redirect.text().replaceFirst("(?s).*(POLYQUEUE_LOGIN=[^;]+).*", "$1")));

        assertThat(log.getOut().lines()).anyMatch(line -> line.endsWith(address + " reason=no_role"));
    }

    /** Otherwise an attacker could log a victim in under the attacker's name. */
    @Test
    @ExtendWith(OutputCaptureExtension.class)
    @ResourceLock(Resources.SYSTEM_OUT)
    void aCallbackCountsOnlyInTheBrowserThatBeganTheLogin(CapturedOutput log) {
        Response redirect = send(get("/console/login/oauth2/authorization/sso"));
        RawRequest callback = get("/console/login/oauth2/code/sso?code=invented&"
                + redirect.header("Location").orElseThrow().replaceFirst(".*(state=[^&]+).*", "$1"));
        String cookie = redirect.text().replaceFirst("(?s).*(POLYQUEUE_LOGIN=[^;]+).*", "$1");

        assertThat(send(callback).header("Location")).get().asString().endsWith("login.html?error=provider");
        assertThat(log.getOut()).as("the provider was not asked").doesNotContain(address + " reason=invalid_grant");
        assertThat(send(callback.with("Cookie", cookie)).text())
                .contains("error=provider")
                .doesNotContain(SESSION);
        assertThat(log.getOut()).contains(address + " reason=invalid_grant");
    }
}
