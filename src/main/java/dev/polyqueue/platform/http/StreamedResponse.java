package dev.polyqueue.platform.http;

import dev.polyqueue.engine.transaction.FailureLog;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a long response part by part, as fast as the client reads it. Waiting for the client or for the next part holds
 * no thread, unlike with Spring's {@code SseEmitter} and {@code StreamingResponseBody}.
 */
public final class StreamedResponse implements WriteListener {

    private static final Logger log = LoggerFactory.getLogger(StreamedResponse.class);
    private static final FailureLog failures = new FailureLog(StreamedResponse.class);

    private final Exchange exchange;
    private volatile AsyncContext context;
    private final ServletOutputStream out;
    private final Supplier<CompletableFuture<Optional<byte[]>>> parts;
    private final long heldBytes;

    private byte @Nullable [] next;
    private int partBytes;
    private boolean flushed = true;
    private boolean waiting;
    private volatile boolean over;

    private StreamedResponse(
            Exchange exchange,
            AsyncContext context,
            ServletOutputStream out,
            Supplier<CompletableFuture<Optional<byte[]>>> parts,
            long heldBytes) {
        this.exchange = exchange;
        this.context = context;
        this.out = out;
        this.parts = parts;
        this.heldBytes = heldBytes;
    }

    /**
     * Takes over the response, whose status and headers must be set.
     *
     * @param parts returns the next part of the response, which is empty after the last one
     * @param onClose runs when the response is over, however it ends
     */
    public static void begin(
            HttpServletRequest request, Supplier<CompletableFuture<Optional<byte[]>>> parts, Runnable onClose)
            throws IOException {
        Exchange.of(request).whenClosed(onClose);
        begin(request, parts, 0);
    }

    /**
     * Takes over a response whose parts come from data in memory.
     *
     * @param heldBytes the size of that data. It counts as an unread response while the client is not reading
     */
    public static void begin(
            HttpServletRequest request, Supplier<CompletableFuture<Optional<byte[]>>> parts, long heldBytes)
            throws IOException {
        Exchange exchange = Exchange.of(request);
        AsyncContext context = request.startAsync(); // with the container's own response, which is not collected
        ServletOutputStream out = context.getResponse().getOutputStream();
        StreamedResponse response = new StreamedResponse(exchange, context, out, parts, heldBytes);
        exchange.whenClosed(() -> response.over = true);
        out.setWriteListener(response);
    }

    @Override
    public synchronized void onWritePossible() throws IOException {
        while (!waiting && !over && !exchange.isCut() && out.isReady()) {
            if (next != null) {
                out.write(next);
                next = null;
                flushed = false;
            } else if (!flushed) {
                out.flush();
                flushed = true;
            } else {
                waiting = true;
                exchange.stopAwaitingClient();
                parts.get()
                        .whenComplete(
                                (part, failure) -> exchange.resume(context, resumed -> add(resumed, part, failure)));
            }
        }
        if (!waiting && !over) {
            exchange.awaitReader(context, heldBytes + partBytes);
        }
    }

    private synchronized void add(AsyncContext resumed, Optional<byte[]> part, @Nullable Throwable failure) {
        context = resumed;
        waiting = false;
        if (failure != null) {
            failures.log(failure, "A streamed response ended early");
            end();
        } else if (part.isEmpty()) {
            end();
        } else {
            next = part.get();
            partBytes = next.length;
            out.setWriteListener(this); // a dispatch removes it
        }
    }

    @Override
    public void onError(Throwable failure) {
        log.debug("The client disconnected during a streamed response", failure);
        end();
    }

    private void end() {
        if (!over) {
            over = true;
            try {
                context.complete();
            } catch (IllegalStateException ended) {
                log.debug("Tomcat ended a streamed response", ended);
            }
        }
    }
}
