package dev.polyqueue.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.platform.database.DatabaseInitializer;
import dev.polyqueue.platform.database.DatabaseStart;
import dev.polyqueue.platform.settings.InvalidSettingException;
import dev.polyqueue.platform.settings.SettingAliases;
import dev.polyqueue.testing.DataDirectory;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.mock.env.MockEnvironment;

/** Only a server that keeps no data may stop waiting for the disk. */
class TemporaryStorageIT {

    private static final String DATA_DIR = "polyqueue.data-dir";

    private final MockEnvironment settings = new MockEnvironment();
    private final GenericApplicationContext context = new GenericApplicationContext();

    @AfterEach
    void stopDatabase() {
        context.getDefaultListableBeanFactory().destroySingletons();
    }

    @ParameterizedTest
    @CsvSource({
        "'', '', on",
        "polyqueue.throwaway, true, off",
        "polyqueue.ephemeral, true, off",
    })
    void onlyAServerThatKeepsNoDataSkipsTheFlush(String setting, String value, String flushes) {
        if (!setting.isEmpty()) {
            settings.setProperty(setting, value);
        }
        settings.setProperty("spring.flyway.enabled", "true"); // keeps the database out of the user's cache
        chooseStorage();
        assertThat(settings.containsProperty(DATA_DIR)).isEqualTo(flushes.equals("off"));
        // This directory has the programs already
        Map<String, Object> prepared = Map.of(DATA_DIR, DataDirectory.fresh().toString());
        settings.getPropertySources().addFirst(new MapPropertySource("test", prepared));

        new DatabaseInitializer().initialize(context);

        DatabaseStart database = context.getBeanFactory().getBean(DatabaseStart.class);
        JdbcTemplate jdbc = new JdbcTemplate(
                new DriverManagerDataSource(database.getJdbcUrl(), database.getUsername(), database.getPassword()));
        assertThat(jdbc.queryForObject("SHOW fsync", String.class)).isEqualTo(flushes);
        assertThat(jdbc.queryForObject("SHOW full_page_writes", String.class)).isEqualTo(flushes);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Dockerfile",
                "docker-compose.yml",
                "compose.embedded.yml",
                "src/main/resources/application.properties"
            })
    void theReadmesCommandsKeepTheirData(Path file) {
        assertThat(file).content().doesNotContainIgnoringCase("throwaway", "ephemeral", "fsync");
    }

    @Test
    void aThrowawayServerGetsANewDirectoryAndKeepsItsPort() {
        settings.setProperty("polyqueue.throwaway", "true");

        chooseStorage();

        assertThat(Path.of(settings.getRequiredProperty(DATA_DIR))).isEmptyDirectory();
        assertThat(settings.containsProperty("polyqueue.port")).isFalse();
        assertThat(context.getApplicationListeners()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyAThrowawayServerIgnoresTheImagesDirectory(boolean throwaway) {
        settings.withProperty("image.data-dir", "/image").withProperty(DATA_DIR, "/image");
        settings.setProperty("polyqueue.throwaway", Boolean.toString(throwaway));

        chooseStorage();

        assertThat(settings.getRequiredProperty(DATA_DIR).equals("/image")).isNotEqualTo(throwaway);
    }

    @ParameterizedTest
    @CsvSource({
        "polyqueue.ephemeral, polyqueue.database.url",
        "polyqueue.ephemeral, spring.datasource.url",
        "polyqueue.ephemeral, polyqueue.data-dir",
        "polyqueue.throwaway, polyqueue.database.url",
        "polyqueue.throwaway, spring.datasource.url",
        "polyqueue.throwaway, polyqueue.data-dir"
    })
    void aDatabaseOrDirectoryOfTheUsersOwnIsRefused(String mode, String setting) {
        settings.withProperty(mode, "true").withProperty(setting, "jdbc:postgresql://localhost/shop");
        settings.setProperty("image.data-dir", "/image");

        assertThatThrownBy(this::chooseStorage)
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContainingAll(setting, "cannot be set with " + mode);
    }

    private void chooseStorage() {
        context.setEnvironment(settings);
        new SettingAliases().initialize(context);
        new TemporaryStorage().initialize(context);
        new EphemeralServer().initialize(context);
    }
}
