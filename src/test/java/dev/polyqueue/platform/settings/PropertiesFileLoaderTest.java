package dev.polyqueue.platform.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.mock.env.MockEnvironment;

class PropertiesFileLoaderTest {

    @TempDir
    private Path folder;

    private MockEnvironment load(String text, String encoding, String location) throws IOException {
        Files.writeString(folder.resolve("application.properties"), text, Charset.forName(encoding));
        MockEnvironment environment = new MockEnvironment()
                .withProperty("spring.config.additional-location", "file:" + folder + "/" + location);
        ConfigDataEnvironmentPostProcessor.applyTo(environment);
        return environment;
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, false, ''", "UTF-8, true, application.properties", "UTF-16LE, true, ''"})
    void settingsAreReadAsTheyWereSaved(String encoding, boolean hasMark, String location) throws IOException {
        MockEnvironment settings = load((hasMark ? "\uFEFF" : "") + "a=Zoë €\r\nb=Zo\\u00eb\r\n", encoding, location);

        assertThat(settings.getProperty("a")).isEqualTo("Zoë €");
        assertThat(settings.getProperty("b")).isEqualTo("Zoë");
    }

    @Test
    void aCodePageIsRefusedWithTheFilesName() {
        assertThatThrownBy(() -> load("a=Zoë\n", "windows-1252", ""))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContainingAll("application.properties", "save it as UTF-8");
    }
}
