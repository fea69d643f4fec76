package dev.polyqueue.engine.rollcall;

import dev.polyqueue.engine.concurrent.Deadline;
import dev.polyqueue.engine.queue.QueueListener;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.queue.WakeupNotifier;
import dev.polyqueue.engine.rollcall.RunningServerRepository.Server;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.topic.TopicCache;
import dev.polyqueue.engine.transaction.ChangeCounter;
import dev.polyqueue.engine.transaction.TransactionRunner;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

/**
 * Calls the roll of the servers that share the database, and answers the calls of the others. A call counts as a
 * change, so servers notice it as they notice a new queue, and need no heartbeat.
 */
@Service
public class RollCallService implements QueueListener {

    /** A server that is silent for this long counts as stopped, until it notices and joins again. */
    private static final Duration MAX_SILENCE = Duration.ofSeconds(15);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final UUID id = UUID.randomUUID();
    private final RunningServerRepository servers;
    private final TransactionRunner transactions;
    private final ChangeCounter changes;
    private final WakeupNotifier notifier;
    private final ClockRegistry clocks;
    private final ObjectProvider<QueueService> queues;
    private final ObjectProvider<TopicCache> topics;

    private final AtomicBoolean mayBeAsked = new AtomicBoolean(true);
    private String files = "";
    private boolean hasLeft;

    RollCallService(
            RunningServerRepository servers,
            TransactionRunner transactions,
            ChangeCounter changes,
            WakeupNotifier notifier,
            ClockRegistry clocks,
            ObjectProvider<QueueService> queues,
            ObjectProvider<TopicCache> topics) {
        this.servers = servers;
        this.transactions = transactions;
        this.changes = changes;
        this.notifier = notifier;
        this.clocks = clocks;
        this.queues = queues;
        this.topics = topics;
    }

    /**
     * The outcome of a roll call.
     *
     * @param files what the other running servers have {@linkplain #join joined} with
     * @param silent how many servers have neither answered nor stopped in an orderly way
     */
    public record Answers(Set<String> files, int silent) {}

    /** Waits until every other server has answered, and so obeys all changes that were committed before. */
    public Answers call() {
        return call("");
    }

    /** Like {@link #call()}, for only the servers that have {@linkplain #join joined} with this text in a version. */
    public Answers call(String part) {
        Map<UUID, Long> asked = transactions.call(() -> {
            List<Server> others = servers.askAllBut(id, part);
            if (!others.isEmpty()) {
                changes.raise();
            }
            return others.stream().collect(Collectors.toMap(Server::id, Server::asked));
        });
        if (asked.isEmpty()) {
            return new Answers(Set.of(), 0);
        }
        notifier.notifyQueuesChanged();
        Deadline deadline = Deadline.after(MAX_SILENCE);
        while (true) {
            List<Server> others = transactions.call(servers::all).stream()
                    .filter(server -> asked.containsKey(server.id()))
                    .toList();
            List<Server> silent = others.stream()
                    .filter(server -> server.answered() < asked.getOrDefault(server.id(), 0L))
                    .toList();
            if (silent.isEmpty() || deadline.hasPassed()) {
                silent.forEach(server -> forget(server.id()));
                Set<String> running = others.stream()
                        .filter(server -> !silent.contains(server))
                        .flatMap(server -> Stream.of(server.files().split(" ", -1)))
                        .collect(Collectors.toSet());
                return new Answers(running, silent.size());
            }
            Deadline.after(POLL_INTERVAL).await();
        }
    }

    private void forget(UUID server) {
        write(() -> {
            servers.remove(server);
            changes.raise(); // so that it notices, if it is only slow
        });
    }

    /** @param versions identify this server's queue files, and have no spaces */
    public synchronized void join(List<String> versions) {
        files = String.join(" ", versions);
        joinAgain();
    }

    private synchronized void joinAgain() {
        if (!hasLeft) {
            write(() -> servers.join(id, files, clocks.service().now()));
        }
    }

    /** Spares the next roll call the wait for this server. */
    public synchronized void leave() {
        hasLeft = true;
        write(() -> servers.remove(id));
    }

    @Override
    public void someChanged() {
        mayBeAsked.set(true);
    }

    /** Reads the database only after a change. */
    @Scheduled(fixedDelay = 250)
    void answerIfAsked() {
        if (mayBeAsked.getAndSet(false)) {
            try {
                transactions.call(() -> servers.find(id)).ifPresentOrElse(this::answer, this::joinAgain);
            } catch (RuntimeException failure) {
                mayBeAsked.set(true);
                throw failure;
            }
        }
    }

    private void answer(Server self) {
        if (self.answered() < self.asked()) {
            queues.getObject().refresh(); // also starts and stops the pollers of triggers
            topics.getObject().refresh();
            write(() -> servers.answer(self));
        }
    }

    private void write(Runnable statements) {
        transactions.call(() -> {
            statements.run();
            return true;
        });
    }
}
