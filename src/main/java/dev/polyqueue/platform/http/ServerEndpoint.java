package dev.polyqueue.platform.http;

import dev.polyqueue.engine.concurrent.LogRateLimiter;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import org.apache.coyote.Processor;
import org.apache.tomcat.util.net.NioChannel;
import org.apache.tomcat.util.net.NioEndpoint;
import org.apache.tomcat.util.net.SocketEvent;
import org.apache.tomcat.util.net.SocketWrapperBase;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tomcat's endpoint, with three additions.
 *
 * <p>It listens on several ports, and on ::1 beside 127.0.0.1. A connector for each would have threads and a limit of
 * connections of its own, which together exceed what {@link ConnectionLimits} has room for.
 *
 * <p>At that limit, it closes idle connections to make room. Tomcat would accept no client until a connection times
 * out.
 *
 * <p>It counts the connection timeout from a request's first byte until its headers are complete. Tomcat starts over
 * with each byte, including those of a TLS handshake and of blank lines between requests.
 */
final class ServerEndpoint extends NioEndpoint {

    private static final Logger log = LoggerFactory.getLogger("polyqueue");

    /** A client that was active more recently than this is probably about to send a request. */
    private static final long MIN_IDLE = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long RETRY_MILLIS = 20;
    private static final long SWEEP_MILLIS = 500;
    private static final int BIND_ATTEMPTS = 5;

    private final List<ServerSocketChannel> additionalSockets = new CopyOnWriteArrayList<>();
    private final AtomicLong evicted = new AtomicLong();
    private final LogRateLimiter logLimiter = LogRateLimiter.oncePerMinute();
    private List<Integer> additionalPorts = List.of();
    private volatile @Nullable Selector selector;

    /** When the first byte of each incomplete request head arrived, in terms of {@link System#nanoTime}. */
    private final Map<NioSocketWrapper, Long> firstBytes = new ConcurrentHashMap<>();

    private @Nullable Future<?> sweep;

    // Only the acceptor uses these
    private final Queue<Candidate> candidates = new ArrayDeque<>();
    private long listedAt;

    /** Must be called before the connector starts. The ports must differ from its own and from each other. */
    void setAdditionalPorts(List<Integer> ports) {
        additionalPorts = ports;
    }

    @Override
    protected void initServerSocket() throws Exception {
        for (int attempt = 1; ; attempt++) {
            try {
                listen();
                return;
            } catch (BindException taken) {
                doCloseServerSocket();
                if (getPort() != 0
                        || attempt == BIND_ATTEMPTS) { // a port that is free on 127.0.0.1 may be taken on ::1
                    throw taken;
                }
            }
        }
    }

    private void listen() throws Exception {
        super.initServerSocket();
        Selector opened = Selector.open();
        selector = opened;
        register((ServerSocketChannel) getServerSocket(), opened);
        for (int port : additionalPorts) {
            listen(getAddress(), port, opened);
        }
        // Clients differ in the address that they take for localhost, and not all try the other
        InetAddress ipv6 = InetAddress.getByName("::1");
        if (InetAddress.getByName("127.0.0.1").equals(getAddress())
                && NetworkInterface.getByInetAddress(ipv6) != null) {
            listen(ipv6, getLocalPort(), opened);
            for (int port : additionalPorts) {
                listen(ipv6, port, opened);
            }
        }
    }

    private void listen(@Nullable InetAddress address, int port, Selector opened) throws IOException {
        ServerSocketChannel socket = ServerSocketChannel.open();
        additionalSockets.add(socket);
        getSocketProperties().setProperties(socket.socket());
        socket.bind(new InetSocketAddress(address, port), getAcceptCount());
        register(socket, opened);
    }

    private static void register(ServerSocketChannel socket, Selector selector) throws IOException {
        socket.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
    }

    /** Waits for a connection on any port. Ports with waiting clients take turns. */
    @Override
    protected SocketChannel serverSocketAccept() throws IOException {
        Selector current = selector;
        if (current == null) {
            throw new ClosedChannelException();
        }
        while (true) {
            Iterator<SelectionKey> ready = current.selectedKeys().iterator();
            if (!ready.hasNext()) {
                current.select();
                continue;
            }
            ServerSocketChannel socket = (ServerSocketChannel) ready.next().channel();
            ready.remove();
            SocketChannel connection = socket.accept();
            if (connection != null) {
                return connection;
            }
        }
    }

    /**
     * Near the limit, each response closes its connection. Unlike an eviction, that cannot race with the next request.
     */
    @Override
    public int getMaxKeepAliveRequests() {
        return isNearLimit() ? 1 : super.getMaxKeepAliveRequests();
    }

