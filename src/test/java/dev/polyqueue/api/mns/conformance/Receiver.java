package dev.polyqueue.api.mns.conformance;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.polyqueue.testing.ServerProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** An HTTP endpoint for pushed messages that responds as the test wants. */
public final class Receiver implements AutoCloseable {

    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Post> posts = new CopyOnWriteArrayList<>();
    private volatile Answer answer = post -> 204;
    private final Set<InetSocketAddress> connections = ConcurrentHashMap.newKeySet();
    private volatile boolean closesIdleConnections;

    /** Determines the response to a request. May block. */
    @FunctionalInterface
    public interface Answer {

        int status(Post post) throws InterruptedException;

        /** The URL that a redirect leads to. */
        default String location() {
            return "";
        }
    }

    /** A request. @param headers by their names in lower case */
    public record Post(String method, String target, Map<String, String> headers, String body) {

        public String header(String name) {
            return headers.getOrDefault(name, "");
        }
    }

    public Receiver() {
        this(null);
    }

    /** @param tls null for plain HTTP */
    public Receiver(@Nullable SSLContext tls) {
        this(tls, InetAddress.getLoopbackAddress());
    }

    Receiver(@Nullable SSLContext tls, InetAddress host) {
        InetSocketAddress address = new InetSocketAddress(host, ServerProcess.freePort());
        try {
            server = tls == null ? HttpServer.create(address, 100) : HttpsServer.create(address, 100);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (server instanceof HttpsServer https) {
            https.setHttpsConfigurator(new HttpsConfigurator(tls));
        }
        server.setExecutor(threads);
        server.createContext("/", this::handle);
        server.start();
    }

    public Receiver answering(int status) {
        return answering(post -> status);
    }

    public Receiver answering(Answer value) {
        answer = value;
        return this;
    }

    /** From now on, closes a connection just as another request arrives on it, as after an idle timeout. */
    public void closeIdleConnections() {
        closesIdleConnections = true;
    }

    /** The URL of the root, without a slash at the end. */
    public String url() {
        return (server instanceof HttpsServer ? "https" : "http") + "://127.0.0.1:" + port();
    }

    public int port() {
        return server.getAddress().getPort();
    }

    /** All requests, in the order of their arrival. */
    public List<Post> posts() {
        return posts;
    }

    public List<String> bodies() {
        return posts.stream().map(Post::body).toList();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            if (!connections.add(exchange.getRemoteAddress()) && closesIdleConnections) {
                return;
            }
            Map<String, String> headers = exchange.getRequestHeaders().entrySet().stream()
                    .collect(Collectors.toMap(
                            header -> header.getKey().toLowerCase(Locale.ROOT),
                            header -> header.getValue().get(0)));
            Post post = new Post(
                    exchange.getRequestMethod(),
                    exchange.getRequestURI().toString(),
                    headers,
                    new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            Answer present = answer;
            posts.add(post);
            int status = present.status(post);
            if (!present.location().isEmpty()) {
                exchange.getResponseHeaders().set("Location", present.location());
            }
            exchange.sendResponseHeaders(status, -1);
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        server.stop(0);
    }
}
