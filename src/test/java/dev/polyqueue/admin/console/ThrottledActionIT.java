package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.MemoryBudget.Reservation;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** An action on named messages that gets 429 has changed nothing, so its retry reports the true count. */
@UsesExclusiveServer
class ThrottledActionIT {

    /** They take two steps, of 3.3 and 4 MB. */
    private static final String[] BODIES = IntStream.range(0, 8)
            .mapToObj(i -> "x".repeat(i == 3 ? 300_000 : 1_000_000))
            .toArray(String[]::new);

    private final TestServer server = SharedServer.EXCLUSIVE.get();
    private final ConsoleClient client = new ConsoleClient(server);
    private final MemoryBudget budget = server.bean(MemoryBudget.class);

    @ParameterizedTest
    @ValueSource(strings = {"replay", "redrive"})
    void anActionIsRefusedBeforeItsFirstStepOrNotAtAll(String action) {
        Supplier<HttpResponse<String>> request = prepare(action);

        try (Reservation _ = leaveRoomFor(1_000_000)) {
            assertThat(request.get().statusCode()).isEqualTo(429);
        }
        assertThat(client.listed("id", "/orders/messages")).isEmpty();

        try (Reservation _ = leaveRoomFor(3_600_000)) {
            assertThat(request.get().statusCode()).isEqualTo(200);
        }
        assertThat(request.get().body()).contains("\"done\":8,");
        assertThat(client.listed("id", "/orders/messages")).hasSize(8);
        await().until(() -> budget.used() == 0);
    }

    private Reservation leaveRoomFor(long bytes) {
        await().until(() -> budget.used() == 0);
        return budget.reserve(budget.limit() / 8 * 7 - bytes);
    }

    /** Returns a request that sends all messages to the queue {@code orders}, always with the same key. */
    private Supplier<HttpResponse<String>> prepare(String action) {
        boolean isReplay = action.equals("replay");
        if (isReplay) {
            client.declare("sqs: {queues: [{name: orders, archive: 7d}]}");
            client.passThrough(client.urlOf("orders"), BODIES);
        } else {
            client.createDeadLetters("orders", "dead", BODIES);
        }
        String queue = isReplay ? "/orders" : "/dead";
        List<String> keys =
                client.listed("key", queue + "/messages?order=oldest" + (isReplay ? "&state=archived" : ""));
        String body = JsonMapper.shared().writeValueAsString(Map.of("action", action, "messages", keys));
        String key = UUID.randomUUID().toString();
        return () -> Http.send(
                Http.request(server.url() + "/_polyqueue/queues" + queue + "/actions?account=" + client.account)
                        .header("Idempotency-Key", key)
                        .header("Content-Type", "application/json")
                        .POST(BodyPublishers.ofString(body)));
    }
}
