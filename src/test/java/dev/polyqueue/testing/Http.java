package dev.polyqueue.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.concurrent.CompletableFuture;

/**
 * Sends plain HTTP/1.1 requests through one client that all tests share. It follows no redirects and keeps no cookies.
 * A response is returned whatever its status, and a request that gets none throws {@link UncheckedIOException}.
 */
public final class Http {

    /** By default, the client would ask for an upgrade to HTTP/2, which the server never grants. */
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private Http() {}

    /** Begins a request, which is a GET unless the caller sets another method. */
    public static HttpRequest.Builder request(String url) {
        return HttpRequest.newBuilder(URI.create(url));
    }

    /** Sends a GET request, and reads the response as text. */
    public static HttpResponse<String> get(String url) {
        return send(request(url));
    }

    /** Sends a request, and reads the response as text. */
    public static HttpResponse<String> send(HttpRequest.Builder request) {
        return send(request.build());
    }

    /** Sends a request, and reads the response as text. */
    public static HttpResponse<String> send(HttpRequest request) {
        return send(request, BodyHandlers.ofString());
    }

    /** Sends a request, and reads the response in another way, such as a stream. */
    public static <T> HttpResponse<T> send(HttpRequest request, BodyHandler<T> body) {
        try {
            return CLIENT.send(withTimeout(request), body);
        } catch (IOException e) {
            throw new UncheckedIOException("No response to " + request, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted during " + request, e);
        }
    }

    /** Sends a request without waiting for the response. */
    public static CompletableFuture<HttpResponse<String>> sendAsync(HttpRequest.Builder request) {
        return CLIENT.sendAsync(withTimeout(request.build()), BodyHandlers.ofString());
    }

    private static HttpRequest withTimeout(HttpRequest request) {
        return HttpRequest.newBuilder(request, (name, value) -> true)
                .timeout(request.timeout().orElse(Patience.TIMEOUT))
                .build();
    }
}
