package dev.polyqueue.platform.http;

import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.message.Caller;
import dev.polyqueue.engine.message.MemoryBudget.Reservation;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A request as it came over the wire, for detecting its API and checking its signature. Unlike the servlet request, any
 * thread can read it, even after the response.
 */
public final class ApiRequest implements Caller {

    /** Longer bodies are not kept. */
    public static final int MAX_BODY_BYTES = 16 * 1024 * 1024;

    private final Exchange exchange;
    private final CrossSiteGuard guard;
    private final boolean trustsProxy;
    private final String method;
    private final String contextPath;
    private final String path;
    private final @Nullable String query;
    private final boolean secure;
    private final String remoteHost;
    private final int remotePort;
    private final String localHost;
    private final int localPort;
    private final byte[] body;

    private final AtomicLong reservedBytes = new AtomicLong();
    private volatile boolean hasSlot;
    private volatile boolean interrupted;
    private volatile BooleanSupplier givenUp = () -> false;
    private volatile @Nullable String keyName;
    private byte @Nullable [] decodedBody;

    /** Names and values in turn. */
    private final List<String> headers = new ArrayList<>(32);

    ApiRequest(Exchange exchange, CrossSiteGuard guard, boolean trustsProxy) {
        HttpServletRequest request = exchange.request();
        this.exchange = exchange;
        this.guard = guard;
        this.trustsProxy = trustsProxy;
        this.method = request.getMethod();
        this.contextPath = request.getContextPath();
        this.path = request.getRequestURI();
        this.query = request.getQueryString();
        this.secure = request.isSecure();
        this.remoteHost = request.getRemoteAddr();
        this.remotePort = request.getRemotePort();
        this.localHost = request.getLocalAddr();
        this.localPort = request.getLocalPort();
        this.body = exchange.body().bytes();
        for (Enumeration<String> names = request.getHeaderNames(); names.hasMoreElements(); ) {
            String name = names.nextElement();
            for (Enumeration<String> values = request.getHeaders(name); values.hasMoreElements(); ) {
                headers.add(name);
                headers.add(values.nextElement());
            }
        }
    }

    /** Returns null on a separate management port, which has no {@link NonBlockingIoFilter}. */
    public static @Nullable ApiRequest find(ServletRequest request) {
        return (ApiRequest) request.getAttribute(ApiRequest.class.getName());
    }

    void attachTo(ServletRequest request) {
        request.setAttribute(ApiRequest.class.getName(), this);
    }

    public Exchange exchange() {
        return exchange;
    }

    public String method() {
        return method;
    }

    /** The path as the client sent it, without the query. Not decoded. */
    public String path() {
        return path;
    }

    /** The path without {@code server.servlet.context-path}. */
    public String pathWithinApplication() {
        return path.substring(contextPath.length());
    }

    /** The query as the client sent it, without the question mark; null if there is none. */
    public @Nullable String query() {
        return query;
    }

    /** The first value of a header, whatever the case of its name. */
    public @Nullable String header(String name) {
        for (int i = 0; i < headers.size(); i += 2) {
            if (headers.get(i).equalsIgnoreCase(name)) {
                return headers.get(i + 1);
            }
        }
        return null;
    }

    /** All values of a header, whatever the case of its name. */
    public List<String> headers(String name) {
        return IntStream.range(0, headers.size() / 2)
                .filter(i -> headers.get(2 * i).equalsIgnoreCase(name))
                .mapToObj(i -> headers.get(2 * i + 1))
                .toList();
    }

    /** The names of all headers, each once. */
    public List<String> headerNames() {
        return IntStream.range(0, headers.size() / 2)
                .mapToObj(i -> headers.get(2 * i))
                .distinct()
                .toList();
    }

    public @Nullable String contentType() {
        return header("Content-Type");
    }

    /** Whether the body is longer than a number of bytes up to {@link #MAX_BODY_BYTES}. */
    public boolean isLongerThan(int bytes) {
        return body.length > bytes || exchange.body().isTooLong();
    }

    /** Whether the server had no memory for the body. The response must then be the throttling error of the API. */
    public boolean isThrottled() {
        return exchange.body().isThrottled();
    }

