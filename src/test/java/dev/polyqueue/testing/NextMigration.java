package dev.polyqueue.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Stands in for a later release's migration. */
public final class NextMigration {

    private NextMigration() {}

    /** Writes a migration to a new directory, and returns that as a Flyway location. */
    public static String location(String version, String script) {
        try {
            Path directory =
                    Files.createTempDirectory(Path.of("target"), "migration").toAbsolutePath();
            Files.writeString(directory.resolve("V" + version + "__next.sql"), script);
            return "filesystem:" + directory;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
