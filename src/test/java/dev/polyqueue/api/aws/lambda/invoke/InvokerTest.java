package dev.polyqueue.api.aws.lambda.invoke;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.api.aws.lambda.Endpoint;
import dev.polyqueue.api.aws.lambda.invoke.Outcome.Kind;
import dev.polyqueue.engine.function.FunctionKey;
import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.platform.metrics.SeriesLimit;
import dev.polyqueue.platform.push.PushClient;
import dev.polyqueue.platform.push.PushClients;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.FunctionEndpoint;
import dev.polyqueue.testing.FunctionEndpoint.Answer;
import dev.polyqueue.testing.FunctionEndpoint.Invocation;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class InvokerTest {

    private static final Duration LONG = Duration.ofMinutes(10);
    private static final Duration SHORT = Duration.ofMillis(500);
    private static final String ACCOUNT = "1";
    private static final FunctionKey FUNCTION = new FunctionKey(ACCOUNT, "region", "handler");
    private static final String LARGE = "x".repeat(1 << 20);

    private final FunctionEndpoint endpoint = new FunctionEndpoint();
    private final PushClient client = PushClients.open();
    private Invoker invoker = invoker(Duration.ofSeconds(20), LONG);

    @AfterEach
    void close() {
        client.close();
        endpoint.close();
    }

    @Test
    void theEventIsPostedAsAnUnsignedSynchronousInvocation() {
        assertThat(outcomeOf(Answer.ok("{\"a\":\"ä\"}")).body())
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("{\"a\":\"ä\"}");

        Invocation request = endpoint.invocations().get(0);
        assertThat(request.target()).isEqualTo("/2015-03-31/functions/handler/invocations");
        assertThat(request.event()).isEqualTo("{}");
        assertThat(request.headers())
                .containsEntry("content-type", "application/json")
                .containsEntry("x-amz-invocation-type", "RequestResponse")
                .doesNotContainKeys("authorization", "x-amz-log-type");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            200 | null                                        | SUCCESS          | ''
            200 | ''                                          | SUCCESS          | ''
            200 | not JSON                                    | SUCCESS          | ''
            200 | {"errorType":null,"errorMessage":"m"}       | SUCCESS          | ''
            200 | {"errorMessage":"m","statusCode":500}       | SUCCESS          | ''
            200 | {"result":{"errorType":"T"}}                | SUCCESS          | ''
            200 | [{"errorType":"T"}]                         | SUCCESS          | ''
            200 | "Task timed out after"                      | SUCCESS          | ''
            200 | {"errorType":"T"}                           | FUNCTION_ERROR   | T
            200 | {"a":[{}],"errorMessage":"m\\nn","errorType":"T"} | FUNCTION_ERROR | T: m n
            200 | {"errorMessage":"m"}                        | FUNCTION_ERROR   | m
            200 | {"errorMessage":null}                       | FUNCTION_ERROR   | the function reported an error
            200 | {"errorType":"T","trace":["cut              | FUNCTION_ERROR   | T
            200 | Task timed out after 3.00 seconds           | FUNCTION_ERROR   | Task timed out after 3.00 seconds
            202 | ''                                          | ENDPOINT_ERROR   | status 202
            204 | ''                                          | ENDPOINT_ERROR   | status 204
            500 | {"errorType":"T","errorMessage":"m"}        | FUNCTION_ERROR   | status 500: T: m
            500 | Internal Server Error                       | ENDPOINT_ERROR   | status 500: Internal
            502 | {"errorType":"Runtime.ExitError"}           | ENDPOINT_ERROR   | status 502: Runtime.ExitError
            429 | {"errorType":"T"}                           | NOT_REACHED      | status 429
            503 | <html>                                      | NOT_REACHED      | status 503
            200 | <HTML lang="en">                            | ENDPOINT_ERROR   | an HTML page
            200 | "<html>"                                    | SUCCESS          | ''
            200 | <order/>                                    | SUCCESS          | ''
            404 | {"errorType":"T"}                           | UNKNOWN_FUNCTION | /handler/invocations: it returned
            """)
    @Contract(value = "2.2", evidence = Evidence.ASSUMED)
    void statusAndBodyDecideTheOutcome(int status, String body, Kind kind, String reason) {
        Outcome outcome = outcomeOf(Answer.of(status, body));

        assertThat(outcome.kind()).isEqualTo(kind);
        assertThat(outcome.reason()).contains(reason);
    }

    @ParameterizedTest
    @ValueSource(strings = {"X-Amz-Function-Error: Unhandled", "x-amz-function-error:"})
    @Contract(value = "2.2", evidence = Evidence.ASSUMED)
    void theErrorHeaderCountsWithAnyValue(String header) {
        assertThat(outcomeOf(Answer.of(200, "null", header)).kind()).isEqualTo(Kind.FUNCTION_ERROR);
    }

    /** Web frameworks give that type to any text, also to a handler's result. */
    @Test
    void anHtmlContentTypeCountsOnlyIfTheBodyHasMarkup() {
        String html = "Content-Type: text/html; charset=utf-8";

        assertThat(outcomeOf(Answer.of(200, "<p>It works", html)).reason()).contains("an HTML page");
        assertThat(outcomeOf(Answer.of(200, "\"<p>\"", html)).kind()).isEqualTo(Kind.SUCCESS);
    }

    @Test
    void anEmptyResponseFromSamIsAnErrorUnlessItIsAllowed() {
        assertThat(outcomeOf(Answer.of(200, "", "Server: Werkzeug/3.1.3")).reason())
                .contains("allowEmptyAnswer: true");
        assertThat(invoke(new Endpoint(FUNCTION, URI.create(endpoint.url()), 1, LONG, true))
                        .join()
                        .kind())
                .isEqualTo(Kind.SUCCESS);
    }

    @Test
    void anErrorIsFoundBehindAHugeMessageAndItsReasonIsShort() {
        Outcome outcome = outcomeOf(Answer.ok("{\"errorMessage\":\"" + LARGE + "\",\"errorType\":\"T\"}"));

        assertThat(outcome.reason()).startsWith("T: xxx").hasSizeLessThanOrEqualTo(500);
    }

    @Test
    void anEndpointThatRefusesOrIsForbiddenIsNotReached() {
        try (FunctionEndpoint late = FunctionEndpoint.notStarted()) {
            Endpoint target = target(late.url().replace("//", "//user:secret@"), LONG);
            Outcome refused = invoke(target).join();
            assertThat(refused.kind()).isEqualTo(Kind.NOT_REACHED);
            assertThat(refused.reason()).contains("connection refused").doesNotContain("secret");

            late.start();
            assertThat(invoke(target).join().kind()).isEqualTo(Kind.SUCCESS);
        }
        Outcome forbidden = invoke(target("http://192.0.2.1/invocations", LONG)).join();
        assertThat(forbidden.kind()).isEqualTo(Kind.NOT_REACHED);
        assertThat(forbidden.reason()).contains("POLYQUEUE_PUSH_HOSTS");
    }

    /** The TLS handshake is never answered. */
    @Test
    void theFunctionsTimeoutDoesNotRunWhileConnecting() throws IOException {
        invoker = invoker(SHORT, LONG);
        try (ServerSocket deaf = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Outcome outcome = invoke(target("https://127.0.0.1:" + deaf.getLocalPort(), Duration.ofMillis(1)))
                    .join();

            assertThat(outcome.kind()).isEqualTo(Kind.NOT_REACHED);
            assertThat(outcome.reason()).endsWith("no connection within 500 ms");
        }
    }

    @Test
    void aClosedConnectionIsAnEndpointErrorOnlyOnceTheEndpointHasAnswered() {
        assertThat(outcomeOf(Answer.of(503, "")).kind()).isEqualTo(Kind.NOT_REACHED);
        assertThat(outcomeOf(Answer.closed()).kind()).isEqualTo(Kind.NOT_REACHED);
        assertThat(outcomeOf(Answer.reset()).kind()).isEqualTo(Kind.NOT_REACHED);
        assertThat(outcomeOf(Answer.ok("null")).kind()).isEqualTo(Kind.SUCCESS);
        assertThat(outcomeOf(Answer.closed()).kind()).isEqualTo(Kind.ENDPOINT_ERROR);
        assertThat(outcomeOf(Answer.reset()).kind()).isEqualTo(Kind.ENDPOINT_ERROR);
    }

    /** The endpoint offers to keep the connection, and closes it just when the next request arrives. */
    @Test
    void noConnectionIsReusedSoNoneCanBeStale() {
        Answer keptAlive = Answer.raw("HTTP/1.1 200 OK\r\nConnection: keep-alive\r\nContent-Length: 4\r\n\r\nnull")
                .then(connection -> connection.getInputStream().read());

        for (int i = 0; i < 20; i++) {
            assertThat(outcomeOf(keptAlive).kind()).isEqualTo(Kind.SUCCESS);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HTTP/1.1 200 OK\r\nContent-Length: 10\r\n\r\nnull",
                "HTTP/1.1 200 OK\r\nContent-Length: 10\r\n\r\n",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n4\r\nnull\r\n",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n",
                "SSH-2.0-OpenSSH\r\n\r\n"
            })
    void aResponseThatIsCutOffOrNotHttpIsAnEndpointError(String answer) {
        assertThat(outcomeOf(Answer.raw(answer)).kind()).isEqualTo(Kind.ENDPOINT_ERROR);
    }

    @Test
    void aResponseMayEndByClosingItsConnection() {
        assertThat(outcomeOf(Answer.raw("HTTP/1.0 200 OK\r\n\r\n" + LARGE)).body())
                .hasSize(LARGE.length());
    }

    @Test
    void aResponseMayBeSixMebibytesAndAHundredBytes() {
        String largest = "x".repeat(6 * 1024 * 1024 + 100);

        assertThat(outcomeOf(Answer.ok(largest)).body().length).isEqualTo(largest.length());
        assertThat(outcomeOf(Answer.ok(largest + "x")).reason()).contains("larger than 6291556 bytes");
    }

    @Test
    void largeResponsesTakeTurnsAndAStalledOneDelaysNoOtherUrl() throws InterruptedException {
        CountDownLatch stalled = new CountDownLatch(1);
        CountDownLatch resume = new CountDownLatch(1);
        String most = "x".repeat(6 << 20); // more than the sockets buffer, so it is being read when the write returns
        endpoint.answering(Answer.raw("HTTP/1.0 200 OK\r\n\r\n" + most).then(connection -> {
            stalled.countDown();
            resume.await();
        }));
        CompletableFuture<Outcome> first = invoke(target(endpoint.url(), LONG));
        stalled.await();
        endpoint.answering(Answer.ok(LARGE));
        List<CompletableFuture<Outcome>> waiting = Stream.generate(() -> invoke(target(endpoint.url(), LONG)))
                .limit(3)
                .toList();
        endpoint.awaitInvocations(4);

        assertThat(invoke(target(endpoint.url("other"), LONG)).join().body()).hasSize(LARGE.length());
        assertThat(outcomeOf(Answer.ok("small")).kind()).isEqualTo(Kind.SUCCESS);
        assertThat(waiting).noneMatch(CompletableFuture::isDone);

        resume.countDown();
        assertThat(first.join().kind()).isEqualTo(Kind.SUCCESS);
        assertThat(waiting).allMatch(outcome -> outcome.join().body().length == LARGE.length());
    }

    @Test
    void allAccountsShareThePermitsOfAUrl() {
        URI url = URI.create(endpoint.url());

        assertThat(IntStream.range(0, 10)
                        .mapToObj(account -> invoker.awaitPermit(
                                new Endpoint(new FunctionKey("" + account, "region", "f"), url, 3, LONG, false))))
                .filteredOn(CompletableFuture::isDone)
                .hasSize(3);
    }

    @Test
    void permitsAreGrantedInOrderAndACancelledRequestTakesNone() {
        InvocationPermit held = permit().join();
        List<Integer> order = new ArrayList<>();
        permit().cancel(false);
        for (int i = 0; i < 20_000; i++) {
            int number = i;
            var unused = permit().thenAccept(permit -> {
                order.add(number);
                permit.close();
            });
        }
        assertThat(order).isEmpty();

        held.close();

        assertThat(order).hasSize(20_000).isSorted();
    }

    @Test
    void theLowerOfTwoLimitsHolds() {
        Endpoint wide = target(endpoint.url("function"), 5, LONG);
        InvocationPermit first = invoker.awaitPermit(wide).join();
        CompletableFuture<InvocationPermit> narrow = permit();
        CompletableFuture<InvocationPermit> last = invoker.awaitPermit(wide);
        assertThat(narrow).isNotDone();

        first.close();

        assertThat(narrow).isDone();
        assertThat(last).isNotDone();
    }

    @Test
    void afterTheTimeoutThePermitStaysTakenUntilTheEndpointAnswers() {
        CountDownLatch finish = new CountDownLatch(1);
        endpoint.handling(invocation -> {
            finish.await();
            return Answer.ok(LARGE);
        });
        CompletableFuture<InvocationPermit> next = afterATimeout();
        assertThat(next).isNotDone();

        finish.countDown();

        await().until(next::isDone);
    }

    @Test
    void anAccountResetFreesThePermitOfATimedOutInvocation() {
        endpoint.answering(Answer.silent());
        CompletableFuture<InvocationPermit> next = afterATimeout();
        invoker.reset(List.of("another"));
        assertThat(next).isNotDone();

        invoker.reset(List.of(ACCOUNT));

        await().until(() -> next.isDone() && endpoint.openConnections() == 0);
    }

    @Test
    void aResetDoesNotFreeThePermitOfAFunctionThatIsStillWithinItsTimeout() {
        endpoint.answering(Answer.silent());
        var unused = invoke(target(endpoint.url("function"), 1, LONG));
        endpoint.awaitInvocations(1);

        invoker.reset(List.of(ACCOUNT));

        assertThat(permit()).isNotDone();
    }

    @Test
    void noPermitIsHeldBeyondTheMaximumDuration() {
        invoker = invoker(Duration.ofSeconds(20), Duration.ofSeconds(3));
        endpoint.answering(Answer.silent());

        CompletableFuture<InvocationPermit> next = afterATimeout();

        await().until(() -> next.isDone() && endpoint.openConnections() == 0);
    }

    @Test
    void anEventThatIsNeverReadIsAbandonedAtTheTimeout() throws IOException {
        try (ServerSocket deaf = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Endpoint target = target("http://127.0.0.1:" + deaf.getLocalPort(), 1, SHORT);
            InvocationPermit permit = invoker.awaitPermit(target).join();

            assertThat(permit.invoke(() -> new byte[32 << 20]).join().reason()).contains("Timeout");
            await().until(invoker.awaitPermit(target)::isDone);
        }
    }

    @Test
    @Contract(value = "2.2", evidence = Evidence.ASSUMED)
    void aResponseBeforeTheWholeEventIsSentIsNotASuccess() throws IOException {
        try (ServerSocket hasty = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            InvocationPermit permit = invoker.awaitPermit(target("http://127.0.0.1:" + hasty.getLocalPort(), LONG))
                    .join();
            CompletableFuture<Outcome> outcome = permit.invoke(() -> new byte[32 << 20]);
            try (Socket connection = hasty.accept()) {
                assertThat(connection.getInputStream().read()).isEqualTo('P');
                connection
                        .getOutputStream()
                        .write("HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\nnull".getBytes(StandardCharsets.UTF_8));

                assertThat(outcome.join().kind()).isEqualTo(Kind.ENDPOINT_ERROR);
                assertThat(outcome.join().reason()).contains("before it had read the event");
            }
        }
    }

    @Test
    void aSuspendedClientEndsInvocationsAndStartsNone() {
        endpoint.answering(Answer.silent());
        CompletableFuture<Outcome> running = invoke(target(endpoint.url("function"), 1, LONG));
        endpoint.awaitInvocations(1);

        client.suspend();

        assertThat(running.join().kind()).isEqualTo(Kind.ENDPOINT_ERROR);
        assertThat(invoke(target(endpoint.url("function"), 1, LONG)).join().kind())
                .isEqualTo(Kind.NOT_REACHED);
        await().until(() -> endpoint.openConnections() == 0);
        assertThat(endpoint.connections()).isOne();
    }

    @Test
    void aDryRunSaysWhyItFailed() {
        assertThat(invoker.dryRun(endpoint.url()).join()).isEmpty();
        assertThat(endpoint.invocations()).isEmpty();
        try (FunctionEndpoint late = FunctionEndpoint.notStarted()) {
            assertThat(invoker.dryRun(late.url()).join()).contains("connection refused");
        }
    }

    /** Lets an invocation time out, and asks for its permit. */
    private CompletableFuture<InvocationPermit> afterATimeout() {
        Outcome outcome = invoke(target(endpoint.url("function"), 1, Duration.ofSeconds(2)))
                .join();
        assertThat(outcome.kind()).isEqualTo(Kind.ENDPOINT_ERROR);
        assertThat(outcome.reason()).contains("Timeout of 2000 ms");
        return permit();
    }

    private CompletableFuture<InvocationPermit> permit() {
        return invoker.awaitPermit(target(endpoint.url("function"), 1, LONG));
    }

    private Outcome outcomeOf(Answer answer) {
        endpoint.answering(answer);
        return invoke(target(endpoint.url(), LONG)).join();
    }

    private CompletableFuture<Outcome> invoke(Endpoint target) {
        return invoker.awaitPermit(target)
                .thenCompose(permit -> permit.invoke(() -> "{}".getBytes(StandardCharsets.UTF_8)));
    }

    private static Endpoint target(String url, Duration timeout) {
        return target(url, 5, timeout);
    }

    private static Endpoint target(String url, int concurrency, Duration timeout) {
        return new Endpoint(FUNCTION, URI.create(url), concurrency, timeout, false);
    }

    private Invoker invoker(Duration connectTimeout, Duration maxDuration) {
        return new Invoker(
                client,
                new InvokeSettings(connectTimeout, maxDuration),
                new MemoryBudget(MemoryBudget.MIN_BYTES),
                new InvocationMetrics(
                        new SeriesLimit<>(new SimpleMeterRegistry(), 1, InvocationMetrics::tags, () -> any -> true)));
    }
}