    private boolean isNearLimit() {
        return openConnections() >= getMaxConnections() * 9L / 10;
    }

    /** The acceptor calls this before it waits for the next connection. */
    @Override
    protected void countUpOrAwaitConnection() throws InterruptedException {
        if (isNearLimit() && logLimiter.tryAcquire()) {
            log.warn(
                    "The server is near its limit of {} connections on port {} and is closing idle ones."
                            + " Raise -Xmx, or have clients keep fewer connections open",
                    getMaxConnections(),
                    getLocalPort());
        }
        while (isRunning() && !isPaused() && getConnectionCount() >= getMaxConnections() && !evictIdle()) {
            Thread.sleep(RETRY_MILLIS);
        }
        super.countUpOrAwaitConnection();
    }

    /** Closes the connection that has been idle longest, and returns whether there was one. */
    private boolean evictIdle() {
        if (candidates.isEmpty()) {
            getConnections().stream()
                    .map(NioSocketWrapper.class::cast)
                    .filter(ServerEndpoint::awaitsRequest)
                    .map(connection -> new Candidate(connection, lastActivity(connection)))
                    .sorted(Comparator.comparingLong(Candidate::lastActivity))
                    .forEach(candidates::add);
            listedAt = System.nanoTime();
        }
        while (!candidates.isEmpty() && System.nanoTime() - listedAt >= MIN_IDLE) {
            if (candidates.remove().closeIfStillIdle()) {
                evicted.incrementAndGet();
                return true;
            }
        }
        return false;
    }

    /**
     * Whether the server waits for a request, or for the rest of its headers. A request in progress is asynchronous,
     * and one that waits for a thread has no interest in reading.
     */
    private static boolean awaitsRequest(NioSocketWrapper connection) {
        return !inProgress(connection) && !connection.isClosed() && connection.interestOpsHas(SelectionKey.OP_READ);
    }

    private static boolean inProgress(NioSocketWrapper connection) {
        return connection.getCurrentProcessor() instanceof Processor processor && processor.isAsync();
    }

    private static long lastActivity(NioSocketWrapper connection) {
        return Math.max(connection.getLastRead(), connection.getLastWrite());
    }

    private record Candidate(NioSocketWrapper connection, long lastActivity) {

        /** Tomcat holds the lock while a thread works on the connection. */
        boolean closeIfStillIdle() {
            Lock lock = connection.getLock();
            if (!lock.tryLock()) {
                return false;
            }
            try {
                boolean idle = awaitsRequest(connection) && ServerEndpoint.lastActivity(connection) == lastActivity;
                if (idle) {
                    connection.close();
                }
                return idle;
            } finally {
                lock.unlock();
            }
        }
    }

    @Override
    public void startInternal() throws Exception {
        super.startInternal();
        sweep = getUtilityExecutor()
                .scheduleWithFixedDelay(this::closeOverdue, SWEEP_MILLIS, SWEEP_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    public void stopInternal() {
        if (sweep != null) {
            sweep.cancel(false);
        }
        super.stopInternal();
    }

    @Override
    public boolean processSocket(SocketWrapperBase<NioChannel> socket, SocketEvent event, boolean dispatch) {
        if (event == SocketEvent.OPEN_READ
                && socket instanceof NioSocketWrapper connection
                && !inProgress(connection)) {
            firstBytes.putIfAbsent(connection, System.nanoTime());
        }
        return super.processSocket(socket, event, dispatch);
    }

    void headersReceived(SocketWrapperBase<?> connection) {
        firstBytes.remove(connection);
    }

    private void closeOverdue() {
        long timeout = TimeUnit.MILLISECONDS.toNanos(getConnectionTimeout());
        firstBytes.forEach((connection, firstByte) -> {
            // Read first, so that the candidate is spared if its headers are completed meanwhile
            Candidate candidate = new Candidate(connection, lastActivity(connection));
            boolean overdue = timeout > 0
                    && System.nanoTime() - firstByte > timeout
                    && firstByte.equals(firstBytes.get(connection));
            if (connection.isClosed() || overdue && candidate.closeIfStillIdle()) {
                firstBytes.remove(connection);
            }
        });
    }

    int openConnections() {
        return connections.size();
    }

    /** The number of idle connections that were closed to make room. */
    long evictedConnections() {
        return evicted.get();
    }

    @Override
    protected void doCloseServerSocket() throws IOException {
        Selector current = selector;
        if (current != null) {
            current.close(); // first, because a socket stays open while it is registered
        }
        for (ServerSocketChannel socket : additionalSockets) {
            socket.close();
        }
        additionalSockets.clear();
        super.doCloseServerSocket();
    }
}
