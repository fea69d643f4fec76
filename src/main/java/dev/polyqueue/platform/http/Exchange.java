package dev.polyqueue.platform.http;

import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.MemoryBudget.Reservation;
import dev.polyqueue.engine.transaction.FailureLog;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpHeaders;

/**
 * One request and its response on the servlet API's non-blocking streams, so that no client can hold a thread.
 * {@link NonBlockingIoFilter} drives it: read the body, run the filter chain, wait for the result, write.
 *
 * <p>The lock guards only fields and the probe for a hang-up. Tomcat calls the listeners with its own locks held, so
 * code that holds this lock must not call anything that takes Tomcat's.
 */
public final class Exchange implements AsyncListener {

    private static final Logger log = LoggerFactory.getLogger(Exchange.class);
    private static final FailureLog failures = new FailureLog(Exchange.class);
    private static final String ATTRIBUTE = Exchange.class.getName();

    /** Tomcat copies what the socket does not take at once, so a large response is written in pieces. */
    private static final int WRITE_BYTES = 32 * 1024;

    /**
     * How long to discard the rest of a refused body. If the server closed at once, the client might not get the
     * response.
     */
    private static final Duration MAX_DISCARD = Duration.ofSeconds(5);

    private final HttpServletRequest request;
    private final HttpServletResponse response;
    private final ClientLimits limits;
    private final BodyBuffer body;
    private final List<Runnable> onClose = new ArrayList<>(2);

    private @Nullable BufferedResponse buffered;
    private @Nullable CompletableFuture<?> pending;
    private @Nullable Supplier<ApiResponse> result;

    /** Set while a hang-up can be noticed by asking this stream. */
    private @Nullable ServletInputStream watched;

    private volatile @Nullable AsyncContext async;
    private volatile @Nullable SlowClients waitingIn;
    private volatile @Nullable Consumer<AsyncContext> resumption;
    private volatile BooleanSupplier revoked = () -> false;
    private volatile boolean cut;
    private volatile boolean delivered;
    private long reservedForResponse;
    private boolean waited;
    private boolean hungUp;
    private boolean closed;

    /** Takes the container's own request and response, and attaches itself to the request. */
    Exchange(
            HttpServletRequest request,
            HttpServletResponse response,
            ClientLimits limits,
            @Nullable BodyFilter filter) {
        this.request = request;
        this.response = response;
        this.limits = limits;
        boolean chunked = request.getHeader(HttpHeaders.TRANSFER_ENCODING) != null;
        long length = request.getContentLengthLong();
        this.body = new BodyBuffer(length < 0 && !chunked ? 0 : length, limits.budget(), filter);
        request.setAttribute(ATTRIBUTE, this);
    }

    /** Null before the request has reached {@link NonBlockingIoFilter}. */
    static @Nullable Exchange find(ServletRequest request) {
        return (Exchange) request.getAttribute(ATTRIBUTE);
    }

    static Exchange of(ServletRequest request) {
        return Objects.requireNonNull(find(request));
    }

    HttpServletRequest request() {
        return request;
    }

    BodyBuffer body() {
        return body;
    }

    public MemoryBudget budget() {
        return limits.budget();
    }

    RequestSlots slots() {
        return limits.slots();
    }

    /**
     * Reads as much of the body as has arrived.
     *
     * @return false if the body is incomplete. The request is then dispatched again when the rest has arrived
     */
    boolean readBody() throws IOException {
        if (body.isComplete() || body.isTooLong()) {
            return true;
        }
        ServletInputStream in = request.getInputStream();
        if (request.getContentLengthLong() > 0) { // in a chunked body, available() may count half a chunk header
            while (!body.isComplete() && in.available() > 0) {
                body.readFrom(in);
            }
        }
        if (body.isComplete()) {
            return true;
        }
        AsyncContext context = startAsync();
        awaitClient(limits.senders(), 0);
        in.setReadListener(new BodyReader(in, () -> {
            stopAwaitingClient();
            context.dispatch("/"); // the path does not matter: the filter goes on with the original request
        }));
        return false;
    }

    /** Whether the filter chain has run. Later dispatches are those of Spring's asynchronous requests. */
    boolean hasBegun() {
        return buffered != null;
    }

    /** Returns the response into which the filter chain writes. */
    BufferedResponse begin() {
        buffered = new BufferedResponse(response);
        return buffered;
    }

    /**
     * Defers the response until a future is complete, and ignores the output of the filter chain.
     *
     * @param response called on a thread of the container, also if the future has failed; never if the client is gone
     *     by then
     */
    public void respondWhen(CompletableFuture<?> done, Supplier<ApiResponse> response) {
        pending = done;
        result = response;
    }

    /** Replaces whatever the filter chain has produced with an error. */
    void fail(int status) throws IOException {
        pending = null;
        result = null;
        Objects.requireNonNull(buffered).sendError(status);
    }

