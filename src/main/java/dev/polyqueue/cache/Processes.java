package dev.polyqueue.cache;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;

/** Starts and finds processes in the same way on every operating system. */
public final class Processes {

    private Processes() {}

    /** Returns a Unix program such as {@code /usr/bin/nice} as the start of a command, or nothing if it is missing. */
    public static List<String> prefix(String program) {
        Path file = Path.of(program);
        // On Windows the path is relative to the current drive, where any user can create it
        return file.isAbsolute() && Files.isExecutable(file) ? List.of(program) : List.of();
    }

    /**
     * Finds the processes whose program is in a directory. Unlike a search for a server's descendants, this also finds
     * a PostgreSQL whose parent has exited.
     */
    public static List<ProcessHandle> runningFrom(Path directory) {
        try {
            Path real = directory.toRealPath();
            return ProcessHandle.allProcesses()
                    .filter(process -> process.info()
                            .command()
                            .filter(program -> isIn(program, directory) || isIn(program, real))
                            .isPresent())
                    .toList();
        } catch (IOException _) {
            return List.of(); // the directory is gone
        }
    }

    private static boolean isIn(String program, Path directory) {
        try {
            return Path.of(program).startsWith(directory);
        } catch (InvalidPathException _) {
            return false; // an unrelated program whose name is in another encoding
        }
    }
}
