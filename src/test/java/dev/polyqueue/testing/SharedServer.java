package dev.polyqueue.testing;

import dev.polyqueue.api.oci.conformance.Clients;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.util.function.SingletonSupplier;

/**
 * The servers that tests share. Each starts on first use and runs until all tests have ended, so put a new setting on
 * one of these if it disturbs none of its tests.
 */
public enum SharedServer {

    /** The default settings. */
    DEFAULT(List::of),

    /** For tests that need a whole server. They take turns: see {@link UsesExclusiveServer}. */
    EXCLUSIVE(() -> List.of("polyqueue.metrics.queues=10000", "polyqueue.lambda.endpoint=" + SharedServer.NO_FUNCTION)),

    /** Verifies the signatures of all APIs, with keys in its settings. */
    SIGNED(() -> List.of(
            "polyqueue.aws.keys[0].id=123456789012",
            "polyqueue.aws.keys[0].secret=secret",
            "polyqueue.forwarded-headers=true",
            "polyqueue.oci.keys[0].id=" + Clients.caller().getKeyId(),
            "polyqueue.oci.keys[0].key=" + Clients.PUBLIC_KEY,
            "polyqueue.mns.keys[0].id=AKID",
            "polyqueue.mns.keys[0].secret=SECRET",
            "polyqueue.mns.keys[1].id=OTHER",
            "polyqueue.mns.keys[1].secret=OTHER SECRET")),

    /** Has the keys and rights in {@code src/test/resources/shared-keys.yaml}. MNS accepts requests of any date. */
    WITH_RIGHTS(() -> List.of(
            "polyqueue.keys-file=" + keysFile(),
            "polyqueue.lambda.endpoint=" + SharedServer.NO_FUNCTION,
            "polyqueue.mns.clock-skew-check=false",
            "polyqueue.push.hosts=localhost,192.0.2.0/24")),

    /**
     * Has public base URLs, an endpoint for all functions, and the opposite of the default in the settings for
     * strictness. A statement keeps waiting for a lock instead of starting over.
     */
    STRICT(() -> List.of(
            "polyqueue.sqs.strict=true",
            "polyqueue.database.lock-timeout=15s",
            "polyqueue.aws.public-base-url=https://q.example/queues/",
            "polyqueue.sns.enforce-queue-policies=true",
            "polyqueue.lambda.endpoint=" + SharedServer.NO_FUNCTION,
            "polyqueue.oci.public-base-url=https://queues.example/oci/",
            "polyqueue.mns.account=42",
            "polyqueue.mns.region=cn-test",
            "polyqueue.mns.public-base-url=https://mns.example/path/",
            "polyqueue.mns.strict-retention=true",
            "polyqueue.mns.strict-handles=false",
            "polyqueue.mns.batch-send-handles=true")),

    /**
     * Is lenient, has low limits and slow work requests, and the settings that conflict with those of {@link #STRICT}.
     */
    LIMITED(() -> List.of(
            "polyqueue.aws.lenient=true",
            "polyqueue.sns.public-base-url=http://sns.example:4566/",
            "polyqueue.sqs.in-flight-limit=3",
            "polyqueue.archive.period=1h",
            "polyqueue.archive.max-size=1MB",
            "polyqueue.sns.filter-timeout=200ms",
            "polyqueue.oci.work-request-delay=1h",
            "polyqueue.forwarded-headers=true",
            "polyqueue.oci.region=sa-saopaulo-1",
            "polyqueue.push.hosts=0.0.0.0"));

    /** An endpoint for functions at which nothing listens. */
    public static final String NO_FUNCTION = "http://localhost:9";

    /** The lock of tests that move the clock of OCI Queue's default account on {@link #LIMITED}. */
    public static final String LIMITED_CLOCK = "the clock of the server with slow work requests";

    private final Supplier<TestServer> server;

    SharedServer(Supplier<List<String>> properties) {
        this.server = SingletonSupplier.of(() -> start(properties.get()));
    }

    /** The tests' endpoints share this process, where a garbage collection can outlast the default of 5 s. */
    private static TestServer start(List<String> properties) {
        Stream<String> timeouts = Stream.of("polyqueue.push.timeout=20s", "polyqueue.invoke.connect-timeout=20s");
        return TestServer.start(Stream.concat(timeouts, properties.stream()).toArray(String[]::new));
    }

    /** The running server. Tests must not close it. */
    public TestServer get() {
        return server.get();
    }

    /** Puts the keys file beside the public key that it names, which is new in each run. */
    private static Path keysFile() {
        try {
            Path directory =
                    Files.createTempDirectory(Path.of("target"), "keys").toAbsolutePath();
            Files.writeString(directory.resolve("oci.pem"), Clients.PUBLIC_KEY);
            return Files.copy(Path.of("src/test/resources/shared-keys.yaml"), directory.resolve("keys.yaml"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
