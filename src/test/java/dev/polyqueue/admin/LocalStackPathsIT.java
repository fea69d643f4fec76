package dev.polyqueue.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.TestServer;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The responses that scripts expect when they wait for LocalStack. */
class LocalStackPathsIT {

    @Test
    void theLocalStackHealthEndpointReportsItsServicesAsRunning() {
        HttpResponse<String> answer = send("GET", "/_localstack/health");

        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.headers().firstValue("Content-Type")).contains("application/json");
        assertThat(answer.body()).contains("\"sqs\": \"running\"", "\"sqs\": \"available\"");
        JsonNode health = JsonMapper.shared().readTree(answer.body());
        assertThat(health.at("/services/sqs").stringValue()).isEqualTo("running");
        assertThat(health.get("services").propertyNames()).containsExactly("sns", "sqs", "sts");
        assertThat(answer.body()).contains("\"sns\": \"running\"", "\"sns\": \"available\"");
        assertThat(health.get("edition").stringValue()).isEqualTo("community");
        assertThat(health.get("version").stringValue()).matches("\\d+\\.\\d+\\.\\d+.*");
    }

    @Test
    void theLocalStackInitEndpointReportsACompletedStart() {
        assertThat(send("GET", "/_localstack/init/ready").body())
                .contains("\"completed\": true")
                .contains("\"scripts\": []");
        JsonNode stages =
                JsonMapper.shared().readTree(send("GET", "/_localstack/init").body());
        assertThat(stages.at("/completed/READY").booleanValue()).isTrue();
        assertThat(stages.at("/completed/SHUTDOWN").booleanValue()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/_floci/health", "/_ministack/health", "/_ministack/ready"})
    void otherEmulatorsHealthChecksGetLocalStacksAnswer(String path) {
        HttpResponse<String> answer = send("GET", path);

        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.body()).isEqualTo(send("GET", "/_localstack/health").body());
    }

    @Test
    void theFlociInitEndpointHasLowerCaseStagesAndNoSpaces() {
        HttpResponse<String> answer = send("GET", "/_floci/init");

        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.body())
                .isEqualTo("{\"completed\":{\"boot\":true,\"start\":true,\"ready\":true,\"shutdown\":false}}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/_localstack/health", "/_localstack/init", "/_localstack/init/ready", "/_floci/health"})
    void localStackEndpointsAnswerHeadRequests(String path) {
        HttpResponse<String> answer = send("HEAD", path);

        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.body()).isEmpty();
    }

    @Test
    void otherLocalStackPathsAndMethodsAreRefused() {
        assertThat(send("GET", "/_localstack/plugins").statusCode()).isEqualTo(404);
        assertThat(send("GET", "/_localstack/init/other").statusCode()).isEqualTo(404);
        assertThat(send("POST", "/_localstack/health").statusCode()).isEqualTo(405);
        assertThat(send("GET", "/_floci/ready").statusCode()).isEqualTo(404);
        assertThat(send("POST", "/_floci/health?Action=ListQueues").statusCode())
                .isEqualTo(405);
        assertThat(send("POST", "/_ministack/ready?Action=ListQueues").statusCode())
                .isEqualTo(405);
    }

    private HttpResponse<String> send(String method, String path) {
        return Http.send(Http.request(TestServer.shared().url() + path).method(method, BodyPublishers.noBody()));
    }
}
