package dev.polyqueue.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** A file system in memory that tests can fill. All users can write to it. */
public record SmallDisk(Path path) implements AutoCloseable {

    /** Returns an empty result if this user or system cannot mount one. */
    public static Optional<SmallDisk> mount(int megabytes) {
        try {
            Path path = Files.createTempDirectory("polyqueue-disk");
            if (succeeds("mount", "-t", "tmpfs", "-o", "size=" + megabytes + "m", "tmpfs", path.toString())) {
                return Optional.of(new SmallDisk(path));
            }
            Files.delete(path);
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void resize(int megabytes) {
        if (!succeeds("mount", "-o", "remount,size=" + megabytes + "m", path.toString())) {
            throw new IllegalStateException("Cannot resize " + path);
        }
    }

    @Override
    public void close() {
        succeeds("umount", "--lazy", path.toString());
        path.toFile().delete();
    }

    private static boolean succeeds(String... command) {
        try {
            Process process = TestEnvironment.process(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return process.onExit().join().exitValue() == 0;
        } catch (IOException noSuchProgram) {
            return false;
        }
    }
}
