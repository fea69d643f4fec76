package dev.polyqueue.api.mns.conformance;

import static org.assertj.core.api.Assertions.assertThatNoException;

import com.aliyun.mns.client.CloudQueue;
import com.aliyun.mns.client.MNSClient;
import com.aliyun.mns.client.MNSClientBuilder;
import com.aliyun.mns.common.auth.SignVersion;
import com.aliyun.mns.common.http.ClientConfiguration;
import com.aliyun.mns.model.QueueMeta;
import dev.polyqueue.api.mns.MnsSettings;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.testing.Patience;
import dev.polyqueue.testing.TestServer;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A running server with Alibaba's client, and short methods for what tests often do. */
public final class Mns {

    /** The account of all requests that do not name one in their host. */
    public static final String ACCOUNT = "1234567890123456";

    /** Tests that move the clock share an account and take turns at it. */
    public static final String CLOCK = "the clock of the MNS tests";

    private static final AtomicInteger NUMBER = new AtomicInteger();

    private final TestServer server;
    private final String account;
    private final MNSClient client;
    private final RawMns http;

    private Mns(TestServer server) {
        this.server = server;
        this.account = server.bean(MnsSettings.class).account();
        this.client = client(server.url(), SignVersion.V2);
        this.http = new RawMns(server.url());
    }

    /** @param account 12 digits, which as a key's ID select that account */
    private Mns(TestServer server, String account) {
        this.server = server;
        this.account = account;
        this.client = client(server.url(), SignVersion.V2, account, "SECRET");
        this.http = new RawMns(server.url(), account);
    }

    /** On the server that all tests share. */
    public static Mns shared() {
        return Shared.MNS;
    }

    /** In an account whose clock stands still. Only tests that hold the lock {@link #CLOCK} may move it. */
    public static Mns withClock() {
        return WithClock.MNS;
    }

    /** On the test's own server, whose clock this stops. */
    public static Mns frozen(TestServer server) {
        return new Mns(server).freeze();
    }

    private Mns freeze() {
        server.bean(ClockRegistry.class).freeze(account);
        return this;
    }

    public static Mns on(TestServer server) {
        return new Mns(server);
    }

    /** A client with any keys. A process can have at most fifty clients. */
    public static MNSClient client(String url, SignVersion signature) {
        return client(url, signature, "AKID", "SECRET");
    }

    /** One client for each signature version. */
    public static Stream<MNSClient> clients(String url) {
        return Stream.of(SignVersion.values()).map(version -> client(url, version));
    }

    public static MNSClient client(String url, SignVersion signature, String keyId, String secret) {
        ClientConfiguration configuration = new ClientConfiguration();
        configuration.setSignatureVersion(signature);
        configuration.setConnectionTimeout(Patience.MILLIS);
        configuration.setSocketTimeout(Patience.MILLIS);
        return MNSClientBuilder.create()
                .accountEndpoint(url)
                .accessKeyId(keyId)
                .accessKeySecret(secret)
                .region("cn-local")
                .clientConfiguration(configuration)
                .build();
    }

    public TestServer server() {
        return server;
    }

    public MNSClient client() {
        return client;
    }

    public RawMns http() {
        return http;
    }

    public static String newName() {
        return "mns-queue-" + NUMBER.incrementAndGet();
    }

    /** A new queue with all defaults. */
    public TestQueue queue() {
        return queue(settings -> {});
    }

    /** A new queue with other settings. */
    public TestQueue queue(Consumer<QueueMeta> settings) {
        QueueMeta meta = new QueueMeta();
        meta.setQueueName(newName());
        settings.accept(meta);
        CloudQueue queue = client.createQueue(meta);
        return new TestQueue(queue, meta.getQueueName(), http());
    }

    /** Has the server create the key that signs pushes. On a busy machine, that takes longer than a push may. */
    public void createPushKey() {
        assertThatNoException().isThrownBy(() -> HttpPushIT.certificate(server.url() + HttpPushIT.CERTIFICATE));
    }

    /** Moves the server's clock forward. */
    public void pass(Duration time) {
        server.bean(ClockRegistry.class).advance(account, time);
    }

    /** The server's time in milliseconds. */
    public long now() {
        return server.bean(ClockRegistry.class).now(account);
    }

    private static final class Shared {
        static final Mns MNS = new Mns(TestServer.shared());
    }

    private static final class WithClock {
        static final Mns MNS = new Mns(TestServer.shared(), "490000000002").freeze();
    }
}
