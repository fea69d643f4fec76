package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.polyqueue.testing.ServerProcess;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A server of the operating system's PostgreSQL, which has all client programs. Skips the test if there is none. */
public final class InstalledPostgres {

    private static final Path INSTALLED = Path.of("/usr/lib/postgresql");

    private final int port = ServerProcess.freePort();
    private final Path programs;
    private final String directory;

    public InstalledPostgres() throws Exception {
        Optional<Path> newest = newest();
        assumeTrue(newest.isPresent(), "No PostgreSQL in " + INSTALLED);
        programs = newest.get();
        directory = run("mktemp", "-d").strip();
        run(program("initdb"), "-D", directory + "/data", "-U", "postgres", "-A", "trust");
        String options = "-p %d -k %s -c listen_addresses=127.0.0.1".formatted(port, directory);
        run(program("pg_ctl"), "-D", directory + "/data", "-l", directory + "/log", "-o", options, "-w", "start");
    }

    public void stop() throws Exception {
        run(program("pg_ctl"), "-D", directory + "/data", "-m", "immediate", "stop");
        run("rm", "-rf", directory);
    }

    /** A directory to which the programs can write. */
    String directory() {
        return directory;
    }

    public TestDatabase create(String name) throws Exception {
        run(connected("createdb", name));
        return new TestDatabase(name, "jdbc:postgresql://127.0.0.1:" + port + "/" + name, "postgres", "any");
    }

    private static Optional<Path> newest() throws IOException {
        if (!Files.isDirectory(INSTALLED)) {
            return Optional.empty();
        }
        try (Stream<Path> versions = Files.list(INSTALLED)) {
            return versions.map(version -> version.resolve("bin"))
                    .filter(bin ->
                            Files.isExecutable(bin.resolve("initdb")) && Files.isExecutable(bin.resolve("pg_dump")))
                    .max(Comparator.comparingInt(bin ->
                            Integer.parseInt(bin.getParent().getFileName().toString())));
        }
    }

    private String program(String name) {
        return programs.resolve(name).toString();
    }

    String[] connected(String name, String... arguments) {
        List<String> command = new ArrayList<>(
                List.of(program(name), "-h", "127.0.0.1", "-p", Integer.toString(port), "-U", "postgres"));
        command.addAll(List.of(arguments));
        return command.toArray(String[]::new);
    }

    /** Runs a command, as the user postgres if this one is root, whom PostgreSQL refuses. Returns its output. */
    static String run(String... command) throws Exception {
        List<String> all = new ArrayList<>(
                System.getProperty("user.name").equals("root")
                        ? List.of("runuser", "-u", "postgres", "--")
                        : List.of());
        all.addAll(List.of(command));
        Path output = Files.createTempFile("output", ".txt"); // not a pipe, which a started server would keep open
        int status = TestEnvironment.process(all)
                .directory(Path.of("/").toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start()
                .waitFor();
        String text = Files.readString(output);
        Files.delete(output);
        assertThat(status).as(String.join(" ", command) + ": " + text).isZero();
        return text;
    }
}
