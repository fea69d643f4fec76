package dev.polyqueue.api.oci;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.admin.testtools.TestAccount;
import dev.polyqueue.api.oci.conformance.RawOci;
import dev.polyqueue.api.oci.conformance.RawOci.Answer;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.HeldLock;
import dev.polyqueue.testing.ServerPair;
import dev.polyqueue.testing.ServerProcess;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesServerPair;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * A channel's purge deletes everything that was acknowledged before its request, and nothing that is sent after
 * that. The account's clock is frozen, so all messages have the same time.
 */
class PurgeInStepsIT {

    private static final int STEP = 1_000;
    private static final int BATCH = 20;
    private static final String FIFO =
            ",\"queueType\":\"FIFO\",\"fifoConfig\":{\"isContentBasedDedupEnabled\":\"TRUE\"}";

    private TestDatabase database;
    private TestAccount account;
    private RawOci http;
    private String queue;
    private String etag;
    private long queueId;

    @AfterEach
    void deleteAccount() {
        account.request("DELETE", "accounts/" + account.number, "");
    }

    @Test
    void successIsVisibleOnlyAfterTheLastStep() {
        createQueue(TestServer.shared(), STEP + BATCH);

        assertSucceedsAfterLastStep(http);
    }

    @Test
    @Slow
    @UsesServerPair
    void anotherServerSeesSuccessOnlyAfterTheLastStep() {
        createQueue(ServerPair.first(), STEP + BATCH);

        assertSucceedsAfterLastStep(client(ServerPair.second().url()));
    }

    private void assertSucceedsAfterLastStep(RawOci purger) {
        CompletableFuture<Answer> purge;
        try (HeldLock lock = lockLastMessage()) {
            purge = lock.block(() -> purge(purger));

            assertNoSignOfSuccess();
            put("meanwhile", 1);
        }
        Background.result("the purge", purge).accepted();
        assertThat(purgeStatuses()).containsExactly("SUCCEEDED");
        put("after", 1);

        assertThat(receive()).containsExactly("meanwhile", "after");
    }

    @Test
    @Slow
    @UsesServerPair
    void aPurgeWhoseStepFailsRecordsWhatItDeletedAndCanBeRepeated() {
        createQueue(ServerPair.first(), STEP + BATCH);
        database.createTriggers("""
                CREATE FUNCTION fail_step() RETURNS trigger LANGUAGE plpgsql AS $$
                BEGIN
                  ASSERT OLD.id <> %d, 'the test fails this step';
                  RETURN NULL;
                END $$""".formatted(lastMessage()));
        database.createTriggers(
                "CREATE TRIGGER fail_step AFTER DELETE ON delivery FOR EACH ROW EXECUTE FUNCTION fail_step()");
        try {
            assertThat(purge(http).status()).isGreaterThanOrEqualTo(500);
        } finally {
            database.createTriggers("DROP TRIGGER fail_step ON delivery");
            database.jdbc().execute("DROP FUNCTION fail_step");
        }

        assertThat(account.get("events?queue=jobs&type=purged").at("/events")).hasSize(STEP);
        assertCanBeRepeated();
    }

    @Test
    @Slow
    @UsesServerPair
    void aPurgeWhoseServerDiesCanBeRepeatedOnAnother() {
        createQueue(ServerPair.first(), STEP + BATCH);
        try (ServerProcess doomed = ServerProcess.start(database);
                HeldLock lock = lockLastMessage()) {
            var unused = lock.block(() -> purge(client(doomed.url())));
            doomed.kill9();
        }

        assertCanBeRepeated();
    }

    private void assertCanBeRepeated() {
        assertNoSignOfSuccess();
        assertThat(stored()).isEqualTo(BATCH);

        purge(http).accepted();
        put("after", 1);

        assertThat(receive()).containsExactly("after");
    }

    @Test
    void laterStepsLeaveWhatWasPutAfterTheRequest() {
        createQueue(TestServer.shared(), STEP + BATCH);
        CompletableFuture<Answer> purge;
        try (HeldLock lock = HeldLock.on(database, "delivery WHERE queue_id = " + queueId + " ORDER BY id LIMIT 1")) {
            purge = lock.block(() -> purge(http));
            put("meanwhile", 1);
        }
        Background.result("the purge", purge).accepted();

        assertThat(receive()).containsExactly("meanwhile");
    }

    @Test
    void aPurgeOfAFifoChannelLeavesLaterMessagesAndTheirDeduplicationIds() {
        createQueue(TestServer.shared(), BATCH, FIFO);
        String later = """
                {"messages":[{"content":"meanwhile","messageDeduplicationId":"later","metadata":{"channelId":"eu"}}]}""";
        CompletableFuture<Answer> purge;
        // The first step waits for another channel's lock, which comes before this channel's
        http.post(queue + "/messages", later.replace("eu", "asia")).ok();
        try (HeldLock lock = HeldLock.on(
                database, "fifo_message_group WHERE queue_id = " + queueId + " AND message_group = 'asia'")) {
            purge = lock.block(() ->
                    http.post(queue + "/actions/purge", "{\"purgeType\":\"BOTH\",\"channelIds\":[\"asia\",\"eu\"]}"));
            http.post(queue + "/messages", later).ok();
        }
        Background.result("the purge", purge).accepted();
        http.post(queue + "/messages", later.replace("meanwhile", "duplicate")).ok();

        assertThat(receive()).containsExactly("meanwhile");
    }

