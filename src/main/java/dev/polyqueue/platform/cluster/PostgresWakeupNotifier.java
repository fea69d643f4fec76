package dev.polyqueue.platform.cluster;

import dev.polyqueue.engine.queue.WakeupNotifier;
import dev.polyqueue.engine.transaction.FailureLog;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;

/**
 * Wakes other servers through LISTEN and NOTIFY. A notifying transaction holds an instance-wide PostgreSQL lock while
 * it commits, so wake-ups are batched into at most one NOTIFY every 10 ms.
 *
 * <p>The listener is the only part of a running server that holds on to a connection and needs its own session.
 */
final class PostgresWakeupNotifier implements WakeupNotifier, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(PostgresWakeupNotifier.class);
    private static final FailureLog failures = new FailureLog(PostgresWakeupNotifier.class);
    private static final int IDS_PER_NOTICE = 350; // a payload has less than 8,000 bytes
    /** The payload that announces a change to queues. Any other number is a queue ID. */
    private static final long QUEUES = 0;

    private static final int LISTEN_MILLIS = 1_000;
    private static final long THROTTLE_MILLIS = 10;
    private static final long RETRY_MILLIS = 1_000;

    /** Opens the listener's connection, which must have a read timeout. */
    @FunctionalInterface
    interface Connector {
        Connection connect() throws SQLException;
    }

    @FunctionalInterface
    private interface Loop {
        void run() throws SQLException, InterruptedException;
    }

    private final Connector connector;
    private final String channel;
    private final JdbcClient jdbc;
    private final TransactionOperations transactions;
    private final String sender;
    private final Set<Long> unsent = ConcurrentHashMap.newKeySet();
    private final Semaphore pending = new Semaphore(0);
    private final List<LongConsumer> listeners = new CopyOnWriteArrayList<>();
    private final List<Runnable> queueListeners = new CopyOnWriteArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean closed;

    /**
     * @param channel an unquoted identifier that no other installation in the database uses
     * @param sender identifies this server, so that it can ignore its own notifications
     */
    PostgresWakeupNotifier(
            Connector connector, String channel, JdbcClient jdbc, TransactionOperations transactions, int sender) {
        this.connector = connector;
        this.channel = channel;
        this.jdbc = jdbc;
        this.transactions = transactions;
        this.sender = Integer.toString(sender);
        start("notify", this::sendNotifications);
        start("listen", this::receiveNotifications);
    }

    @Override
    public void notifyMessagesAvailable(long queueId) {
        enqueue(queueId);
    }

    private void enqueue(long payload) {
        if (unsent.add(payload)) {
            pending.release();
        }
    }

    @Override
    public void onMessagesAvailable(LongConsumer listener) {
        listeners.add(listener);
    }

    @Override
    public void notifyQueuesChanged() {
        enqueue(QUEUES);
    }

    @Override
    public void onQueuesChanged(Runnable listener) {
        queueListeners.add(listener);
    }

    @Override
    public void close() {
        closed = true;
        threads.forEach(Thread::interrupt);
    }

    private void start(String name, Loop loop) {
        Thread thread = Thread.ofPlatform().name(name).daemon().unstarted(() -> keepRunning(loop));
        threads.add(thread);
        thread.start();
    }

    private void keepRunning(Loop loop) {
        try {
            while (!closed) {
                try {
                    loop.run();
                } catch (SQLException | RuntimeException failure) {
                    if (closed) {
                        log.debug("Notifications between servers were stopped", failure);
                    } else {
                        failures.log(failure, "Notifications between servers (LISTEN, NOTIFY) failed, trying again");
                    }
                }
                TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void sendNotifications() throws InterruptedException {
        while (!closed) {
            pending.acquire();
            pending.drainPermits();
            List<Long> ids = take();
            if (!ids.isEmpty()) {
                String notice = ids.stream().map(String::valueOf).collect(Collectors.joining(",", sender + ":", ""));
                transactions.executeWithoutResult(_ -> jdbc.sql("SELECT pg_notify(?, ?)")
                        .params(channel, notice)
                        .query(_ -> {}));
            }
            TimeUnit.MILLISECONDS.sleep(THROTTLE_MILLIS);
        }
    }

    private List<Long> take() {
        List<Long> ids = new ArrayList<>();
        for (Iterator<Long> each = unsent.iterator(); each.hasNext() && ids.size() < IDS_PER_NOTICE; ) {
            ids.add(each.next());
            each.remove();
        }
        if (!unsent.isEmpty()) {
            pending.release();
        }
        return ids;
    }

    private void receiveNotifications() throws SQLException {
        try (Connection connection = connector.connect();
                Statement statement = connection.createStatement()) {
            statement.execute("LISTEN " + channel);
            PGConnection notifications = connection.unwrap(PGConnection.class);
            while (!closed) {
                PGNotification[] received = notifications.getNotifications(LISTEN_MILLIS);
                if (received == null || received.length == 0) {
                    statement.execute(""); // a ping, to tell a dead connection from a quiet one
                } else {
                    Stream.of(received).forEach(notice -> handle(notice.getParameter()));
                }
            }
        }
    }

    private void handle(String notice) {
        int colon = notice.indexOf(':');
        if (colon < 0 || notice.substring(0, colon).equals(sender)) {
            return;
        }
        for (String number : notice.substring(colon + 1).split(",")) {
            long id = Long.parseLong(number);
            if (id == QUEUES) {
                queueListeners.forEach(Runnable::run);
            } else {
                listeners.forEach(listener -> listener.accept(id));
            }
        }
    }
}
