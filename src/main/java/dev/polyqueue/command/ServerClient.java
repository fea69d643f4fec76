package dev.polyqueue.command;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Calls the console's API. It uses {@link HttpURLConnection}, which starts quickly and, unlike Java's newer client,
 * also limits the wait for a response's body.
 *
 * @param authorization the header's value; null without a login
 */
record ServerClient(URI url, @Nullable String authorization) {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_RESPONSE_BYTES = 64 << 20;

    /** The server has answered with an error. */
    static final class RefusedException extends CommandException {

        private final int status;

        private RefusedException(int status, String message) {
            super(message);
            this.status = status;
        }

        /** Whether the server or a proxy has failed, perhaps halfway. */
        boolean isFailure() {
            return status >= HttpURLConnection.HTTP_INTERNAL_ERROR;
        }

        boolean isConflict() {
            return status == HttpURLConnection.HTTP_CONFLICT;
        }
    }

    /** What is read of an error. */
    private record Refusal(@Nullable String detail) {}

    /**
     * @param path below {@code /_polyqueue}, with the query
     * @param timeout how long the server may stay silent
     * @throws CommandException if the server cannot be reached, or refuses
     */
    <T> T post(String path, Object body, Class<T> result, Duration timeout) {
        byte[] bytes = JsonMapper.shared().writeValueAsBytes(body);
        try {
            HttpURLConnection connection = open(path, timeout);
            connection.setRequestProperty("Content-Type", "application/json");
            connection.setDoOutput(true);
            connection.setFixedLengthStreamingMode(bytes.length); // or it would silently send a change twice
            try (OutputStream out = connection.getOutputStream()) {
                out.write(bytes);
            }
            int status = connection.getResponseCode();
            if (status / 100 != 2) {
                throw new RefusedException(status, reason(status, connection));
            }
            return read(connection.getInputStream(), result)
                    .orElseThrow(() -> new CommandException(url + " has not answered as Polyqueue does"));
        } catch (SSLException failure) {
            throw new CommandException(
                    "Cannot connect securely to " + url + ": " + failure.getMessage() + ". To trust your own"
                            + " certificate, add -Djavax.net.ssl.trustStore=<file>",
                    failure);
        } catch (IOException failure) {
            throw new CommandException("No answer from " + url + ": " + failure, failure);
        }
    }

    private HttpURLConnection open(String path, Duration timeout) throws IOException {
        HttpURLConnection connection = (HttpURLConnection)
                URI.create(url + "/_polyqueue" + path).toURL().openConnection();
        connection.setConnectTimeout(Math.toIntExact(CONNECT_TIMEOUT.toMillis()));
        connection.setReadTimeout(Math.toIntExact(timeout.toMillis()));
        connection.setInstanceFollowRedirects(false); // the password is only for this server
        connection.setRequestProperty("Accept", "application/json, application/problem+json");
        if (authorization != null) {
            connection.setRequestProperty("Authorization", authorization);
        }
        return connection;
    }

    private String reason(int status, HttpURLConnection connection) throws IOException {
        if (status == HttpURLConnection.HTTP_UNAUTHORIZED) {
            return authorization == null
                    ? url + " requires a login. Use --user, or set POLYQUEUE_USER"
                    : url + " has refused the user name or password";
        }
        InputStream body = connection.getErrorStream();
        Optional<String> detail =
                body == null ? Optional.empty() : read(body, Refusal.class).map(Refusal::detail);
        return url + " has answered with status " + status
                + detail.map(": "::concat).orElse("");
    }

    /** Empty if the body is not such JSON, as when a proxy has answered. */
    private static <T> Optional<T> read(InputStream body, Class<T> type) throws IOException {
        try (body) {
            return Optional.ofNullable(JsonMapper.shared().readValue(body.readNBytes(MAX_RESPONSE_BYTES), type));
        } catch (JacksonException otherText) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return url.toString();
    }
}
