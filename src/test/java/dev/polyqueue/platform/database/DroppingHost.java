package dev.polyqueue.platform.database;

import dev.polyqueue.testing.TestDatabase;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;

/** A host that drops packets. Linux ignores connections to a port whose backlog is full. */
public final class DroppingHost implements AutoCloseable {

    private static final String SYN_SENT = "02";

    private final InetAddress loopback = InetAddress.getByName("127.0.0.1");
    private final ServerSocket listener = new ServerSocket(0, 1, loopback);
    private final List<Socket> backlog = List.of(new Socket(loopback, port()), new Socket(loopback, port()));

    public DroppingHost() throws IOException {}

    public int port() {
        return listener.getLocalPort();
    }

    /** Whether a client is waiting for the handshake. It sends its first packet again after a second. */
    boolean hasWaitingClient() throws IOException {
        for (Path table : List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"))) {
            if (Files.exists(table) && Files.readString(table).contains(":%04X %s ".formatted(port(), SYN_SENT))) {
                return true;
            }
        }
        return false;
    }

    /** Stops dropping packets, and passes the next connection on to the database. */
    void relayTo(TestDatabase database) throws IOException {
        for (int i = 0; i < backlog.size(); i++) {
            listener.accept().close();
        }
        URI address = URI.create(database.url().substring("jdbc:".length()));
        inBackground(() -> {
            try (Socket client = listener.accept();
                    Socket server = new Socket(address.getHost(), address.getPort())) {
                inBackground(() -> server.getInputStream().transferTo(client.getOutputStream()));
                return client.getInputStream().transferTo(server.getOutputStream());
            }
        });
    }

    private static void inBackground(Callable<Long> transfer) {
        Thread.startVirtualThread(new FutureTask<>(transfer));
    }

    @Override
    public void close() throws IOException {
        for (Socket socket : backlog) {
            socket.close();
        }
        listener.close();
    }
}
