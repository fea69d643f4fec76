package dev.polyqueue.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.standard.StandardMessageProcessor;
import dev.polyqueue.engine.message.store.ClaimBudget;
import dev.polyqueue.engine.message.store.ClaimRequest;
import dev.polyqueue.engine.message.store.ClaimResult;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.transaction.TransactionExecutor;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.ServerPair;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import dev.polyqueue.testing.UsesServerPair;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * What PostgreSQL reads for a claim on a fair queue. Backlogs are written with SQL, so the server knows nothing about
 * them.
 */
class FairQueueCostIT {

    private static final int NEW = -2;
    private static final int RECEIVED = -3;
    private static final String NOISY = "1000000000000000000";
    private static final String DISTINCT = "hashtextextended(n::text, 0) & 4611686018427387903 | 1";

    private static final long MINUTE = Duration.ofMinutes(1).toMillis();
    private static final long HOUR = Duration.ofHours(1).toMillis();

    /** Enough to count 200 messages in flight and to compare a few hundred. */
    private static final int MAX_ENTRIES = 1_500;

    private static final int MAX_BUFFERS = 3_000;

    private static final String READ = """
            SELECT pg_stat_get_xact_numscans(key), pg_stat_get_xact_numscans(by_group),
                   pg_stat_get_xact_tuples_returned(key) + pg_stat_get_xact_tuples_returned(by_group),
                   pg_stat_get_xact_blocks_fetched(key) + pg_stat_get_xact_blocks_fetched(by_group)
                     + pg_stat_get_xact_blocks_fetched('delivery'::regclass)
            FROM (VALUES ('delivery_pkey'::regclass, 'delivery_message_group'::regclass)) AS index(key, by_group)
            """;

    private record Cost(List<String> bodies, long keyScans, long groupScans, long entries, long buffers, long micros) {}

    private TestServer server = TestServer.shared();
    private Queue queue;
    private long generated;

    @Test
    void aQueueWithoutGroupsHasNoIndexEntriesAndNoFurtherStatements() {
        newQueue();
        new EngineFixture(server).send(queue, "a", "b");

        Cost cost = claim(1);

        assertThat(cost.bodies()).containsExactly("a");
        assertThat(cost.keyScans()).as("one for each bucket, and the update").isEqualTo(5);
        assertThat(cost.groupScans()).isZero();
        assertThat(server.database()
                        .jdbc()
                        .queryForList(
                                "SELECT message_group_hash FROM delivery WHERE consumer_group_id = ?",
                                Long.class,
                                queue.primary().id()))
                .containsExactly(null, null);
    }

    @Test
    void noClaimReadsTheBacklog() {
        behindABacklog(20_000, 5_000);
        new EngineFixture(server).queues.delete(queue.key());
    }

    @Test
    @Extended
    void noClaimReadsABacklogOfAMillion() {
        try (TestServer own = TestServer.start()) {
            server = own;
            // Flushing the log for so many rows can hold up the other tests' commits for seconds
            own.database().jdbc().execute("ALTER TABLE delivery SET UNLOGGED");
            behindABacklog(1_000_000, 100_000);
        }
    }

    @Test
    @Slow
    @UsesExclusiveServer
    void anOldSnapshotDoesNotMakeClaimsReadDeletedMessages() throws SQLException {
        server = SharedServer.EXCLUSIVE.get();
        try (Connection snapshot = server.database().connect();
                Statement statement = snapshot.createStatement()) {
            newQueue();
            snapshot.setAutoCommit(false);
            snapshot.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            statement.execute("SET idle_in_transaction_session_timeout = 0; SELECT count(*) FROM queue");
            generate(200, RECEIVED, NOISY, HOUR, 0);
            generate(1_000, NEW, NOISY, -2 * HOUR, 0);
            generate(100_000, NEW, DISTINCT, -HOUR, HOUR - MINUTE);
            server.database()
                    .jdbc()
                    .update(
                            "DELETE FROM delivery WHERE consumer_group_id = ? AND message_group_hash <> " + NOISY,
                            queue.primary().id());

            // Now and then, a claim starts at the beginning.
            long least = Long.MAX_VALUE;
            for (int i = 0; i < 5; i++) {
                send("quiet");
                Cost cost = log("old snapshot", claim(1, Long.MAX_VALUE));
                assertThat(cost.bodies()).containsExactly("quiet");
                least = Math.min(least, cost.entries());
            }
            assertThat(least).isLessThan(MAX_ENTRIES);
        }
    }

    @Test
    @Slow
    @UsesServerPair
    void aGroupIsNoisyOnAllServers() {
        TestServer second = ServerPair.second();
        server = ServerPair.first();
        newQueue();
        generate(1_000, NEW, NOISY, -HOUR, 0);
        new EngineFixture(second).receive(queue, 1);
        new EngineFixture(server).receive(queue, 200);
        send("quiet");

        assertThat(EngineFixture.bodies(new EngineFixture(second).receive(queue, 1)))
                .containsExactly("quiet");
    }

