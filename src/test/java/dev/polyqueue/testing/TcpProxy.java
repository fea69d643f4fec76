package dev.polyqueue.testing;

import dev.polyqueue.engine.concurrent.Deadline;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A network between a server and its database that a test can break.
 *
 * <p>A silent connection is a black hole: neither bytes nor a close pass in either direction, and neither end gets an
 * error. What was sent meanwhile arrives after {@link #resume()}, as TCP would retransmit it. Unlike a dead host, the
 * proxy's operating system still answers keepalive probes and accepts connections, so only timeouts of the application
 * detect the silence.
 */
public final class TcpProxy implements AutoCloseable {

    private static final String JDBC = "jdbc:";
    private static final int BACKLOG = 200;
    private static final int CONNECT_TIMEOUT_MILLIS = 30_000;
    private static final int BUFFER_BYTES = 16 * 1024;

    /** Small, so that the writer of a long transfer blocks on a silent connection. */
    private static final int SOCKET_BUFFER_BYTES = 64 * 1024;

    private static final int LONG_TRANSFER_BYTES = 128 * 1024;

    /** The way that bytes take. */
    public enum Direction {
        TO_DATABASE,
        FROM_DATABASE
    }

    /** Waits for the first bytes that meet a condition, which is tested before they are passed on. */
    private record Watch(Predicate<Chunk> condition, Consumer<Connection> action) {}

    /** @param transferred the bytes that went in this direction since the last ones in the other, including these */
    private record Chunk(Direction direction, byte[] bytes, int length, long transferred) {

        boolean contains(String text) {
            return new String(bytes, 0, length, StandardCharsets.ISO_8859_1).contains(text);
        }
    }

    private final InetSocketAddress target;
    private final ServerSocket listener;
    private final Set<Connection> connections = new HashSet<>();
    private final List<Watch> watches = new ArrayList<>();
    private boolean newConnectionsAreSilent;
    private volatile Duration latency = Duration.ZERO;

    private TcpProxy(InetSocketAddress target) throws IOException {
        this.target = target;
        this.listener = new ServerSocket(0, BACKLOG, InetAddress.getLoopbackAddress());
        listener.setReceiveBufferSize(SOCKET_BUFFER_BYTES);
    }

    /** Starts a proxy on a free port of the loopback interface. */
    public static TcpProxy to(String host, int port) {
        try {
            TcpProxy proxy = new TcpProxy(new InetSocketAddress(host, port));
            inBackground(proxy::accept);
            return proxy;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts a proxy to the PostgreSQL server of the database. {@link #route} gives the URL that leads through it. */
    public static TcpProxy to(TestDatabase database) {
        URI address = address(database);
        return to(address.getHost(), address.getPort());
    }

    /** Returns the same database with a URL that leads through this proxy. */
    public TestDatabase route(TestDatabase database) {
        String url = database.url().replace(address(database).getRawAuthority(), "127.0.0.1:" + port());
        return new TestDatabase(database.name(), url, database.user(), database.password());
    }

    /** The port on which the proxy listens. */
    public int port() {
        return listener.getLocalPort();
    }

    /** Delays the database's responses, as an overloaded machine does. Zero ends that. */
    public void delayResponses(Duration delay) {
        latency = delay;
    }

    /** Silences the connections that are open now, while new ones work, as after a failover from a dead host. */
    public synchronized void silenceOpenConnections() {
        connections.forEach(connection -> connection.silent = true);
    }

    /** Silences open and new connections, as a network partition does. */
    public synchronized void silenceAll() {
        silenceOpenConnections();
        newConnectionsAreSilent = true;
    }

    /**
     * Silences the next connection that carries 128 KiB in one direction without an answer, which is in the middle of a
     * large statement or result. The future completes then.
     */
    public CompletableFuture<Void> silenceDuringLongTransfer(Direction direction) {
        return watch(
                chunk -> chunk.direction() == direction && chunk.transferred() > LONG_TRANSFER_BYTES,
                connection -> connection.silent = true);
    }

    /** Completes when the ASCII text is next sent to the database on a connection that is not silent. */
    public CompletableFuture<Void> whenSent(String text) {
        return watch(chunk -> chunk.direction() == Direction.TO_DATABASE && chunk.contains(text), connection -> {});
    }

    private synchronized CompletableFuture<Void> watch(Predicate<Chunk> condition, Consumer<Connection> action) {
        CompletableFuture<Void> seen = new CompletableFuture<>();
        watches.add(new Watch(condition, action.andThen(connection -> seen.complete(null))));
        return seen;
    }

    /** Lets new connections work again. Those that are silent stay so. */
    public synchronized void resumeNewConnections() {
        newConnectionsAreSilent = false;
    }

    /** Ends all silence, and delivers what was held back. */
    public synchronized void resume() {
        newConnectionsAreSilent = false;
        connections.forEach(connection -> connection.silent = false);
        notifyAll();
    }

    /** Closes both ends of all open connections, silent or not, and drops what was held back. */
    public synchronized void cut() {
        List.copyOf(connections).forEach(Connection::close);
    }

    /** Stops listening, and closes all connections. */
    @Override
    public synchronized void close() {
        closeQuietly(listener);
        cut();
    }

    private void accept() {
        try {
            while (true) {
                open(listener.accept());
            }
        } catch (IOException closed) {
            close();
        }
    }

    private synchronized void open(Socket client) {
        Connection connection = new Connection(client, newConnectionsAreSilent);
        connections.add(connection);
        if (listener.isClosed()) {
            connection.close();
        } else {
            inBackground(connection::run);
        }
    }

    private static URI address(TestDatabase database) {
        return URI.create(database.url().substring(JDBC.length()));
    }

    private static void inBackground(Runnable task) {
        Thread thread = new Thread(task, "tcp-proxy");
        thread.setDaemon(true);
        thread.start();
    }

    private static void closeQuietly(Closeable socket) {
        try {
            socket.close();
        } catch (IOException ignored) {
            // it is of no more use either way
        }
    }

    /** A client's connection, and the one to the target that continues it. The proxy's monitor guards its state. */
    private final class Connection {

        private final Socket client;
        private final Socket server = new Socket();
        private boolean silent;
        private Direction lastDirection = Direction.TO_DATABASE;
        private long transferred;

        Connection(Socket client, boolean silent) {
            this.client = client;
            this.silent = silent;
        }

        void run() {
            try {
                awaitEndOfSilence();
                server.setReceiveBufferSize(SOCKET_BUFFER_BYTES);
                server.connect(target, CONNECT_TIMEOUT_MILLIS);
                server.setTcpNoDelay(true);
                client.setTcpNoDelay(true);
            } catch (IOException refused) {
                closeAfterSilence();
                return;
            }
            inBackground(() -> copy(server, client, Direction.FROM_DATABASE));
            copy(client, server, Direction.TO_DATABASE);
        }

        private void copy(Socket from, Socket to, Direction direction) {
            byte[] buffer = new byte[BUFFER_BYTES];
            try {
                for (int length; (length = from.getInputStream().read(buffer)) >= 0; ) {
                    inspect(direction, buffer, length);
                    if (direction == Direction.FROM_DATABASE) {
                        Deadline.after(latency).await();
                    }
                    awaitEndOfSilence();
                    to.getOutputStream().write(buffer, 0, length);
                }
            } catch (IOException ignored) {
                // one end is gone, which the other learns from the close
            }
            closeAfterSilence();
        }

        private void inspect(Direction direction, byte[] bytes, int length) {
            synchronized (TcpProxy.this) {
                transferred = direction == lastDirection ? transferred + length : length;
                lastDirection = direction;
                Chunk chunk = new Chunk(direction, bytes, length, transferred);
                for (Watch watch : List.copyOf(watches)) {
                    if (!silent && watch.condition().test(chunk)) {
                        watches.remove(watch);
                        watch.action().accept(this);
                    }
                }
            }
        }

        private void closeAfterSilence() {
            awaitEndOfSilence();
            close();
        }

        private void awaitEndOfSilence() {
            synchronized (TcpProxy.this) {
                try {
                    while (silent) {
                        TcpProxy.this.wait();
                    }
                } catch (InterruptedException e) {
                    throw new IllegalStateException(e);
                }
            }
        }

        void close() {
            synchronized (TcpProxy.this) {
                closeQuietly(client);
                closeQuietly(server);
                connections.remove(this);
                silent = false;
                TcpProxy.this.notifyAll();
            }
        }
    }
}
