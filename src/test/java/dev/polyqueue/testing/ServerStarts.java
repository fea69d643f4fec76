package dev.polyqueue.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Writes a line for each server start to {@code target/server-starts.txt}, which {@code .ci/run} counts. */
final class ServerStarts {

    private static final Path FILE = Path.of("target", "server-starts.txt");

    private ServerStarts() {}

    static void record(Class<?> kind) {
        try {
            Files.writeString(FILE, kind.getSimpleName() + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
