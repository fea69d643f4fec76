package dev.polyqueue.testing;

import java.util.function.Supplier;
import org.springframework.util.function.SingletonSupplier;

/**
 * The servers that tests share. Each starts on first use and runs until all tests have ended, so add one only for
 * settings that several classes need.
 */
public enum SharedServer {

    /** The default settings. */
    DEFAULT,

    /** The default settings, for tests that move the clocks of the default accounts of OCI Queue and MNS. */
    WITH_CLOCKS,

    /** The default settings, for tests that reset or restore the default accounts of OCI Queue and MNS. */
    WITH_RESETS;

    private final Supplier<TestServer> server;

    SharedServer(String... properties) {
        this.server = SingletonSupplier.of(() -> TestServer.start(properties));
    }

    /** The running server. Tests must not close it. */
    public TestServer get() {
        return server.get();
    }
}
