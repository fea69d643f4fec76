package dev.polyqueue.api.mns.push;

import dev.polyqueue.api.mns.HttpAddress;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.ProtocolException;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodySubscribers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Posts messages to endpoints without holding a thread while the receiver answers. The host name is resolved and
 * checked for each request, and the connection is made to the address that was checked, so that a later DNS answer
 * cannot redirect it. With TLS the connection is made by name, right after the same check, because the receiver's
 * certificate is for the name. Redirects are not followed and count as failures.
 */
final class HttpPost {

    private static final Logger log = LoggerFactory.getLogger(HttpPost.class);
    private static final String HOST = "host";
    private static final String ALLOWED_HEADERS = "jdk.httpclient.allowRestrictedHeaders";
    private static final boolean HOST_HEADER_ALLOWED = allowHostHeader();

    private final HttpClient client;
    private final Executor executor;
    private final Destinations destinations;
    private final Resolver resolver;
    private final Duration timeout;

    /** Resolves a host name; blocks. */
    interface Resolver {
        InetAddress[] resolve(String host) throws UnknownHostException;
    }

    /** Thrown for a host that messages may not be posted to. */
    static final class ForbiddenHost extends ConnectException {
        ForbiddenHost(String message) {
            super(message);
        }
    }

    /** @param executor resolves host names, which blocks */
    HttpPost(Executor executor, Destinations destinations, Resolver resolver, Duration timeout) {
        this.executor = executor;
        this.destinations = destinations;
        this.resolver = resolver;
        this.timeout = timeout;
        this.client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                .proxy(HttpClient.Builder.NO_PROXY) // a proxy would resolve names itself
                .connectTimeout(timeout)
                .executor(Runnable::run) // a response takes less time to read than to hand to another thread
                .build();
    }

    /**
     * Posts a message. Completes with the status if the receiver answers 2xx in time, and fails otherwise.
     *
     * @param post creates the request, and may block
     */
    CompletableFuture<Integer> send(Supplier<PushRequest> post) {
        CompletableFuture<Integer> accepted = new CompletableFuture<>();
        executor.execute(() -> {
            try {
                connect(post.get(), accepted);
            } catch (IOException | RuntimeException refused) {
                accepted.completeExceptionally(refused);
            }
        });
        return accepted.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void connect(PushRequest post, CompletableFuture<Integer> accepted) throws IOException {
        InetAddress address = resolveAllowed(post.to().host());
        if (accepted.isDone()) {
            return; // resolving the name took longer than the timeout
        }
        CompletableFuture<HttpResponse<Void>> exchange = client.sendAsync(
                request(post, address),
                response -> BodySubscribers.mapping(BodySubscribers.discarding(), read -> {
                    complete(accepted, response.statusCode());
                    return read;
                }));
        exchange.exceptionally(failure -> {
            accepted.completeExceptionally(failure);
            return null;
        });
        accepted.whenComplete((done, failure) -> {
            if (failure instanceof TimeoutException) {
                exchange.cancel(true); // closes the connection
            }
        });
    }

    /** Called when the response has been read. The client's own future needs another thread to complete. */
    private static void complete(CompletableFuture<Integer> accepted, int status) {
        if (status / 100 == 2) {
            accepted.complete(status);
        } else {
            accepted.completeExceptionally(new ProtocolException("the endpoint returned status " + status));
        }
    }

    /**
     * Resolves a host and returns its first address. Blocks.
     *
     * @throws ForbiddenHost if messages may not be posted to one of its addresses
     */
    InetAddress resolveAllowed(String host) throws UnknownHostException, ForbiddenHost {
        InetAddress[] addresses = resolver.resolve(host);
        for (InetAddress address : addresses) {
            if (!destinations.allow(host, address)) {
                throw new ForbiddenHost("the host " + host + " (" + address.getHostAddress()
                        + ") is not allowed. To allow it, add it to POLYQUEUE_MNS_PUSH_HOSTS");
            }
        }
        return addresses[0];
    }

    private HttpRequest request(PushRequest post, InetAddress address) {
        URI url = post.to().url();
        HttpRequest.Builder builder = HOST_HEADER_ALLOWED && post.to().isPlainHttp()
                ? HttpRequest.newBuilder(withAddress(address, post.to())).header(HOST, url.getRawAuthority())
                : HttpRequest.newBuilder(url);
        post.headers().forEach(builder::header);
        return builder.timeout(timeout)
                .POST(BodyPublishers.ofByteArray(post.body()))
                .build();
    }

    private static URI withAddress(InetAddress address, HttpAddress to) {
        String host = address instanceof Inet6Address
                ? "[" + address.getHostAddress().replaceFirst("%.*", "") + "]"
                : address.getHostAddress();
        String port = to.port() < 0 ? "" : ":" + to.port();
        return URI.create("http://" + host + port + to.target());
    }

    /** Enables the {@code Host} header in requests, if still possible: Java reads the system property for it only once. */
    private static boolean allowHostHeader() {
        if (System.getProperty(ALLOWED_HEADERS) == null) {
            System.setProperty(ALLOWED_HEADERS, HOST);
        }
        try {
            HttpRequest.newBuilder().header(HOST, "example");
            return true;
        } catch (IllegalArgumentException tooLate) {
            log.warn(
                    "Cannot fully protect HTTP endpoints against DNS rebinding: the system property {} does not contain {}. Add it",
                    ALLOWED_HEADERS,
                    HOST);
            return false;
        }
    }
}
