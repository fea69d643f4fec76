package dev.polyqueue.platform.settings;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.core.io.ClassPathResource;
import org.springframework.util.ClassUtils;

/**
 * A record that settings are read into.
 *
 * @param prefix the prefix of the names of its settings
 * @param type the class of the record
 */
record SettingsRecord(String prefix, Class<?> type) {

    private static final String LIST = "settings-records.txt";

    /**
     * Returns the {@code @ConfigurationProperties} records of an application. They are listed in {@value #LIST} beside
     * its class, because a class path scan would delay the start.
     */
    static List<SettingsRecord> of(Class<?> application) {
        try {
            return new ClassPathResource(LIST, application)
                    .getContentAsString(StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(name -> ClassUtils.resolveClassName(name, application.getClassLoader()))
                    .map(type -> new SettingsRecord(prefix(type), type))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Stream<KnownSetting> settings() {
        return KnownSetting.of(prefix, type);
    }

    private static String prefix(Class<?> type) {
        ConfigurationProperties properties = type.getAnnotation(ConfigurationProperties.class);
        if (properties == null || !type.isRecord()) {
            throw new IllegalStateException(type + " is not a record with @ConfigurationProperties");
        }
        return properties.prefix().isEmpty() ? properties.value() : properties.prefix();
    }
}
