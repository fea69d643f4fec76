package dev.polyqueue.platform.database;

import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import dev.polyqueue.engine.transaction.DiskSpace;
import dev.polyqueue.engine.transaction.Distribution;
import dev.polyqueue.platform.database.CitusRepository.Answer;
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

/** Keeps the database usable when other servers freeze, and finds out whether it is. */
@Service
class DatabaseMaintenance {

    private static final Logger log = LoggerFactory.getLogger(DatabaseMaintenance.class);

    // A role may end its own sessions. Workers get the text, so it has no parameters.
    private static final String END_FROZEN = """
            SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity
            WHERE datname = current_database() AND usename = session_user
              AND CASE WHEN application_name = %s AND wait_event IN ('ClientRead', 'ClientWrite')
                  AND xact_start IS NOT NULL AND state_change < clock_timestamp() - %d * interval '1 millisecond'
                THEN %s END
            """;

    /** Only transactions that have written or locked rows have a transaction ID. */
    private static final String HOLDS_LOCKS = "backend_xid IS NOT NULL";

    /** On Citus, the rows may be on other nodes, and waiting for one of those is reported as waiting for the client. */
    private static final String WAITS_FOR_NO_NODE = """
            pid <> ALL (ARRAY(
              SELECT citus_pid_for_gpid(global_pid) FROM citus_stat_activity WHERE is_worker_query AND state = 'active'))""";

    private static final String OWN_NAME = "current_setting('application_name')";

    /** Large enough to need new space on the disk. */
    private static final int TRIAL_BYTES = 65_536;

    /** The message belongs to no queue. */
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
     * Ends the transactions of other servers that have been silent for longer than the idle transaction timeout. PostgreSQL does that
     * itself between statements, but not while a server sends a statement or reads a result.
     */
    @Transactional
    @Scheduled(fixedDelay = 1_000, initialDelay = 1_000)
    void endFrozenTransactions() {
        logEnded(jdbc.sql(endFrozen(OWN_NAME)).query(Long.class).single());
    }

    /** Does the same on the workers of a Citus cluster, and returns how each has answered. */
    @Transactional
    List<Answer> endFrozenTransactionsOnWorkers() {
        String name = jdbc.sql("SELECT quote_literal(" + OWN_NAME + ")")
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
            log.warn("Ended {} database sessions of a server that has gone silent in a transaction", sessions);
        }
    }

    /** Writes and rolls back; throws if messages cannot be stored. On Citus, it tries only the coordinator. */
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

    /** Throws unless a node answers. */
    @Transactional
    void tryToConnect() {
        jdbc.sql("SELECT 1").query(row -> {});
    }

    private void store(long queueId) {
        jdbc.sql(STORE)
                .param("queueId", queueId)
                .param("bytes", TRIAL_BYTES)
                .param("id", ThreadLocalRandom.current().nextLong())
                .update();
    }
}
