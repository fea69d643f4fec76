package dev.polyqueue.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Plain PostgreSQL or a Citus cluster in which every node has the same share of a core; see {@code cluster.sh}. */
final class ThrottledCluster implements AutoCloseable {

    /** Small enough that five nodes leave most of two cores to the server and the load generator. */
    static final int CPU_PERCENT = 15;

    private static final int PATIENCE_MINUTES = 5;

    /** The coordinator's comes first. */
    private final List<String> ports = new ArrayList<>();

    private final Process script;

    /** @param workers 0 for plain PostgreSQL */
    ThrottledCluster(int workers) throws IOException {
        while (ports.size() <= workers) {
            String port = Integer.toString(Deployment.freePort());
            if (!ports.contains(port)) {
                ports.add(port);
            }
        }
        List<String> command = new ArrayList<>(List.of("bench/cluster.sh", Integer.toString(CPU_PERCENT)));
        command.addAll(ports);
        script = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    Database awaitDatabase() throws Exception {
        return CompletableFuture.supplyAsync(() -> script.inputReader().lines().findFirst())
                .get(PATIENCE_MINUTES, TimeUnit.MINUTES)
                .map(Database::new)
                .orElseThrow(() -> new IllegalStateException("The database did not start; see the errors above"));
    }

    /** The options that make a server connect to the workers. */
    List<String> serverOptions() {
        String workers = ports.stream().skip(1).map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        return workers.isEmpty() ? List.of() : List.of("--polyqueue.database.nodes=" + workers);
    }

    @Override
    public void close() throws IOException, InterruptedException {
        script.getOutputStream().close();
        if (!script.waitFor(PATIENCE_MINUTES, TimeUnit.MINUTES)) {
            throw new IOException("The database did not stop");
        }
    }
}