    /**
     * Reserves memory for another form of the body, such as the decompressed one, until the response has been sent.
     *
     * @throws OverloadedException if there is not enough, so that the request must be throttled
     */
    public void reserve(long bytes) {
        if (bytes == 0) {
            return;
        }
        Reservation reservation =
                exchange.budget().tryReserveForRequest(bytes, heldBytes()).orElseThrow(OverloadedException::new);
        if (reservation.bytes() > 0) {
            reservedBytes.addAndGet(reservation.bytes());
            exchange.hold(reservation);
        }
    }

    /**
     * Reserves memory for a response over 64 KiB before it is rendered, and keeps it until the response has been sent.
     *
     * @throws OverloadedException if there is not enough, so that the request must be throttled
     */
    public void reserveForResponse(long bytes) {
        if (!exchange.tryReserveForResponse(bytes, heldBytes())) {
            throw new OverloadedException();
        }
    }

    private long heldBytes() {
        return exchange.body().reservedBytes() + reservedBytes.get();
    }

    /** The body in another form, such as the decompressed one. Calls the decoder only until it has succeeded once. */
    public byte[] decodedBody(Function<ApiRequest, byte[]> decoder) {
        if (decodedBody == null) {
            decodedBody = decoder.apply(this);
        }
        return decodedBody;
    }

    /** The SHA-256 digest of the body as it was sent, before any {@link BodyFilter}. */
    public byte[] bodySha256() {
        return exchange.body().sha256();
    }

    /**
     * The body, without what a {@link BodyFilter} has discarded; empty if it is longer than {@link #MAX_BODY_BYTES}, or
     * if the request {@link #isThrottled}.
     */
    public byte[] body() {
        return body;
    }

    /**
     * Tells why the request must be refused if a web page of another site may have sent it.
     *
     * @return a sentence for the caller, without a full stop; empty for programs and the server's own pages
     */
    public Optional<String> webPageRefusal() {
        return guard.refusal(this);
    }

    /**
     * Whether the user has opened the URL in a browser. Another site may have redirected there, so such a request may
     * read despite its {@link #webPageRefusal}, but must change nothing.
     */
    public boolean isOpenedByUser() {
        return guard.isOpenedByUser(this);
    }

    /** Returns the reason for a refusal if the {@code Host} header names a host that is not allowed. */
    public Optional<String> hostRefusal() {
        return guard.hasForeignHost(this) ? Optional.of(CrossSiteGuard.HOST_NOT_ALLOWED) : Optional.empty();
    }

    /** Takes one of the slots for requests to the server's own endpoints; returns false if none is free. */
    public boolean tryTakeServerSlot() {
        return exchange.slots().tryServerRequest(exchange);
    }

    /** Whether the forwarding headers of a proxy count, as {@code polyqueue.forwarded-headers} says. */
    boolean trustsProxy() {
        return trustsProxy;
    }

    boolean isSecure() {
        return secure;
    }

    /** The address and port at which the server got the request. */
    String localAddress() {
        return address(localHost, localPort);
    }

    int localPort() {
        return localPort;
    }

    /** Also false after {@link #interrupt}. */
    @Override
    public boolean isConnected() {
        return !interrupted && exchange.isConnected();
    }

    @Override
    public boolean hasGivenUp() {
        return givenUp.getAsBoolean();
    }

    /** Decides {@link #hasGivenUp}, which needs more than the connection's state. */
    public void givenUpWhen(BooleanSupplier condition) {
        givenUp = condition;
    }

    /** Ends a long poll as if the client had left. The client still gets the response. */
    public void interrupt() {
        interrupted = true;
    }

    @Override
    public boolean mayWait() {
        if (!hasSlot) {
            hasSlot = exchange.slots().tryLongPoll(exchange);
        }
        return hasSlot;
    }

    @Override
    public String address() {
        return address(remoteHost, remotePort);
    }

    @Override
    public String name() {
        String key = keyName;
        return key == null ? CallerAddress.ofClient(this) : key;
    }

    /** Records the name of the key whose signature was verified. */
    public void signedBy(String name) {
        keyName = name;
    }

    private static String address(String host, int port) {
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }

    /** The IP address of the client, or of the proxy that it uses. See {@link CallerAddress#ofClient}. */
    String remoteHost() {
        return remoteHost;
    }
}