    /** Called after the filter chain. Sends the response as soon as it is ready. */
    void finish() throws IOException {
        if (request.isAsyncStarted()) {
            async = null; // Spring or a controller has taken over
            request.getAsyncContext().addListener(this);
            return;
        }
        AsyncContext context = startAsync();
        if (pending == null || pending.isDone()) {
            write();
            return;
        }
        watchForHangUp();
        // The completing thread serves many requests, and must not render them
        pending.whenComplete((_, failure) -> {
            boolean willRespond = resume(context, _ -> {
                waited = true;
                write();
            });
            if (!willRespond && failure != null) {
                failures.log(failure, "A request failed after its connection was closed");
            }
        });
    }

    private AsyncContext startAsync() {
        AsyncContext context = request.startAsync();
        context.addListener(this);
        async = context;
        return context;
    }

    /**
     * Tomcat has no event for a hang-up, but with a read listener, {@code available()} tries the socket and counts its
     * end as available. So does a pipelined request, which is why such clients are not watched.
     */
    private void watchForHangUp() throws IOException {
        ServletInputStream in = request.getInputStream();
        if (!body.isTooLong() && in.available() == 0) {
            in.setReadListener(new BodyReader(in, () -> {}));
            synchronized (this) {
                watched = in;
            }
        }
    }

    /**
     * False once the client has closed the connection or its side of it, or has sent another request while it waits.
     */
    synchronized boolean isConnected() {
        if (watched != null && !hungUp) {
            try {
                hungUp = watched.available() > 0;
            } catch (IOException _) {
                hungUp = true;
            }
        }
        return !hungUp && !closed;
    }

    /** Whether the client has left while its response was pending. For the supplier of {@link #respondWhen}. */
    public boolean hasLeftMeanwhile() {
        try {
            if (waited) {
                watchForHangUp(); // again, because a dispatch removes the listener
            }
            return !isConnected();
        } catch (IOException _) {
            return true;
        }
    }

    private void write() {
        try {
            ApiResponse rendered = result == null ? collected() : result.get();
            synchronized (this) {
                watched = null;
                if (closed) {
                    return;
                }
            }
            if (cut) {
                cut(); // again, because it has no effect while the filter chain runs
            } else {
                byte[] bytes = rendered.bytes();
                hold(budget().reserve(Math.max(0, bytes.length - reservedForResponse)));
                ServletOutputStream out = response.getOutputStream();
                out.setWriteListener(new ResponseWriter(out, rendered));
            }
        } catch (IOException | RuntimeException | Error failure) {
            if (isConnected()) {
                log.error("Failed to respond to a request", failure);
            }
            cut();
        }
    }

    private ApiResponse collected() {
        return Objects.requireNonNull(buffered).collect();
    }

    /**
     * Runs a task in a dispatch of its own, with a new context; never if the exchange is over. Nothing may be written
     * outside a dispatch, not even in {@link AsyncContext#start}. Tomcat would reuse its objects meanwhile: a failure
     * would hit another connection, and the thread could take the next request's event for its own, which would then
     * never get its response.
     *
     * @return false if the exchange is over
     */
    boolean resume(AsyncContext context, Consumer<AsyncContext> task) {
        resumption = task;
        try {
            context.dispatch("/");
            return true;
        } catch (IllegalStateException over) {
            log.debug("A request ended before it was resumed", over);
            return false;
        }
    }

    /** Runs the task of {@link #resume}, and returns whether there was one. */
    boolean runResumed() {
        Consumer<AsyncContext> task = resumption;
        if (task != null) {
            resumption = null;
            task.accept(startAsync());
        }
        return task != null;
    }

    /** Closes the connection without a response, or without the rest of it. Any thread can call it. */
    public void cut() {
        cut = true;
        AsyncContext context = async;
        try {
            if (context != null) {
                context.dispatch("/"); // to ConnectionValve. Only within such a dispatch does Tomcat send nothing
            }
        } catch (IllegalStateException over) {
            log.debug("A request ended before its connection was cut", over);
        }
    }

    /**
     * Closes a request's connection if its caller loses access while the response is pending or streamed.
     *
     * @param revoked asked before each further part of the response
     */
    public static void cutWhen(ServletRequest request, BooleanSupplier revoked) {
        Exchange exchange = find(request);
        if (exchange != null) {
            exchange.revoked = revoked;
        }
    }

    /** Called at the start of each later dispatch, after which {@link ConnectionValve} closes a cut connection. */
    void cutIfRevoked() {
        if (revoked.getAsBoolean()) {
            cut = true;
        }
    }

    boolean isCut() {
        return cut;
    }

    /** Whether the whole response has been handed to the operating system. */
    public boolean isDelivered() {
        return delivered;
    }

