package dev.polyqueue.platform.database;

import dev.polyqueue.engine.citus.Distribution;
import dev.polyqueue.engine.transaction.Outage;
import dev.polyqueue.engine.transaction.TransactionRunner;
import dev.polyqueue.platform.database.citus.CitusRepository;
import dev.polyqueue.platform.database.citus.CitusRepository.Answer;
import dev.polyqueue.platform.database.citus.CitusSetup;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Detects when another server distributes the tables, and from then on which Citus workers are unreachable. Requests
 * for queues on those workers then fail at once instead of holding up the batches of other queues.
 */
@Component
class CitusWorkerMonitor {

    private static final Logger log = LoggerFactory.getLogger(CitusWorkerMonitor.class);

    private final JdbcClient jdbc;
    private final CitusRepository citus;
    private final TransactionRunner transactions;
    private final Distribution distribution;
    private final DatabaseMaintenance maintenance;
    private final DatabaseStatus status;
    private final PoolSupervisor pools;
    private volatile List<Answer> unreachable = List.of();

    CitusWorkerMonitor(
            JdbcClient jdbc,
            CitusRepository citus,
            TransactionRunner transactions,
            Distribution distribution,
            DatabaseMaintenance maintenance,
            DatabaseStatus status,
            PoolSupervisor pools) {
        this.jdbc = jdbc;
        this.citus = citus;
        this.transactions = transactions;
        this.distribution = distribution;
        this.maintenance = maintenance;
        this.status = status;
        this.pools = pools;
    }

    @Scheduled(fixedDelay = 2_000, initialDelay = 2_000)
    void check() {
        if (distribution.citus()) {
            checkWorkers();
        } else if (transactions.call(() -> CitusSetup.isInstalled(jdbc) && citus.areTablesDistributed())) {
            distribution.switchToCitus();
            log.info("Another server has distributed the tables with Citus");
        }
    }

    private void checkWorkers() {
        List<Answer> failed = maintenance.endFrozenTransactionsOnWorkers().stream()
                .filter(answer -> !answer.success())
                .toList();
        List<String> workers = failed.stream().map(Answer::worker).toList();
        Set<Long> ids = failed.isEmpty() ? Set.of() : transactions.call(() -> citus.storedOn(workers));
        boolean newlyUnreachable =
                !unreachable.stream().map(Answer::worker).toList().containsAll(workers);
        distribution.setUnreachable(ids);
        unreachable = failed;
        if (newlyUnreachable) {
            pools.abandonWaitingCalls();
        }
        if (!failed.isEmpty()) {
            status.workerFailed(
                    Outage.WORKER_UNREACHABLE, new SQLException(failed.get(0).result()));
        }
    }

    /** Throws unless each worker can store messages. */
    void tryWorkers() {
        List<Answer> failed = unreachable;
        if (!failed.isEmpty()) {
            throw new IllegalStateException(new SQLException(
                    "connection to the remote node " + failed.get(0).worker() + " failed"));
        }
        maintenance.tryToStoreOnEachNode();
    }
}
