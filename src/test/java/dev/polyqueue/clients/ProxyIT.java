package dev.polyqueue.clients;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.TestServer;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** JUnit tests on a machine with an HTTP proxy. */
@Extended
class ProxyIT {

    private final Set<String> proxiedHosts = ConcurrentHashMap.newKeySet();
    private final Map<String, String> variables = new HashMap<>();
    private HttpServer proxy;
    private TestRuns runs;

    @BeforeEach
    void startProxy(@TempDir Path directory) throws IOException {
        runs = new TestRuns(directory);
        proxy = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        proxy.createContext("/", exchange -> {
            proxiedHosts.add(exchange.getRequestHeaders().getFirst("Host"));
            exchange.sendResponseHeaders(403, -1);
            exchange.close();
        });
        proxy.start();
        variables.put("POLYQUEUE_URL", "http://127.0.0.1:" + TestServer.shared().port()); // like a leased server
    }

    @AfterEach
    void stopProxy() throws Exception {
        runs.endAll();
        proxy.stop(0);
    }

    @Test
    void theVariableAppliesOnlyToOtherHosts() throws Exception {
        setProxyVariables();
        variables.put(
                "CLASSPATH",
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                        .filter(entry -> !entry.contains("aws-java-sdk-"))
                        .collect(Collectors.joining(File.pathSeparator)));

        run(List.of(), "aws", "oci", "mns", "otherHost");

        assertThat(proxiedHosts).containsExactly("other.invalid");
    }

    @Test
    void bothVersionsOfTheAwsSdkBypassTheVariable() throws Exception {
        setProxyVariables();

        run(List.of(), "aws", "awsVersion1");

        assertThat(proxiedHosts).isEmpty();
    }

    /** An empty list of exceptions makes even Java's own HTTP clients use the proxy for the loopback address. */
    @Test
    void theSystemPropertiesApplyOnlyToOtherHosts() throws Exception {
        List<String> options = List.of(
                "-Dhttp.proxyHost=127.0.0.1",
                "-Dhttp.proxyPort=" + proxy.getAddress().getPort(),
                "-Dhttp.nonProxyHosts=");

        run(options, "aws", "awsVersion1", "oci", "mns", "otherHost");

        assertThat(proxiedHosts).containsExactly("other.invalid");
    }

    private void setProxyVariables() {
        variables.put("http_proxy", "http://127.0.0.1:" + proxy.getAddress().getPort());
        variables.put("no_proxy", "localhost");
    }

    private void run(List<String> options, String... tests) throws Exception {
        List<String> command = new ArrayList<>(List.of(TestRuns.JAVA, "-XX:TieredStopAtLevel=1"));
        command.addAll(options);
        command.add(ProxySample.class.getName());
        command.addAll(List.of(tests));
        runs.start(command, variables).finish();
    }
}
