package dev.polyqueue.platform.postgres;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Runs PostgreSQL's programs in the launch mode of this system and with a clean environment. */
record Programs(Binaries binaries, LaunchMode mode) {

    /** Whether the user that runs the programs can access them. */
    boolean areAccessible() {
        try {
            checkAccess();
            return true;
        } catch (EmbeddedPostgresException e) {
            return false;
        }
    }

    /** Fails if the user that runs the programs cannot access them, for example in root's home directory. */
    void checkAccess() {
        try {
            run("postgres", List.of("--version"), "");
        } catch (EmbeddedPostgresException e) {
            throw new EmbeddedPostgresException(
                    "PostgreSQL cannot run as root, so it runs as the user " + mode.ownerName()
                            + ", who has no access to "
                            + binaries.home() + ". Set POLYQUEUE_DATA_DIR to a directory that all users can access. ("
                            + e.getMessage() + ")",
                    e);
        }
    }

    /** Starts a program in the background. Its output is appended to the file. */
    Process start(String program, List<String> arguments, Map<String, String> environment, Path output)
            throws IOException {
        ProcessBuilder builder =
                builder(program, arguments).redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
        builder.environment().putAll(environment);
        return builder.start();
    }

    /**
     * Runs a program and waits until it ends.
     *
     * @throws EmbeddedPostgresException if the program cannot be run or fails
     */
    void run(String program, List<String> arguments, String input) {
        try {
            Process process = builder(program, arguments).start();
            try (OutputStream stdin = process.getOutputStream()) {
                stdin.write(input.getBytes(StandardCharsets.UTF_8));
            }
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.onExit().join().exitValue() != 0) { // unlike waitFor, ignores interrupts
                throw new EmbeddedPostgresException(program + " failed: " + output.strip());
            }
        } catch (IOException e) {
            throw EmbeddedPostgresException.of("Cannot run " + binaries.program(program), e);
        }
    }

    private ProcessBuilder builder(String program, List<String> arguments) {
        ProcessBuilder builder = new ProcessBuilder(mode.command(binaries.program(program), arguments));
        builder.directory(new File(File.separator)); // PostgreSQL must not depend on Polyqueue's working directory
        builder.redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("PG"));
        builder.environment().put("LC_ALL", "C");
        builder.environment().put("TZ", "UTC"); // saves initdb from searching all time zones
        return builder;
    }
}
