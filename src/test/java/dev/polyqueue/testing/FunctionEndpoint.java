package dev.polyqueue.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * An endpoint of Lambda's Invoke API that answers as the test wants, by default with {@code null}. It uses plain
 * sockets, so that it can also break the rules of HTTP.
 */
public final class FunctionEndpoint implements AutoCloseable {

    private static final int BACKLOG = 200;

    private final ServerSocket server;
    private final int port = ServerProcess.freePort();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private final List<Invocation> invocations = new CopyOnWriteArrayList<>();
    private final AtomicInteger connections = new AtomicInteger();
    private final AtomicInteger running = new AtomicInteger();
    private final AtomicInteger maxRunning = new AtomicInteger();
    private volatile Handler handler = invocation -> Answer.ok("null");

    /** The function. It may block, and is interrupted when the endpoint is closed. */
    @FunctionalInterface
    public interface Handler {

        Answer handle(Invocation invocation) throws Exception;
    }

    /** A request. @param headers by their names in lower case */
    public record Invocation(String target, Map<String, String> headers, String event) {

        public String header(String name) {
            return headers.getOrDefault(name, "");
        }

        public List<JsonNode> records() {
            return JsonMapper.shared()
                    .readTree(event)
                    .path("Records")
                    .valueStream()
                    .toList();
        }

        /** The bodies of the messages, from a queue or a topic. */
        public List<String> bodies() {
            return records().stream()
                    .map(record -> (record.has("Sns") ? record.at("/Sns/Message") : record.path("body")).asString())
                    .toList();
        }

        /** The IDs of the messages from a queue. */
        public List<String> messageIds() {
            return records().stream()
                    .map(record -> record.path("messageId").asString())
                    .toList();
        }
    }

    /** Writes to the connection, which is closed afterwards. */
    @FunctionalInterface
    public interface Answer {

        void writeTo(Socket connection) throws IOException, InterruptedException;

        static Answer ok(String body) {
            return of(200, body);
        }

        /** @param headers whole lines, such as {@code Server: Werkzeug} */
        static Answer of(int status, String body, String... headers) {
            StringBuilder head = new StringBuilder("HTTP/1.1 " + status + " Status\r\nConnection: close\r\n");
            for (String header : headers) {
                head.append(header).append("\r\n");
            }
            return raw(head + "Content-Length: " + body.getBytes(UTF_8).length + "\r\n\r\n" + body);
        }

        /** A handler's exception, as AWS reports it. */
        static Answer error(String type, String message) {
            String body = JsonMapper.shared().writeValueAsString(Map.of("errorType", type, "errorMessage", message));
            return of(200, body, "X-Amz-Function-Error: Unhandled");
        }

        static Answer batchItemFailures(Collection<String> messageIds) {
            return ok(messageIds.stream()
                    .map(id -> "{\"itemIdentifier\":\"" + id + "\"}")
                    .collect(Collectors.joining(",", "{\"batchItemFailures\":[", "]}")));
        }

        static Answer raw(String text) {
            return connection -> connection.getOutputStream().write(text.getBytes(UTF_8));
        }

        /** Closes the connection without a response. */
        static Answer closed() {
            return connection -> {};
        }

        static Answer reset() {
            return connection -> connection.setSoLinger(true, 0);
        }

        /** Says nothing until the caller closes the connection. */
        static Answer silent() {
            return connection -> connection.getInputStream().transferTo(OutputStream.nullOutputStream());
        }

        /** Repeats a text until the caller closes the connection. */
        static Answer repeating(String text, Duration pause) {
            return connection -> {
                while (true) {
                    raw(text).writeTo(connection);
                    Thread.sleep(pause.toMillis());
                }
            };
        }

        default Answer then(Answer next) {
            return connection -> {
                writeTo(connection);
                next.writeTo(connection);
            };
        }
    }

    /** Starts an endpoint on a port that no other test has had. */
    public FunctionEndpoint() {
        this(true);
    }

