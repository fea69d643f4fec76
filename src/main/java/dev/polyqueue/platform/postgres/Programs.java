package dev.polyqueue.platform.postgres;

import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.commons.lang3.SystemUtils;

/** Runs PostgreSQL's programs in the launch mode of this system and with a clean environment. */
record Programs(Binaries binaries, LaunchMode mode) {

    /** Whether the user that runs the programs can access them. */
    boolean areAccessible() {
        try {
            checkAccess();
            return true;
        } catch (EmbeddedPostgresException _) {
            return false;
        }
    }

    /** Fails if the user that runs the programs cannot access them, for example in root's home directory. */
    void checkAccess() {
        try {
            run("postgres", List.of("--version"));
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
    Process start(String program, List<String> arguments, Map<String, String> environment, Path output) {
        ProcessBuilder builder =
                builder(program, arguments).redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
        builder.environment().putAll(environment);
        try {
            return builder.start();
        } catch (IOException e) {
            throw ProgramFailure.notStarted(binaries.program(program), EmbeddedPostgresException.reason(e));
        }
    }

    /**
     * Runs a program and waits until it ends.
     *
     * @throws EmbeddedPostgresException if the program cannot be run or fails
     */
    void run(String program, List<String> arguments) {
        try {
            Process process = builder(program, arguments).start();
            process.getOutputStream().close();
            String output = decode(process.getInputStream().readAllBytes());
            int exitCode = process.onExit().join().exitValue(); // unlike waitFor, ignores interrupts
            if (exitCode != 0) {
                throw ProgramFailure.exited(binaries.program(program), exitCode, output.strip());
            }
        } catch (IOException e) {
            throw ProgramFailure.notStarted(binaries.program(program), EmbeddedPostgresException.reason(e));
        }
    }

    /** Decodes what a program has written. The paths in it are in the system's code page. */
    static String decode(byte[] output) {
        return new String(output, Charset.forName(System.getProperty("native.encoding")));
    }

    private ProcessBuilder builder(String program, List<String> arguments) {
        ProcessBuilder builder =
                new ProcessBuilder(mode.command(binaries.program(program).toString(), arguments));
        builder.directory(new File(File.separator)); // PostgreSQL must not depend on Polyqueue's working directory
        builder.redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("PG"));
        builder.environment().put("LC_ALL", "C");
        builder.environment().put("TZ", "UTC"); // saves initdb from searching all time zones
        if (SystemUtils.IS_OS_WINDOWS) {
            // PostgreSQL needs VCRUNTIME140.dll, which Windows lacks and Java brings along
            String java = Path.of(System.getProperty("java.home"), "bin").toString();
            builder.environment().keySet().removeIf("PATH"::equalsIgnoreCase);
            builder.environment().put("PATH", java + File.pathSeparator + System.getenv("PATH"));
        }
        return builder;
    }
}
