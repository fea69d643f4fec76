package dev.polyqueue.faults;

import dev.polyqueue.testing.FunctionEndpoint;
import dev.polyqueue.testing.ServerProcess;
import dev.polyqueue.testing.TcpProxy;
import dev.polyqueue.testing.TestDatabase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Server processes on a new database. Each reaches it through proxies of its own, and has its own endpoint of the
 * function.
 */
final class Cluster implements AutoCloseable {

    /**
     * Timeouts that faults outlast, and the smallest memory budget. {@code -Dfaults.defaultTimeouts} is for jars that
     * lack these settings.
     */
    private static final Map<String, String> SETTINGS = Boolean.getBoolean("faults.defaultTimeouts")
            ? Map.of()
            : Map.of(
                    "POLYQUEUE_DATABASE_TIMEOUT",
                    "4s",
                    "POLYQUEUE_DATABASE_IDLE_TRANSACTION_TIMEOUT",
                    "3s",
                    "POLYQUEUE_MEMORY_BUDGET",
                    "8MB");

    private final Storage storage;
    private final RecordingFunction function;
    private final List<FunctionEndpoint> endpoints = new ArrayList<>();
    private final List<Node> nodes = new ArrayList<>();

    Cluster(Storage storage, RecordingFunction function) {
        this.storage = storage;
        this.function = function;
    }

    /** Starts another server, and waits until it is ready. */
    Node start() {
        TestDatabase database = storage.database();
        TcpProxy toDatabase = TcpProxy.to(database);
        List<TcpProxy> network = new ArrayList<>(List.of(toDatabase));
        Map<String, String> environment = new HashMap<>(SETTINGS);
        for (TestDatabase citusNode : storage.nextNodes()) {
            TcpProxy toNode = TcpProxy.to(citusNode);
            network.add(toNode);
            environment.merge("POLYQUEUE_DATABASE_NODES", "127.0.0.1:" + toNode.port(), "%s,%s"::formatted);
        }
        int number = nodes.size() + 1;
        environment.put("POLYQUEUE_ARCHIVE_PERIOD", "1d");
        environment.put("POLYQUEUE_LAMBDA_ENDPOINT", startEndpoint(number));
        Node node = new Node(
                number,
                ServerProcess.launch(toDatabase.route(database), environment, "-Xmx256m"),
                List.copyOf(network));
        nodes.add(node);
        node.process().awaitReady();
        return node;
    }

    private String startEndpoint(int server) {
        FunctionEndpoint endpoint = new FunctionEndpoint();
        endpoints.add(endpoint);
        return endpoint.handling(invocation -> {
                    endpoint.forgetInvocations(); // they are large
                    return function.handle(server, invocation.records());
                })
                .baseUrl();
    }

    /** All servers that were ever started. */
    List<Node> nodes() {
        return List.copyOf(nodes);
    }

    Storage storage() {
        return storage;
    }

    @Override
    public void close() {
        for (Node node : nodes) {
            node.process().close();
            node.network().forEach(TcpProxy::close);
        }
        endpoints.forEach(FunctionEndpoint::close);
    }
}