    private FunctionEndpoint(boolean listening) {
        try {
            server = new ServerSocket();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        // Binding would reserve the port too, but macOS then ignores connections instead of refusing them
        if (listening) {
            start();
        }
    }

    /** An endpoint that has its port, but refuses connections until {@link #start}. */
    public static FunctionEndpoint notStarted() {
        return new FunctionEndpoint(false);
    }

    public void start() {
        try {
            server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), BACKLOG);
            threads.execute(this::accept);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public FunctionEndpoint answering(Answer answer) {
        return handling(invocation -> answer);
    }

    public FunctionEndpoint handling(Handler value) {
        handler = value;
        return this;
    }

    /** The URL of the root, without a slash at the end. Every path below it is served. */
    public String baseUrl() {
        return "http://127.0.0.1:" + port;
    }

    /** The URL of a function whose default concurrency is 5. */
    public String url() {
        return url("handler");
    }

    /** The URL of a function. With the name {@code function}, the default concurrency is 1. */
    public String url(String name) {
        return baseUrl() + "/2015-03-31/functions/" + name + "/invocations";
    }

    /** All requests but dry runs, in the order of their arrival. Those are answered with 204. */
    public List<Invocation> invocations() {
        return List.copyOf(invocations);
    }

    /** Frees the memory of the invocations so far. */
    public void forgetInvocations() {
        invocations.clear();
    }

    /** Waits for at least this many invocations, and returns all. */
    public List<Invocation> awaitInvocations(int count) {
        return await().until(this::invocations, all -> all.size() >= count);
    }

    /** The bodies of the messages of all invocations. */
    public List<String> bodies() {
        return invocations.stream().flatMap(each -> each.bodies().stream()).toList();
    }

    /** The most calls of the handler that have overlapped. */
    public int maxConcurrency() {
        return maxRunning.get();
    }

    /** How many connections have been accepted. */
    public int connections() {
        return connections.get();
    }

    public int openConnections() {
        return open.size();
    }

    private void accept() {
        try {
            while (true) {
                Socket connection = server.accept();
                connections.incrementAndGet();
                open.add(connection);
                threads.execute(() -> serve(connection));
            }
        } catch (IOException | RejectedExecutionException closed) {
            closeConnections();
        }
    }

    private void serve(Socket connection) {
        try (connection) {
            connection.setTcpNoDelay(true);
            Invocation invocation = read(new BufferedInputStream(connection.getInputStream()));
            boolean dryRun = invocation.header("x-amz-invocation-type").equals("DryRun");
            (dryRun ? Answer.of(204, "") : handle(invocation)).writeTo(connection);
        } catch (IOException | InterruptedException ignored) {
            // The caller has hung up, or the endpoint was closed.
        } finally {
            open.remove(connection);
        }
    }

    private Answer handle(Invocation invocation) throws InterruptedException {
        Handler present = handler;
        maxRunning.accumulateAndGet(running.incrementAndGet(), Math::max);
        invocations.add(invocation);
        try {
            return present.handle(invocation);
        } catch (InterruptedException closed) {
            throw closed;
        } catch (Exception e) {
            return Answer.error(e.getClass().getName(), String.valueOf(e.getMessage()));
        } finally {
            running.decrementAndGet();
        }
    }

    private static Invocation read(InputStream in) throws IOException {
        String target = line(in).split(" ", -1)[1];
        Map<String, String> headers = new HashMap<>();
        for (String line = line(in); !line.isEmpty(); line = line(in)) {
            String[] header = line.split(":", 2);
            headers.put(header[0].toLowerCase(Locale.ROOT), header[1].strip());
        }
        int length = Integer.parseInt(headers.getOrDefault("content-length", "0"));
        byte[] event = in.readNBytes(length);
        if (event.length < length) {
            throw new EOFException();
        }
        return new Invocation(target, headers, new String(event, UTF_8));
    }

    private static String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException();
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    private void closeConnections() {
        for (Socket connection : open) {
            try {
                connection.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Override
    public void close() {
        try {
            server.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        threads.shutdownNow();
        closeConnections();
    }
}
