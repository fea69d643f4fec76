package dev.polyqueue.launcher;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Timer;
import java.util.TimerTask;

/**
 * A connection between a launcher and a kept server. It uses a Unix domain socket (also on Windows) in the user's
 * private cache directory, so neither a web page nor another user can open it. A message is a list of strings.
 */
final class ControlChannel implements Closeable {

    /** Requests the server's {@link Status}. */
    static final String STATUS = "status";

    /**
     * Requests a lease. The arguments are the run's working directory, its {@code POLYQUEUE_QUEUES}, and how long to
     * keep the server afterwards. The lease lasts until the connection is closed.
     */
    static final String LEASE = "lease";

    /** Grants a {@link #LEASE}. The argument is the server's URL. */
    static final String GRANTED = "granted";

    /** Refuses a {@link #LEASE}. The argument is the message of an {@link InvalidLeaseException}. */
    static final String INVALID = "invalid";

    /** {@link DataOutputStream#writeUTF} accepts at most 65,535 bytes, and a character can take three. */
    private static final int MAX_CHARACTERS = 20_000;

    /** Only Windows completes a connection asynchronously. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);

    private static final Timer DEADLINES = new Timer("control-deadlines", true);

    private final SocketChannel socket;
    private final DataInputStream input;
    private final DataOutputStream output;

    ControlChannel(SocketChannel socket) {
        this.socket = socket;
        this.input = new DataInputStream(Channels.newInputStream(socket));
        this.output = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(socket)));
    }

    /** Fails quickly if nobody listens, or if a frozen server has let its backlog fill up. */
    static ControlChannel connect(Path file) throws IOException {
        SocketChannel socket = SocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            socket.configureBlocking(false);
            if (!socket.connect(UnixDomainSocketAddress.of(file))
                    && !Polling.await(CONNECT_TIMEOUT, socket::finishConnect)) {
                throw new IOException(file + " is not accepting connections");
            }
            socket.configureBlocking(true);
            return new ControlChannel(socket);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** Sends a message. Very long strings are truncated. */
    void send(List<String> message) throws IOException {
        output.writeByte(message.size());
        for (String text : message) {
            output.writeUTF(text.substring(0, Math.min(text.length(), MAX_CHARACTERS)));
        }
        output.flush();
    }

    /** @throws IOException if the connection ends, or is closed because no message arrives in time */
    List<String> receive(Duration timeout) throws IOException {
        TimerTask deadline = new TimerTask() {
            @Override
            public void run() {
                close();
            }
        };
        DEADLINES.schedule(deadline, timeout.toMillis());
        try {
            List<String> message = new ArrayList<>();
            for (int left = input.readUnsignedByte(); left > 0; left--) {
                message.add(input.readUTF());
            }
            return message;
        } finally {
            deadline.cancel();
        }
    }

    /** Blocks until the other side closes the connection, which also happens if its process is killed. */
    void awaitClose() throws IOException {
        input.transferTo(OutputStream.nullOutputStream());
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException _) {
            // the connection is unusable either way
        }
    }
}
