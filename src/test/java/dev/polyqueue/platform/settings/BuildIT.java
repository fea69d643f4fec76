package dev.polyqueue.platform.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.TestServer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class BuildIT {

    @Test
    void theVersionOptionTheInfoEndpointAndTheConsoleNameTheSameBuild() {
        String schema = TestServer.shared()
                .database()
                .jdbc()
                .queryForObject("SELECT max(version::int)::text FROM flyway_schema_history", String.class);
        JsonNode info = get("/actuator/info");
        JsonNode console = get("/_polyqueue/server");
        String version = info.at("/build/version").asString();
        String commit = info.at("/git/commit/id").asString("");

        assertThat(commit).matches(Files.exists(Path.of(".git")) ? "[0-9a-f]{8,}" : "");
        assertThat(info.at("/schema/version").asString()).isEqualTo(schema);
        assertThat(console.path("commit").asString("")).isEqualTo(commit);
        assertThat(console.path("schemaVersion").asString()).isEqualTo(schema);
        assertThat(Usage.answer(new String[] {"--version"}))
                .startsWith("Polyqueue " + version + " (")
                .contains(commit)
                .endsWith("schema version " + schema + ")\n");
    }

    private static JsonNode get(String path) {
        return JsonMapper.shared()
                .readTree(
                        Http.send(Http.request(TestServer.shared().url() + path).build())
                                .body());
    }
}
