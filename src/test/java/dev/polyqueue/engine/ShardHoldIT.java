package dev.polyqueue.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.polyqueue.engine.citus.AnyNode;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.standard.StandardMessageProcessor;
import dev.polyqueue.engine.message.store.ClaimBudget;
import dev.polyqueue.engine.message.store.ClaimRequest;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.testtools.AccountClockService;
import dev.polyqueue.engine.time.ClockGuard;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.transaction.TransactionRunner;
import dev.polyqueue.testing.PostgresChoice;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.simple.JdbcClient;

/** A transaction that may run on a Citus worker holds each shard before it reads it. Tested on plain PostgreSQL. */
class ShardHoldIT {

    /** Each hold is one scan of this index. */
    private static final String COUNT_HOLDS =
            "SELECT pg_stat_get_xact_numscans('active_consumer_group_pkey'::regclass)";

    private static final String WRITTEN_TABLES = """
            SELECT relname FROM pg_locks JOIN pg_class ON pg_class.oid = relation
            WHERE pid = pg_backend_pid() AND mode = 'RowExclusiveLock' AND relkind = 'r'
            """;

    private final TestServer server = TestServer.shared();
    private final JdbcClient jdbc = server.bean(JdbcClient.class);
    private final TransactionRunner transactions = server.bean(TransactionRunner.class);

    @ParameterizedTest
    @ValueSource(strings = {"queueId", "topicId", "targetQueueId"})
    @Slow
    void eachTransactionHoldsEachShardOnceBeforeItsFirstRead(String key) {
        assumeFalse(PostgresChoice.isCitus(), "The coordinator doesn't count a worker's scans");
        Supplier<List<Long>> holdsSeenByReads = () -> {
            long before = holds();
            return Stream.of(1L, 1L, 2L, 1L)
                    .map(id -> jdbc.sql(COUNT_HOLDS + " WHERE :" + key + " > 0")
                                    .param(key, id)
                                    .query(Long.class)
                                    .single()
                            - before)
                    .toList();
        };

        AnyNode.run(0, () -> {
            assertThat(transactions.call(holdsSeenByReads)).containsExactly(1L, 1L, 2L, 2L);
            assertThat(transactions.call(holdsSeenByReads)).containsExactly(1L, 1L, 2L, 2L);
        });
        assertThat(transactions.call(holdsSeenByReads)).containsOnly(0L);
    }

    @Test
    void anEmptyReceiveHoldsItsShardOnAWorkerAndOtherwiseWritesNothing() {
        EngineFixture engine = EngineFixture.withClock();
        for (Queue queue : List.of(engine.standard(), engine.channelled(0), engine.mns(QueueKind.STANDARD, null))) {
            AnyNode.run(0, () -> assertThat(tablesWrittenByClaim(queue)).containsExactly("active_consumer_group"));
            assertThat(tablesWrittenByClaim(queue)).isEmpty();
        }
    }

    @Test
    void aWriteNeedsNoSeparateHold() {
        AnyNode.run(
                0,
                () -> transactions.call(() -> {
                    long before = holds();
                    server.bean(StandardMessageProcessor.class).probe(-1);
                    return assertThat(holds()).isEqualTo(before);
                }));
    }

    @Test
    void aWorkerLearnsFromTheCoordinatorThatAClockWasReset() {
        String account = EngineFixture.withClock().clock.account();
        ClockRegistry clocks = server.bean(ClockRegistry.class);
        server.bean(AccountClockService.class).save(account, clocks.now(account));
        Runnable claim = () -> transactions.call(() -> {
            server.bean(ClockGuard.class).hold(account::equals);
            return true;
        });

        AnyNode.run(0, claim);
        assertThat(clocks.isFrozen(account)).isTrue();

        server.database().jdbc().update("DELETE FROM account_clock WHERE account = ?", account);
        AnyNode.run(0, claim);
        assertThat(clocks.isFrozen(account)).isFalse();
    }

    @Test
    void aWorkerRunsNoStatementWhoseShardIsUnknown() {
        assertThatThrownBy(() -> AnyNode.run(
                        0,
                        () -> transactions.call(() -> jdbc.sql("SELECT 1 FROM delivery WHERE queue_id = :other")
                                .param("other", 1)
                                .query()
                                .listOfRows())))
                .hasMessageContaining("needs one of [queueId");
    }

    @Test
    void everyStatementOnADistributedTableNamesItsShard() {
        Pattern table = Pattern.compile("(FROM|JOIN|INTO|UPDATE)\\s+" + EngineSql.DISTRIBUTED_TABLE);
        Pattern key = Pattern.compile(":(queueId|rowQueueId|topicId)\\b");

        assertThat(EngineSql.STATEMENTS.entrySet().stream()
                        .filter(statement -> table.matcher(statement.getValue()).find())
                        .filter(statement -> !key.matcher(statement.getValue()).find())
                        .map(Map.Entry::getKey))
                .containsExactlyInAnyOrderElementsOf(EngineSql.ALL_SHARDS);
        assertThat(EngineSql.STATEMENTS.values())
                .as("a shard key is never an array")
                .allSatisfy(sql -> assertThat(sql).doesNotContainPattern(key + "::\\w+\\["));
    }

    private long holds() {
        return jdbc.sql(COUNT_HOLDS).query(Long.class).single();
    }

    private List<String> tablesWrittenByClaim(Queue queue) {
        ClaimRequest request = new ClaimRequest(
                queue,
                queue.primary(),
                null,
                false,
                new int[] {1},
                List.of("consumer"),
                Receive.ANY_SIZE,
                1_000,
                0,
                ClaimRequest.ANY_RECEIVES);
        return transactions.call(() -> {
            server.bean(StandardMessageProcessor.class)
                    .claim(List.of(request), server.bean(ClockRegistry.class).times(), new ClaimBudget(Long.MAX_VALUE));
            return jdbc.sql(WRITTEN_TABLES).query(String.class).list();
        });
    }
}
