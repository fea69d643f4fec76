package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.admin.console.ArchivingQueue.Kind;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.TestServer;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/** No route ignores a condition, because it would then act on all messages. */
class UnreadInputIT {

    private record Route(String method, String path, boolean takesBody) {}

    @AutoClose
    private final ArchivingQueue queue = new ArchivingQueue(Kind.OCI);

    private final ConsoleClient client = queue.client;

    @BeforeEach
    void send() {
        queue.send("c7", "other");
    }

    @AfterEach
    void noOtherMessageWasDeleted() {
        assertThat(client.listed("body", "/orders/messages")).contains("other");
    }

    private static List<Route> routesOfTheConsole(String subscription) {
        return TestServer.shared()
                .bean("requestMappingHandlerMapping", RequestMappingHandlerMapping.class)
                .getHandlerMethods()
                .entrySet()
                .stream()
                .filter(each -> each.getValue().getBeanType().getName().contains(".admin.console."))
                .map(each -> new Route(
                        each.getKey()
                                .getMethodsCondition()
                                .getMethods()
                                .iterator()
                                .next()
                                .name(),
                        each.getKey()
                                .getPatternValues()
                                .iterator()
                                .next()
                                .replace("{group}", "primary")
                                .replace("{subscription}", subscription)
                                .replaceAll("\\{\\w+}", "orders"),
                        Stream.of(each.getValue().getMethodParameters())
                                .anyMatch(input -> input.hasParameterAnnotation(RequestBody.class))))
                .toList();
    }

    private HttpResponse<String> send(Route route, String query, String body) {
        String path = route.path();
        String required =
                path.endsWith("/apply") ? "plan=1" : path.endsWith("/plan") ? "" : "account=" + client.account;
        return client.sendJson(route.method(), path + "?" + required + query, body);
    }

    @Test
    void everyRouteRefusesAConditionInItsBody() {
        client.declare(
                "sqs: {queues: [{name: inbox}]}\nsns: {topics: [{name: orders, subscriptions: [{queue: inbox}]}]}");
        String subscription =
                client.read("/topics/orders").at("/subscriptions/0/name").stringValue();

        assertThat(routesOfTheConsole(subscription)).hasSizeGreaterThan(50).allSatisfy(route -> {
            HttpResponse<String> response = send(route, "", "{\"search\": \"c7\"}");
            assertThat(response.statusCode())
                    .as("%s %s", route, response.body())
                    .isEqualTo(400);
            assertThat(response.body())
                    .as("%s", route)
                    .containsAnyOf(route.takesBody() ? "search" : "takes no body", "application/x-ndjson");
        });
    }

    @Test
    void everyRouteRefusesAnUnknownParameter() {
        assertThat(routesOfTheConsole("none")).allSatisfy(route -> {
            String query = "&serch=c7" + (route.path().endsWith("/filter") ? "&filter=x" : "");
            HttpResponse<String> response = send(route, query, route.takesBody() ? "{\"action\": \"delete\"}" : "");
            assertThat(response.body()).as("%s", route).contains("\"status\":400", "Unknown parameter serch");
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            POST   | /orders/purge?search=c7            | Unknown parameter search
            DELETE | /orders?group=primary              | Unknown parameter group
            POST   | /orders/tasks?limit=1              | Unknown parameter limit
            POST   | /orders/tasks?after=0.1.1          | Unknown parameter after
            POST   | /orders/selections?limit=1         | Unknown parameter limit
            GET    | /orders/export?limit=1             | Unknown parameter limit
            POST   | /orders/tasks?search=&search=c7    | Specify search only once
            """)
    void aConditionThatOtherRoutesTakeIsRefusedToo(String method, String path, String detail) {
        assertThat(client.change(method, path, path.contains("/tasks") ? "{'action': 'delete'}" : "")
                        .body())
                .contains(detail);
    }

    @ParameterizedTest
    @ValueSource(strings = {"queues/orders/purge", "reset"})
    void aFormIsNoExceptionNorIsATestTool(String path) {
        String url = TestServer.shared().url() + "/_polyqueue/" + path + "?account=" + client.account;

        assertThat(Http.send(Http.request(url)
                                .header("Content-Type", "application/x-www-form-urlencoded")
                                .POST(BodyPublishers.ofString("search=c7")))
                        .body())
                .contains("takes no body");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{}", " { }\n"})
    void anEmptyBodyAndTheQueuesPlaceAreAccepted(String body) {
        String id = client.post("/orders/selections?search=c7", body).get("id").stringValue();
        await().until(() -> client.get("/orders/selections/" + id + "?group=primary")
                .get("status")
                .stringValue()
                .equals("selected"));

        client.post(queue.task("delete", "selection=" + id) + "/start?api=OCI&group=primary", body);

        await().until(() -> client.listed("body", "/orders/messages"), List.of("other")::equals);
    }
}
