package dev.polyqueue.clients;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.polyqueue.clients.TestRuns.Run;
import dev.polyqueue.junit.Polyqueue;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No JUnit test reaches a real queue. One listener plays both the clouds and a proxy. */
@Slow
class CloudsIT {

    /** Gives the client's resolver one that leads every name to the listener, in place of Java's built-in one. */
    private static final String LOOPBACK_RESOLVER = """
            import java.net.InetAddress;
            import java.net.spi.*;
            import java.util.stream.Stream;

            public class Loopback extends InetAddressResolverProvider implements InetAddressResolver {
                public String name() { return "loopback"; }
                public InetAddressResolver get(Configuration ignored) {
                    var configuration = new sun.net.ResolverProviderConfiguration(this, () -> "localhost");
                    return new dev.polyqueue.junit.QueueHostResolver().get(configuration);
                }
                public Stream<InetAddress> lookupByName(String host, LookupPolicy policy) {
                    return Stream.of(InetAddress.getLoopbackAddress());
                }
                public String lookupByAddress(byte[] address) { return "localhost"; }
            }
            """;

    private final List<String> requestedHosts = new CopyOnWriteArrayList<>();
    private final Map<String, String> variables = new HashMap<>();
    private HttpServer listener;
    private TestRuns runs;

    @TempDir
    Path home;

    /** @param verdict {@code refuse} or {@code allow} */
    static List<String> hosts(String verdict) throws IOException {
        try (InputStream file = CloudsIT.class.getResourceAsStream("/clients/hosts.txt")) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(verdict))
                    .map(line -> line.split(" ")[1])
                    .toList();
        }
    }

    @BeforeEach
    void setUp() throws IOException {
        runs = new TestRuns(home);
        listener = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        listener.createContext("/", exchange -> {
            requestedHosts.add(exchange.getRequestHeaders().getFirst("Host"));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        listener.start();
        variables.put("POLYQUEUE_URL", "http://127.0.0.1:" + TestServer.shared().port());
    }

    @AfterEach
    void tearDown() throws Exception {
        runs.endAll();
        listener.stop(0);
    }

    @Test
    void requestsAreRefusedAndSpringsClientsUseTheAccount() throws Exception {
        Polyqueue developer =
                Polyqueue.createAccount(URI.create(TestServer.shared().url()));
        Files.writeString(
                Files.createDirectory(home.resolve(".oci")).resolve("config"),
                Files.readString(developer.ociConfigFile()).replaceFirst("region=.*", "region=eu-frankfurt-1"));
        int port = listener.getAddress().getPort();
        List<String> options = List.of(
                hostsFile(),
                "-Dsun.net.inetaddr.ttl=-1",
                "-Dhttp.proxyHost=127.0.0.1",
                "-Dhttp.proxyPort=" + port,
                "-Dhttps.proxyHost=127.0.0.1",
                "-Dhttps.proxyPort=" + port,
                "-Dalibabacloud.accessKeyId=LTAIDEVELOPER",
                "-Dalibabacloud.accessKeyIdSecret=secret",
                "-Dalibabacloud.sessionToken=token");

        Run run = start(options, "Refused", "DefaultCredentials", "InSpring", "AwsBesideAnApplication")
                .finish();

        developer.deleteAccount();
        assertThat(run.output()).contains("passed: 12");
        assertThat(requestedHosts).isEqualTo(hosts("allow"));
    }

    @Test
    void onlyATestWithoutPolyqueueMayCallAws() throws Exception {
        Run run = start(List.of(hostsFile()), "AwsWithPolyqueue", "AwsWithoutPolyqueue", "AwsWithoutSystemProperties")
                .finish();

        assertThat(run.output()).contains("passed: 3").containsPattern("afterwards: .*blocked a request to sqs");
        assertThat(requestedHosts)
                .containsExactly(CloudSample.SQS + ":" + listener.getAddress().getPort());
    }

    @Test
    void theSdksSharedProviderHasTheRunningTestsKey() throws Exception {
        variables.put("AWS_ACCESS_KEY_ID", "AKIDDEVELOPER"); // the client would refuse AKIA, for version 1's sake
        variables.put("AWS_SECRET_ACCESS_KEY", "secret");

        Run run = start(List.of(hostsFile()), "PoolBefore", "PoolWithPolyqueue", "PoolAfter")
                .finish();

        assertThat(run.output()).contains("passed: 4");
    }

    @Test
    void theMnsSdkCannotLookUpItsHost() throws Exception {
        String exports = "--add-exports=java.base/sun.net=ALL-UNNAMED";
        Path classes = home.resolve("classes");
        Path services = Files.createDirectories(classes.resolve("META-INF/services"));
        Files.writeString(services.resolve("java.net.spi.InetAddressResolverProvider"), "Loopback");
        Path source = Files.writeString(home.resolve("Loopback.java"), LOOPBACK_RESOLVER);
        int status = ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, exports, "-d", classes.toString(), source.toString());
        assertThat(status).isZero();
        // Java uses the first resolver on the class path
        variables.put("CLASSPATH", classes + File.pathSeparator + System.getProperty("java.class.path"));

        Run run = start(List.of(exports), "RefusedLookup").finish();

        assertThat(run.output()).contains("passed: 1").doesNotContain("Polyqueue warning");
        assertThat(requestedHosts).isEmpty();
    }

    @Test
    void aRealKeyInAlibabasVariableFailsTheClass() throws Exception {
        variables.put("ALIBABA_CLOUD_ACCESS_KEY_ID", "LTAIDEVELOPER");

        Run run = start(List.of(hostsFile()), "RefusedLookup");

        assertThat(run.exitStatus()).isOne();
        assertThat(run.output()).contains("the key in ALIBABA_CLOUD_ACCESS_KEY_ID", "Unset that variable");
        assertThat(requestedHosts).isEmpty();
    }

    /** Leads the clouds' names to the listener. Java loads no resolver if it has such a file. */
    private String hostsFile() throws IOException {
        return "-Djdk.net.hosts.file="
                + Files.writeString(
                        home.resolve("hosts"), "127.0.0.1 localhost " + String.join(" ", CloudSample.HOSTS));
    }

    private Run start(List<String> options, String... samples) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                TestRuns.JAVA,
                "-XX:TieredStopAtLevel=1",
                "-Duser.home=" + home,
                "-Dlistener.port=" + listener.getAddress().getPort()));
        command.addAll(options);
        command.add(CloudSample.class.getName());
        command.addAll(List.of(samples));
        return runs.start(command, variables);
    }
}
