package dev.polyqueue.junit;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;

/** Sends requests about one account to the test tools of a server. {@code openapi/test-tools.yaml} describes them. */
record TestTools(URI url, String account) {

    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final JsonMapper JSON = new JsonMapper();

    /** The URL without the name and password of a user, which it has for a server with logins. */
    URI server() {
        return url.getRawUserInfo() == null ? url : URI.create(url.toString().replace(url.getRawUserInfo() + "@", ""));
    }

    JsonNode get(String path, Map<String, String> parameters) {
        StringBuilder query = new StringBuilder();
        parameters.forEach((name, value) ->
                query.append('&').append(encode(name)).append('=').append(encode(value)));
        return send(path, query.toString(), HttpRequest.newBuilder());
    }

    JsonNode post(String path, Map<String, Object> body) {
        return send(
                path,
                "",
                HttpRequest.newBuilder()
                        .header("Content-Type", "application/json")
                        .POST(BodyPublishers.ofString(JSON.valueToTree(body).toString())));
    }

    void delete(String path) {
        send(path, "", HttpRequest.newBuilder().DELETE());
    }

    static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private JsonNode send(String path, String query, HttpRequest.Builder request) {
        URI server = server();
        URI uri = URI.create(
                server.toString().replaceFirst("/$", "") + "/_polyqueue/" + path + "?account=" + account + query);
        if (url.getUserInfo() != null) {
            byte[] login = url.getUserInfo().getBytes(StandardCharsets.UTF_8);
            request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login));
        }
        HttpResponse<String> response;
        try {
            response = HTTP.send(request.uri(uri).build(), BodyHandlers.ofString());
        } catch (IOException e) {
            throw new IllegalStateException(
                    "There is no Polyqueue at " + server + ". Start it, or set POLYQUEUE_URL to its address", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while waiting for " + uri, e);
        }
        JsonNode body = read(response.body());
        String message = body.path("message").asText();
        return switch (response.statusCode()) {
            case 200, 201, 204 -> body;
            case 400 -> throw new IllegalArgumentException(message);
            case 408, 409 -> throw new AssertionError(message);
            default -> throw new IllegalStateException(uri + " answered " + response.statusCode() + ": " + message);
        };
    }

    private static JsonNode read(String body) {
        try {
            return JSON.readTree(body);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("The server has not answered with JSON, but with " + body, e);
        }
    }
}
