package dev.polyqueue.platform;

import dev.polyqueue.cache.TemporaryDirectory;
import dev.polyqueue.launcher.ControlServer;
import dev.polyqueue.platform.settings.InvalidSettingException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.FileSystemUtils;

/**
 * Gives a server with {@code polyqueue.throwaway} or {@code polyqueue.ephemeral} a new data directory, which is deleted
 * when it stops. No later start uses that directory, so nothing in it needs to reach the disk.
 */
public final class TemporaryStorage implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    private static final Logger log = LoggerFactory.getLogger("polyqueue");
    private static final String DATA_DIR = "polyqueue.data-dir";
    private static final String DATABASE_URL = "polyqueue.database.url";

    /** The container image's entry point names its default data directory in this system property. */
    private static final String IMAGE_DATA_DIR = "image.data-dir";

    /**
     * @throws InvalidSettingException if a data directory or a database is also set, or no temporary directory can be
     *     created
     */
    @Override
    public void initialize(ConfigurableApplicationContext context) {
        ConfigurableEnvironment environment = context.getEnvironment();
        Binder binder = Binder.get(environment);
        String setting = Stream.of("polyqueue.ephemeral", "polyqueue.throwaway")
                .filter(name -> binder.bind(name, Boolean.class).orElse(false))
                .findFirst()
                .orElse(null);
        if (setting == null) {
            return;
        }
        String ofImage = environment.getProperty(IMAGE_DATA_DIR);
        if (binder.bind(DATA_DIR, String.class)
                .map(given -> !given.equals(ofImage))
                .orElse(false)) {
            throw new InvalidSettingException(DATA_DIR + " cannot be set with " + setting + ", which keeps no data");
        }
        if (!binder.bind(DATABASE_URL, String.class).orElse("").isBlank()) {
            // The URL is most likely that of the application under test, whose environment the server has inherited
            throw new InvalidSettingException(DATABASE_URL + " and spring.datasource.url cannot be set with " + setting
                    + ", because the server would leave its tables behind in that database");
        }
        String launcherDirectory = System.getProperty(ControlServer.DIRECTORY_PROPERTY);
        Path directory = launcherDirectory == null
                ? createTemporaryDirectory(setting, ofImage != null)
                : Path.of(launcherDirectory);
        SpringApplication.getShutdownHandlers().add(() -> delete(directory)); // runs after PostgreSQL has stopped
        environment
                .getPropertySources()
                .addFirst(new MapPropertySource("temporary storage", Map.of(DATA_DIR, directory.toString())));
        log.info(
                "Nothing is kept, because {} is set: this server starts empty, and does not wait for the disk",
                setting);
    }

    private static Path createTemporaryDirectory(String setting, boolean isImage) {
        try {
            // The image has PostgreSQL's programs already, and the user's cache would be in its volume
            return isImage ? TemporaryDirectory.createForData("polyqueue-") : TemporaryDirectory.create("polyqueue-");
        } catch (IOException e) {
            throw new InvalidSettingException(
                    setting + " needs a temporary directory, but cannot create " + e.getMessage(), e);
        }
    }

    private static void delete(Path directory) {
        try {
            FileSystemUtils.deleteRecursively(directory);
        } catch (IOException e) {
            log.warn("Cannot delete {}: {}", directory, e.toString());
        }
    }
}
