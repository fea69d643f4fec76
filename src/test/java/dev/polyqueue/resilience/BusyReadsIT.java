package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.admin.testtools.TestAccount;
import dev.polyqueue.api.mns.conformance.RawMns;
import dev.polyqueue.engine.concurrent.WorkerPool;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import software.amazon.awssdk.services.sqs.model.RequestThrottledException;

/** A server that has more reads than it can take. */
@UsesExclusiveServer
class BusyReadsIT {

    @Test
    void readsGetTheThrottlingErrorOfTheirApiWhileMessagesFlow() {
        TestServer server = SharedServer.EXCLUSIVE.get();
        TestAccount account = TestAccount.on(server);
        String queue =
                account.sqs.createQueue(request -> request.queueName("orders")).queueUrl();
        RawMns mns = new RawMns(server.url());
        mns.put("/queues/busy-reads", "").is(201);
        var oci = new dev.polyqueue.api.oci.conformance.RawOci(server.url());
        String work = oci.post("/queues", "{\"displayName\":\"busy-reads\",\"compartmentId\":\"busy-reads\"}")
                .accepted();
        String ociQueue = "/queues/"
                + oci.get("/workRequests/" + work).at("/resources/0/identifier").asString();
        WorkerPool pool = server.bean("readPool", WorkerPool.class);
        CompletableFuture<Boolean> scansEnd = new CompletableFuture<>();
        try {
            fill(pool, scansEnd);

            assertThatThrownBy(() -> account.sqs.getQueueAttributes(
                            request -> request.queueUrl(queue).attributeNames(QueueAttributeName.ALL)))
                    .isInstanceOf(RequestThrottledException.class);
            oci.get(ociQueue + "/stats").refused(429, "TooManyRequests");
            mns.get("/queues/busy-reads").refused(400, "QpsLimitExceeded");
            mns.get("/queues/busy-reads/messages?peekonly=true").refused(400, "QpsLimitExceeded");
            assertThat(account.get("queues/orders/messages").status()).isEqualTo(429);

            assertThat(account.sqs
                            .getQueueAttributes(
                                    request -> request.queueUrl(queue).attributeNames(QueueAttributeName.QUEUE_ARN))
                            .attributes())
                    .containsOnlyKeys(QueueAttributeName.QUEUE_ARN);
            mns.get("/queues").is(200);
            mns.get("/topics").is(200);

            account.send(queue, "order");
            assertThat(account.receive(queue)).hasSize(1);
            assertThat(account.get("events?queue=orders&type=received&wait=10s").status())
                    .isEqualTo(200);
        } finally {
            scansEnd.complete(true);
            await().until(() -> mns.get("/queues/busy-reads").status() == 200);
            mns.delete("/queues/busy-reads");
            oci.delete(ociQueue);
        }
    }

    @Test
    void theConsoleShowsQueuesWithoutNewCounts() {
        TestServer server = SharedServer.EXCLUSIVE.get();
        TestAccount account = TestAccount.on(server);
        account.sqs.createQueue(request -> request.queueName("orders"));
        WorkerPool pool = server.bean("readPool", WorkerPool.class);
        CompletableFuture<Boolean> scansEnd = new CompletableFuture<>();
        try {
            fill(pool, scansEnd);

            assertThat(Stream.of("queues", "queues/orders", "diagram").map(account::get))
                    .allSatisfy(page -> assertThat(page.status()).isEqualTo(200));
        } finally {
            scansEnd.complete(true);
            await().until(() -> account.get("queues/orders/messages").status() == 200);
        }
    }

    /** Occupies all threads, and then all places in the pool's queue. */
    static void fill(WorkerPool pool, CompletableFuture<Boolean> until) {
        Semaphore running = new Semaphore(0);
        for (int i = 0; i < pool.threads(); i++) {
            var unused = pool.run(() -> {
                running.release();
                until.join();
            });
        }
        await().until(() -> running.availablePermits() == pool.threads());
        assertThat(Stream.generate(() -> pool.submit(() -> true))
                        .limit(20_000)
                        .anyMatch(CompletableFuture::isCompletedExceptionally))
                .isTrue();
    }
}
