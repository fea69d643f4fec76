package dev.polyqueue.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;

/** The LocalStack endpoints while the server is not ready. */
@UsesExclusiveServer
class LocalStackControllerIT {

    @Test
    void localStackEndpointsReturn503UntilTheServerIsReady() {
        TestServer server = SharedServer.EXCLUSIVE.get();
        setReadiness(ReadinessState.REFUSING_TRAFFIC);

        for (String path : List.of(
                "/_localstack/health",
                "/_localstack/init",
                "/_localstack/init/ready",
                "/_floci/health",
                "/_floci/init",
                "/_ministack/health",
                "/_ministack/ready")) {
            HttpResponse<String> answer = Http.get(server.url() + path);
            assertThat(answer.statusCode()).as(path).isEqualTo(503);
            assertThat(answer.body())
                    .as(path)
                    .doesNotContain("running", "available")
                    .doesNotContain("READY\": true", "ready\":true")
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
