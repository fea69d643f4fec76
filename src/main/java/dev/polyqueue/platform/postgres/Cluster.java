package dev.polyqueue.platform.postgres;

import dev.polyqueue.cache.UserCache;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.FileSystemUtils;

/**
 * The files of the bundled PostgreSQL: the directory {@code data}, and next to it the {@code password} of its only user
 * and the server's {@code log}. Each major version has its own directory, since a newer server cannot read an older
 * one's files.
 */
record Cluster(Path home) {

    static final String USER = "polyqueue";
    static final String DATABASE = "polyqueue";

    static final List<String> INIT_OPTIONS = List.of(
            "--username=" + USER,
            "--auth=scram-sha-256",
            // The password is random and long, so further hash iterations would only slow down connecting.
            "--set=scram_iterations=1",
            "--set=wal_recycle=off", // keeps the template small; ServerOptions turns it back on
            "--wal-segsize=2", // in MB; with the default of 16, the WAL alone would fill a small disk
            "--encoding=UTF8",
            "--locale=C",
            "--locale-provider=builtin",
            "--builtin-locale=C.UTF-8",
            "--no-instructions",
            "--no-sync");

    private static final Logger logger = LoggerFactory.getLogger(Cluster.class);

    /** Opens the files in the directory. Creates them on the first start. */
    static Cluster openOrCreate(
            Path home, Programs programs, InitialSchema schema, Supplier<Optional<UserCache>> cache) {
        try {
            if (!Files.isDirectory(home)) {
                create(home, programs, new ClusterTemplate(schema, cache));
            }
            if (!Files.exists(home.resolve("data/PG_VERSION"))) {
                throw new EmbeddedPostgresException("The files of the bundled PostgreSQL in " + home
                        + " are incomplete: data/PG_VERSION is missing. " + "Restore them from a backup, or delete "
                        + home + " to start with an empty database.");
            }
            programs.mode().changeOwner(home);
            if (!Files.isWritable(home)) {
                throw new AccessDeniedException(home.toString());
            }
        } catch (IOException e) {
            throw EmbeddedPostgresException.unusable(Objects.requireNonNullElse(home.getParent(), home), home, e);
        }
        return new Cluster(home);
    }

    Path data() {
        return home.resolve("data");
    }

    Path log() {
        return home.resolve("log");
    }

    String password() {
        try {
            return Files.readString(home.resolve("password"));
        } catch (IOException e) {
            throw EmbeddedPostgresException.of("Cannot read the password of the bundled PostgreSQL in " + home, e);
        }
    }

    /** Runs a statement in single-user mode, while the server is stopped. The result is not flushed to disk. */
    void execute(Programs programs, String statement) {
        programs.run(
                "postgres",
                List.of(
                        "--single",
                        "-F",
                        "-D",
                        data().toString(),
                        "--exit_on_error=on",
                        "--log_min_error_statement=panic", // the statement may contain a password
                        "postgres"),
                statement);
    }

    /**
     * Creates the files in a sibling directory and renames it, so that an interrupted first start leaves nothing
     * incomplete.
     */
    private static void create(Path home, Programs programs, ClusterTemplate template) throws IOException {
        Cluster incomplete = new Cluster(home.resolveSibling(home.getFileName() + ".new"));
        if (!incomplete.copy(template, programs)) {
            incomplete.initialize(programs);
            template.saveFrom(incomplete, programs);
            incomplete.changePassword(programs);
        }
        programs.run("initdb", syncOptions(incomplete.data()), "");
        Files.move(incomplete.home, home);
    }

    /** Copies the template. Returns false if there is none, or if PostgreSQL cannot run on the copy. */
    private boolean copy(ClusterTemplate template, Programs programs) throws IOException {
        clear();
        try {
            if (!template.copyTo(this)) {
                return false;
            }
            programs.mode().changeOwner(home);
            changePassword(programs);
            return true;
        } catch (IOException | EmbeddedPostgresException e) {
            logger.info("Cannot copy the prepared database, so a new one is created: {}", e.getMessage());
            return false;
        }
    }

    private void initialize(Programs programs) throws IOException {
        clear();
        Path password = Files.writeString(home.resolve("password"), newPassword());
        programs.mode().changeOwner(home);
        List<String> files = List.of("--pgdata=" + data(), "--pwfile=" + password);
        programs.run(
                "initdb", Stream.concat(files.stream(), INIT_OPTIONS.stream()).toList(), "");
        execute(programs, "CREATE DATABASE " + DATABASE);
    }

    /** Recreates the directory, private and with only an empty password file. */
    private void clear() throws IOException {
        FileSystemUtils.deleteRecursively(home);
        Files.createDirectories(home);
        Files.createFile(home.resolve("password"));
        Directories.makePrivate(home);
    }

    private void changePassword(Programs programs) throws IOException {
        String password = newPassword();
        Files.writeString(home.resolve("password"), password);
        execute(programs, "ALTER ROLE " + USER + " PASSWORD '" + password + "'");
    }

    /**
     * The {@code initdb} options that flush all files. Linux can do that in one system call; file by file takes
     * seconds.
     */
    private static List<String> syncOptions(Path data) {
        Stream<String> method =
                System.getProperty("os.name").equals("Linux") ? Stream.of("--sync-method=syncfs") : Stream.of();
        return Stream.concat(Stream.of("--pgdata=" + data, "--sync-only"), method)
                .toList();
    }

    private static String newPassword() {
        byte[] bytes = new byte[24];
        new SecureRandom().nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
