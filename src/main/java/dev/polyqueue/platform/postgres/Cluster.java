package dev.polyqueue.platform.postgres;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.lang3.SystemUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.FileSystemUtils;

/**
 * The files of the bundled PostgreSQL: the directory {@code data}, and next to it the {@code password} of its only user
 * and the server's {@code log}. Each major version has its own directory, since a newer server cannot read an older
 * one's files.
 *
 * @param durable whether writes are flushed to disk
 */
record Cluster(Path home, boolean durable) {

    static final String USER = "polyqueue";
    static final String DATABASE = "polyqueue";

    static final List<String> INIT_OPTIONS = List.of(
            "--username=" + USER,
            "--auth=scram-sha-256",
            // The password is random and long, so further hash iterations would only slow down connecting.
            "--set=scram_iterations=1",
            "--set=wal_recycle=off", // keeps the template small; ServerOptions turns it back on
            "--wal-segsize=2", // in MB; with the default of 16, the WAL alone would fill a small disk
            // initdb puts its own path into SQL, in the system's code page. Polyqueue's database is UTF-8 regardless
            "--encoding=SQL_ASCII",
            "--locale=C",
            "--no-instructions");

    private static final Logger log = LoggerFactory.getLogger(Cluster.class);
    private static final int STATEMENT_TIMEOUT_SECONDS = 120;

    /** PostgreSQL refuses a data directory that has any of these. */
    private static final Set<PosixFilePermission> REFUSED_PERMISSIONS = PosixFilePermissions.fromString("----w-rwx");

    /** Fills the directory of a new cluster. */
    interface Creator {
        void create(Cluster cluster, Programs programs) throws IOException;
    }

    /** The place for this major version's files in a data directory. */
    static Path homeIn(Path directory) {
        return directory.resolve("pg" + Binaries.major());
    }

    /**
     * Opens the files in the directory. On the first start, they are created in a sibling directory that is then
     * renamed, so that an interruption leaves nothing incomplete.
     */
    static Cluster openOrCreate(Path home, boolean durable, Programs programs, Creator creator) {
        try {
            if (!Files.isDirectory(home)) {
                Path incomplete = home.resolveSibling(home.getFileName() + ".new");
                creator.create(new Cluster(incomplete, durable), programs);
                Files.move(incomplete, home);
            }
            if (!Files.exists(home.resolve("data/PG_VERSION"))) {
                throw new EmbeddedPostgresException("The bundled PostgreSQL's files in " + home
                        + " are incomplete: data/PG_VERSION is missing. Restore them from a backup, or delete " + home
                        + " to start with an empty database.");
            }
            programs.mode().changeOwner(home);
            if (!Files.isWritable(home)) {
                throw new AccessDeniedException(home.toString());
            }
        } catch (IOException e) {
            throw EmbeddedPostgresException.unusable(Objects.requireNonNullElse(home.getParent(), home), home, e);
        }
        Cluster cluster = new Cluster(home, durable);
        cluster.restrictAccess(programs.mode());
        return cluster;
    }

    /**
     * Closes the directories to other users if PostgreSQL would refuse to start. Kubernetes widens their modes each
     * time it mounts a volume with an {@code fsGroup}. If this fails, PostgreSQL itself reports what is wrong.
     */
    private void restrictAccess(LaunchMode mode) {
        // As PostgreSQL's user, because root must not follow that user's links. The extra zero clears the setgid bit
        if (isTooOpen(data()) && mode.tryRun("chmod", List.of("00700", data().toString(), home.toString()))) {
            log.info("Set {} and its parent to 0700, because PostgreSQL would refuse wider permissions", data());
        }
    }

    private static boolean isTooOpen(Path directory) {
        try {
            return !Collections.disjoint(Files.getPosixFilePermissions(directory), REFUSED_PERMISSIONS);
        } catch (IOException | UnsupportedOperationException _) {
            return false; // Windows has no modes
        }
    }

