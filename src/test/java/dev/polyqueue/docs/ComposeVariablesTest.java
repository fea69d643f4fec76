package dev.polyqueue.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The README and the server's log tell users to set these variables, so they must reach the container. */
class ComposeVariablesTest {

    /** Compose sets a variable without a value only if the shell has it. An empty value would stop the server. */
    @ParameterizedTest
    @ValueSource(strings = {"docker-compose.yml", "compose.embedded.yml"})
    void theRegionSettingsArePassedThroughFromTheShell(Path file) throws IOException {
        JsonNode compose = JsonMapper.shared().valueToTree(new Yaml().load(Files.readString(file)));

        assertThat(compose.at("/services/polyqueue/environment").properties())
                .filteredOn(variable -> variable.getValue().isNull())
                .extracting(variable -> variable.getKey())
                .contains("POLYQUEUE_AWS_REGION", "POLYQUEUE_AWS_ONE_REGION");
    }

    /** A template cannot hold its name, and Compose would take {@code shop=template.yaml} for the file to mount. */
    @ParameterizedTest
    @ValueSource(strings = {"docker-compose.yml", "compose.embedded.yml", "compose.citus.yml"})
    void aTemplateCanBeNamed(Path file) {
        assertThat(file).content().contains("POLYQUEUE_QUEUES: optional:${QUEUES_NAME:+${QUEUES_NAME}=}/mnt/");
    }

    /** With PostgreSQL's default of a minute, an archive's files grow far beyond its limit. */
    @ParameterizedTest
    @ValueSource(strings = {"docker-compose.yml", "compose.citus.yml"})
    void theDatabaseIsVacuumedAsOftenAsTheBundledOne(Path file) {
        assertThat(file).content().containsPattern("command: [^#]*postgres [^#]*-c autovacuum_naptime=5s");
    }

    @Test
    void withKeysTheDatabaseNeedsAPasswordOfItsOwn() throws IOException {
        JsonNode services = JsonMapper.shared()
                .valueToTree(new Yaml().load(Files.readString(Path.of("compose.keys.yml"))))
                .get("services");

        assertThat(services.at("/polyqueue/environment/POLYQUEUE_DATABASE_PASSWORD")
                        .stringValue())
                .startsWith("${POSTGRES_PASSWORD:?")
                .isEqualTo(
                        services.at("/postgres/environment/POSTGRES_PASSWORD").stringValue());
    }
}
