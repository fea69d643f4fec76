package dev.polyqueue.platform.metrics;

import dev.polyqueue.testing.Http;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Sends requests in all APIs.
 *
 * @param server the server's URL, without a slash at the end
 */
record Requests(String server) {

    JsonNode sqs(String action, String body) {
        return send(Http.request(server + "/")
                .header("X-Amz-Target", "AmazonSQS." + action)
                .header("Content-Type", "application/x-amz-json-1.0")
                .POST(BodyPublishers.ofString(body.replace('\'', '"'))));
    }

    JsonNode oci(String method, String path, String body) {
        return send(Http.request(server + "/20210201/" + path)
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
        return Http.send(Http.request(server + target)
                        .header("x-mns-version", "2015-06-06")
                        .method(method, BodyPublishers.ofString(body)))
                .body();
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
        Http.send(account(account).DELETE());
    }

    private HttpRequest.Builder account(String account) {
        return Http.request(server + "/_polyqueue/accounts/" + account).header("Content-Type", "application/json");
    }

    private static JsonNode send(HttpRequest.Builder request) {
        String answer = Http.send(request).body();
        return JsonMapper.shared().readTree(answer.isEmpty() ? "{}" : answer);
    }
}
