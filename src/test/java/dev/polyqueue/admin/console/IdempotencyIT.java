package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.engine.idempotency.IdempotencyService;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.HeldLock;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.ServerPair;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesServerPair;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A change with an {@code Idempotency-Key} happens once, whichever server gets its retry, and whatever fails. */
@Slow
@UsesServerPair
class IdempotencyIT {

    private static final String SEND = "/queues/orders/messages";
    private static final String ORDER = "{'body':'order'}";
    private static final String STATEMENT_TIMEOUT = "57014";
    private static final String DISK_FULL = "53100";
    private static final String BEFORE_COMMIT =
            "TRIGGER failing BEFORE INSERT ON delivery FOR EACH ROW WHEN (NEW.body = 'order')";
    private static final String IN_COMMIT = "CONSTRAINT TRIGGER failing AFTER INSERT ON delivery INITIALLY DEFERRED"
            + " FOR EACH ROW WHEN (NEW.body = 'order')";

    private final TestServer first = ServerPair.first();
    private final TestServer second = ServerPair.second();
    private final JdbcTemplate jdbc = first.database().jdbc();
    private final ConsoleClient client = new ConsoleClient(first);
    private final String queue = client.createQueue("orders");
    private final String ofAccount = " WHERE account = '" + client.account + "'";
    private String key = UUID.randomUUID().toString();

    @AfterEach
    void cleanUp() {
        recover();
        client.sendJson("DELETE", "/_polyqueue/accounts/" + client.account, "");
    }

    @Test
    void aRetryGetsTheFirstAnswerAndAnotherKeyMakesAnotherChange() {
        assertReplayed(post(first, SEND, ORDER), post(second, SEND, ORDER));
        assertThat(client.bodies("orders")).containsExactly("order");

        key = "another";
        post(second, SEND, ORDER);
        client.change("POST", "/orders/messages", ORDER);
        client.change("POST", "/orders/messages", ORDER);
        assertThat(client.bodies("orders")).hasSize(4);
    }

    @Test
    void aRetriedDeleteReportsWhatItDeleted() {
        client.send(queue, "order");
        String delete = "{'action':'delete','messages':['%s']}"
                .formatted(client.listed("key", "/orders/messages").getFirst());

        post(first, "/queues/orders/actions", delete);

        assertThat(json(post(second, "/queues/orders/actions", delete))
                        .get("done")
                        .intValue())
                .isOne();
    }

    @Test
    void aRetriedPurgeSparesLaterMessages() {
        HttpResponse<String> purged = post(first, "/queues/orders/purge", "");
        client.send(queue, "later");

        assertReplayed(purged, post(second, "/queues/orders/purge", ""));
        assertThat(client.bodies("orders")).containsExactly("later");
    }

    @Test
    void anAsynchronousChangeHappensOnceToo() {
        client.clock("freeze", "{}");

        HttpResponse<String> advanced = post(first, "/clock/advance", "{'by':'1h'}");
        JsonNode clock = client.read("/clock");

        assertReplayed(advanced, post(first, "/clock/advance", "{'by':'1h'}"));
        assertThat(client.read("/clock").get("now")).isNotNull().isEqualTo(clock.get("now"));
    }

    @Test
    void aRetryIsToldToWaitForAsLongAsTheFirstAttemptRuns() {
        CompletableFuture<HttpResponse<String>> running;
        try (HeldLock lock = HeldLock.on(first.database(), "queue" + ofAccount)) {
            running = lock.block(() -> post(first, "/queues/orders/purge", ""));
            jdbc.update("UPDATE idempotency_key SET alive_until = 1" + ofAccount);
            await().until(() ->
                    jdbc.queryForObject("SELECT alive_until > 1 FROM idempotency_key" + ofAccount, Boolean.class));

            HttpResponse<String> early = post(second, "/queues/orders/purge", "");
            assertRefused(early, 409, "InProgress");
            assertThat(early.headers().firstValue("Retry-After")).hasValue("1");
        }
        assertReplayed(Background.result("the purge", running), post(second, "/queues/orders/purge", ""));
    }

    @Test
    void aKeyBelongsToOneRequest() {
        post(first, SEND, ORDER);

        assertRefused(post(second, SEND, "{'body':'other'}"), 422, "IdempotencyKeyReused");
        assertRefused(post(second, "/queues/other/messages", ORDER), 422, "IdempotencyKeyReused");
        assertRefused(post(second, SEND + "?group=other", ORDER), 422, "IdempotencyKeyReused");
        assertThat(client.bodies("orders")).containsExactly("order");
    }

