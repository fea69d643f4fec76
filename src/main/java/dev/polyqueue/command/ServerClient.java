package dev.polyqueue.command;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * Sends one request to the console's API. It uses {@link HttpURLConnection}, which starts quickly and, unlike Java's
 * newer client, also limits the wait for a response's body.
 *
 * @param authorization the header's value; null without a login
 * @param sockets for HTTPS; null to trust the certificates that Java does
 */
record ServerClient(
        URI url, @Nullable String authorization, @Nullable SSLSocketFactory sockets) {

    static final String JSON = "application/json";

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_RESPONSE_BYTES = 64 << 20;

    /** A socket takes this much without waiting for the server. */
    private static final int SOCKET_BUFFER_BYTES = 8 << 10;

    /**
     * @param path below {@code /_polyqueue}, with the query
     * @param timeout how long the server may stay silent
     */
    record Request(String method, String path, Map<String, String> headers, byte @Nullable [] body, Duration timeout) {}

    /** @param date the server's time, to the second */
    record Answer(JsonNode body, Instant date) {}

    /** Reads a successful response. */
    @FunctionalInterface
    interface Receiver<T> {

        T receive(HttpURLConnection response) throws IOException;
    }

    /** The server has answered with an error. */
    static final class RefusedException extends CommandException {

        private final int status;
        private final String code;
        private final String detail;

        private RefusedException(int status, String code, String message, String detail) {
            super(message);
            this.detail = detail;
            this.status = status;
            this.code = code;
        }

        int status() {
            return status;
        }

        /** The server's own words; empty if it has sent none. */
        String detail() {
            return detail;
        }

        boolean hasCode(String expected) {
            return code.equals(expected);
        }

        /** Whether the server or a proxy has failed, perhaps halfway. */
        boolean isFailure() {
            return status >= HttpURLConnection.HTTP_INTERNAL_ERROR;
        }

        boolean isConflict() {
            return status == HttpURLConnection.HTTP_CONFLICT;
        }
    }

    /** @throws CommandException if the server cannot be reached, or refuses */
    <T> T post(String path, Object body, Class<T> result, Duration timeout) {
        byte[] bytes = JsonMapper.shared().writeValueAsBytes(body);
        return send(
                new Request("POST", path, Map.of("Content-Type", JSON), bytes, timeout),
                response -> read(response.getInputStream(), result).orElseThrow(this::foreignAnswer));
    }

    /** Like {@link #post}. A tree loads far fewer classes than a record does. */
    Answer send(Request request) {
        return send(request, response -> {
            JsonNode body = response.getResponseCode() == HttpURLConnection.HTTP_NO_CONTENT
                    ? MissingNode.getInstance()
                    : read(response.getInputStream(), JsonNode.class)
                            .filter(JsonNode::isObject)
                            .orElseThrow(this::foreignAnswer);
            return new Answer(body, Instant.ofEpochMilli(response.getDate()));
        });
    }

    <T> T send(Request request, Receiver<T> receiver) {
        try {
            HttpURLConnection connection = open(request);
            byte[] body = request.body();
            if (body != null) {
                connection.setDoOutput(true);
                connection.setFixedLengthStreamingMode(body.length); // or it would silently send a change twice
                write(body, connection.getOutputStream(), request.timeout());
            }
            int status = connection.getResponseCode();
            if (status / 100 != 2) {
                throw refusal(status, connection);
            }
            return receiver.receive(connection);
        } catch (SSLException failure) {
            throw new CommandException(
                    "Cannot connect securely to " + url + ": " + failure.getMessage()
                            + (sockets == null ? ". To trust your own certificate, add --ca-file <PEM file>" : ""),
                    failure);
        } catch (IOException failure) {
            throw new CommandException("No answer from " + url + ": " + failure, failure);
        }
    }

    CommandException foreignAnswer() {
        return new CommandException(url + " has not answered as Polyqueue does");
    }

    private HttpURLConnection open(Request request) throws IOException {
        HttpURLConnection connection = (HttpURLConnection)
                URI.create(url + "/_polyqueue" + request.path()).toURL().openConnection();
        if (sockets != null && connection instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(sockets);
        }
        connection.setRequestMethod(request.method());
        connection.setConnectTimeout(Math.toIntExact(CONNECT_TIMEOUT.toMillis()));
        connection.setReadTimeout(Math.toIntExact(request.timeout().toMillis()));
        connection.setInstanceFollowRedirects(false); // the password is only for this server
        connection.setRequestProperty("Accept", "application/json, application/problem+json, application/x-ndjson");
        request.headers().forEach(connection::setRequestProperty);
        if (authorization != null) {
            connection.setRequestProperty("Authorization", authorization);
        }
        return connection;
    }

    /** A socket has no timeout for writing, but closes when a virtual thread that waits for it is interrupted. */
    private static void write(byte[] body, OutputStream out, Duration timeout) throws IOException {
        if (body.length <= SOCKET_BUFFER_BYTES) {
            try (out) {
                out.write(body);
            }
            return;
        }
        AtomicReference<IOException> failure = new AtomicReference<>();
        Thread writer = Thread.ofVirtual().start(() -> {
            try (out) {
                out.write(body);
            } catch (IOException broken) {
                failure.set(broken);
            }
        });
        try {
            if (!writer.join(timeout)) {
                writer.interrupt();
                throw new SocketTimeoutException("Write timed out");
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException(interrupted);
        }
        IOException broken = failure.get();
        if (broken != null) {
            throw broken;
        }
    }

    private RefusedException refusal(int status, HttpURLConnection connection) throws IOException {
        if (status == HttpURLConnection.HTTP_UNAUTHORIZED) {
            return new RefusedException(
                    status,
                    "",
                    authorization == null
                            ? url + " requires a login. Use --user, or set POLYQUEUE_USER"
                            : url + " has refused the user name or password",
                    "");
        }
        InputStream body = connection.getErrorStream();
        JsonNode problem = body == null
                ? MissingNode.getInstance()
                : read(body, JsonNode.class).orElse(MissingNode.getInstance());
        String detail = problem.path("detail").asString("");
        return new RefusedException(
                status,
                problem.path("code").asString(""),
                url + " has answered with status " + status + (detail.isEmpty() ? "" : ": " + detail),
                detail);
    }

    /** Empty if the body is not such JSON, as when a proxy has answered. */
    private static <T> Optional<T> read(InputStream body, Class<T> type) throws IOException {
        try (body) {
            return Optional.ofNullable(JsonMapper.shared().readValue(body.readNBytes(MAX_RESPONSE_BYTES), type));
        } catch (JacksonException _) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return url.toString();
    }
}
