package dev.polyqueue.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunVariablesTest {

    private final RunVariables variables = new RunVariables(Map.of(
            "Path", "/bin",
            "JAVA_TOOL_OPTIONS", "-Xmx1g",
            "AWS_SECRET_ACCESS_KEY", "secret",
            "POLYQUEUE_QUEUES", "queues.yaml",
            "POLYQUEUE_PORT", "1",
            "POLYQUEUE_DATA_DIR", "real",
            "POLYQUEUE_AWS_KEYS_0_ID", "real",
            "POLYQUEUE_AWS_PUBLIC_BASE_URL", "https://queues.example",
            "server_port", "1",
            "SPRING_DATASOURCE_URL", "jdbc:postgresql:shop"));

    @Test
    void aKeptServerInheritsNoSecret() {
        assertThat(variables.ofKeptServer()).containsOnlyKeys("Path", "JAVA_TOOL_OPTIONS");
        assertThat(variables.settings()).containsOnlyKeys("JAVA_TOOL_OPTIONS");
    }

    @Test
    void anEphemeralServerInheritsNoSettingOfTheApplication() {
        assertThat(variables.ofEphemeralServer())
                .containsOnlyKeys("Path", "JAVA_TOOL_OPTIONS", "AWS_SECRET_ACCESS_KEY", "POLYQUEUE_QUEUES");
    }

    @ParameterizedTest
    @CsvSource({
        "CI, true, false",
        "CI, woodpecker, false",
        "CI, false, true",
        "CI, '', true",
        "POLYQUEUE_EPHEMERAL, true, false",
        "POLYQUEUE_QUEUES, 'a.yaml, b.yaml', true",
        "POLYQUEUE_QUEUES, 'elasticmq.conf , b.yaml', false"
    })
    void someVariablesForbidKeepingTheServer(String name, String value, boolean kept) {
        assertThat(new RunVariables(Map.of(name, value)).allowKeeping()).isEqualTo(kept);
    }

    @Test
    void aServerIsKeptForHalfAnHourUnlessTheRunGivesSeconds() {
        assertThat(variables.keepTime()).hasMinutes(30);
        assertThatThrownBy(new RunVariables(Map.of("POLYQUEUE_KEEP_SECONDS", "5m"))::keepTime)
                .hasMessageContaining("must be a number of seconds");
    }
}