    @Test
    void anInvalidKeyIsRefused() {
        for (String invalid : new String[] {"", "two words", "k".repeat(256)}) {
            key = invalid;
            assertRefused(post(first, SEND, ORDER), 400, "InvalidRequest");
        }
        assertThat(client.bodies("orders")).isEmpty();
    }

    @Test
    void aRefusedChangeCanBeTriedAnew() {
        assertRefused(post(first, "/queues/later/messages", ORDER), 404, "NotFound");
        client.createQueue("later");

        assertThat(post(first, "/queues/later/messages", ORDER).statusCode()).isEqualTo(201);
    }

    @Test
    void aChangeWhoseServerDiedIsNeitherRepeatedNorConfirmed() {
        post(first, SEND, ORDER);
        jdbc.update("UPDATE idempotency_key SET status = NULL, body = NULL, alive_until = created_at" + ofAccount);

        assertRefused(post(second, SEND, ORDER), 409, "OutcomeUnknown");
        assertThat(client.bodies("orders")).containsExactly("order");
    }

    @Test
    void aSendThatFailedBeforeItsCommitCanBeTriedAnew() {
        fail(BEFORE_COMMIT, STATEMENT_TIMEOUT);
        assertRefused(post(first, SEND, ORDER), 503, "Unavailable");
        recover();

        assertThat(post(second, SEND, ORDER).statusCode()).isEqualTo(201);
        assertThat(client.bodies("orders")).containsExactly("order");
    }

    @Test
    void aSendThatFailedInItsCommitIsNotRepeated() {
        fail(IN_COMMIT, STATEMENT_TIMEOUT);
        assertRefused(post(first, SEND, ORDER), 503, "Unavailable");
        recover();

        assertRefused(post(second, SEND, ORDER), 409, "OutcomeUnknown");
    }

    @Test
    void anAnswerIsRecordedOnceTheDatabaseIsBack() {
        fail("TRIGGER failing BEFORE UPDATE ON idempotency_key FOR EACH ROW", STATEMENT_TIMEOUT);
        HttpResponse<String> sent = post(first, SEND, ORDER);
        assertRefused(post(second, SEND, ORDER), 409, "InProgress");
        recover();

        assertReplayed(sent, await().until(() -> post(second, SEND, ORDER), retry -> retry.statusCode() != 409));
        assertThat(client.bodies("orders")).containsExactly("order");
    }

    @Test
    void onAFullDiskAPurgeWorksWithoutAKey() {
        client.send(queue, "order");
        fail("TRIGGER failing BEFORE INSERT ON idempotency_key FOR EACH ROW", DISK_FULL);

        assertRefused(post(first, "/queues/orders/purge", ""), 507, "KeyNotStored");
        assertThat(client.bodies("orders")).hasSize(1);
        client.change("POST", "/orders/purge", "");
        assertThat(client.bodies("orders")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anImportThatFailsHalfwaySaysWhichLinesAreStored(boolean inCommit) {
        String file = "{'body':'early'}\n".repeat(499) + "\n{'body':'early'}\n" + ORDER + "\n{'body':'late'}";
        fail(inCommit ? IN_COMMIT : BEFORE_COMMIT, STATEMENT_TIMEOUT);
        HttpResponse<String> stopped = post(first, "/queues/orders/import", file);
        recover();

        JsonNode result = json(stopped);
        assertThat(result.path("sent").asInt(0)).isEqualTo(500);
        assertThat(result.get("stoppedAt").intValue()).isEqualTo(502);
        assertThat(result.get("stoppedAtMessage").intValue()).isEqualTo(501);
        assertThat(result.get("stoppedBecause").stringValue()).isEqualTo("The database is not responding");
        assertThat(result.path("unknownThrough").asInt(0)).isEqualTo(inCommit ? 503 : 0);
        assertReplayed(stopped, post(second, "/queues/orders/import", file));
    }

    @Test
    void aResetForgetsItsAccountsKeysButNotItsOwn() {
        key = "send";
        post(first, SEND, ORDER);
        key = "reset";
        HttpResponse<String> reset = post(first, "/reset", "");
        key = "send";
        post(first, SEND, ORDER);
        key = "reset";

        assertReplayed(reset, post(first, "/reset", ""));
        assertThat(client.bodies("orders")).containsExactly("order");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "?account=default"})
    void aResetOfTheDefaultAccountsForgetsTheirKeys(String query) {
        Supplier<HttpRequest.Builder> reset = () -> Http.request(first.url() + "/_polyqueue/reset" + query)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.noBody());
        Supplier<HttpResponse<String>> keyed = () -> Http.send(reset.get().header("Idempotency-Key", key));
        assertReplayed(keyed.get(), keyed.get());

        Http.send(reset.get());

        assertReplayed(keyed.get(), keyed.get());
        Http.send(reset.get());
    }

