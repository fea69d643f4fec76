package dev.polyqueue.platform.postgres;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Explains why one of PostgreSQL's programs has failed, with the remedy if the machine is the cause. */
final class ProgramFailure {

    /** Windows' STATUS_DLL_NOT_FOUND. The program prints nothing. */
    private static final int DLL_NOT_FOUND = 0xC0000135;

    /** Windows' STATUS_ACCESS_VIOLATION, with which PostgreSQL crashes on an old Visual C++ runtime. */
    private static final String ACCESS_VIOLATION = "0xC0000005";

    private static final String OWN_POSTGRES = "set POLYQUEUE_DATABASE_URL to use your own PostgreSQL.";
    private static final String ANOTHER_DIRECTORY = "Set POLYQUEUE_DATA_DIR (or java.io.tmpdir, for a test server) to ";

    private ProgramFailure() {}

    static EmbeddedPostgresException exited(Path program, int exitCode, String output) {
        String code = exitCode < 0 ? "0x%08X".formatted(exitCode) : Integer.toString(exitCode);
        String problem = program.getFileName() + " failed with exit code " + code;
        return new EmbeddedPostgresException(
                exitCode == DLL_NOT_FOUND
                        ? problem + ", because a DLL such as VCRUNTIME140.dll is missing. Install the Microsoft Visual"
                                + " C++ Redistributable (x64), or " + OWN_POSTGRES
                        : problem + ": " + output + remedy(program, code + " " + output));
    }

    static EmbeddedPostgresException notStarted(Path program, String reason) {
        return new EmbeddedPostgresException("Cannot run " + program + ": " + reason + remedy(program, reason));
    }

    private static String remedy(Path program, String output) {
        if (program.toString().endsWith(".exe") && output.contains(ACCESS_VIOLATION)) {
            return "\nThe Visual C++ runtime may be too old. Install the latest Microsoft Visual C++ Redistributable"
                    + " (x64), or " + OWN_POSTGRES;
        }
        if (Files.exists(program) && !Files.isExecutable(program)) {
            return "\n" + program + " is not executable, probably because its file system is mounted noexec. "
                    + ANOTHER_DIRECTORY + "a directory where programs can run.";
        }
        if (output.contains("could not look up effective user ID")) {
            return "\nPostgreSQL requires the current user to have a name. Add the user to /etc/passwd (with"
                    + " Docker: -v /etc/passwd:/etc/passwd:ro), or " + OWN_POSTGRES;
        }
        // The kernel reports a missing loader as a missing program
        if (Files.exists(program) && output.matches("(?s).*(failed to execute|error=2,|error: 2 ).*No such file.*")) {
            return "\nThe bundled PostgreSQL needs glibc, which Alpine Linux does not include. Use another"
                    + " distribution, or " + OWN_POSTGRES;
        }
        if (!"UTF-8".equals(System.getProperty("native.encoding"))
                && !StandardCharsets.US_ASCII.newEncoder().canEncode(program.toString())) {
            return "\nPostgreSQL may be unable to read the path " + program + " in this system's code page. "
                    + ANOTHER_DIRECTORY + "a path with only ASCII characters.";
        }
        return "";
    }
}
