package dev.polyqueue.platform.database;

import dev.polyqueue.engine.citus.Distribution;
import dev.polyqueue.engine.citus.NodeAffinity;
import dev.polyqueue.engine.transaction.Outage;
import dev.polyqueue.engine.transaction.TransactionRunner;
import dev.polyqueue.platform.database.citus.CitusRepository;
import dev.polyqueue.platform.database.citus.CitusRepository.Answer;
import dev.polyqueue.platform.database.citus.CitusSetup;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Detects when another server distributes the tables, and from then on which Citus workers are unreachable. Requests
 * for queues on those workers then fail at once instead of holding up the batches of other queues. Also keeps the
 * {@link NodeAffinity} up to date.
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
    private final DatabaseStart start;
    private final NodeAffinity affinity;
    private volatile List<Answer> unreachable = List.of();

    CitusWorkerMonitor(
            JdbcClient jdbc,
            CitusRepository citus,
            TransactionRunner transactions,
            Distribution distribution,
            DatabaseMaintenance maintenance,
            DatabaseStatus status,
            PoolSupervisor pools,
            DatabaseStart start,
            NodeAffinity affinity) {
        this.jdbc = jdbc;
        this.citus = citus;
        this.transactions = transactions;
        this.distribution = distribution;
        this.maintenance = maintenance;
        this.status = status;
        this.pools = pools;
        this.start = start;
        this.affinity = affinity;
    }

    /** Until the placements are known, the readiness probe of every node can wait for the same failed worker. */
    @EventListener(ApplicationStartedEvent.class)
    void learnPlacements() {
        if (distribution.citus() && affinity.nodes() > 1) {
            affinity.update(transactions.call(citus::workersById), List.of());
        }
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
        Map<Long, String> workersById =
                failed.isEmpty() && affinity.nodes() == 1 ? Map.of() : transactions.call(citus::workersById);
        Set<Long> ids = workersById.keySet().stream()
                .filter(id -> workers.contains(workersById.get(id)))
                .collect(Collectors.toSet());
        boolean newlyUnreachable =
                !unreachable.stream().map(Answer::worker).toList().containsAll(workers);
        distribution.setUnreachable(ids);
        unreachable = failed;
        affinity.update(workersById, workers);
        if (newlyUnreachable) {
            pools.abandonWaitingCalls();
        }
        if (!failed.isEmpty()) {
            status.workerFailed(
                    Outage.WORKER_UNREACHABLE,
                    new SQLException(failed.getFirst().result()));
        }
    }

    /** Tries the nodes that are new or down. This has its own thread, because a silent node takes seconds to fail. */
    @Scheduled(fixedDelay = 1_000)
    void identifyNodes() {
        for (int node = 0; node < start.nodes().size(); node++) {
            if (!affinity.isKnownUp(node)) {
                String address = CitusSetup.identify(start.nodes().get(node), start.database()::connectToNode)
                        .orElse(null);
                if (address == null || unreachable.stream().map(Answer::worker).anyMatch(address::equals)) {
                    affinity.markDown(node);
                } else {
                    affinity.markUp(node, address);
                }
            }
        }
    }

    /** Throws unless each worker can store messages. */
    void tryWorkers() {
        List<Answer> failed = unreachable;
        if (!failed.isEmpty()) {
            throw new IllegalStateException(new SQLException(
                    "connection to the remote node " + failed.getFirst().worker() + " failed"));
        }
        maintenance.tryToStoreOnEachNode();
    }
}
