package dev.polyqueue.platform;

import dev.polyqueue.cache.TemporaryDirectory;
import dev.polyqueue.launcher.ControlServer;
import dev.polyqueue.platform.settings.InvalidSettingException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.FileSystemUtils;

/**
 * Implements {@code polyqueue.ephemeral}, which ties the server to its parent process, such as a test runner. The
 * server prints its URL to standard output and exits when its standard input is closed. The operating system closes
 * that pipe however the parent exits, so even {@code kill -9} leaves no server or file behind.
 */
public final class EphemeralServer implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    private static final Logger log = LoggerFactory.getLogger("polyqueue");
    private static final String DATA_DIR = "polyqueue.data-dir";
    private static final String DATABASE_URL = "polyqueue.database.url";
    private static final String LOOPBACK = "127.0.0.1";

    /**
     * @throws InvalidSettingException if a data directory or a database is also set, or no temporary directory can be
     *     created
     */
    @Override
    public void initialize(ConfigurableApplicationContext context) {
        ConfigurableEnvironment environment = context.getEnvironment();
        Binder binder = Binder.get(environment);
        if (!binder.bind("polyqueue.ephemeral", Boolean.class).orElse(false)) {
            return;
        }
        if (binder.bind(DATA_DIR, String.class).isBound()) {
            throw new InvalidSettingException(
                    DATA_DIR + " cannot be set with polyqueue.ephemeral, which keeps no data");
        }
        if (!binder.bind(DATABASE_URL, String.class).orElse("").isBlank()) {
            // The URL is most likely that of the application under test, whose environment the server has inherited
            throw new InvalidSettingException(
                    DATABASE_URL + " and spring.datasource.url cannot be set with polyqueue.ephemeral, because the"
                            + " server would leave its tables behind in that database");
        }
        String launcherDirectory = System.getProperty(ControlServer.DIRECTORY_PROPERTY);
        Path directory = launcherDirectory == null ? createTemporaryDirectory() : Path.of(launcherDirectory);
        SpringApplication.getShutdownHandlers().add(() -> delete(directory)); // runs after PostgreSQL has stopped
        Map<String, Object> defaults =
                Map.of("server.address", LOOPBACK, "polyqueue.port", "0", DATA_DIR, directory.toString());
        environment.getPropertySources().addLast(new MapPropertySource("ephemeral server", defaults));
        if (System.getProperty(ControlServer.SOCKET_PROPERTY) != null) {
            return; // a kept server reports its URL with each lease, and exits when idle
        }
        context.addApplicationListener(event -> {
            // Not earlier, because aborting the startup would leave files behind
            if (event instanceof ApplicationReadyEvent) {
                printUrl(environment);
                Thread watcher = new Thread(EphemeralServer::exitAtEndOfInput, "standard-input");
                watcher.setDaemon(true);
                watcher.start();
            }
        });
    }

    private static void printUrl(ConfigurableEnvironment environment) {
        String scheme = environment.containsProperty("server.ssl.bundle") ? "https" : "http";
        System.out.println(
                "POLYQUEUE_URL=" + scheme + "://" + LOOPBACK + ":" + environment.getProperty("local.server.port"));
    }

    private static Path createTemporaryDirectory() {
        try {
            return TemporaryDirectory.create("polyqueue-");
        } catch (IOException e) {
            throw new InvalidSettingException(
                    "polyqueue.ephemeral needs a temporary directory, but cannot create " + e.getMessage(), e);
        }
    }

    private static void exitAtEndOfInput() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            log.debug("Cannot read standard input", e);
        }
        log.info("Standard input was closed, stopping the ephemeral server");
        System.exit(0);
    }

    private static void delete(Path directory) {
        try {
            FileSystemUtils.deleteRecursively(directory);
        } catch (IOException e) {
            log.warn("Cannot delete {}: {}", directory, e.toString());
        }
    }
}
