package dev.polyqueue.platform.web;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.ResourceLeakDetector;
import io.netty.util.ResourceLeakDetector.Level;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.web.server.GracefulShutdownCallback;
import org.springframework.boot.web.server.GracefulShutdownResult;
import org.springframework.boot.web.server.PortInUseException;
import org.springframework.boot.web.server.WebServer;

/**
 * The server's port. A few threads serve all connections, because waiting for messages holds none. Requests that are for no API go
 * on to the servlet container.
 */
final class HttpServer implements WebServer {

    private static final int MAX_CONNECTIONS = 20_000;
    /** Connections that can wait to be accepted. The system drops others, whose clients retry after seconds. */
    private static final int BACKLOG = 4_096;

    /** Many, because requests that change a queue keep theirs while they wait for a lock of a frozen server. */
    private static final int MAX_WORKERS = 64;

    private final InetSocketAddress address;
    private final Tls tls;
    private final Duration idleTimeout;
    private final RequestDispatcher dispatcher;
    private final ExecutorService workers = workers();
    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private @Nullable EventLoopGroup threads;
    private @Nullable Channel port;

    /** @param dispatcher creates the dispatcher for this server's workers */
    HttpServer(
            InetSocketAddress address,
            Tls tls,
            Duration idleTimeout,
            Function<ExecutorService, RequestDispatcher> dispatcher) {
        this.address = address;
        this.tls = tls;
        this.idleTimeout = idleTimeout;
        this.dispatcher = dispatcher.apply(workers);
    }

    private static ExecutorService workers() {
        ThreadPoolExecutor workers = new ThreadPoolExecutor(
                MAX_WORKERS,
                MAX_WORKERS,
                1,
                TimeUnit.MINUTES,
                new LinkedBlockingQueue<>(),
                new PoolThreadFactory("http-worker"));
        workers.allowCoreThreadTimeOut(true);
        return workers;
    }

    @Override
    public synchronized void start() {
        if (port != null) {
            return;
        }
        if (System.getProperty("io.netty.leakDetection.level") == null) {
            ResourceLeakDetector.setLevel(Level.DISABLED); // costs 2% of a request's processor time
        }
        threads = new MultiThreadIoEventLoopGroup(
                Math.max(1, Runtime.getRuntime().availableProcessors() / 2),
                new DefaultThreadFactory("http", false), // keeps the process alive
                NioIoHandler.newFactory());
        ServerBootstrap server = new ServerBootstrap()
                .group(threads)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        accept(channel);
                    }
                });
        try {
            port = server.bind(address).syncUninterruptibly().channel();
        } catch (Exception failure) {
            PortInUseException.throwIfPortBindingException(failure, address::getPort);
            throw failure;
        }
    }

    private void accept(Channel channel) {
        if (connections.size() >= MAX_CONNECTIONS) {
            channel.close();
            return;
        }
        connections.add(channel);
        channel.pipeline().addLast(new IdleStateHandler(true, 0, 0, idleTimeout.toMillis(), TimeUnit.MILLISECONDS));
        if (tls.isOn()) {
            channel.pipeline().addLast(tls.newHandler());
        }
        channel.pipeline().addLast(new ProtocolDetector(dispatcher));
    }

    @Override
    public synchronized int getPort() {
        return port == null ? -1 : ((InetSocketAddress) port.localAddress()).getPort();
    }

    /** Accepts no more connections, and closes each after its last response. */
    @Override
    public synchronized void shutDownGracefully(GracefulShutdownCallback callback) {
        if (port != null) {
            port.close().syncUninterruptibly();
        }
        for (Channel channel : connections) {
            HttpConnection connection = channel.pipeline().get(HttpConnection.class);
            if (connection == null) {
                channel.close(); // nothing received yet, or HTTP/2, which ends its streams first
            } else {
                channel.eventLoop().execute(connection::closeAfterResponse);
            }
        }
        connections.newCloseFuture().addListener(closed -> callback.shutdownComplete(GracefulShutdownResult.IDLE));
    }

    @Override
    public synchronized void stop() {
        if (port != null) {
            port.close();
            port = null;
        }
        connections.close();
        if (threads != null) {
            threads.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
            threads = null;
        }
    }

    @Override
    public void destroy() {
        workers.shutdown();
    }
}
