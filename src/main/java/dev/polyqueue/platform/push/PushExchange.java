package dev.polyqueue.platform.push;

import dev.polyqueue.engine.EngineException;
import dev.polyqueue.engine.transaction.FailureLog;
import dev.polyqueue.platform.push.PushResponse.Ending;
import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.hc.client5.http.protocol.HttpClientContext;
import org.apache.hc.core5.concurrent.FutureCallback;
import org.apache.hc.core5.http.EndpointDetails;
import org.apache.hc.core5.http.EntityDetails;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.MessageConstraintException;
import org.apache.hc.core5.http.nio.AsyncResponseConsumer;
import org.apache.hc.core5.http.nio.CapacityChannel;
import org.apache.hc.core5.http.protocol.HttpContext;
import org.apache.hc.core5.util.ByteArrayBuffer;
import org.jspecify.annotations.Nullable;

/** One request and its response, for {@link PushClient}. Its futures complete on threads that must not block. */
public final class PushExchange {

    private static final FailureLog failures = new FailureLog(PushExchange.class);

    /** About this much of a body is kept without asking for room. */
    private static final int SMALL_BYTES = 64 << 10;

    private final long maxBodyBytes;
    private final Supplier<CompletableFuture<?>> room;
    private final CompletableFuture<Boolean> connected = new CompletableFuture<>();
    private final CompletableFuture<PushResponse> ended = new CompletableFuture<>();
    private final CompletableFuture<Boolean> mayReadAll = new CompletableFuture<>();
    private final HttpClientContext context = HttpClientContext.create();
    private volatile @Nullable RequestBody request;
    private volatile @Nullable HttpResponse head;
    private volatile @Nullable ByteArrayBuffer body = new ByteArrayBuffer(0);

    /**
     * @param maxBodyBytes a larger response aborts the exchange
     * @param room called at most once, if the body of the response is not small. Reading pauses until it completes
     */
    public PushExchange(long maxBodyBytes, Supplier<CompletableFuture<?>> room) {
        this.maxBodyBytes = maxBodyBytes;
        this.room = room;
    }

    static PushExchange withoutBody() {
        PushExchange exchange = new PushExchange(Long.MAX_VALUE, CompletableFuture::new);
        exchange.discardBody();
        return exchange;
    }

    /** Completes with true just before the request is written, or with false if it never will be. */
    public CompletableFuture<Boolean> connected() {
        return connected;
    }

    /** Completes when the exchange has ended, and never exceptionally. */
    public CompletableFuture<PushResponse> ended() {
        return ended;
    }

    /** Whether the whole request has been written. */
    public boolean isSent() {
        RequestBody sending = request;
        return sending != null && sending.isWritten();
    }

    /** Frees the body of the response. The rest of it is still read. */
    public void discardBody() {
        body = null;
        mayReadAll.complete(true);
    }

    /** Ends the exchange and closes its connection, unless it has ended already. */
    public void abort(String reason) {
        fail(Ending.ABORTED, reason);
    }

    /** Runs an action after a time, unless the exchange has ended by then. */
    public void after(Duration time, Runnable action) {
        CompletableFuture<?> done = ended.thenApply(_ -> false)
                .completeOnTimeout(true, time.toMillis(), TimeUnit.MILLISECONDS)
                .thenAccept(late -> {
                    if (late) {
                        action.run();
                    }
                });
        failures.watch(done, "Cannot end a push after its timeout");
    }

    /** Ends the exchange if it has no connection after this time. */
    void connectWithin(Duration time) {
        after(time, () -> {
            if (connected.complete(false)) {
                abort("no connection within " + time.toMillis() + " ms");
            }
        });
    }

    HttpClientContext context() {
        return context;
    }

    /** Whether the exchange has ended because the endpoint closed a connection that had been idle in the pool. */
    boolean hitStaleConnection() {
        EndpointDetails connection = context.getEndpointDetails(); // null if it was closed before the first write
        return ended.join().ending() == Ending.CLOSED
                && head == null
                && (connection == null || connection.getReceivedBytesCount() > 0); // from an earlier response
    }

