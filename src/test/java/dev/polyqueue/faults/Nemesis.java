package dev.polyqueue.faults;

import static org.awaitility.Awaitility.await;

import dev.polyqueue.faults.Schedule.Step;
import dev.polyqueue.testing.TcpProxy;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.awaitility.core.ConditionTimeoutException;

/** Injects faults, heals them, and waits for progress after each. */
final class Nemesis {

    /**
     * Only a server that has stalled should take this long. Three servers and four Citus nodes overload two cores, and
     * even without a fault it can then take over a minute until every kind of request has succeeded on each server.
     */
    private static final Duration MAX_RECOVERY = Duration.ofMinutes(5);

    /** Traffic between two faults, in which a damage can show before the next fault happens to mend it. */
    private static final Duration CALM = Duration.ofSeconds(1);

    private static final int REPETITIONS = 5;
    private static final Duration BETWEEN_REPETITIONS = Duration.ofMillis(150);

    private record Strike(Fault fault, List<Node> affected, long start) {}

    private final Cluster cluster;
    private final Workload workload;
    private final History history;
    private final List<Node> running;
    private final List<Strike> unhealed = new ArrayList<>();

    /** @param workload which already uses all servers of the cluster */
    Nemesis(Cluster cluster, Workload workload, History history) {
        this.cluster = cluster;
        this.workload = workload;
        this.history = history;
        this.running = new ArrayList<>(cluster.nodes());
    }

    /** Runs the steps, and ends early if the servers do not recover from one, which the history then shows. */
    void run(Schedule schedule) throws SQLException, InterruptedException {
        if (!awaitProgress(history.now())) {
            throw new AssertionError("even without faults there is no " + missingProgress(0));
        }
        for (Step step : schedule.steps()) {
            letPass(CALM);
            inject(step.fault(), step);
            long healed = history.now();
            boolean recovered = awaitProgress(healed);
            for (Strike strike : unhealed) {
                history.add(new Injection(
                        strike.fault, numbers(strike.affected), strike.start, healed, numbers(running), history.now()));
            }
            unhealed.clear();
            if (!recovered) {
                return;
            }
        }
    }

    /** The servers that should be running. */
    List<Node> running() {
        return List.copyOf(running);
    }

    private void inject(Fault fault, Step step) throws SQLException, InterruptedException {
        List<Node> affected = switch (fault) {
            case JOIN,
                    TERMINATED_CONNECTIONS,
                    DATABASE_CRASH,
                    WORKER_JOIN,
                    WORKER_KILL,
                    WORKER_PAUSE,
                    WORKER_DRAIN,
                    SHARD_MOVES -> running();
            default -> List.of(running.get(step.server()));
        };
        unhealed.add(new Strike(fault, affected, history.now()));
        Node victim = affected.get(0);
        switch (fault) {
            case KILL -> {
                victim.process().kill9();
                remove(victim);
                injectMeanwhile(step);
            }
            case LEAVE -> {
                victim.process().stop();
                remove(victim);
            }
            case JOIN -> join();
            case PAUSE_DURING_JOIN -> {
                victim.process().pause();
                join();
                last(step);
                victim.process().resume();
            }
            case PAUSE -> {
                victim.process().pause();
                last(step);
                victim.process().resume();
            }
            case SILENT_CONNECTIONS -> {
                victim.network().forEach(TcpProxy::silenceOpenConnections);
                last(step);
                endSilence(victim, step);
            }
            case PARTITION -> {
                victim.network().forEach(TcpProxy::silenceAll);
                last(step);
                endSilence(victim, step);
            }
            case CUT_CONNECTIONS -> {
                for (int i = 0; i < REPETITIONS; i++) {
                    victim.network().forEach(TcpProxy::cut);
                    letPass(BETWEEN_REPETITIONS);
                }
            }
            case TERMINATED_CONNECTIONS -> {
                for (int i = 0; i < REPETITIONS; i++) {
                    cluster.storage().inject(fault, step);
                    letPass(BETWEEN_REPETITIONS);
                }
            }
            case DATABASE_CRASH, WORKER_JOIN, WORKER_KILL, WORKER_PAUSE, WORKER_DRAIN, SHARD_MOVES ->
                cluster.storage().inject(fault, step);
        }
    }

    private void last(Step step) throws SQLException, InterruptedException {
        letPass(step.duration().dividedBy(2));
        injectMeanwhile(step);
        letPass(step.duration().dividedBy(2));
    }

    private void injectMeanwhile(Step step) throws SQLException, InterruptedException {
        if (step.meanwhile() != null) {
            inject(step.meanwhile(), step);
        }
    }

    private static void endSilence(Node victim, Step step) {
        if (step.dropsData()) {
            victim.network().forEach(TcpProxy::cut);
        }
        victim.network().forEach(TcpProxy::resume);
    }

    private void join() {
        Node node = cluster.start();
        running.add(node);
        workload.use(node);
    }

    private void remove(Node node) {
        running.remove(node);
        workload.stopUsing(node);
    }

    private boolean awaitProgress(long since) {
        try {
            await().atMost(MAX_RECOVERY).until(() -> missingProgress(since).isEmpty());
            return true;
        } catch (ConditionTimeoutException stalled) {
            return false;
        }
    }

    private List<String> missingProgress(long since) {
        return Progress.missing(history, workload.queues(), numbers(running), since, Long.MAX_VALUE);
    }

    private static Set<Integer> numbers(List<Node> nodes) {
        return new TreeSet<>(nodes.stream().map(Node::number).toList());
    }

    /** The time itself is the input here: there is no condition to await. */
    static void letPass(Duration time) throws InterruptedException {
        Thread.sleep(time.toMillis());
    }
}
