package dev.polyqueue.admin.console;

import static dev.polyqueue.testing.TestUsers.OPERATOR;
import static dev.polyqueue.testing.TestUsers.VIEWER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.TestUsers;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import tools.jackson.databind.json.JsonMapper;

/** A viewer's work never ends or blocks an operator's. */
@Slow
@TestInstance(Lifecycle.PER_CLASS)
class ViewerWorkIT {

    /** Its budget has room for one export. */
    @AutoClose
    private final TestServer server = TestServer.start(TestUsers.keysFile("sqs: open"), "polyqueue.memory-budget=16MB");

    private final ConsoleClient client = new ConsoleClient(server);

    private HttpRequest.Builder request(String user, String path) {
        String separator = path.contains("?") ? "&" : "?";
        return Http.request(server.url() + "/_polyqueue/queues/" + path + separator + "account=" + client.account)
                .header("Authorization", TestUsers.basic(user));
    }

    private String select(String user) {
        String created = Http.send(request(user, "orders/selections").POST(BodyPublishers.noBody()))
                .body();
        String id = JsonMapper.shared().readTree(created).required("id").stringValue();
        await().until(() ->
                Http.send(request(user, "orders/selections/" + id)).body().contains("\"status\":\"selected\""));
        return id;
    }

    private int export(String user, String path) {
        return Http.send(request(user, path)).statusCode();
    }

    @Test
    void aUsersSelectionsReplaceOnlyTheirOwn() {
        client.send(client.createQueue("orders"), "a");
        String operators = select(OPERATOR);

        List<String> viewers = Stream.generate(() -> select(VIEWER)).limit(21).toList();

        assertThat(export(OPERATOR, "orders/export?selection=" + operators)).isEqualTo(200);
        assertThat(export(VIEWER, "orders/export?selection=" + viewers.getFirst()))
                .isEqualTo(404);
    }

    private HttpResponse<String> post(String user, String path, String json) {
        return Http.send(
                request(user, path).header("Content-Type", "application/json").POST(BodyPublishers.ofString(json)));
    }

    private String preview(String user) {
        String created = post(user, "previewed/previews/tasks", "{\"action\": \"delete\"}")
                .body();
        String id = JsonMapper.shared().readTree(created).required("id").stringValue();
        await().until(() -> Http.send(request(user, "previewed/previews/tasks/" + id))
                .body()
                .contains("\"ready\""));
        return id;
    }

    @Test
    void aPreviewBelongsToItsUser() {
        client.send(client.createQueue("previewed"), "a");
        String viewers = preview(VIEWER);
        String operators = preview(OPERATOR);

        assertThat(post(VIEWER, "previewed/tasks/" + viewers + "/start", "").statusCode())
                .isEqualTo(403);
        assertThat(post(OPERATOR, "previewed/tasks/" + viewers + "/start", "").statusCode())
                .isEqualTo(409);
        assertThat(export(VIEWER, "previewed/previews/tasks/" + operators)).isEqualTo(404);
        Http.send(request(VIEWER, "previewed/previews/tasks/" + operators).DELETE());

        assertThat(post(OPERATOR, "previewed/tasks/" + operators + "/start", "").body())
                .contains("\"user\":\"" + OPERATOR + "\"", "\"conditions\":\"all\"");
    }

    private int previewErasure(String user) {
        return Http.send(Http.request(server.url() + "/_polyqueue/previews/erasures?account=" + client.account)
                        .header("Authorization", TestUsers.basic(user))
                        .header("Content-Type", "application/json")
                        .POST(BodyPublishers.ofString("{\"filter\": {\"search\": \"jane\"}}")))
                .statusCode();
    }

    @Test
    void anErasureNeedsAnOperator() {
        assertThat(previewErasure(VIEWER)).isEqualTo(403);
        assertThat(previewErasure(OPERATOR)).isEqualTo(201);
    }

    @Test
    void aViewersExportThrottlesOnlyViewers() throws IOException {
        String large = client.createQueue("large");
        IntStream.range(0, 40).forEach(_ -> client.send(large, "x".repeat(1_000_000)));
        String small = client.createQueue("small");

        HttpResponse<InputStream> unread = await().until(
                        () -> Http.send(request(VIEWER, "large/export").build(), BodyHandlers.ofInputStream()),
                        response -> response.statusCode() == 200);

        try (InputStream _ = unread.body()) {
            assertThat(export(OPERATOR, "small/export")).isEqualTo(200);
            client.send(small, "x".repeat(1_000_000));
            assertThat(export(VIEWER, "small/export")).isEqualTo(429);
        }
        await().until(() -> export(VIEWER, "small/export") == 200);
    }
}
