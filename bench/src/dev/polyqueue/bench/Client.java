package dev.polyqueue.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * HTTP/1.1 connections to the servers of a contender, all served by the calling thread. The load generator shares the
 * processors with what it measures, and a general HTTP client would take about as much time as the server.
 */
final class Client implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    static final Pattern CONTENT_LENGTH = Pattern.compile("\nContent-Length: (\\d+)", Pattern.CASE_INSENSITIVE);

    private final List<URI> servers;
    private final Selector selector;
    private Connection forCalls;

    Client(List<URI> servers) throws IOException {
        this.servers = servers;
        this.selector = Selector.open();
    }

    /** Opens a connection. Consecutive indexes lead to different servers, if there are several. */
    Connection connect(int index) {
        try {
            return new Connection(servers.get(index % servers.size()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Opens a connection to something else than the contender. */
    Connection connect(URI server) throws IOException {
        return new Connection(server);
    }

    /** Runs the action whenever the channel is ready for the operation, until the client closes it. */
    void serve(SelectableChannel channel, int operation, Runnable action) throws IOException {
        channel.configureBlocking(false).register(selector, operation, action);
    }

    /** Sends a request to the first server, and waits for its success. */
    Response call(Request request) {
        if (forCalls == null) {
            forCalls = connect(0);
        }
        CompletableFuture<Response> response = new CompletableFuture<>();
        forCalls.send(request, response::complete);
        runUntil(response::isDone);
        return response.join().requireSuccess();
    }

    /** Makes the next call connect again, before the server closes the connection as idle or after it has failed. */
    void hangUp() {
        if (forCalls != null) {
            forCalls.close();
            forCalls = null;
        }
    }

    /** Handles responses for that long. */
    void runFor(Duration duration) {
        long end = System.nanoTime() + duration.toNanos();
        for (long left = duration.toNanos(); left > 0; left = end - System.nanoTime()) {
            select(Math.max(1, left / 1_000_000));
        }
    }

    /** Handles responses until the condition holds. */
    void runUntil(BooleanSupplier done) {
        while (!done.getAsBoolean()) {
            if (select(PATIENCE.toMillis()) == 0) {
                throw new IllegalStateException("The server has not answered for " + PATIENCE.toSeconds() + " s");
            }
        }
    }

    @Override
    public void close() throws IOException {
        for (SelectionKey key : selector.keys()) {
            key.channel().close();
        }
        selector.close();
    }

    private int select(long millis) {
        try {
            return selector.select(key -> ((Runnable) key.attachment()).run(), millis);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Has one request in flight at most. */
    final class Connection {

        private final URI server;
        private ByteBuffer in = ByteBuffer.allocate(32_768);
        private SocketChannel channel;
        private Consumer<Response> handler;

        private Connection(URI server) throws IOException {
            this.server = server;
            open();
        }

        private void open() throws IOException {
            channel = SocketChannel.open(new InetSocketAddress(server.getHost(), server.getPort()));
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            serve(channel, SelectionKey.OP_READ, this::read);
        }

        void send(Request request, Consumer<Response> handler) {
            this.handler = handler;
            try {
                if (!channel.isOpen()) {
                    open();
                }
                ByteBuffer out = request.encode(server.getAuthority());
                while (out.hasRemaining()) {
                    channel.write(out);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private void close() {
            try {
                channel.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private void read() {
            if (!in.hasRemaining()) {
                in = ByteBuffer.allocate(8 * in.capacity()).put(in.flip());
            }
            try {
                if (channel.read(in) < 0) {
                    throw new IOException("The server has closed a connection");
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            String text = new String(in.array(), 0, in.position(), StandardCharsets.ISO_8859_1);
            int headEnd = text.indexOf("\r\n\r\n");
            if (headEnd < 0) {
                return;
            }
            Matcher length = CONTENT_LENGTH.matcher(text).region(0, headEnd);
            String body = text.substring(headEnd + 4);
            boolean chunked = text.lastIndexOf("\nTransfer-Encoding: chunked", headEnd) >= 0;
            if (chunked
                    ? text.endsWith("\r\n0\r\n\r\n")
                    : !length.find() || body.length() == Integer.parseInt(length.group(1))) {
                in.clear();
                if (text.lastIndexOf("\nConnection: close", headEnd) >= 0) {
                    close();
                }
                handler.accept(new Response(Integer.parseInt(text, 9, 12, 10), chunked ? joinChunks(body) : body));
            }
        }

        private static String joinChunks(String chunks) {
            StringBuilder body = new StringBuilder();
            for (int at = 0; at < chunks.length(); ) {
                int start = chunks.indexOf("\r\n", at) + 2;
                int end = start + Integer.parseInt(chunks, at, start - 2, 16);
                body.append(chunks, start, end);
                at = end + 2;
            }
            return body.toString();
        }
    }
}