    private void behindABacklog(int backlog, int groups) {
        newQueue();
        generate(200, RECEIVED, NOISY, HOUR, 0);
        generate(backlog, NEW, NOISY, -HOUR, HOUR - MINUTE);
        assertComesNext("quiet", "visible backlog");
        assertComesNext(null, "visible backlog, no group");
        assertCheap("only the backlog", claim(10));
        assertCheap("only the backlog, from the watermark", claim(10, Long.MAX_VALUE));

        generate(backlog, NEW, NOISY, 10 * MINUTE, 0);
        generate(groups, NEW, DISTINCT, 10 * MINUTE, MINUTE);
        assertComesNext("quiet", "and delayed messages");

        generate(groups, NEW, DISTINCT, -MINUTE / 2, 0);
        Cost manyGroups = claim(10);
        assertThat(manyGroups.bodies()).hasSize(10).containsOnly(DISTINCT);
        assertCheap("many quiet groups", manyGroups);

        generate(groups, RECEIVED, DISTINCT, HOUR, 0);
        generate(groups / 5, RECEIVED, NOISY, HOUR, 0);
        Cost counting = log("many in flight", claim(10));
        assertThat(counting.bodies()).hasSize(10).containsOnly(DISTINCT);
        assertThat(counting.entries()).isLessThan(groups + groups / 5 + MAX_ENTRIES);
        log("many in flight, again", claim(10));
    }

    private void assertComesNext(@Nullable String group, String situation) {
        send(group);
        Cost cost = claim(1);
        assertThat(cost.bodies()).as(situation).containsExactly("quiet");
        assertCheap(situation, cost);
    }

    private void assertCheap(String situation, Cost cost) {
        log(situation, cost);
        assertThat(cost.entries()).as("index entries, " + situation).isLessThan(MAX_ENTRIES);
        assertThat(cost.buffers()).as("buffers, " + situation).isLessThan(MAX_BUFFERS);
    }

    private Cost log(String situation, Cost cost) {
        LoggerFactory.getLogger(FairQueueCostIT.class).info("{} rows, {}: {}", generated, situation, cost);
        return cost;
    }

    private void newQueue() {
        queue = new EngineFixture(server).standard();
    }

    private long now() {
        return server.bean(ClockRegistry.class).now(queue.account());
    }

    private void send(@Nullable String group) {
        NewMessage message = NewMessage.fair(EngineFixture.bytes("quiet"), Attributes.NONE, 0, group);
        EngineFixture.get(new EngineFixture(server).messages.send(queue, List.of(message)));
    }

    /**
     * @param hash an expression of the number {@code n}, and the body
     * @param first when the first becomes visible, in milliseconds from now
     * @param span milliseconds from the first to the last
     */
    private void generate(int messages, int bucket, String hash, long first, long span) {
        long now = now();
        server.database()
                .jdbc()
                .update(
                        """
                INSERT INTO delivery (queue_id, consumer_group_id, bucket, visible_at, id, sent_at, receive_count, message_group_hash, body)
                SELECT ?, ?, ?, ? + n * ? / ?, ? + n, ?, ?, %s, ? FROM generate_series(1::int8, ?) AS n
                """.formatted(hash),
                        queue.id(),
                        queue.primary().id(),
                        bucket,
                        now + first,
                        span,
                        messages,
                        generated,
                        now,
                        bucket == RECEIVED ? 1 : 0,
                        EngineFixture.bytes(hash),
                        messages);
        generated += messages;
    }

    /** The worst case: it reads from the beginning, whatever the watermarks say. */
    private Cost claim(int limit) {
        return claim(limit, 0);
    }

    private Cost claim(int limit, long visibleSince) {
        ClaimRequest request = new ClaimRequest(
                queue,
                queue.primary(),
                null,
                false,
                new int[] {limit},
                List.of("consumer"),
                Receive.ANY_SIZE,
                HOUR,
                visibleSince,
                ClaimRequest.ANY_RECEIVES);
        return EngineFixture.get(server.bean("shortTransactions", TransactionExecutor.class)
                .submit(() -> {
                    long[] before = read();
                    long start = System.nanoTime();
                    ClaimResult result = server.bean(StandardMessageProcessor.class)
                            .claim(
                                    List.of(request),
                                    server.bean(ClockRegistry.class).times(),
                                    new ClaimBudget(Long.MAX_VALUE))
                            .get(0);
                    long micros = (System.nanoTime() - start) / 1_000;
                    long[] after = read();
                    return new Cost(
                            EngineFixture.bodies(result.deliveriesByReceiver().get(0)),
                            after[0] - before[0],
                            after[1] - before[1],
                            after[2] - before[2],
                            after[3] - before[3],
                            micros);
                }));
    }

    private long[] read() {
        return server.bean(JdbcClient.class)
                .sql(READ)
                .query((row, n) -> new long[] {row.getLong(1), row.getLong(2), row.getLong(3), row.getLong(4)})
                .single();
    }
}
