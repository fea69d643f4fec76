package dev.polyqueue.platform.web;

import dev.polyqueue.engine.message.Caller;
import dev.polyqueue.engine.message.MemoryBudget.Reservation;
import io.netty.handler.codec.http.HttpRequest;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/** A request that has arrived completely. */
public final class ApiRequest implements Caller {

    /** Longer bodies are not read. */
    public static final int MAX_BODY_BYTES = 16 * 1024 * 1024;

    /** What has become of a body. */
    enum Body {
        READ,
        /** Dropped, because it is longer than {@link #MAX_BODY_BYTES}. */
        TOO_LONG,
        /** Dropped, because the memory budget had no room for it. */
        THROTTLED
    }

    private final HttpRequest head;
    private final byte[] body;
    private final Body state;
    private final HttpConnection connection;
    private final int pathStart;
    private final int pathEnd;

    ApiRequest(HttpRequest head, byte[] body, Body state, HttpConnection connection) {
        this.head = head;
        this.body = body;
        this.state = state;
        this.connection = connection;
        String uri = head.uri();
        this.pathStart = startOfPath(uri);
        int question = uri.indexOf('?', pathStart);
        this.pathEnd = question < 0 ? uri.length() : question;
    }

    /** Clients that take the server for a proxy send a whole URL. */
    private static int startOfPath(String uri) {
        if (uri.startsWith("/")) {
            return 0;
        }
        int scheme = uri.indexOf("://");
        int path = scheme < 0 ? 0 : uri.indexOf('/', scheme + 3);
        return path < 0 ? uri.length() : path;
    }

    HttpRequest head() {
        return head;
    }

    HttpConnection connection() {
        return connection;
    }

    public String method() {
        return head.method().name();
    }

    /** The path as the client sent it, without the query. Not decoded. */
    public String path() {
        return head.uri().substring(pathStart, pathEnd);
    }

    /** The query as the client sent it, without the question mark; null if there is none. */
    public @Nullable String query() {
        return pathEnd == head.uri().length() ? null : head.uri().substring(pathEnd + 1);
    }

    /** The first value of a header, whatever the case of its name. */
    public @Nullable String header(String name) {
        return head.headers().get(name);
    }

    /** All values of a header, whatever the case of its name. */
    public List<String> headers(String name) {
        return head.headers().getAll(name);
    }

    /** The names of all headers as the client wrote them. */
    public List<String> headerNames() {
        return List.copyOf(head.headers().names());
    }

    public @Nullable String contentType() {
        return header("Content-Type");
    }

    /** Whether the body is longer than a number of bytes up to {@link #MAX_BODY_BYTES}. */
    public boolean isLongerThan(int bytes) {
        return state == Body.TOO_LONG || body.length > bytes;
    }

    /** Whether the server had no memory for the body. The response must then be the throttling error of the API. */
    public boolean isThrottled() {
        return state == Body.THROTTLED;
    }

    /**
     * Reserves memory for another form of the body, such as the decompressed one, until the response has been sent.
     *
     * @return false if there is not enough, so that the request must be throttled
     */
    public boolean tryReserve(long bytes) {
        Optional<Reservation> reservation = connection.dispatcher().budget().tryReserveForRequest(bytes);
        reservation.ifPresent(connection::holdUntilSent);
        return reservation.isPresent();
    }

    /** The body; empty if it is longer than {@link #MAX_BODY_BYTES}, or if the request {@link #isThrottled}. */
    public byte[] body() {
        return body;
    }

    /**
     * Whether a browser has sent the request on behalf of a web page of another site. The server serves every client that can
     * connect to it, including its users' browsers: without this check, any page that a user visits could read and delete messages.
     */
    public boolean isFromOtherSite() {
        return isFromOtherOrigin(this::header) || hasForeignHost();
    }

    /** @param headers gives the value of a header of the request */
    static boolean isFromOtherOrigin(Function<String, @Nullable String> headers) {
        String origin = headers.apply("Origin");
        return origin == null
                ? "cross-site".equals(headers.apply("Sec-Fetch-Site"))
                : !isSameHost(origin, headers.apply("Host"));
    }

    /** Whether the page comes from the address that it calls: from this server or a proxy in front of it. */
    private static boolean isSameHost(String origin, @Nullable String host) {
        return host != null
                && (origin.equalsIgnoreCase("http://" + host) || origin.equalsIgnoreCase("https://" + host));
    }

    /** Whether a browser has reached the server by a name that may belong to somebody else. */
    boolean hasForeignHost() {
        return isFromBrowser() && !connection.dispatcher().allowsHost(header("Host"));
    }

    /**
     * Looks for what browsers always send and no page can remove. They leave out the origin only if a request changes nothing.
     * Node's {@code fetch} sends {@code *} as the language.
     */
    private boolean isFromBrowser() {
        String language = header("Accept-Language");
        return header("Origin") != null
                || language != null && !language.equals("*") && (method().equals("GET") || method().equals("HEAD"));
    }

    boolean isSecure() {
        return connection.isSecure();
    }

    /** The address and port at which the server got the request. */
    String localAddress() {
        return connection.localAddress();
    }

    @Override
    public boolean isConnected() {
        return connection.isOpen();
    }

    @Override
    public String address() {
        return connection.remoteAddress();
    }

    /** The IP address of the client, or of the proxy that it uses. */
    public String remoteHost() {
        String address = address();
        return StringUtils.trimTrailingCharacter(
                StringUtils.trimLeadingCharacter(address.substring(0, address.lastIndexOf(':')), '['), ']');
    }

    /** Lets Spring respond, whatever the APIs that have not been asked yet. */
    public void forward(ApiResponse response) {
        connection.dispatcher().forward(this, response);
    }

    /** Runs a task that may block or takes long. */
    public void runOnWorker(Runnable task) {
        connection.dispatcher().runOnWorker(task);
    }
}
