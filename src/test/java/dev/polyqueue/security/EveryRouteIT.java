package dev.polyqueue.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.platform.dispatch.ApiCall;
import dev.polyqueue.platform.dispatch.ApiHandlerMapping;
import dev.polyqueue.security.RawRequest.Response;
import dev.polyqueue.testing.PathSpellings;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestPostgres;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.TestUsers;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.web.filter.OncePerRequestFilter;

/** Takes every route of a secured server from Spring, and tries to get past Spring Security with it. */
@Slow
class EveryRouteIT {

    private static final String PASSED = "X-Passed";
    private static final String DRY_RUN = "X-Dry-Run";
    private static final String FORM = "application/x-www-form-urlencoded";

    /**
     * What {@link Checkpoint} reports for the public routes. Written down again, so that no route becomes public by
     * accident.
     */
    private static final Set<String> PUBLIC = Set.of(
            "GET /actuator/health",
            "GET /actuator/health/x",
            "GET /console/login.html",
            "GET /console/login.js",
            "GET /console/session.js",
            "GET /console/console.css",
            "GET /console/icon.svg",
            "GET /console/login/options",
            "SQS preflight",
            "MNS GetSigningCertificate",
            "SNS GetSigningCertificate",
            "SNS ConfirmSubscription",
            "SNS Unsubscribe");

    /** Needs a caller, but no rights. */
    private static final String IDENTITY = "SNS GetCallerIdentity";

    /** What makes a request look like one for another API or action. */
    private static final List<UnaryOperator<RawRequest>> MARKS = List.of(
            request -> request.with("X-Amz-Target", "AmazonSQS.ListQueues").withBody(Route.SQS_JSON, "{}"),
            request -> request.with("X-Amz-Target", "AmazonSQS.ListQueues"),
            request -> request.withParameter("Action=ListQueues"),
            request -> request.withBody(FORM, "Action=ListQueues"),
            request -> request.withParameter("Action=Unsubscribe"),
            request -> request.to(request.target().replaceFirst("\\?|$", "/SimpleNotificationService-0.pem$0")),
            request -> request.with("x-mns-version", "2015-06-06"),
            request -> request.with("x-mns-version", "2015-06-06").withParameter("Action=ListQueues"),
            request -> request.with("x-acs-version", "2022-01-19").with("x-acs-action", "ListQueue"),
            request -> request.withParameter("Version=2022-01-19&Action=ListQueue"),
            request -> request.to(request.target().replaceFirst("\\?|$", "/20210201/queues$0")),
            request -> request.to(request.target().replaceFirst("\\?|$", "/topics/.push/certificate.pem$0")),
            request -> request.withParameter("a=/topics/.push/certificate.pem"),
            request -> request.to("/actuator/health" + request.target()),
            request -> request.with("Origin", "http://localhost:3000").with("Access-Control-Request-Method", "POST"),
            request -> request.with("X-HTTP-Method-Override", "GET").withParameter("_method=GET"),
            request -> request.with("X-Forwarded-Prefix", "/actuator/health"));

    @TempDir
    private static Path directory;

    private static KeysFileFixture keys;
    private static TestServer server;
    private static List<Route> all;

    /** Those that need a caller. */
    private static List<Route> guarded;

    /** The last filter. Tells the client what has passed Spring Security, whatever the handler then answers. */
    static final class Checkpoint extends OncePerRequestFilter {

        @Override
        protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
                throws ServletException, IOException {
            ApiCall call = ApiCall.find(request);
            response.setHeader(
                    PASSED,
                    call == null
                            ? request.getMethod() + " " + request.getRequestURI()
                            : call.api() + " " + (call.isPreflight() ? "preflight" : call.action()));
            if (request.getHeader(DRY_RUN) == null) {
                chain.doFilter(request, response);
            }
        }
    }

