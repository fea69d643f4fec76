package dev.polyqueue.testing;

import java.nio.file.Files;
import java.io.IOException;
import java.nio.file.Path;
import java.io.UncheckedIOException;

/** Stands in for a later release's migration. */
public final class NextMigration {

    private NextMigration() {}

    /** Writes a migration to a new directory, and returns that as a Flyway location. */
    public static String location(String version, String script) {
        try {
            Path directory = Files.createTempDirectory(Path.of("target"), "migration").toAbsolutePath();
            Files.writeString(directory.resolve("V" + version + "__next.sql"), script);
            return "filesystem:" + directory;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
