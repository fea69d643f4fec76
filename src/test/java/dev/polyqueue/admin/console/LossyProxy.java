package dev.polyqueue.admin.console;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.polyqueue.testing.Http;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Passes on every request, but loses the first answer to each change. */
final class LossyProxy implements AutoCloseable {

    private static final String KEY = "Idempotency-Key";

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final Set<String> keys = ConcurrentHashMap.newKeySet();
    private final String target;
    private final Consumer<String> beforeRequest;

    LossyProxy(String target) throws IOException {
        this(target, _ -> {});
    }

    /** @param beforeRequest gets each request's path and query before it is passed on */
    LossyProxy(String target, Consumer<String> beforeRequest) throws IOException {
        this.target = target;
        this.beforeRequest = beforeRequest;
        server.createContext("/", this::forward);
        server.start();
    }

    String url() {
        return "http://localhost:" + server.getAddress().getPort();
    }

    int lost() {
        return keys.size();
    }

    private void forward(HttpExchange exchange) throws IOException {
        try (exchange) {
            beforeRequest.accept(exchange.getRequestURI().toString());
            HttpRequest.Builder request = Http.request(target + exchange.getRequestURI())
                    .method(
                            exchange.getRequestMethod(),
                            BodyPublishers.ofByteArray(exchange.getRequestBody().readAllBytes()));
            String key = exchange.getRequestHeaders().getFirst(KEY);
            for (String name : List.of(KEY, "Content-Type")) {
                exchange.getRequestHeaders()
                        .getOrDefault(name, List.of())
                        .forEach(value -> request.header(name, value));
            }
            HttpResponse<String> response = Http.send(request);
            if (key == null || !keys.add(key)) {
                byte[] body = response.body().getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(response.statusCode(), body.length);
                exchange.getResponseBody().write(body);
            }
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
