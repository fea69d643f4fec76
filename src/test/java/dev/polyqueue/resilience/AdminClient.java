package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.testing.Http;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The requests of operators and test tools to a server. */
record AdminClient(String url) {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    HttpResponse<String> readiness() {
        return Http.send(request("/actuator/health/readiness"));
    }

    HttpResponse<String> liveness() {
        return Http.send(request("/actuator/health/liveness"));
    }

    /** All metrics, as Prometheus scrapes them. */
    String metrics() {
        return successful(request("/actuator/prometheus"));
    }

    /** @param series the name of a metric, with its labels as Prometheus writes them */
    double metric(String series) {
        return metrics()
                .lines()
                .filter(line -> line.startsWith(series + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(series.length())))
                .findFirst()
                .orElseThrow(() -> new AssertionError("there is no metric " + series));
    }

    /** Waits until a long poll waits on this server. */
    void awaitLongPoll() {
        await("a waiting long poll")
                .pollInterval(Duration.ofMillis(20))
                .until(() -> metric("polyqueue_receivers_waiting") > 0);
    }

    /** @param path below {@code /_polyqueue}, with the query */
    JsonNode get(String path) {
        return JsonMapper.shared().readTree(successful(request("/_polyqueue" + path)));
    }

    /** Moves the clocks of all clients that name no account. */
    void advanceClock(Duration by) {
        post("/clock/advance", "{\"by\": \"" + by + "\"}");
    }

    /** @param path below {@code /_polyqueue} */
    void post(String path, String json) {
        successful(request("/_polyqueue" + path)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json)));
    }

    private HttpRequest.Builder request(String path) {
        return Http.request(url + path).timeout(TIMEOUT);
    }

    private static String successful(HttpRequest.Builder request) {
        HttpResponse<String> response = Http.send(request);
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 204);
        return response.body();
    }
}
