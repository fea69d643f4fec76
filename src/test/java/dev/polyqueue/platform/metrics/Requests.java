package dev.polyqueue.platform.metrics;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Sends requests in all APIs.
 *
 * @param server the server's URL, without a slash at the end
 */
record Requests(String server) {

    private static final HttpClient HTTP = HttpClient.newHttpClient();

    JsonNode sqs(String action, String body) {
        return send(HttpRequest.newBuilder(URI.create(server + "/"))
                .header("X-Amz-Target", "AmazonSQS." + action)
                .header("Content-Type", "application/x-amz-json-1.0")
                .POST(BodyPublishers.ofString(body.replace('\'', '"'))));
    }

    JsonNode oci(String method, String path, String body) {
        return send(HttpRequest.newBuilder(URI.create(server + "/20210201/" + path))
                .header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(body.replace('\'', '"'))));
    }

    /**
     * Sends an MNS request.
     *
     * @param body XML, or empty for none
     * @return the body of the response
     */
    String mns(String method, String target, String body) {
        return answer(HttpRequest.newBuilder(URI.create(server + target))
                .header("x-mns-version", "2015-06-06")
                .method(method, BodyPublishers.ofString(body)));
    }

    /** Creates an account with the contents of a queue file. */
    void declare(String account, String queueFile) {
        JsonNode answer = send(account(account)
                .PUT(BodyPublishers.ofString(JsonMapper.shared().writeValueAsString(Map.of("queues", queueFile)))));
        if (answer.has("detail")) {
            throw new AssertionError(answer);
        }
    }

    void deleteAccount(String account) {
        answer(account(account).DELETE());
    }

    private HttpRequest.Builder account(String account) {
        return HttpRequest.newBuilder(URI.create(server + "/_polyqueue/accounts/" + account))
                .header("Content-Type", "application/json");
    }

    private static JsonNode send(HttpRequest.Builder request) {
        String answer = answer(request);
        return JsonMapper.shared().readTree(answer.isEmpty() ? "{}" : answer);
    }

    private static String answer(HttpRequest.Builder request) {
        try {
            return HTTP.send(request.build(), BodyHandlers.ofString()).body();
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
