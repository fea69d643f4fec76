package dev.polyqueue.admin.testtools;

import static dev.polyqueue.admin.testtools.Replies.failure;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.admin.testtools.TestAccount.Reply;
import dev.polyqueue.admin.testtools.history.History;
import dev.polyqueue.api.oci.conformance.RawOci;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.transaction.TransactionExecutor;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks whose database calls do not return. */
@UsesExclusiveServer
@Extended
class StalledChecksIT {

    @Test
    void aCheckEndsAlthoughItsDatabaseCallsDoNot() {
        TestServer server = SharedServer.EXCLUSIVE.get();
        TestAccount account = TestAccount.on(server);
        account.send(account.createQueue("orders"), "order");
        String fault = account.inject("{'action':'DeleteMessage','queue':'orders','error':true}");
        ThreadPoolExecutor databaseThreads = server.bean("accountExecutor", ThreadPoolExecutor.class);
        CompletableFuture<Void> answer = new CompletableFuture<>();
        try {
            occupy(databaseThreads, answer);

            List<CompletableFuture<Reply>> checks = Stream.of(
                            "events?queue=orders&type=deleted&",
                            "events?queue=orders&type=deleted&exactly=0&settle=10m&",
                            "requests?queue=invoices&",
                            "requests?queue=invoices&exactly=0&settle=10m&",
                            "queues/orders/idle?",
                            "faults/" + fault + "?")
                    .map(check -> account.begin("GET", check + "wait=100ms", ""))
                    .toList();

            assertThat(CompletableFuture.allOf(checks.toArray(CompletableFuture[]::new)))
                    .succeedsWithin(Duration.ofMinutes(2));
            checks.forEach(check ->
                    assertThat(failure(check.join(), 503, "Unavailable")).contains("did not complete"));
        } finally {
            answer.complete(null);
        }
        assertThat(account.get("events?queue=orders&type=sent&wait=10s").status())
                .isEqualTo(200);
    }

    @Test
    void anExactCheckThatStallsAfterReadingItsFilterEndsAfterOneWait() {
        TestServer server = SharedServer.EXCLUSIVE.get();
        TestAccount account = TestAccount.on(server);
        account.createQueue("orders");
        ThreadPoolExecutor databaseThreads = server.bean("accountExecutor", ThreadPoolExecutor.class);
        CompletableFuture<Void> filtersMayBeRead = new CompletableFuture<>();
        CompletableFuture<Void> answer = new CompletableFuture<>();
        try {
            occupy(databaseThreads, filtersMayBeRead);
            await().until(() -> databaseThreads.getQueue().isEmpty());
            List<CompletableFuture<Reply>> checks = Stream.of("events?type=sent&", "requests?action=SendMessage&")
                    .map(check -> account.begin("GET", check + "queue=orders&exactly=0&wait=1s&settle=1s", ""))
                    .toList();
            await().until(() -> databaseThreads.getQueue().size() == checks.size());
            occupy(databaseThreads, answer);
            filtersMayBeRead.complete(null);

            // Both stall while they settle
            checks.forEach(check ->
                    assertThat(failure(check.join(), 503, "Unavailable")).contains("did not complete within 17 s"));
        } finally {
            filtersMayBeRead.complete(null);
            answer.complete(null);
        }
    }

    @Test
    void slowCountsDoNotDelayTheChecksOfOtherAccounts() throws SQLException {
        TestServer server = SharedServer.EXCLUSIVE.get();
        History history = server.bean(History.class);
        List<TestAccount> slow = Stream.generate(() -> TestAccount.on(server))
                .limit(server.bean("accountExecutor", ThreadPoolExecutor.class).getMaximumPoolSize())
                .toList();
        slow.forEach(account -> account.createQueue("orders"));
        TestAccount other = TestAccount.on(server);
        other.send(other.createQueue("orders"), "order");
        List<CompletableFuture<Reply>> checks;
        try (Connection connection = server.database().connect();
                Statement lock = connection.createStatement()) {
            connection.setAutoCommit(false);
            lock.execute("LOCK TABLE delivery");
            checks = slow.stream()
                    .map(account -> account.begin("GET", "queues/orders/idle?wait=1m", ""))
                    .toList();
            await().until(() -> slow.stream().allMatch(account -> history.hasListeners(account.number)));

            assertThat(other.get("events?queue=orders&type=sent&wait=100ms").status())
                    .isEqualTo(200);
            assertThat(checks).noneMatch(CompletableFuture::isDone);
        }
        assertThat(checks).allSatisfy(check -> assertThat(check.join().status()).isEqualTo(200));
    }

    @Test
    void checksThatWaitForDeadLettersToMoveHoldNoDatabaseThread() {
        TestServer server = SharedServer.EXCLUSIVE.get();
        RawOci oci = new RawOci(server.url());
        String work = oci.post(
                        "/queues",
                        "{\"displayName\":\"stalled\",\"compartmentId\":\"stalled\",\"deadLetterQueueDeliveryCount\":1}")
                .accepted();
        String queue =
                oci.get("/workRequests/" + work).at("/resources/0/identifier").asString();
        TestAccount owner = TestAccount.on(
                server,
                server.bean(QueueService.class).outlines(null).stream()
                        .filter(each -> each.key().provider() == Provider.OCI)
                        .filter(each -> queue.contains(each.key().name()))
                        .findAny()
                        .orElseThrow()
                        .account());
        ThreadPoolExecutor databaseThreads = server.bean("accountExecutor", ThreadPoolExecutor.class);
        TransactionExecutor searches = server.bean("shortTransactions", TransactionExecutor.class);
        CompletableFuture<Boolean> mayMove = new CompletableFuture<>();
        try {
            for (int i = 0; i < searches.threads(); i++) {
                var unused = searches.submit(mayMove::join);
            }

            List<CompletableFuture<Reply>> checks = Stream.of("queues/stalled/idle?", "events?queue=stalled&type=sent&")
                    .map(check -> owner.begin("GET", check + "wait=100ms", ""))
                    .toList();

            checks.forEach(check ->
                    assertThat(failure(check.join(), 503, "Unavailable")).contains("did not complete"));
            await().atMost(Duration.ofSeconds(1)).until(() -> databaseThreads.getActiveCount() == 0);
        } finally {
            mayMove.complete(true);
            oci.delete("/queues/" + queue);
        }
    }

    static void occupy(ThreadPoolExecutor threads, CompletableFuture<Void> until) {
        for (int i = 0; i < threads.getMaximumPoolSize(); i++) {
            threads.execute(until::join);
        }
    }
}
