package dev.polyqueue.platform.database;

import dev.polyqueue.engine.database.DatabaseTimeouts;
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

    // A role may end its own sessions. Only transactions that have written or locked rows have a transaction ID.
    private static final String END_FROZEN = """
            SELECT pg_terminate_backend(pid) FROM pg_stat_activity
            WHERE datname = current_database() AND usename = session_user
              AND application_name = current_setting('application_name') AND backend_xid IS NOT NULL
              AND wait_event IN ('ClientRead', 'ClientWrite')
              AND state_change < clock_timestamp() - :millis * interval '1 millisecond'
            """;

    /** The message belongs to no queue. It is large enough to need new space on the disk. */
    private static final String STORE = """
            INSERT INTO delivery (queue_id, consumer_group_id, id, visible_at, sent_at, body)
            VALUES (0, 0, pg_backend_pid(), -1, 0, decode(repeat('00', 65536), 'hex'))
            """;

    private final JdbcClient jdbc;
    private final DatabaseTimeouts timeouts;

    DatabaseMaintenance(JdbcClient jdbc, DatabaseTimeouts timeouts) {
        this.jdbc = jdbc;
        this.timeouts = timeouts;
    }

    /**
     * Ends the transactions of other servers that have been silent for longer than the idle transaction timeout. PostgreSQL does that
     * itself between statements, but not while a server sends a statement or reads a result.
     */
    @Transactional
    @Scheduled(fixedDelay = 1_000, initialDelay = 1_000)
    void endFrozenTransactions() {
        int ended = jdbc.sql(END_FROZEN)
                .param("millis", timeouts.idleTransaction().toMillis())
                .query(Boolean.class)
                .list()
                .size();
        if (ended > 0) {
            log.warn("Ended {} database sessions of a server that has gone silent in a transaction", ended);
        }
    }

    /** Inserts a message and rolls back; throws if messages cannot be stored. */
    @Transactional
    void tryToStore() {
        jdbc.sql(STORE).update();
        TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
    }
}