    /**
     * Reserves memory for a response before it is produced, as for a request body. A small response needs none.
     *
     * @param held the bytes that the request has already reserved
     * @return false if there is no room
     */
    boolean tryReserveForResponse(long bytes, long held) {
        if (bytes <= MemoryBudget.SMALL_BYTES) {
            return true;
        }
        Reservation reservation = budget().tryReserveForRequest(bytes, held).orElse(null);
        if (reservation != null) {
            reservedForResponse += reservation.bytes();
            hold(reservation);
        }
        return reservation != null;
    }

    /** Keeps memory reserved until the exchange is over. */
    void hold(Reservation reservation) {
        whenClosed(reservation::close);
    }

    /** Runs a task when the exchange is over, however it ends; at once if it is. */
    public void whenClosed(Runnable task) {
        synchronized (this) {
            if (!closed) {
                onClose.add(task);
                return;
            }
        }
        task.run();
    }

    /** Releases what the exchange holds. Calling it again has no effect. */
    void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
            watched = null;
        }
        stopAwaitingClient();
        body.release();
        onClose.forEach(Runnable::run);
    }

    private void awaitClient(SlowClients others, long responseBytes) {
        waitingIn = others;
        others.add(this, responseBytes);
    }

    /**
     * Starts the deadline for the current part of a streamed response, unless it has been started.
     *
     * @param heldBytes the memory that stays in use until the client reads on
     */
    void awaitReader(AsyncContext streaming, long heldBytes) {
        async = streaming;
        awaitClient(limits.readers(), heldBytes);
    }

    void stopAwaitingClient() {
        SlowClients others = waitingIn;
        if (others != null) {
            waitingIn = null;
            others.remove(this);
        }
    }

    @Override
    public void onComplete(AsyncEvent event) {
        close();
    }

    @Override
    public void onError(AsyncEvent event) {
        abort(event.getThrowable());
    }

    /**
     * Tomcat times out all open requests when it stops. Their connections are closed, because SDKs retry after that,
     * and because completing a streamed response would pass it off as whole.
     */
    @Override
    public void onTimeout(AsyncEvent event) {
        if (request.isAsyncStarted()) { // otherwise Spring has already handled the timeout of a request of its own
            async = event.getAsyncContext();
            cut();
        }
    }

    @Override
    public void onStartAsync(AsyncEvent event) {}

    private void abort(@Nullable Throwable failure) {
        log.debug("A request's connection failed", failure);
        AsyncContext context = async;
        if (context != null) {
            close();
            try {
                if (!response.isCommitted()) {
                    response.setStatus(HttpServletResponse.SC_BAD_REQUEST); // never the default, which means success
                }
                context.complete();
            } catch (IllegalStateException over) {
                log.debug("Another listener ended the request", over);
            }
        }
    }

    /** Reads the rest of the body, up to the point at which it is too long. */
    private final class BodyReader implements ReadListener {

        private final ServletInputStream in;
        private final Runnable then;
        private final boolean discarding = body.isTooLong();
        private boolean done;

        BodyReader(ServletInputStream in, Runnable then) {
            this.in = in;
            this.then = then;
        }

        @Override
        public void onDataAvailable() throws IOException {
            while (!done && !cut && !body.isComplete() && !in.isFinished() && in.isReady() && body.readFrom(in)) {
                if (body.isTooLong() && !discarding) {
                    onAllDataRead();
                }
            }
        }

        @Override
        public void onAllDataRead() {
            if (!done && !cut) {
                done = true;
                then.run();
            }
        }

        @Override
        public void onError(Throwable failure) {
            abort(failure);
        }
    }

    private final class ResponseWriter implements WriteListener {

        private final ServletOutputStream out;
        private final ApiResponse rendered;
        private int written = -1;
        private boolean flushed;

        ResponseWriter(ServletOutputStream out, ApiResponse rendered) {
            this.out = out;
            this.rendered = rendered;
        }

        @Override
        public void onWritePossible() throws IOException {
            byte[] bytes = rendered.bytes();
            if (written < 0) {
                written = 0;
                rendered.writeHead(response);
                if (body.isTooLong()) {
                    response.setHeader(HttpHeaders.CONNECTION, "close");
                }
            }
            while (!cut && !delivered && out.isReady()) {
                if (written < bytes.length) {
                    int count = Math.min(WRITE_BYTES, bytes.length - written);
                    out.write(bytes, written, count);
                    written += count;
                } else if (!flushed) {
                    flushed = true;
                    out.flush();
                } else {
                    delivered = true;
                    end();
                }
            }
            if (!cut && !delivered) {
                awaitClient(limits.readers(), bytes.length);
            }
        }

        private void end() throws IOException {
            AsyncContext context = Objects.requireNonNull(async);
            ServletInputStream in = request.getInputStream();
            if (body.isTooLong() && !in.isFinished()) {
                stopAwaitingClient();
                waitingIn = limits.senders();
                limits.senders().add(Exchange.this, 0, MAX_DISCARD);
                in.setReadListener(new BodyReader(in, context::complete));
            } else {
                context.complete();
            }
        }

        @Override
        public void onError(Throwable failure) {
            abort(failure);
        }
    }
}
