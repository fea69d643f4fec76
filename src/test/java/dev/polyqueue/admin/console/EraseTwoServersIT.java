package dev.polyqueue.admin.console;

import static dev.polyqueue.admin.console.EraseIT.order;
import static dev.polyqueue.admin.console.EraseIT.run;
import static dev.polyqueue.admin.console.EraseIT.tablesWith;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.admin.console.ArchivingQueue.Kind;
import dev.polyqueue.testing.ServerPair;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.UsesServerPair;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.json.JsonMapper;

/** An erasure behind a load balancer, which gives each request to another server. */
@Slow
@UsesServerPair
class EraseTwoServersIT {

    @Test
    void oneServerPreviewsAndAnotherErases() {
        String email = UUID.randomUUID() + "@example.com";
        String filter = "{\"filter\": {\"search\": \"" + email + "\"}}";
        ConsoleClient first = new ConsoleClient(ServerPair.first());
        ConsoleClient second = new ConsoleClient(ServerPair.second());
        first.send(first.createQueue("orders"), email, "other");

        String created = first.sendJson("POST", "/_polyqueue/previews/erasures?account=" + first.account, filter)
                .body();
        String path = "/erasures/"
                + JsonMapper.shared().readTree(created).required("id").asString();
        await().until(() -> show(second, "/previews" + path).contains("Erase 1 message?"));
        second.sendJson("POST", "/_polyqueue" + path + "/start", filter);

        assertThat(await().until(() -> show(first, path), erasure -> !erasure.contains("running")))
                .contains("Erased 1 message. No match remains.");
        assertThat(tablesWith(ServerPair.first(), email)).isEmpty();
        assertThat(first.bodies("orders")).containsExactly("other");
    }

    /** Either server may run each task. */
    @ParameterizedTest
    @EnumSource(names = {"SQS_FIFO", "OCI", "MNS"})
    void aDumpLacksTheTextAfterTheOtherServerHasErasedIt(Kind kind) {
        String jane = UUID.randomUUID() + "@example.com";
        String john = UUID.randomUUID() + "@example.com";
        String where = " --where body.customer.email=";
        try (ArchivingQueue queue = ArchivingQueue.withOneAttempt(ServerPair.first(), kind)) {
            ConsoleClient in = queue.client;
            queue.sendTo("done", order(jane, "archived"), order(john, "archived"));
            queue.consume();
            queue.sendTo("dead", order(jane, "dead"));
            queue.receive().getFirst().hide().accept(0);
            assertThat(queue.receive()).isEmpty();
            await().until(() ->
                    in.listed("body", queue.deadLetters("/messages")).size() == 1);
            queue.sendTo("held", order(jane, "held"));
            assertThat(queue.receive()).hasSize(1);
            queue.replay("");
            in.post(queue.path("/selections?search=" + jane), "");
            queue.task("delete", "search=" + jane);

            assertThat(run(ServerPair.second(), in, "erase -y" + where + jane).expect(0))
                    .contains("Erased 4 messages. No match remains.");

            assertThat(tablesWith(ServerPair.first(), jane)).isEmpty();
            assertThat(queue.archived("")).containsExactly(order(john, "archived"));
            queue.advance("10m"); // only the first server's clock is frozen, and has fallen behind
            assertThat(queue.consume()).containsExactly(order(john, "archived"));
            assertThat(run(ServerPair.first(), in, "erase -y" + where + jane).expect(0))
                    .contains("tail and history will forget");
            assertThat(in.read("/tail?limit=500").toString()).contains(john).doesNotContain(jane);
        }
    }

    @Test
    void aConsumerGroupThatTheOtherServerHasJustAddedLosesItsCopy() {
        String jane = UUID.randomUUID() + "@example.com";
        ConsoleClient in = new ConsoleClient(ServerPair.first());
        in.declare(EraseIT.GROUPS);
        run(ServerPair.second(), in, "find orders --where search=" + jane).expect(0);
        in.change("POST", "/orders/groups", "{'displayName':'audit'}");
        in.change("POST", "/orders/messages", "{'body':'" + jane + "'}");
        in.change("POST", "/orders/messages", "{'body':'other'}");

        assertThat(run(ServerPair.second(), in, "erase orders -y --where search=" + jane)
                        .expect(0))
                .contains("Erased 4 messages. No match remains.");

        assertThat(tablesWith(ServerPair.first(), jane)).isEmpty();
        assertThat(List.of("primary", "billing", "shipping", "audit"))
                .allSatisfy(group -> assertThat(in.listed("body", "/orders/messages?group=" + group))
                        .containsExactly("other"));
    }

    private static String show(ConsoleClient client, String path) {
        return client.request("GET", "/_polyqueue" + path, Map.of()).body();
    }
}
