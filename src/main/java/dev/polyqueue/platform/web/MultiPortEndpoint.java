package dev.polyqueue.platform.web;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.tomcat.util.net.NioEndpoint;
import org.jspecify.annotations.Nullable;

/**
 * Accepts the connections of one connector on several ports. A connector for each port would have threads and a limit of connections
 * of its own, which together exceed what {@link ConnectionLimits} has room for, and Spring Boot would configure none of them.
 */
final class MultiPortEndpoint extends NioEndpoint {

    private final List<ServerSocketChannel> additionalSockets = new CopyOnWriteArrayList<>();
    private List<Integer> additionalPorts = List.of();
    private volatile @Nullable Selector selector;

    /** Must be called before the connector starts. The ports must differ from its own and from each other. */
    void setAdditionalPorts(List<Integer> ports) {
        additionalPorts = ports;
    }

    @Override
    protected void initServerSocket() throws Exception {
        super.initServerSocket();
        Selector opened = Selector.open();
        selector = opened;
        register((ServerSocketChannel) getServerSocket(), opened);
        for (int port : additionalPorts) {
            ServerSocketChannel socket = ServerSocketChannel.open();
            additionalSockets.add(socket);
            getSocketProperties().setProperties(socket.socket());
            socket.bind(new InetSocketAddress(getAddress(), port), getAcceptCount());
            register(socket, opened);
        }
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
