package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.ServerPair;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesServerPair;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Extended
@Tag("browser")
@UsesServerPair
class ServerBrowserIT {

    @Test
    void theServerShowsWhoElseUsesItsDatabase() throws SQLException {
        TestServer server = ServerPair.first();
        try (Connection backup = server.database().connect();
                Statement statement = backup.createStatement();
                ConsolePages pages = new ConsolePages(server)) {
            ConsoleClient client = new ConsoleClient(server);
            client.send(client.createQueue("orders"), "Hello");
            statement.execute("SET application_name = 'a <b>backup</b>'; BEGIN; SELECT 1");

            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                JsonNode shown = JsonMapper.shared()
                        .readTree(client.request("GET", "/_polyqueue/server", Map.of())
                                .body());
                assertThat(shown.at("/servers")).hasSize(2);
                assertThat(shown.at("/oldestTransaction/client").asString()).isEqualTo("a <b>backup</b>");
                assertThat(shown.at("/problems")).isEmpty();
            });
            pages.open("server");
            pages.see(By.xpath("//td[.='Servers on this database']/following-sibling::td[.='2']"));
            pages.see(By.xpath("//td[starts-with(., 'write') and contains(., 'Send')]"));
            pages.picture("server");
            assertThat(ServerPair.second().url()).isNotEqualTo(server.url());
        }
    }
}
