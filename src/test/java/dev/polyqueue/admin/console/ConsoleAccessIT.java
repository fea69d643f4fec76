package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.TestServer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who may use the console. */
class ConsoleAccessIT {

    private static final String LIST = "/_polyqueue/queues";

    @Test
    void theConsoleAsksForItsPasswordEvenIfTheTestToolsAreOff() {
        try (TestServer server = TestServer.start(
                "polyqueue.console-password=päss:word",
                "polyqueue.test-tools=false",
                "polyqueue.mns.keys[0].id=id",
                "polyqueue.mns.keys[0].secret=secret")) {
            ConsoleClient client = new ConsoleClient(server);

            for (String path : new String[] {LIST, ConsoleAccess.PAGE, ConsoleAccess.PAGE + "app.js"}) {
                assertThat(client.request("GET", path, Map.of()).statusCode()).isEqualTo(401);
                assertThat(client.request("GET", path, basic("anyone:wrong")).statusCode())
                        .isEqualTo(401);
                assertThat(client.request("GET", path, Map.of("Authorization", "Basic ?"))
                                .statusCode())
                        .isEqualTo(401);
                assertThat(client.request("GET", path, basic("anyone:päss:word"))
                                .statusCode())
                        .isEqualTo(200);
            }
            client.send(client.createQueue("plain"), "Hello");
            assertThat(client.request("GET", LIST + "/plain/messages", basic(":päss:word"))
                            .body())
                    .contains("Hello");
            assertThat(client.request("GET", "/_polyqueue/events", Map.of()).body())
                    .contains("TestToolsOff");
        }
    }

    private static Map<String, String> basic(String credentials) {
        return Map.of(
                "Authorization",
                "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.UTF_8)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"polyqueue.console=off", "polyqueue.mns.keys[0].id=id"})
    void theConsoleIsOffIfSetOrIfRequestsMustBeSignedAndThereIsNoPassword(String setting) {
        String[] settings = setting.endsWith("=id")
                ? new String[] {setting, "polyqueue.mns.keys[0].secret=secret"}
                : new String[] {setting};
        try (TestServer server = TestServer.start(settings)) {
            ConsoleClient client = new ConsoleClient(server);

            assertThat(client.request("GET", LIST, Map.of()).body()).contains("ConsoleOff");
            assertThat(client.request("GET", ConsoleAccess.PAGE, Map.of()).statusCode())
                    .isEqualTo(404);
            assertThat(client.request("GET", "/", Map.of()).headers().firstValue("Location"))
                    .hasValueSatisfying(page -> assertThat(page).endsWith("/swagger-ui.html"));
        }
    }
}
