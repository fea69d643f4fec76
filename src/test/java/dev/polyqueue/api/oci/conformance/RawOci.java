package dev.polyqueue.api.oci.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Http;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Raw HTTP requests, for what the SDK never sends or shows. Paths start after the API version. */
public final class RawOci {

    /** The API version, which clients put between the endpoint and the path. */
    public static final String VERSION = "/20210201";

    private static final JsonMapper JSON = new JsonMapper();

    private final String url;
    private final @Nullable String keyId;

    public RawOci(String url) {
        this(url, null);
    }

    /** @param keyId selects an account on a server without keys; null for the default account */
    public RawOci(String url, @Nullable String keyId) {
        this.url = url;
        this.keyId = keyId;
    }

    /** The response to a request. */
    public record Answer(HttpResponse<String> response) {

        public int status() {
            return response.statusCode();
        }

        public String body() {
            return response.body();
        }

        /** The whole body; fails if its content type is not JSON. */
        public JsonNode json() {
            assertThat(header("Content-Type")).matches("application/([a-z.-]+v\\d\\+)?json");
            return JSON.readTree(body());
        }

        /** A part of the body by its JSON pointer, such as {@code /messages/0/id}; fails if this is an error. */
        public JsonNode at(String pointer) {
            return ok().json().at(pointer);
        }

        /** The entries of a list. */
        public JsonNode items() {
            assertThat(at("/items").isArray()).as(body()).isTrue();
            return at("/items");
        }

        /** The texts in the array at a JSON pointer, or those of one field of its objects. */
        public List<String> texts(String pointer, String field) {
            return at(pointer)
                    .valueStream()
                    .map(item -> field.isEmpty()
                            ? item.stringValue()
                            : item.get(field).stringValue())
                    .toList();
        }

        /** The value of a header, or an empty string if the header is missing. */
        public String header(String name) {
            return response.headers().firstValue(name).orElse("");
        }

        public boolean has(String header) {
            return response.headers().firstValue(header).isPresent();
        }

        /** Expects success with a body. */
        public Answer ok() {
            assertThat(status()).as(body()).isEqualTo(200);
            return this;
        }

        /** Expects that a work request was accepted, with no body, and returns its id. */
        public String accepted() {
            assertThat(status()).as(body()).isEqualTo(202);
            assertThat(body()).isEmpty();
            assertThat(header("opc-work-request-id")).startsWith("ocid1.queueworkrequest.");
            return header("opc-work-request-id");
        }

        /** Expects an error in the format that all errors have. */
        public void refused(int status, String... codes) {
            assertThat(status()).as(body()).isEqualTo(status);
            assertThat(header("Content-Type")).startsWith("application/json");
            assertThat(header("opc-request-id")).isNotEmpty();
            JsonNode error = json();
            assertThat(error.propertyNames()).containsExactlyInAnyOrder("code", "message");
            assertThat(error.get("code").stringValue()).isIn((Object[]) codes);
            assertThat(error.get("message").stringValue()).isNotBlank();
        }
    }

    public Answer get(String path) {
        return send(request(path));
    }

    /** Requests a path outside the OCI API. */
    public Answer outside(String path) {
        return send(Http.request(url + path));
    }

    public Answer post(String path, String json) {
        return send(request(path).header("Content-Type", "application/json").POST(BodyPublishers.ofString(json)));
    }

    public Answer put(String path, String json) {
        return send(request(path).header("Content-Type", "application/json").PUT(BodyPublishers.ofString(json)));
    }

    public Answer delete(String path) {
        return send(request(path).DELETE());
    }

    public HttpRequest.Builder request(String path) {
        HttpRequest.Builder request = Http.request(url + VERSION + path);
        return keyId == null ? request : request.header("Authorization", "Signature keyId=\"" + keyId + "\"");
    }

    public Answer send(HttpRequest.Builder request) {
        try {
            return new Answer(Http.send(request));
        } catch (UncheckedIOException failure) {
            if (failure.getCause() instanceof HttpTimeoutException) {
                throw new AssertionError("no response in time; all threads: " + stacks(), failure);
            }
            throw failure;
        }
    }

    private static String stacks() {
        StringBuilder stacks = new StringBuilder();
        Thread.getAllStackTraces()
                .forEach((thread, frames) -> stacks.append('\n').append(thread).append(Arrays.toString(frames)));
        return stacks.toString();
    }
}