    /**
     * Refuses to create a cluster beside another major version's, because its queues would seem to have vanished.
     *
     * @throws EmbeddedPostgresException with the steps to move the data
     */
    static void refuseOtherVersions(Path home) {
        if (Files.isDirectory(home)) {
            return;
        }
        Path directory = Objects.requireNonNull(home.getParent());
        try (Stream<Path> siblings = Files.list(directory)) {
            Optional<Path> other = siblings.filter(Files::isDirectory)
                    .filter(sibling -> sibling.getFileName().toString().matches("pg[0-9]+"))
                    .max(Comparator.naturalOrder());
            if (other.isPresent()) {
                throw new EmbeddedPostgresException(("%1$s holds the data of PostgreSQL %2$s, but this release bundles"
                                + " PostgreSQL %3$s, which cannot read it. To move the data: 1. With the release that"
                                + " wrote it, run java -jar polyqueue.jar backup <file>. 2. Move %1$s out of the data"
                                + " directory. 3. With this release, run java -jar polyqueue.jar restore <file>."
                                + " To start empty instead, delete %1$s.")
                        .formatted(
                                other.get(),
                                other.get().getFileName().toString().substring(2),
                                Binaries.major()));
            }
        } catch (IOException e) {
            throw EmbeddedPostgresException.unusable(directory, home, e);
        }
    }

    Path data() {
        return home.resolve("data");
    }

    Path log() {
        return home.resolve("log");
    }

    String password() {
        try {
            return Files.readString(passwordFile());
        } catch (IOException e) {
            throw EmbeddedPostgresException.of("Cannot read the bundled PostgreSQL's password in " + home, e);
        }
    }

    /** Runs {@code initdb} with a new password. */
    void initialize(Programs programs) throws IOException {
        clear();
        Files.writeString(passwordFile(), newPassword(), StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC);
        Directories.makePrivate(home);
        programs.mode().changeOwner(home);
        List<String> options = new ArrayList<>(INIT_OPTIONS);
        options.addAll(List.of("--pgdata=" + data(), "--pwfile=" + passwordFile()));
        if (!durable) {
            options.add("--no-sync");
        } else if (SystemUtils.IS_OS_LINUX) {
            options.add("--sync-method=syncfs"); // one system call; file by file takes seconds
        }
        programs.run("initdb", options);
    }

    /** Recreates the directory, empty and private. */
    void clear() throws IOException {
        FileSystemUtils.deleteRecursively(home);
        Files.createDirectories(home);
        Directories.makePrivate(home);
    }

    /** Creates Polyqueue's database on the running server, unless it exists. */
    void createDatabase(int port) {
        try (Connection connection = connect(port);
                Statement statement = connection.createStatement()) {
            if (!statement
                    .executeQuery("SELECT FROM pg_database WHERE datname = '" + DATABASE + "'")
                    .next()) {
                statement.execute("CREATE DATABASE " + DATABASE + " " + EmbeddedPostgres.DATABASE_OPTIONS);
            }
        } catch (SQLException e) {
            throw new EmbeddedPostgresException("Cannot open the database in " + home + ": " + e.getMessage(), e);
        }
    }

    /** Gives the running server a new password. A crash can lose it, so this is only for disposable data. */
    void changePassword(int port) {
        String password = newPassword();
        try (Connection connection = connect(port);
                Statement statement = connection.createStatement()) {
            statement.execute("ALTER ROLE " + USER + " PASSWORD '" + password + "'");
            Files.writeString(passwordFile(), password);
        } catch (SQLException | IOException e) {
            throw new EmbeddedPostgresException("Cannot change the password in " + home + ": " + e.getMessage(), e);
        }
    }

    private Connection connect(int port) throws SQLException {
        String url = EmbeddedPostgres.url(port, "postgres") + "?socketTimeout=" + STATEMENT_TIMEOUT_SECONDS;
        return DriverManager.getConnection(url, USER, password());
    }

    private Path passwordFile() {
        return home.resolve("password");
    }

    private static String newPassword() {
        byte[] bytes = new byte[24];
        new SecureRandom().nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
