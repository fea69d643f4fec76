package dev.polyqueue.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;

/** The LocalStack endpoints while the server is not ready. */
@UsesExclusiveServer
class LocalStackControllerIT {

    private final HttpClient http = HttpClient.newHttpClient();

    @Test
    void localStackEndpointsReturn503UntilTheServerIsReady() throws Exception {
        TestServer server = SharedServer.EXCLUSIVE.get();
        setReadiness(ReadinessState.REFUSING_TRAFFIC);

        for (String path : List.of("/_localstack/health", "/_localstack/init", "/_localstack/init/ready")) {
            HttpResponse<String> answer = http.send(
                    HttpRequest.newBuilder(URI.create(server.url() + path)).build(), BodyHandlers.ofString());
            assertThat(answer.statusCode()).as(path).isEqualTo(503);
            assertThat(answer.body())
                    .as(path)
                    .doesNotContain("running", "available")
                    .doesNotContain("READY\": true")
                    .doesNotContain("\"completed\": true");
        }
    }

    @AfterEach
    void acceptTraffic() {
        setReadiness(ReadinessState.ACCEPTING_TRAFFIC);
    }

    private void setReadiness(ReadinessState state) {
        SharedServer.EXCLUSIVE
                .get()
                .bean(ApplicationAvailabilityBean.class)
                .onApplicationEvent(new AvailabilityChangeEvent<>(this, state));
    }
}
