package dev.polyqueue.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.launcher.ControlServer;
import dev.polyqueue.testing.DataDirectory;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.ServerProcess;
import dev.polyqueue.testing.TestEnvironment;
import dev.polyqueue.testing.TestPostgres;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Real servers that start from what earlier ones have left in the cache. */
@Order(1)
@Extended
class CachedStartIT {

    private static final Path JAR = Path.of("target", "polyqueue.jar").toAbsolutePath();
    private static final Duration PATIENCE = Duration.ofMinutes(4);
    private static final Duration TRAINING = Duration.ofMinutes(12);
    private static final String MIGRATED = "Migrated the database schema";
    private static final String LOG = "polyqueue/preparation.log";

    @TempDir
    private Path caches;

    @Test
    void aSecondServerCopiesTheMigratedDatabaseButNoSecret() throws IOException {
        Start first = startEphemeralServer();
        Start second = startEphemeralServer();

        assertThat(first.output()).containsOnlyOnce(MIGRATED);
        assertThat(second.output()).doesNotContain(MIGRATED);
        assertThat(second.secrets()).isNotEmpty().doesNotContainAnyElementsOf(first.secrets());
    }

    private record Start(String output, List<String> secrets) {}

    private Start startEphemeralServer() throws IOException {
        Path directory = DataDirectory.fresh();
        Path output = Files.createTempFile(caches, "server", ".log");
        ProcessBuilder builder = TestEnvironment.process(ServerProcess.command())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.command().add(1, "-D" + ControlServer.DIRECTORY_PROPERTY + "=" + directory);
        builder.command().add("--polyqueue.ephemeral=true");
        builder.environment().putAll(Map.of("XDG_CACHE_HOME", caches.toString(), "LOCALAPPDATA", caches.toString()));
        Process server = builder.start();
        try {
            await().atMost(PATIENCE)
                    .until(() -> !server.isAlive() || Files.readString(output).contains("POLYQUEUE_URL="));
            return new Start(Files.readString(output), secrets(directory));
        } finally {
            server.destroy();
            await().atMost(PATIENCE).until(() -> !server.isAlive());
        }
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void theJarIsPreparedAndUsedUntilItIsDamaged() throws IOException {
        UserCache cache = UserCache.open(caches.resolve("polyqueue")).orElseThrow();
        CachedJar jar = new CachedJar(JAR, cache);
        List<String> plain = List.of(CachedJar.JAVA, "-jar", JAR.toString());
        assertThat(jar.command(List.of())).isEqualTo(plain);

        aPreparationThatIsGivenUpLeavesNoProcess(cache);
        ProcessBuilder prepare = TestEnvironment.process(CachedJar.JAVA, "-jar", JAR.toString(), "prepare");
        prepare.environment().putAll(Map.of("XDG_CACHE_HOME", caches.toString(), "LOCALAPPDATA", caches.toString()));
        Process preparation = prepare.start();
        await().atMost(TRAINING).until(() -> !preparation.isAlive());
        assertThat(preparation.exitValue()).isZero();
        assertThat(caches.resolve(LOG)).content().contains("POLYQUEUE_URL=");

        // With these options, Java exits if the archive does not fit
        List<String> command = jar.command(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:AOTMode=on"));
        assertThat(command).anyMatch(option -> option.endsWith(CachedJar.ARCHIVE));
        ServerProcess.launch(command, TestPostgres.newDatabase(), Map.of())
                .awaitReady()
                .close();

        Path extracted = cache.path(jar.extractedEntry()).resolve(CachedJar.JAR);
        truncate(cache.path(jar.archiveEntry(extracted)).resolve(CachedJar.ARCHIVE));
        assertThat(jar.command(List.of())).containsExactly(CachedJar.JAVA, "-jar", extracted.toString());
        truncate(extracted);
        assertThat(jar.command(List.of())).isEqualTo(plain);
    }

    @Test
    void aFailedPreparationLeavesItsReasonInALog() throws IOException {
        Path missing = caches.resolve("no-such-directory");
        ProcessBuilder prepare = TestEnvironment.process(
                CachedJar.JAVA, "-Djava.io.tmpdir=" + missing, "-jar", JAR.toString(), "prepare");
        prepare.environment().putAll(Map.of("XDG_CACHE_HOME", caches.toString(), "LOCALAPPDATA", caches.toString()));

        Process preparation = prepare.start();
        await().atMost(PATIENCE).until(() -> !preparation.isAlive());

        assertThat(preparation.getErrorStream())
                .asString(StandardCharsets.UTF_8)
                .contains("preparation.log");
        assertThat(caches.resolve(LOG)).content().contains(missing.toString(), "Preparation.train");
    }

    private static void aPreparationThatIsGivenUpLeavesNoProcess(UserCache cache) throws IOException {
        Process preparation = prepare(cache);
        await().atMost(PATIENCE)
                .until(() -> preparation
                        .descendants()
                        .anyMatch(process -> process.info().command().orElse("").contains("postgres")));
        List<ProcessHandle> training = preparation.descendants().toList();

        preparation.getOutputStream().close(); // as when the process that has started it is killed

        await().until(() -> !preparation.isAlive() && training.stream().noneMatch(ProcessHandle::isAlive));
    }

    /** With its usual low priority, the process would hardly run while other tests keep the processors busy. */
    private static Process prepare(UserCache cache) throws IOException {
        return Preparation.start(List.of(), JAR, cache, true);
    }

    private static void truncate(Path file) throws IOException {
        file.toFile().setWritable(true);
        try (RandomAccessFile content = new RandomAccessFile(file.toFile(), "rw")) {
            content.setLength(content.length() / 2);
        }
    }

    /** Waits for the signing key, which a server generates in the background. */
    private static List<String> secrets(Path directory) throws IOException {
        String port = Files.readAllLines(directory.resolve("pg18/data/postmaster.pid"))
                .get(3);
        String password = Files.readString(directory.resolve("pg18/password"));
        JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(
                "jdbc:postgresql://127.0.0.1:" + port + "/polyqueue", "polyqueue", password));
        return await().until(
                        () -> jdbc.queryForList("SELECT md5(content) FROM cluster_secret", String.class),
                        secrets -> !secrets.isEmpty());
    }
}
