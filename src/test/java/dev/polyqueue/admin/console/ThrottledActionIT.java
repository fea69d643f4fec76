package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.admin.console.ArchivingQueue.Kind;
import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.MemoryBudget.Reservation;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** An action on named messages that gets 429 has changed nothing, so its retry reports the true count. */
@UsesExclusiveServer
class ThrottledActionIT {

    /** At nearly the largest size that MNS allows, they take two steps of just over 4 MB. */
    private static final int MESSAGES = 130;

    private final TestServer server = SharedServer.EXCLUSIVE.get();
    private final MemoryBudget budget = server.bean(MemoryBudget.class);

    @ParameterizedTest
    @EnumSource(names = {"SQS", "OCI", "MNS"})
    void aReplayIsRefusedBeforeItsFirstStepOrNotAtAll(Kind kind) {
        try (ArchivingQueue queue = filled(kind, 1)) {
            queue.run(queue.task("delete", ""));

            List<String> keys = keys(queue, queue.path("/messages?state=archived"));
            assertAllOrNothing(queue, request(queue, queue.path("/actions"), "replay", keys));
        }
    }

    /** A standard OCI queue's redrive needs no memory. */
    @ParameterizedTest
    @EnumSource(names = {"SQS", "OCI_FIFO", "MNS"})
    void aRedriveIsRefusedBeforeItsFirstStepOrNotAtAll(Kind kind) {
        try (ArchivingQueue queue = filled(kind, 3)) {
            for (int received = 0; received < MESSAGES; ) {
                received += queue.receive().size();
            }
            queue.advance("11m");

            List<String> keys = await().until(
                            () -> {
                                assertThat(queue.receive()).isEmpty();
                                return keys(queue, queue.deadLetters("/messages"));
                            },
                            found -> found.size() == MESSAGES);
            assertAllOrNothing(queue, request(queue, queue.deadLetters("/actions"), "redrive", keys));
        }
    }

    /** @param shorter how many of the first messages are shorter, which makes the first step the smaller one */
    private ArchivingQueue filled(Kind kind, int shorter) {
        ArchivingQueue queue = ArchivingQueue.withOneAttempt(server, kind);
        for (int i = 0; i < MESSAGES; i++) {
            queue.sendTo("c" + i, "%04d".formatted(i).repeat(i < shorter ? 8_750 : 16_000));
        }
        return queue;
    }

    /** Retries with more and more memory, so that one try has enough for the first step but not for the second. */
    private void assertAllOrNothing(ArchivingQueue queue, Supplier<HttpResponse<String>> request) {
        long room = 4_050_000;
        assertThat(statusWith(room, request)).isEqualTo(429);
        do {
            assertThat(keys(queue, queue.path("/messages"))).isEmpty();
            room += 10_000;
        } while (statusWith(room, request) == 429);

        assertThat(request.get().body()).contains("\"done\":" + MESSAGES + ",");
        assertThat(keys(queue, queue.path("/messages"))).hasSize(MESSAGES);
        await().until(() -> budget.used() == 0);
    }

    private int statusWith(long room, Supplier<HttpResponse<String>> request) {
        await().until(() -> budget.used() == 0);
        try (Reservation _ = budget.reserve(budget.limit() / 8 * 7 - room)) {
            return request.get().statusCode();
        }
    }

    private static List<String> keys(ArchivingQueue queue, String list) {
        List<String> keys = new ArrayList<>();
        String after = "";
        do {
            JsonNode page = queue.client.get(with(list, "order=oldest&limit=500" + after));
            page.get("messages").forEach(message -> keys.add(message.get("key").stringValue()));
            after = page.hasNonNull("next")
                    ? "&after=" + ConsoleClient.encode(page.get("next").stringValue())
                    : "";
        } while (!after.isEmpty());
        return keys;
    }

    /** It always has the same idempotency key. */
    private Supplier<HttpResponse<String>> request(
            ArchivingQueue queue, String path, String action, List<String> keys) {
        String url = server.url() + "/_polyqueue/queues" + with(path, "account=" + queue.client.account);
        String body = JsonMapper.shared().writeValueAsString(Map.of("action", action, "messages", keys));
        String key = UUID.randomUUID().toString();
        return () -> Http.send(Http.request(url)
                .header("Idempotency-Key", key)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(body)));
    }

    private static String with(String path, String query) {
        return path + (path.contains("?") ? "&" : "?") + query;
    }
}
