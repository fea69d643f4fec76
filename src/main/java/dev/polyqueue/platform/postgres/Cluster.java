package dev.polyqueue.platform.postgres;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.util.FileSystemUtils;

/**
 * The files of the bundled PostgreSQL: the directory {@code data}, and next to it the {@code password} of its only user and
 * the server's {@code log}. Each major version has its own directory, since a newer server cannot read an older one's files.
 */
record Cluster(Path home) {

    static final String USER = "polyqueue";
    static final String DATABASE = "polyqueue";

    /** Opens the files in the directory. Creates them on the first start. */
    static Cluster openOrCreate(Path home, Programs programs) {
        try {
            if (!Files.isDirectory(home)) {
                create(home, programs);
            }
            if (!Files.exists(home.resolve("data/PG_VERSION"))) {
                throw new PostgresFailure("The files of the bundled PostgreSQL in " + home
                        + " are incomplete: data/PG_VERSION is missing. " + "Restore them from a backup, or delete "
                        + home + " to start with an empty database.");
            }
            programs.mode().changeOwner(home);
            if (!Files.isWritable(home)) {
                throw new AccessDeniedException(home.toString());
            }
        } catch (IOException e) {
            throw PostgresFailure.unusable(Objects.requireNonNullElse(home.getParent(), home), home, e);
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
            throw PostgresFailure.of("Cannot read the password of the bundled PostgreSQL in " + home, e);
        }
    }

    /**
     * Creates the files in a sibling directory and renames it, so that an interrupted first start leaves nothing incomplete.
     */
    private static void create(Path home, Programs programs) throws IOException {
        Path incomplete = home.resolveSibling(home.getFileName() + ".new");
        FileSystemUtils.deleteRecursively(incomplete);
        Files.createDirectories(incomplete);
        Directories.setPermissions(incomplete, "rwx------");
        Path password = Files.createFile(incomplete.resolve("password"));
        Directories.setPermissions(password, "rw-------");
        Files.writeString(password, newPassword());
        programs.mode().changeOwner(incomplete);
        Path data = incomplete.resolve("data");
        programs.run("initdb", initOptions(data, password), "");
        programs.run(
                "postgres",
                List.of("--single", "-F", "-D", data.toString(), "postgres"),
                "CREATE DATABASE " + DATABASE);
        programs.run("initdb", syncOptions(data), "");
        Files.move(incomplete, home);
    }

    private static List<String> initOptions(Path data, Path password) {
        return List.of(
                "--pgdata=" + data,
                "--username=" + USER,
                "--auth=scram-sha-256",
                // The password is random and long, so further hash iterations would only slow down connecting.
                "--set=scram_iterations=1",
                "--pwfile=" + password,
                "--wal-segsize=2", // MB. With the usual 16, the log alone would fill a small disk
                "--encoding=UTF8",
                "--locale=C",
                "--locale-provider=builtin",
                "--builtin-locale=C.UTF-8",
                "--no-instructions",
                "--no-sync");
    }

    /** Flushes all files at the end and, on Linux, with a single system call: one by one it takes seconds. */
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