    RequestBody sending(byte[] bytes) {
        RequestBody sending = new RequestBody(bytes);
        request = sending;
        return sending;
    }

    /** Returns false if the exchange has ended, so that nothing may be written. */
    boolean markConnected() {
        return connected.complete(true);
    }

    /** Runs an action if the exchange fails, or if the endpoint responds without having read the request. */
    void onFailure(Runnable action) {
        CompletableFuture<?> done = ended.thenAccept(response -> {
            if (response.ending() != Ending.COMPLETE || !isSent()) {
                action.run();
            }
        });
        failures.watch(done, "Cannot clean up after a failed push");
    }

    void fail(Throwable failure) {
        Throwable cause = EngineException.causeOf(failure);
        boolean closed = cause instanceof IOException && !(cause instanceof MessageConstraintException);
        fail(closed ? Ending.CLOSED : Ending.ABORTED, reason(cause));
    }

    private void fail(Ending ending, String reason) {
        connected.complete(false);
        end(connected.join() ? ending : Ending.NOT_CONNECTED, new byte[0], reason);
        body = null; // not sooner, or a response that ends meanwhile would seem complete and empty
    }

    private void end(Ending ending, byte[] content, @Nullable String failure) {
        HttpResponse response = head;
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        if (response != null) {
            for (Header header : response.getHeaders()) {
                headers.merge(
                        header.getName(),
                        Objects.requireNonNullElse(header.getValue(), ""),
                        (earlier, value) -> earlier + ", " + value);
            }
        }
        ended.complete(new PushResponse(ending, response == null ? 0 : response.getCode(), headers, content, failure));
    }

    private static String reason(Throwable cause) {
        return switch (cause) {
            case UnknownHostException _ when !(cause instanceof ForbiddenHostException) -> "unknown host";
            case ConnectException _ -> "connection refused";
            default -> cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
        };
    }

    AsyncResponseConsumer<Void> response() {
        return new Reader();
    }

    /** Runs on the I/O thread. */
    private final class Reader implements AsyncResponseConsumer<Void> {

        private @Nullable FutureCallback<Void> result;
        private long bytes;
        private boolean askedForRoom;

        @Override
        public void consumeResponse(
                HttpResponse response,
                @Nullable EntityDetails entity,
                HttpContext context,
                FutureCallback<Void> callback) {
            head = response;
            result = callback;
            if (entity == null) {
                streamEnd(List.of());
            }
        }

        @Override
        public void informationResponse(HttpResponse response, HttpContext context) {}

        @Override
        public void updateCapacity(CapacityChannel channel) throws IOException {
            if (bytes < SMALL_BYTES) {
                channel.update(SMALL_BYTES);
                return;
            }
            if (!askedForRoom && !mayReadAll.isDone()) {
                askedForRoom = true;
                var _ = room.get().thenRun(() -> mayReadAll.complete(true));
            }
            var _ = mayReadAll.thenRun(() -> {
                try {
                    channel.update(Integer.MAX_VALUE);
                } catch (IOException e) {
                    fail(e);
                }
            });
        }

        @Override
        public void consume(ByteBuffer data) throws IOException {
            bytes += data.remaining();
            if (bytes > maxBodyBytes) {
                throw new MessageConstraintException("the response is larger than " + maxBodyBytes + " bytes");
            }
            ByteArrayBuffer kept = body;
            if (kept != null) {
                kept.append(data);
            }
            data.position(data.limit());
        }

        @Override
        public void streamEnd(@Nullable List<? extends Header> trailers) {
            Objects.requireNonNull(result).completed(null);
            ByteArrayBuffer kept = body;
            body = null;
            end(Ending.COMPLETE, kept == null ? new byte[0] : kept.toByteArray(), null);
        }

        @Override
        public void failed(Exception failure) {
            fail(failure);
        }

        @Override
        public void releaseResources() {}
    }
}