    @Test
    void aPurgeWithAnOldEtagDeletesNothing() {
        createQueue(TestServer.shared(), BATCH);
        http.put(queue, "{\"displayName\":\"renamed\"}").accepted();

        purge(http).refused(412, "NoEtagMatch");

        assertThat(stored()).isEqualTo(BATCH);
    }

    @Test
    void anUpdateDuringAPurgeIsKept() {
        createQueue(TestServer.shared(), BATCH);

        purgeAround(() -> http.put(queue, "{\"displayName\":\"renamed\"}").accepted())
                .accepted();

        assertThat(http.get(queue).at("/displayName").stringValue()).isEqualTo("renamed");
        assertThat(stored()).isZero();
    }

    @Test
    void aPurgeThatAnotherOvertakesIsRefusedAndLeavesLaterMessages() {
        createQueue(TestServer.shared(), BATCH);

        Answer overtaken = purgeAround(() -> {
            http.post(queue + "/actions/purge", "{\"purgeType\":\"NORMAL\"}").accepted();
            put("after", 1);
        });

        overtaken.refused(409, "IncorrectState");
        assertThat(receive()).containsExactly("after");
    }

    @Test
    @ResourceLock(SharedServer.LIMITED_CLOCK)
    void aPurgeDoesNotUndoADeletionThatIsInProgress() {
        createQueue(SharedServer.LIMITED.get(), BATCH);

        purgeAround(() -> http.delete(queue).accepted()).accepted();

        assertThat(http.get(queue).at("/lifecycleState").stringValue()).isEqualTo("DELETING");
        assertThat(purgeStatuses()).hasSize(1);
    }

    private void createQueue(TestServer server, int messages) {
        createQueue(server, messages, "");
    }

    private void createQueue(TestServer server, int messages, String members) {
        database = server.database();
        account = TestAccount.on(server);
        http = client(server.url());
        String work = http.post("/queues", "{\"displayName\":\"jobs\",\"compartmentId\":\"c\"" + members + "}")
                .accepted();
        queue = "/queues/"
                + http.get("/workRequests/" + work)
                        .at("/resources/0/identifier")
                        .stringValue();
        assertThat(account.post("clock/freeze", "").status()).isEqualTo(200);
        // The messages are then ahead of any other server's clock, and slow work requests have finished.
        assertThat(account.post("clock/advance", "{\"by\":\"2h\"}").status()).isEqualTo(200);
        etag = http.get(queue).ok().header("etag");
        queueId =
                server.bean(QueueService.class).ofAccount(account.number).get(0).id();
        for (int sent = 0; sent < messages; sent += BATCH) {
            put("before", BATCH);
        }
    }

    private RawOci client(String url) {
        return new RawOci(url, "ocid1.tenancy.oc1.." + account.number + "/user/fingerprint");
    }

    private Answer purge(RawOci purger) {
        return purger.send(purger.request(queue + "/actions/purge")
                .header("Content-Type", "application/json")
                .header("if-match", etag)
                .POST(BodyPublishers.ofString("{\"purgeType\":\"BOTH\",\"channelIds\":[\"eu\"]}")));
    }

    private Answer purgeAround(Runnable meanwhile) {
        CompletableFuture<Answer> purge;
        try (HeldLock lock = lockLastMessage()) {
            purge = lock.block(() -> purge(http));
            meanwhile.run();
        }
        return Background.result("the purge", purge);
    }

    private void assertNoSignOfSuccess() {
        assertThat(purgeStatuses()).isEmpty();
        assertThat(http.get(queue).header("etag")).isEqualTo(etag);
    }

    private List<String> purgeStatuses() {
        return http.get("/workRequests?compartmentId=c")
                .items()
                .valueStream()
                .filter(work -> work.path("operationType").stringValue().equals("PURGE_QUEUE"))
                .map(work -> work.path("status").stringValue())
                .toList();
    }

    private void put(String content, int count) {
        String message = "{\"content\":\"" + content + "\",\"metadata\":{\"channelId\":\"eu\"}}";
        http.post(queue + "/messages", "{\"messages\":" + Collections.nCopies(count, message) + "}")
                .ok();
    }

    private List<String> receive() {
        return http.get(queue + "/messages?timeoutInSeconds=0&limit=20").texts("/messages", "content");
    }

    private HeldLock lockLastMessage() {
        return HeldLock.on(database, "delivery WHERE queue_id = " + queueId + " AND id = " + lastMessage());
    }

    private long lastMessage() {
        return database.jdbc().queryForObject("SELECT max(id) FROM delivery WHERE queue_id = ?", Long.class, queueId);
    }

    private long stored() {
        return database.jdbc().queryForObject("SELECT count(*) FROM delivery WHERE queue_id = ?", Long.class, queueId);
    }
}
