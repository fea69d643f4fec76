package dev.polyqueue.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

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
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No JUnit test reaches a real queue. One listener plays both the clouds and a proxy. */
@Slow
class CloudsIT {

    private static final Path RESOLVER = Path.of("clients/java/src/resolver").toAbsolutePath();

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

        Run run = start(TestRuns.JAVA, options, "Refused", "DefaultCredentials", "InSpring")
                .finish();

        developer.deleteAccount();
        assertThat(run.output()).contains("passed: 11");
        assertThat(requestedHosts).isEqualTo(hosts("allow"));
    }

    @Test
    void onlyATestWithoutPolyqueueMayCallAws() throws Exception {
        Run run = start(
                        TestRuns.JAVA,
                        List.of(hostsFile()),
                        "AwsWithPolyqueue",
                        "AwsWithoutPolyqueue",
                        "AwsWithoutSystemProperties")
                .finish();

        assertThat(run.output()).contains("passed: 3").containsPattern("afterwards: .*blocked a request to sqs");
        assertThat(requestedHosts)
                .containsExactly(CloudSample.SQS + ":" + listener.getAddress().getPort());
    }

    @Test
    void onJava17TheMnsSdkCannotLookUpItsHost() throws Exception {
        if (Runtime.version().feature() > 17) {
            return; // CI allows no such skip, and the next test covers this Java
        }
        Run run = start(TestRuns.JAVA, List.of(hostsFile()), "RefusedLookup").finish();

        assertThat(run.output()).contains("passed: 1").doesNotContain("Polyqueue warning");
        assertThat(requestedHosts).isEmpty();
    }

    /** The server's build does not compile the resolver, because Java 17 needs stubs for it. */
    @Test
    void fromJava18TheMnsSdkCannotLookUpItsHost() throws Exception {
        Optional<Path> jdk = newerJdk();
        assumeTrue(jdk.isPresent(), "needs Java 18 or later, in /usr/lib/jvm or on the PATH");
        String exports = "--add-exports=java.base/sun.net=ALL-UNNAMED";
        Path classes = home.resolve("classes");
        Path services = Files.createDirectories(classes.resolve("META-INF/services"));
        Files.writeString(services.resolve("java.net.spi.InetAddressResolverProvider"), "Loopback");
        runs.start(
                        List.of(
                                jdk.get().resolve("bin/javac").toString(),
                                "-proc:none",
                                exports,
                                "-d",
                                classes.toString(),
                                RESOLVER.resolve("java/dev/polyqueue/junit/QueueHostResolver.java")
                                        .toString(),
                                Files.writeString(home.resolve("Loopback.java"), LOOPBACK_RESOLVER)
                                        .toString()),
                        Map.of())
                .finish();
        variables.put("CLASSPATH", classes + File.pathSeparator + System.getProperty("java.class.path"));

        Run run = start(jdk.get().resolve("bin/java").toString(), List.of(exports), "RefusedLookup")
                .finish();

        assertThat(run.output()).contains("passed: 1");
        assertThat(requestedHosts).isEmpty();
    }

    @Test
    void aRealKeyInAlibabasVariableFailsTheClass() throws Exception {
        variables.put("ALIBABA_CLOUD_ACCESS_KEY_ID", "LTAIDEVELOPER");

        Run run = start(TestRuns.JAVA, List.of(hostsFile()), "RefusedLookup");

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

    private static Optional<Path> newerJdk() throws IOException {
        if (Runtime.version().feature() >= 18) {
            return Optional.of(Path.of(System.getProperty("java.home")));
        }
        Path installed = Path.of("/usr/lib/jvm");
        try (Stream<Path> jdks = Files.isDirectory(installed) ? Files.list(installed) : Stream.empty()) {
            Stream<Path> onPath = Pattern.compile(File.pathSeparator)
                    .splitAsStream(System.getenv().getOrDefault("PATH", ""))
                    .map(Path::of);
            // Java 18 added this tool
            Optional<Path> tool = Stream.concat(jdks.map(jdk -> jdk.resolve("bin")), onPath)
                    .map(bin -> bin.resolve("jwebserver"))
                    .filter(Files::exists)
                    .findFirst();
            return tool.isEmpty()
                    ? tool
                    : Optional.of(tool.get().toRealPath().resolve("../..").normalize());
        }
    }

    private Run start(String java, List<String> options, String... samples) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                java,
                "-XX:TieredStopAtLevel=1",
                "-Duser.home=" + home,
                "-Dlistener.port=" + listener.getAddress().getPort()));
        command.addAll(options);
        command.add(CloudSample.class.getName());
        command.addAll(List.of(samples));
        return runs.start(command, variables);
    }
}