    @ParameterizedTest
    @EnumSource
    void aResetOfOneDefaultAccountForgetsTheKeysOfRequestsForDefault(Provider provider) {
        Supplier<HttpResponse<String>> keyed =
                () -> Http.send(Http.request(first.url() + "/_polyqueue/reset?account=default")
                        .header("Content-Type", "application/json")
                        .header("Idempotency-Key", key)
                        .POST(BodyPublishers.noBody()));
        HttpResponse<String> original = keyed.get();
        client.sendJson("POST", "/_polyqueue/reset?account=" + client.account, "");
        assertReplayed(original, keyed.get());

        String account = first.bean(ApiRegistry.class).of(provider).defaultAccount();
        client.sendJson("POST", "/_polyqueue/reset?account=" + account, "");

        assertReplayed(keyed.get(), keyed.get());
    }

    @Test
    void keysExpireAndTheOldestGiveWay() {
        IdempotencyService keys = first.bean(IdempotencyService.class);
        HttpResponse<String> sent = post(first, SEND, ORDER);
        jdbc.update("""
                INSERT INTO idempotency_key
                SELECT 'old ' || n, request, account, attempt, created_at - n * 60000, 0, 200, NULL,
                  repeat('x', 1 << 20)::bytea
                FROM generate_series(1, 110) AS n, idempotency_key""" + ofAccount);

        keys.clean();
        assertThat(jdbc.queryForList("SELECT id FROM idempotency_key" + ofAccount, String.class))
                .contains("old 99")
                .doesNotContain("old 100");
        assertReplayed(sent, post(second, SEND, ORDER));

        jdbc.update(
                "UPDATE idempotency_key SET created_at = created_at - ?" + ofAccount,
                Duration.ofDays(1).toMillis());
        keys.clean();
        assertThat(jdbc.queryForList("SELECT id FROM idempotency_key" + ofAccount))
                .isEmpty();
    }

    /** @param body with single quotes */
    private HttpResponse<String> post(TestServer server, String path, String body) {
        String account = (path.contains("?") ? "&" : "?") + "account=" + client.account;
        return Http.send(Http.request(server.url() + "/_polyqueue" + path + account)
                .header("Idempotency-Key", key)
                .header("Content-Type", path.endsWith("/import") ? "application/x-ndjson" : "application/json")
                .POST(BodyPublishers.ofString(body.replace('\'', '"'))));
    }

    private void fail(String trigger, String sqlState) {
        first.database().createTriggers("""
                CREATE FUNCTION fail_on_purpose() RETURNS trigger LANGUAGE plpgsql
                AS $$ BEGIN RAISE 'failed on purpose' USING ERRCODE = '%s'; END $$;
                CREATE %s EXECUTE FUNCTION fail_on_purpose()""".formatted(sqlState, trigger));
    }

    private void recover() {
        jdbc.execute("DROP FUNCTION IF EXISTS fail_on_purpose CASCADE");
    }

    private static JsonNode json(HttpResponse<String> response) {
        return JsonMapper.shared().readTree(response.body());
    }

    private static void assertReplayed(HttpResponse<String> original, HttpResponse<String> retry) {
        assertThat(original.statusCode()).as(original.body()).isBetween(200, 204);
        assertThat(original.headers().firstValue("Idempotent-Replayed")).isEmpty();
        assertThat(retry.body()).isEqualTo(original.body());
        assertThat(retry.statusCode()).isEqualTo(original.statusCode());
        assertThat(retry.headers().firstValue("Content-Type"))
                .isEqualTo(original.headers().firstValue("Content-Type"));
        assertThat(retry.headers().firstValue("Idempotent-Replayed")).hasValue("true");
    }

    private static void assertRefused(HttpResponse<String> response, int status, String code) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        assertThat(json(response).get("code").stringValue()).isEqualTo(code);
    }
}
