package dev.polyqueue.api.aws.lambda.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.engine.message.receiver.ReceiverRegistry;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.FunctionEndpoint;
import dev.polyqueue.testing.FunctionEndpoint.Answer;
import dev.polyqueue.testing.PostgresChoice;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import dev.polyqueue.testing.TestServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;

/** Mappings whose endpoints or database fail, or whose server stops. No visibility timeout ends here. */
@Slow
class MappingOutageIT {

    private static final Map<String, String> HIDDEN_FOR_AN_HOUR = Map.of("VisibilityTimeout", "3600");

    private static TestDatabase database;
    private static TestServer server;

    @BeforeAll
    static void start() {
        database = TestPostgres.newDatabase();
        server = TestServer.on(database, "polyqueue.memory-budget=8MB");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void failedReceivesAndDeletesAreRetried() {
        assumeFalse(PostgresChoice.isCitus(), "each worker would count the refusals for itself");
        JdbcTemplate jdbc = database.jdbc();
        // A sequence counts the refusals, because it is not rolled back.
        jdbc.execute("""
                CREATE SEQUENCE refusals;
                CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS
                  $$ BEGIN PERFORM nextval('refusals'); RAISE EXCEPTION 'refused'; END $$;
                CREATE TRIGGER refuse_receives BEFORE UPDATE ON delivery FOR EACH ROW EXECUTE FUNCTION refuse();
                CREATE TRIGGER refuse_deletions BEFORE DELETE ON delivery FOR EACH ROW EXECUTE FUNCTION refuse()
                """);
        try (MappedQueue queue =
                new MappedQueue(Sns.on(server, "507000000001"), new FunctionEndpoint(), HIDDEN_FOR_AN_HOUR)) {
            queue.send("order");
            queue.map();
            awaitRefusals(jdbc, 0);

            jdbc.execute("DROP TRIGGER refuse_receives ON delivery");
            queue.function.awaitInvocations(1);
            awaitRefusals(jdbc, refusals(jdbc));
            jdbc.execute("DROP TRIGGER refuse_deletions ON delivery");

            queue.awaitEmpty();
            assertThat(queue.batches()).containsExactly(List.of("order"));
        }
    }

    private static void awaitRefusals(JdbcTemplate jdbc, long before) {
        await().until(() -> refusals(jdbc) > before + 1);
    }

    private static long refusals(JdbcTemplate jdbc) {
        return jdbc.queryForObject("SELECT last_value FROM refusals", Long.class);
    }

    @Test
    void endpointsThatAreDownAndHoldAllTheMemoryDoNotStopAnother() {
        Sns aws = Sns.on(server, "507000000003");
        List<MappedQueue> down = new ArrayList<>();
        try (MappedQueue working = new MappedQueue(aws, new FunctionEndpoint(), HIDDEN_FOR_AN_HOUR)) {
            working.map();
            for (int megabytes = 0; megabytes < 17; megabytes++) { // more than the 16 MiB of this server's mappings
                MappedQueue queue = new MappedQueue(aws, FunctionEndpoint.notStarted(), HIDDEN_FOR_AN_HOUR);
                down.add(queue);
                queue.send("x".repeat(1_000_000));
                queue.map();
                await().until(() ->
                        queue.pollers().latestFailure(queue.mapping()).isPresent());
            }

            working.send("1", "2", "3");
            working.awaitEmpty();

            assertThat(working.batches()).containsExactlyInAnyOrder(List.of("1"), List.of("2"), List.of("3"));
        } finally {
            down.forEach(MappedQueue::close);
        }
    }

    @Test
    void aServerThatStopsSettlesItsInvocationAndLeavesTheWaitingBatchToAnother() {
        String account = "507000000002";
        CountDownLatch finish = new CountDownLatch(1);
        try (MappedQueue queue = new MappedQueue(Sns.on(server, account), new FunctionEndpoint(), HIDDEN_FOR_AN_HOUR)) {
            queue.function.handling(invocation -> {
                finish.await();
                return Answer.ok("null");
            });
            server.bean(ClockRegistry.class).reset(account); // a frozen clock is for one server only
            queue.send("running", "too", "waiting");
            CompletableFuture<Void> resumed = new CompletableFuture<>();
            TestServer stopping = TestServer.on(database);
            // The pause leaves all messages to the server that is going to stop.
            CompletableFuture<Boolean> paused = new CompletableFuture<>();
            Thread pausing =
                    new Thread(() -> server.bean(ReceiverRegistry.class).whilePaused(Set.of(account), () -> {
                        paused.complete(true);
                        return resumed.orTimeout(5, TimeUnit.MINUTES).join();
                    }));
            pausing.start();
            assertThat(paused).succeedsWithin(Duration.ofMinutes(1));
            queue.map(members -> members.batchSize(2).maximumBatchingWindowInSeconds(300));
            await().until(queue::inFlight, inFlight -> inFlight == 3);
            queue.function.awaitInvocations(1);

            CompletableFuture<Void> stopped = Background.run(stopping::close);
            await().pollInterval(Duration.ofMillis(10)).until(queue::visible, visible -> visible == 1);
            finish.countDown();
            assertThat(stopped).succeedsWithin(Duration.ofMinutes(1));
            resumed.complete(null);
            queue.send("later");
            queue.awaitEmpty();

            assertThat(queue.batches()).containsExactly(List.of("running", "too"), List.of("waiting", "later"));
            assertThat(queue.function.invocations().get(1).records())
                    .map(record ->
                            record.at("/attributes/ApproximateReceiveCount").asString())
                    .containsOnly("1");
        }
    }
}
