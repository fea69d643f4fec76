package dev.polyqueue.bench;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The commands that run tests with a checkout's clients for JUnit and Node. The tests and the SDKs are always this
 * checkout's.
 *
 * @param libraries a directory for the jars of the JUnit tests
 */
record TestClients(Path checkout, Path libraries) {

    private static final Path BENCH = Path.of("bench").toAbsolutePath();

    /** Compiles the JUnit client, and fetches the SDKs and frameworks. */
    List<List<String>> preparations() {
        return List.of(
                List.of(
                        "mvn",
                        "-q",
                        "-B",
                        "-f",
                        checkout.resolve("clients/java").toString(),
                        "compile"),
                fetchJars("java"),
                fetchJars("java/consumers"),
                List.of(
                        "npm",
                        "install",
                        "--no-package-lock",
                        "--prefix",
                        BENCH.resolve("node").toString()));
    }

    private List<String> fetchJars(String project) {
        return List.of(
                "mvn",
                "-q",
                "-B",
                "-f",
                BENCH.resolve(project).toString(),
                "dependency:copy-dependencies",
                "-DoutputDirectory=" + libraries.resolve(project));
    }

    /** @param source a file in {@code bench}, beside the {@code pom.xml} with its libraries */
    List<String> junit(String java, Path source, Path report) {
        String classPath = "%s:%s:%s/*"
                .formatted(
                        checkout.resolve("clients/java/target/classes"),
                        BENCH.resolve("queues"),
                        libraries.resolve(source.getParent()));
        return List.of(java, "-cp", classPath, BENCH.resolve(source).toString(), report.toString());
    }

    List<String> node(String script, Path report, String... arguments) {
        List<String> command = List.of(
                "node",
                BENCH.resolve("node").resolve(script).toString(),
                checkout.resolve("clients/node").toString(),
                report.toString());
        return Stream.concat(command.stream(), Stream.of(arguments)).toList();
    }
}
