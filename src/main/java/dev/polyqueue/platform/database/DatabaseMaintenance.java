package dev.polyqueue.platform.database;

import dev.polyqueue.engine.citus.Distribution;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import dev.polyqueue.engine.transaction.DiskSpace;
import dev.polyqueue.platform.database.citus.CitusRepository;
import dev.polyqueue.platform.database.citus.CitusRepository.Answer;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionAspectSupport;

/** Terminates the transactions of frozen servers, and tests whether the database can store messages. */
@Service
class DatabaseMaintenance {

    private static final Logger log = LoggerFactory.getLogger(DatabaseMaintenance.class);

    // Terminates this role's sessions that have waited too long for their client inside a transaction. That needs no
    // special privilege. The statement has no bind parameters, because it is also sent to Citus workers as text.
    private static final String END_FROZEN = """
            SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity
            WHERE datname = current_database() AND usename = session_user
              AND CASE WHEN application_name = %s AND wait_event IN ('ClientRead', 'ClientWrite')
                  AND xact_start IS NOT NULL AND state_change < clock_timestamp() - %d * interval '1 millisecond'
                THEN %s END
            """;

    /**
     * Only transactions that have written or locked rows have a transaction ID. The schema is checked because another
     * application may share the role and the application name.
     */
    private static final String HOLDS_LOCKS = """
            backend_xid IS NOT NULL AND pid IN (
              SELECT pid FROM pg_locks JOIN pg_class ON pg_class.oid = relation
              WHERE relnamespace = (SELECT relnamespace FROM pg_class WHERE oid = 'cluster'::regclass))""";

    /**
     * Excludes sessions that are waiting for another Citus node, which PostgreSQL reports as waiting for the client.
     * {@link #HOLDS_LOCKS} does not work on Citus, because the locked rows may be on other nodes.
     */
    private static final String WAITS_FOR_NO_NODE = """
            pid <> ALL (ARRAY(
              SELECT citus_pid_for_gpid(global_pid) FROM citus_stat_activity WHERE is_worker_query AND state = 'active'))""";

    private static final String APPLICATION_NAME = "current_setting('application_name')";

    /** Large enough to need new space on the disk. */
    private static final int TRIAL_BYTES = 65_536;

    /** Inserts a trial message that belongs to no queue. */
    private static final String STORE = """
            INSERT INTO delivery (queue_id, consumer_group_id, id, visible_at, sent_at, body)
            VALUES (:queueId, 0, :id, -1, 0, decode(repeat('00', :bytes), 'hex'))
            """;

    private final JdbcClient jdbc;
    private final CitusRepository citus;
    private final Distribution distribution;
    private final DatabaseTimeouts timeouts;
    private final DiskSpace disk;

    DatabaseMaintenance(
            JdbcClient jdbc,
            CitusRepository citus,
            Distribution distribution,
            DatabaseTimeouts timeouts,
            DiskSpace disk) {
        this.disk = disk;
        this.jdbc = jdbc;
        this.citus = citus;
        this.distribution = distribution;
        this.timeouts = timeouts;
    }

    /**
     * Terminates the transactions of servers that have been silent for longer than the idle transaction timeout.
     * PostgreSQL does that itself between statements, but not while a client is sending a statement or reading a
     * result.
     */
    @Transactional
    @Scheduled(fixedDelay = 1_000, initialDelay = 1_000)
    void endFrozenTransactions() {
        logEnded(jdbc.sql(endFrozen(APPLICATION_NAME)).query(Long.class).single());
    }

    /** Like {@link #endFrozenTransactions}, on the workers of a Citus cluster. Returns each worker's response. */
    @Transactional
    List<Answer> endFrozenTransactionsOnWorkers() {
        String name = jdbc.sql("SELECT quote_literal(" + APPLICATION_NAME + ")")
                .query(String.class)
                .single();
        List<Answer> answers = citus.askWorkers(endFrozen(name));
        answers.stream().filter(Answer::success).forEach(answer -> logEnded(Long.parseLong(answer.result())));
        return answers;
    }

    private String endFrozen(String applicationName) {
        return String.format(
                Locale.ROOT,
                END_FROZEN,
                applicationName,
                timeouts.idleTransaction().toMillis(),
                distribution.citus() ? WAITS_FOR_NO_NODE : HOLDS_LOCKS);
    }

    private static void logEnded(long sessions) {
        if (sessions > 0) {
            log.warn(
                    "Terminated {} database sessions left by a server that stopped responding during a transaction",
                    sessions);
        }
    }

    /** Makes a trial write and rolls it back; throws if it fails. On Citus, only the coordinator is tested. */
    @Transactional
    void tryToStore() {
        if (distribution.citus()) {
            citus.writeOnCoordinator();
        } else {
            disk.require(TRIAL_BYTES);
            store(0);
        }
        TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
    }

    /** Inserts a message on each node of a Citus cluster and rolls back; throws if one cannot store messages. */
    @Transactional
    void tryToStoreOnEachNode() {
        citus.unusedQueueIdOfEachNode().forEach(this::store);
        TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
    }

    private void store(long queueId) {
        jdbc.sql(STORE)
                .param("queueId", queueId)
                .param("bytes", TRIAL_BYTES)
                .param("id", ThreadLocalRandom.current().nextLong())
                .update();
    }
}