    @BeforeAll
    static void start() throws IOException {
        keys = new KeysFileFixture(directory.resolve("keys.yaml"));
        server = TestServer.with(Checkpoint.class, new Checkpoint(), TestPostgres.newDatabase(), keys.create());
        all = Route.allOf(server);
        guarded = all.stream()
                .filter(route ->
                        passed(withAllRights(route)).filter(PUBLIC::contains).isEmpty())
                .toList();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static Optional<String> passed(RawRequest request) {
        return request.send(server.port()).header(PASSED);
    }

    private static RawRequest withAllRights(Route route) {
        return as(route, route.api() == null ? TestUsers.OPERATOR : "all", route.request())
                .with(DRY_RUN, "true");
    }

    private static RawRequest withTooFewRights(Route route, RawRequest request) {
        return as(route, route.api() == null ? TestUsers.VIEWER : "none", request);
    }

    private static RawRequest as(Route route, String caller, RawRequest request) {
        return route.api() == null
                ? request.with("Authorization", TestUsers.basic(caller))
                : Signatures.sign(route.api(), caller, request, server.url());
    }

    /** A viewer may use the others. */
    private static List<Route> needingRights() {
        return guarded.stream()
                .filter(route ->
                        route.api() != null || !route.request().method().equals("GET"))
                .filter(route -> !route.request().target().equals("/_polyqueue/queue-file/plan"))
                .filter(route -> !route.request()
                        .target()
                        .matches("/_polyqueue/(queues|topics)/[^/]+/(selections|previews/[^?]+|import/check)(\\?.*)?"))
                .filter(route -> !route.request().body().contains("GetCallerIdentity"))
                .toList();
    }

    /** Shows that the examples lead to their routes, so that the refusals in the other tests mean something. */
    @Test
    void everyRouteAndEveryActionIsReachedWithAllRights() {
        assertThat(all)
                .allSatisfy(route ->
                        assertThat(passed(withAllRights(route))).as("%s", route).isPresent());
        List<String> reached = all.stream()
                .flatMap(route -> passed(withAllRights(route)).stream())
                .toList();

        assertThat(reached)
                .contains(
                        "GET /actuator/prometheus",
                        "GET /_localstack/health",
                        "GET /_floci/init",
                        "GET /_ministack/ready",
                        "POST /_polyqueue/reset",
                        "GET /console/")
                .anyMatch(route -> route.startsWith("GET /swagger-ui"))
                .noneMatch(route -> route.endsWith(" null"));
        assertThat(server.beans(ApiHandlerMapping.class))
                .hasSize(Api.values().length)
                .allSatisfy(api -> assertThat(reached.stream().map(route -> route.toLowerCase(Locale.ROOT)))
                        .containsAll(api.actions().stream()
                                .map(action -> (api.api() + " " + action).toLowerCase(Locale.ROOT))
                                .toList()));
    }

    @Test
    void onlyThePublicRoutesNeedNoCaller() {
        assertThat(all.stream()
                        .flatMap(route -> passed(route.request()).stream())
                        .distinct())
                .containsExactlyInAnyOrderElementsOf(PUBLIC);
        assertThat(guarded)
                .allSatisfy(
                        route -> assertThat(route.request().send(server.port()).status())
                                .as("%s", route)
                                .isIn(route.api() == null ? Set.of(401) : Set.of(400, 401, 403)));
    }

    @Test
    void callersWithInsufficientRightsAreRefused() {
        assertThat(needingRights()).allSatisfy(route -> {
            Response response = withTooFewRights(route, route.request()).send(server.port());
            assertThat(response.header(PASSED)).as("%s", route).isEmpty();
            if (!route.request().method().equals("HEAD")) {
                assertThat(response.header("x-amzn-ErrorType").orElseGet(response::text))
                        .containsAnyOf(
                                "OperatorRequired", "AccessDenied", "AuthorizationError", "NotAuthorizedOrNotFound");
            }
        });
    }

    /** All actions of SNS have the same path, so one stands for the others. */
    static Stream<Route> spelledRoutes() {
        return guarded.stream()
                .filter(route ->
                        route.api() != Api.SNS || route.request().body().contains("DeleteTopic"));
    }

    @ParameterizedTest
    @MethodSource("spelledRoutes")
    void noSpellingOfAPathMakesADifference(Route route) {
        List<String> spellings = PathSpellings.of(route.request().target(), URI.create(server.url()));

        assertOnlyPasses(PUBLIC::contains, spellings.stream().map(route.request()::to));
        if (needingRights().contains(route)) {
            assertOnlyPasses(
                    passed -> passed.endsWith(" null"), // a caller is told that there is no such action
                    spellings.stream()
                            .filter(target ->
                                    route.api() == null || target.matches("/[^\\\\#]*")) // else no URI to sign
                            .map(target ->
                                    withTooFewRights(route, route.request().to(target))));
        }
    }

    /** Tomcat then calls the filters in an asynchronous dispatch, which many of them skip by default. */
    @Test
    void aBodyThatArrivesLateMakesNoDifference() {
        for (Route route : guarded) {
            assertThat(route.request().sendWithLateBody(server.port()).header(PASSED))
                    .as("%s", route)
                    .isEmpty();
            assertThat(withAllRights(route).sendWithLateBody(server.port()).header(PASSED))
                    .as("%s", route)
                    .isPresent();
        }
        for (Route route : needingRights()) {
            assertThat(withTooFewRights(route, route.request())
                            .sendWithLateBody(server.port())
                            .header(PASSED))
                    .as("%s", route)
                    .isEmpty();
        }
    }

    @Test
    void markersForAnOpenApiGiveAccessOnlyToThatApi() throws IOException {
        try {
            for (Provider open : Provider.values()) {
                keys.open(server, Set.of(open));
                assertOnlyPasses(
                        passed -> isOf(open, passed) || PUBLIC.contains(passed) || isBelowHealth(passed),
                        guarded.stream()
                                .filter(route ->
                                        route.api() == null || route.api().provider() != open)
                                .flatMap(route -> MARKS.stream().map(mark -> mark.apply(route.request()))));
            }
        } finally {
            keys.open(server, Set.of());
        }
    }

    private static boolean isOf(Provider provider, String passed) {
        return Stream.of(Api.values()).anyMatch(api -> api.provider() == provider && passed.startsWith(api + " "));
    }

    private static boolean isBelowHealth(String passed) {
        return passed.matches("\\w+ /actuator/health/[^/]*/?");
    }

    @Test
    void markersForAnAllowedActionGiveAccessOnlyToThatAction() {
        Route sqs = new Route(Api.SQS, RawRequest.of("POST", "/"));
        RawRequest create = sqs.request().withBody(FORM, "Action=CreateQueue&QueueName=kept");
        assertThat(as(sqs, "all", create).send(server.port()).status()).isEqualTo(200);
        String queue = server.url() + "/000000000000/kept";
        RawRequest delete = sqs.request().withBody(FORM, "Action=DeleteQueue&QueueUrl=" + queue);
        RawRequest deleteInJson = sqs.request()
                .with("X-Amz-Target", "AmazonSQS.DeleteQueue")
                .withBody(Route.SQS_JSON, "{\"Action\":\"ListQueues\",\"QueueUrl\":\"" + queue + "\"}");
        Stream<Route> twoActions = Stream.of(
                        delete,
                        deleteInJson,
                        delete.withBody(FORM, delete.body() + "&Action=ListQueues"),
                        delete.withBody(FORM, "Action=ListQueues&" + delete.body()),
                        delete.withParameter(delete.body()))
                .map(request -> new Route(Api.SQS, request));

        assertOnlyPasses(
                passed -> passed.matches("\\w+ (ListQueues?|ListQueueTags|ListTopics|null)")
                        || passed.equals(IDENTITY)
                        || PUBLIC.contains(passed)
                        || isBelowHealth(passed),
                Stream.concat(twoActions, guarded.stream().filter(route -> route.api() != null))
                        .flatMap(route -> Stream.concat(Stream.of(UnaryOperator.<RawRequest>identity()), MARKS.stream())
                                .map(mark -> mark.apply(route.request()))
                                .filter(request -> Signatures.canSign(route.api(), request))
                                .map(request -> as(route, "list", request))));

        assertThat(as(sqs, "list", sqs.request().withBody(FORM, "Action=ListQueues"))
                        .send(server.port())
                        .text())
                .contains(queue);
    }

    /** Otherwise anybody could pass for the owner of a subscription. */
    @Test
    void aLinkThatClaimsASignatureIsAuthenticated() {
        RawRequest link = RawRequest.of("GET", "/?Action=Unsubscribe&SubscriptionArn=a");

        assertThat(passed(link)).contains("SNS Unsubscribe");
        assertOnlyPasses(
                passed -> false,
                Stream.of(
                        link.with(
                                "Authorization", "AWS4-HMAC-SHA256 Credential=all/20260101/us-east-1/sns/aws4_request"),
                        link.withParameter("X-Amz-Credential=all&X-Amz-Signature=0"),
                        Signatures.sign(Api.SNS, "none", link, server.url())));
    }

    private static void assertOnlyPasses(Predicate<String> allowed, Stream<RawRequest> requests) {
        assertThat(requests.flatMap(request -> {
                    Response response = request.send(server.port());
                    boolean isRefused =
                            response.header(PASSED).map(allowed::test).orElse(response.status() / 100 == 4);
                    return isRefused ? Stream.empty() : Stream.of(request + " -> " + response);
                }))
                .isEmpty();
    }
}
