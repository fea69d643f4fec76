package dev.polyqueue.bench;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The commands that run the small tests with a checkout's clients for JUnit and Node. The tests and the SDKs are always
 * this checkout's.
 *
 * @param libraries a directory for the jars of the JUnit tests
 */
record TestClients(Path checkout, Path libraries) {

    private static final Path BENCH = Path.of("bench").toAbsolutePath();
    private static final Path NODE_PROJECT = Path.of("clients", "node").toAbsolutePath();
    private static final Path NODE_MODULES = NODE_PROJECT.resolve("node_modules");

    /** Compiles the JUnit client, and fetches the SDKs. */
    List<List<String>> preparations() {
        List<List<String>> commands = new ArrayList<>();
        commands.add(List.of(
                "mvn", "-q", "-B", "-f", checkout.resolve("clients/java").toString(), "compile"));
        commands.add(List.of(
                "mvn",
                "-q",
                "-B",
                "-f",
                BENCH.resolve("java").toString(),
                "dependency:copy-dependencies",
                "-DoutputDirectory=" + libraries));
        if (!Files.exists(NODE_MODULES)) {
            commands.add(List.of("npm", "ci", "--prefix", NODE_PROJECT.toString()));
        }
        return commands;
    }

    List<String> junit(String java, Path report) {
        String classPath = "%s:%s:%s/*"
                .formatted(checkout.resolve("clients/java/target/classes"), BENCH.resolve("queues"), libraries);
        return List.of(
                java, "-cp", classPath, BENCH.resolve("java/SmallTests.java").toString(), report.toString());
    }

    List<String> node(String shape, Path report) {
        return List.of(
                "env",
                "NODE_PATH=" + NODE_MODULES,
                "node",
                BENCH.resolve("node/small-tests.cjs").toString(),
                checkout.resolve("clients/node").toString(),
                report.toString(),
                shape);
    }
}
