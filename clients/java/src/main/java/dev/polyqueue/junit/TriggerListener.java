package dev.polyqueue.junit;

import com.grack.nanojson.JsonWriter;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Lets the server invoke a function of the test as Lambda would, by the Invoke API. */
final class TriggerListener implements AutoCloseable {

    /** A handler without AWS's types, which the tests may not have. */
    interface Handler {
        void handle(InputStream event, OutputStream result, Function function) throws IOException;
    }

    /** A template's function, or one that the server has made up for a handler. */
    record Function(String name, String arn, Duration timeout) {}

    private static final System.Logger log = System.getLogger(Trigger.class.getName());
    private static final String LOOPBACK = "127.0.0.1";
    private static final int NO_BODY = -1;

    /** Secret, because any web page can post to this port. */
    private final String path = "/" + UUID.randomUUID() + "/invocations";

    /** The running requests, and one more until {@link #close}. Stopping the server earlier would cut them off. */
    private final AtomicInteger uses = new AtomicInteger(1);

    private final Handler handler;
    private final Supplier<Function> function;
    private final Supplier<Consumer<String>> warningSink;
    private final HttpServer server;

    TriggerListener(Handler handler, Supplier<Function> function, Supplier<Consumer<String>> warningSink) {
        this.handler = handler;
        this.function = function;
        this.warningSink = warningSink;
        try {
            server = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot listen for invocations on " + LOOPBACK, e);
        }
        server.createContext("/", this::answer);
        server.setExecutor(this::runInNewThread);
        server.start();
    }

    String url() {
        return "http://" + LOOPBACK + ":" + server.getAddress().getPort() + path;
    }

    private void runInNewThread(Runnable request) {
        uses.incrementAndGet();
        Thread.ofPlatform().name("polyqueue-trigger").daemon().start(() -> {
            try {
                request.run();
            } finally {
                release();
            }
        });
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().set("Connection", "close");
            if (!exchange.getRequestMethod().equals("POST")
                    || !exchange.getRequestURI().toString().equals(path)) {
                exchange.sendResponseHeaders(404, NO_BODY);
                return;
            }
            byte[] event = exchange.getRequestBody().readAllBytes();
            if ("DryRun".equals(exchange.getRequestHeaders().getFirst("X-Amz-Invocation-Type"))) {
                exchange.sendResponseHeaders(204, NO_BODY);
                return;
            }
            byte[] result;
            try {
                result = invoke(event);
            } catch (Throwable failure) { // a failed assertion is an Error
                log.log(Level.WARNING, "The Lambda handler failed", failure);
                exchange.getResponseHeaders().set("X-Amz-Function-Error", "Unhandled");
                result = describe(failure);
            }
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, result.length == 0 ? NO_BODY : result.length);
            if (result.length > 0) {
                exchange.getResponseBody().write(result);
            }
        }
    }

    private byte[] invoke(byte[] event) throws IOException {
        ByteArrayOutputStream result = new ByteArrayOutputStream();
        Consumer<String> warn = warningSink.get(); // first, because the next call can wait for a reset
        Function invoked = function.get();
        CompletableFuture<Boolean> inTime = warnAtTimeout(invoked, warn);
        try {
            handler.handle(new ByteArrayInputStream(event), result, invoked);
        } finally {
            inTime.complete(true);
        }
        return result.toByteArray();
    }

    /** Warns unless the result is completed in time. It does not wait for the handler, which may never return. */
    private static CompletableFuture<Boolean> warnAtTimeout(Function invoked, Consumer<String> warn) {
        long seconds = invoked.timeout().toSeconds();
        CompletableFuture<Boolean> inTime = new CompletableFuture<>();
        var _ = inTime.completeOnTimeout(false, seconds, TimeUnit.SECONDS).thenAccept(returned -> {
            if (!returned) {
                warn.accept("The function " + invoked.name() + " ran longer than its Timeout of " + seconds
                        + " s. AWS would stop it and retry the event");
            }
        });
        return inTime;
    }

    private static byte[] describe(Throwable failure) {
        return JsonWriter.string(Map.of(
                        "errorType", failure.getClass().getName(),
                        "errorMessage", Objects.toString(failure.getMessage(), ""),
                        "stackTrace",
                                Stream.of(failure.getStackTrace())
                                        .map(String::valueOf)
                                        .toList()))
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Stops listening once the running invocations have been answered. Call it only once. */
    @Override
    public void close() {
        release();
    }

    private void release() {
        if (uses.decrementAndGet() == 0) {
            server.stop(0);
        }
    }
}
