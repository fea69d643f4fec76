package dev.polyqueue.api.mns.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.mns.conformance.RawMns.Answer;
import dev.polyqueue.platform.postgres.EmbeddedPostgres;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.DataDirectory;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Requests after the database has stopped. */
@Contract(
        value = {"1.10", "1.11"},
        evidence = Evidence.DOCUMENTED)
@Order(1)
@Extended
class LostDatabaseIT {

    @Test
    void requestsReturnInternalErrorWhileTheDatabaseIsDown() {
        EmbeddedPostgres postgres = EmbeddedPostgres.start(DataDirectory.fresh());
        TestDatabase database = new TestDatabase("postgres", postgres.url(), postgres.username(), postgres.password());
        try (TestServer server = TestServer.on(database)) {
            RawMns http = new RawMns(server.url());
            http.put("/queues/q", "").is(201);

            postgres.close();

            List<Supplier<Answer>> requests = List.of(
                    () -> http.get("/queues/q"),
                    () -> http.get("/queues"),
                    () -> http.put("/queues/other", ""),
                    () -> http.put("/queues/q?metaoverride=true", "<Queue/>"),
                    () -> http.get("/queues/unknown/messages"),
                    () -> http.get("/queues/q/messages"),
                    () -> http.get("/queues/q/messages?peekonly=true"),
                    () -> http.post("/queues/q/messages", "<Message><MessageBody>x</MessageBody></Message>"),
                    () -> http.post(
                            "/queues/q/messages",
                            "<Messages><Message><MessageBody>x</MessageBody></Message></Messages>"),
                    () -> http.get("/?accountmeta=true"));
            ExecutorService clients = Executors.newFixedThreadPool(requests.size()); // each waits for a connection
            List<CompletableFuture<Answer>> answers = requests.stream()
                    .map(request -> CompletableFuture.supplyAsync(request, clients))
                    .toList();
            assertThat(answers).extracting(CompletableFuture::join).allSatisfy(answer -> {
                answer.refused(500, "InternalError");
                assertThat(answer.text("Message")).doesNotContainIgnoringCase("sql", "connection", "java");
            });
            clients.shutdown();
        } finally {
            postgres.close();
        }
    }
}
