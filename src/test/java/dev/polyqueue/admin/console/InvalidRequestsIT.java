package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/** The errors of the console's requests are problem details that name the invalid value. */
class InvalidRequestsIT {

    private static final ConsoleClient CLIENT = new ConsoleClient(TestServer.shared());

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "queues?limit=0 | limit is 0, but must be between 1 and 1000",
                "queues?limit=few | The value of limit is not valid: few",
                "queues?sort=best | sort must be name, worst, visible, inFlight, delayed or oldest, not best",
                "queues?api=SNS | api must be SQS, OCI or MNS, not SNS",
                "queues/orders?api=SNS | api must be SQS, OCI or MNS, not SNS",
                "queues/orders/messages?api=SNS | api must be SQS, OCI or MNS, not SNS",
                "queues/orders/messages?limit=501 | limit is 501, but must be between 1 and 500",
                "queues/orders/message-groups?order=newest | order must be oldest or received, not newest",
                "topics/news?api=SQS | api must be SNS or MNS, not SQS",
                "search?limit=-1 | limit is -1, but must be between 1 and 500",
                "tail?order=0 | order must be newest or oldest, not 0"
            })
    void anInvalidParameterIsNamedInEnglish(String path, String detail) {
        HttpResponse<String> response = CLIENT.request("GET", "/_polyqueue/" + path, Map.of("Accept-Language", "de"));

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.headers().firstValue("Content-Type")).contains("application/problem+json");
        assertThat(JsonMapper.shared().readTree(response.body()))
                .isEqualTo(JsonMapper.shared()
                        .valueToTree(Map.of(
                                "code",
                                "InvalidRequest",
                                "status",
                                400,
                                "title",
                                "Bad Request",
                                "detail",
                                detail,
                                "instance",
                                "/_polyqueue/" + path.substring(0, path.indexOf('?')))));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"action\": \"delete\", \"strat\": false} | Unknown field strat",
                "{\"action\": 0} | action must be delete, release, redrive or replay",
                "{} | action must be delete, release, redrive or replay"
            })
    void aTaskWithAMistakeIsNotStarted(String body, String detail) {
        CLIENT.createQueue("orders");

        assertThat(CLIENT.post("/orders/tasks", body).at("/detail").asString(""))
                .contains(detail);
        assertThat(CLIENT.get("/orders").at("/tasks")).isEmpty();
    }

    @Test
    void apiNamesAreCaseInsensitive() {
        assertThat(CLIENT.status("GET", "?api=sqs&sort=inFlight")).isEqualTo(200);
    }

    /** {@link HttpClient} cannot send such a path. */
    @Test
    void aPathThatIsNotAUriGetsItsErrorToo() throws IOException {
        try (Socket socket = new Socket("localhost", TestServer.shared().port())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream()
                    .write("GET /_polyqueue/queues/a|b HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"
                            .getBytes(StandardCharsets.US_ASCII));

            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .startsWith("HTTP/1.1 404")
                    .contains("There is no queue named a|b", "/_polyqueue/queues/a%7Cb");
        }
    }
}
