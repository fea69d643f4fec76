package dev.polyqueue.resilience;

import static dev.polyqueue.resilience.RawCalls.element;
import static dev.polyqueue.resilience.RawCalls.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.admin.testtools.CreatedAccount;
import dev.polyqueue.testing.PostgresChoice;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import jakarta.persistence.EntityManagerFactory;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.apache.commons.logging.Log;
import org.hibernate.SessionFactory;
import org.hibernate.stat.Statistics;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.util.ReflectionTestUtils;

/** A request about a whole account runs no statement for each of its idle queues, topics or subscriptions. */
class AccountStatementsIT {

    private static final int NEIGHBORS = 40;

    private final TestServer server = SharedServer.EXCLUSIVE.get();
    private final RawCalls calls = new RawCalls(server.url());

    @Test
    @UsesExclusiveServer
    void aResetSkipsEmptyQueuesAndTopics() {
        String queue = "&QueueUrl=" + element(calls.sqs("CreateQueue&QueueName=used"), "QueueUrl");

        assertNoStatementForEach(
                i -> {
                    ok(calls.sqs("CreateQueue&QueueName=idle" + i));
                    ok(calls.sns("CreateTopic&Name=idle" + i));
                },
                () -> {
                    ok(calls.sqs("SendMessage&MessageBody=held" + queue));
                    ok(calls.sqs("SendMessage&MessageBody=waiting" + queue));
                    ok(calls.sqs("ReceiveMessage" + queue));
                    assertThat(ok(calls.post("/_polyqueue/reset?wait=0s", ""))).contains("\"inFlight\":1");
                    assertThat(ok(calls.sqs("ReceiveMessage" + queue))).doesNotContain("<Body>");
                });
    }

    @Test
    @UsesExclusiveServer
    void aSearchOfAllQueuesSkipsEmptyOnes() {
        String standard = element(calls.sqs("CreateQueue&QueueName=used"), "QueueUrl");
        String fifo = element(
                calls.sqs("CreateQueue&QueueName=used.fifo&Attribute.1.Name=FifoQueue&Attribute.1.Value=true"),
                "QueueUrl");
        ok(calls.sqs("SendMessage&MessageBody=needle-1&DelaySeconds=900&QueueUrl=" + standard));
        ok(calls.sqs("SendMessage&MessageBody=needle-2&MessageGroupId=a&MessageDeduplicationId=a&QueueUrl=" + fifo));

        assertNoStatementForEach(
                i -> ok(calls.sqs("CreateQueue&QueueName=idle" + i)),
                () -> assertThat(ok(calls.request("/_polyqueue/search?account=default&search=needle")))
                        .contains("needle-1"));

        assertThat(ok(calls.request("/_polyqueue/search?account=default&search=needle-2")))
                .contains("used.fifo");
    }

    @Test
    @UsesExclusiveServer
    void theDiagramLooksUpMissingQueuesTogether() {
        String subscribe = "Subscribe&Protocol=sqs&TopicArn=" + element(calls.sns("CreateTopic&Name=hub"), "TopicArn")
                + "&Endpoint=arn:aws:sqs:us-east-1:000000000000:gone";
        ok(calls.sns(subscribe));

        assertNoStatementForEach(
                i -> ok(calls.sns(subscribe + i)),
                () -> assertThat(ok(calls.request("/_polyqueue/diagram?account=default")))
                        .contains("The queue does not exist"));
    }

    /** Two IDs, the queue and its consumer group, and now and then the size of all definitions. */
    @Test
    @UsesExclusiveServer
    void aNewAccountNeedsOnlyTheStatementsThatStoreEachQueue() {
        long one = statements(() -> createAndDeleteAccount(1));
        long many = statements(() -> createAndDeleteAccount(1 + NEIGHBORS));

        assertThat(one).isPositive();
        if (!PostgresChoice.isCitus()) {
            assertThat(many - one).isLessThan(5 * NEIGHBORS);
        }
    }

    private void createAndDeleteAccount(int queues) {
        List<String> names =
                IntStream.range(0, queues).mapToObj("{name: q%d}"::formatted).toList();
        try (CreatedAccount account = CreatedAccount.on(server, "sqs: {queues: " + names + "}")) {
            assertThat(account.queues()).hasSize(queues);
            ok(calls.request("/_polyqueue/accounts/" + account.tools.number).DELETE());
        }
    }

    private void assertNoStatementForEach(IntConsumer createNeighbor, Runnable requests) {
        long alone = statements(requests);
        IntStream.range(0, NEIGHBORS).forEach(createNeighbor);
        long crowded = statements(requests);

        assertThat(alone).isPositive();
        if (!PostgresChoice.isCitus()) { // where some statements serve one queue or one shard
            assertThat(crowded).isLessThan(alone + NEIGHBORS / 2);
        }
    }

    /** The fewest of several counts, because the first run fills caches, and other threads may add to any. */
    private long statements(Runnable requests) {
        Statistics hibernate = server.bean(EntityManagerFactory.class)
                .unwrap(SessionFactory.class)
                .getStatistics();
        JdbcTemplate jdbc = server.bean(JdbcTemplate.class);
        // The class's own logger would count the statements of other servers too
        Object log = Objects.requireNonNull(ReflectionTestUtils.getField(jdbc, "logger"));
        AtomicLong counted = new AtomicLong();
        AtomicLong fewest = new AtomicLong(Long.MAX_VALUE);
        server.withoutJobs(() -> {
            hibernate.setStatisticsEnabled(true);
            ReflectionTestUtils.setField(jdbc, "logger", countingLog(counted));
            try {
                for (int i = 0; i < 3; i++) {
                    hibernate.clear();
                    counted.set(0);
                    requests.run();
                    fewest.accumulateAndGet(hibernate.getPrepareStatementCount() + counted.get(), Math::min);
                }
            } finally {
                ReflectionTestUtils.setField(jdbc, "logger", log);
                hibernate.setStatisticsEnabled(false);
            }
        });
        return fewest.get();
    }

    private static Object countingLog(AtomicLong statements) {
        return Proxy.newProxyInstance(Log.class.getClassLoader(), new Class<?>[] {Log.class}, (log, method, args) -> {
            if (args != null && String.valueOf(args[0]).startsWith("Executing prepared SQL statement")) {
                statements.incrementAndGet();
            }
            return method.getName().equals("isDebugEnabled");
        });
    }
}
