package dev.polyqueue.platform.push;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchIOException;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.api.mns.conformance.Receiver;
import dev.polyqueue.platform.AccountWarningLog;
import dev.polyqueue.testing.FunctionEndpoint;
import dev.polyqueue.testing.LogCapture;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.apache.hc.client5.http.DnsResolver;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PushClientTest {

    private static final Duration LONG = Duration.ofSeconds(20);

    private final Receiver receiver = new Receiver();
    private final List<String> queries = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Boolean> dnsAnswers = new CompletableFuture<>();
    private final List<PushClient> clients = new ArrayList<>();

    @RegisterExtension
    final LogCapture log = new LogCapture(PushClient.class);

    @AfterEach
    void close() {
        clients.forEach(PushClient::close);
        receiver.close();
    }

    @Test
    void pushesReachHostsWithAnUnderscoreInTheirName() {
        assertThat(post(open(), "http://my_service:" + receiver.port() + "/x?y"))
                .isEqualTo(new PushResult(204, null));

        assertThat(receiver.posts().get(0).target()).isEqualTo("/x?y");
        assertThat(receiver.posts().get(0).header("host")).isEqualTo("my_service:" + receiver.port());
    }

    @Test
    void aRequestThatCannotBeBuiltIsLogged() {
        open().post("my_service", LONG, () -> {
                    throw new UnsupportedOperationException("a bug");
                })
                .join();

        await().untilAsserted(() -> assertThat(log.warningsWithStackTrace())
                .contains("Cannot send a request to the host my_service: a bug"));
    }

    @Test
    void theErrorOfAFailedPushStatesTheReason() {
        PushClient client = open();
        receiver.answering(503);

        assertThat(post(client, "http://my_service:" + receiver.port() + "/x"))
                .isEqualTo(new PushResult(503, "the endpoint returned status 503"));
        assertThat(post(client, "http://nobody/x")).isEqualTo(new PushResult(0, "unknown host"));
        assertThat(post(client, "http://elsewhere/x").failure()).contains("POLYQUEUE_PUSH_HOSTS");
    }

    @Test
    void userAndPasswordInTheAddressAreSentAsBasicAuthorization() {
        String address = "http://a_b:p%40ss@my_service:" + receiver.port() + "/x";
        post(open(), address);

        assertThat(receiver.posts().get(0).header("authorization")).isEqualTo("Basic YV9iOnBAc3M=");
        assertThat(receiver.posts().get(0).header("host")).isEqualTo("my_service:" + receiver.port());
        assertThat(HttpAddress.withoutPassword(address)).startsWith("http://a_b:****@my_service:");
        assertThat(HttpAddress.withoutPassword("http://host:80/a@b")).isEqualTo("http://host:80/a@b");
    }

    /** The first answer for the name is an allowed address, and the later ones are the receiver's. */
    @ParameterizedTest
    @ValueSource(strings = {"http", "https"})
    void aHostCannotChangeItsAddressBetweenTheCheckAndTheConnection(String scheme) {
        PushClient client = client(HostAllowList.of(List.of("192.0.2.1"), false), LONG);

        assertThat(post(client, scheme + "://rebinding:" + receiver.port() + "/x")
                        .failure())
                .contains("is not allowed");
        assertThat(queries).containsExactly("rebinding", "rebinding");
        assertThat(receiver.posts()).isEmpty();
    }

    @Test
    void aHostThatNoAddressCouldAllowIsNotEvenResolved() {
        PushClient client = client(HostAllowList.of(List.of("hooks.example"), false), LONG);

        assertThat(post(client, "http://my_service:" + receiver.port() + "/x").failure())
                .contains("is not allowed");
        assertThat(queries).isEmpty();
    }

    @Test
    void anEndlessResponseIsCutOffAtTheTimeout() throws Exception {
        PushClient client = client(HostAllowList.of(List.of(), true), Duration.ofSeconds(3));
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            server.setSoTimeout((int) LONG.toMillis());
            CompletableFuture<PushResult> push = start(client, "http://my_service:" + server.getLocalPort() + "/x");
            try (Socket connection = server.accept()) {
                OutputStream out = connection.getOutputStream();
                out.write("HTTP/1.1 200 OK\r\nContent-Length: 999999\r\n\r\n".getBytes(StandardCharsets.US_ASCII));

                await().atMost(LONG).until(() -> catchIOException(() -> out.write('x')) != null);
            }
            assertThat(push.join().failure()).isEqualTo("no response within 3000 ms");
        }
    }

    @Test
    void aHostWhoseLookupHangsDelaysNoOther() {
        ExecutorService threads = Executors.newFixedThreadPool(2);
        try {
            PushClient client = client(HostAllowList.of(List.of(), true), LONG, threads);
            List<CompletableFuture<PushResult>> waiting = Stream.generate(() -> start(client, "http://hanging/x"))
                    .limit(20)
                    .toList();

            assertThat(post(client, "http://my_service:" + receiver.port() + "/x"))
                    .isEqualTo(new PushResult(204, null));

            dnsAnswers.complete(true);
            assertThat(waiting)
                    .allSatisfy(push -> assertThat(push.join().failure()).isEqualTo("unknown host"));
        } finally {
            dnsAnswers.complete(true);
            threads.shutdown();
        }
    }

    @Test
    void aPushIsRepeatedOnlyIfTheClosedConnectionHadBeenUsedBefore() {
        PushClient client = open();
        receiver.closeIdleConnections();
        for (int i = 0; i < 10; i++) {
            assertThat(post(client, "http://my_service:" + receiver.port() + "/x")
                            .status())
                    .isEqualTo(204);
        }
        assertThat(receiver.posts()).hasSize(10);

        try (FunctionEndpoint crashing = new FunctionEndpoint().answering(FunctionEndpoint.Answer.closed())) {
            assertThat(post(client, crashing.url().replace("127.0.0.1", "my_service"))
                            .status())
                    .isZero();
            assertThat(crashing.connections()).isOne();
        }
    }

    private PushClient open() {
        return client(HostAllowList.of(List.of(), true), LONG);
    }

    private PushClient client(HostAllowList allowList, Duration timeout) {
        return client(allowList, timeout, Runnable::run);
    }

    private PushClient client(HostAllowList allowList, Duration timeout, Executor executor) {
        DnsResolver dns = new SystemDefaultDnsResolver() {
            @Override
            public InetAddress[] resolve(String host) throws UnknownHostException {
                queries.add(host);
                if (host.equals("hanging")) {
                    dnsAnswers.join();
                }
                return InetAddress.getAllByName(
                        switch (host) {
                            case "my_service" -> "127.0.0.1";
                            case "elsewhere" -> "192.0.2.1";
                            case "rebinding" -> queries.size() == 1 ? "192.0.2.1" : "127.0.0.1";
                            default -> throw new UnknownHostException(host);
                        });
            }
        };
        PushClient client = new PushClient(
                new PushPolicy(allowList, dns, executor, timeout, new AccountWarningLog()),
                new PushSettings(List.of(), timeout, 4, 4),
                executor);
        clients.add(client);
        return client;
    }

    private static PushResult post(PushClient client, String url) {
        return start(client, url).join();
    }

    private static CompletableFuture<PushResult> start(PushClient client, String url) {
        HttpAddress to = HttpAddress.of(url).orElseThrow();
        return client.post(
                to.host(),
                LONG,
                () -> new PushRequest(to, Map.of("X-Test", "x"), "body".getBytes(StandardCharsets.UTF_8)));
    }
}
