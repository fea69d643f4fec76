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
 * A connection between a launcher and a kept server. It is a Unix domain socket (Windows has them too) in the user's
 * private cache directory, so neither a web page nor another user can open it. A message is a list of strings.
 */
final class ControlChannel implements Closeable {

    /** A request, answered with a {@link Status}. */
    static final String STATUS = "status";

    /**
     * A request, followed by the run's working directory, its {@code POLYQUEUE_QUEUES}, and how long to keep the server
     * after the lease. The lease lasts until the connection is closed.
     */
    static final String LEASE = "lease";

    /** An answer to {@link #LEASE}, followed by the URL. */
    static final String GRANTED = "granted";

    /** An answer to {@link #LEASE}, followed by the text of an {@link InvalidLeaseException}. */
    static final String INVALID = "invalid";

    /** {@link DataOutputStream#writeUTF} takes 65,535 bytes, and a character can need three. */
    private static final int MAX_CHARACTERS = 20_000;

    private static final Timer DEADLINES = new Timer("control-deadlines", true);

    private final SocketChannel socket;
    private final DataInputStream input;
    private final DataOutputStream output;

    ControlChannel(SocketChannel socket) {
        this.socket = socket;
        this.input = new DataInputStream(Channels.newInputStream(socket));
        this.output = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(socket)));
    }

    /** Fails at once if nobody listens, or if a frozen server has let its backlog fill up. */
    static ControlChannel connect(Path file) throws IOException {
        SocketChannel socket = SocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            socket.configureBlocking(false);
            if (!socket.connect(UnixDomainSocketAddress.of(file)) && !socket.finishConnect()) {
                throw new IOException(file + " accepts no connection");
            }
            socket.configureBlocking(true);
            return new ControlChannel(socket);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** Sends a message. Very long strings are cut. */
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

    /** Returns when the other side has closed the connection, which the operating system does however it ends. */
    void awaitClose() throws IOException {
        input.transferTo(OutputStream.nullOutputStream());
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException ignored) {
            // the connection is unusable either way
        }
    }
}
