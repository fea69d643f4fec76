package dev.polyqueue.testing;

import java.util.function.Supplier;
import org.springframework.util.function.SingletonSupplier;

/**
 * Two servers with default settings on one database, for {@link Slow} tests of what one sees of the other. Tests take
 * turns: see {@link UsesServerPair}.
 */
public final class ServerPair {

    private static final Supplier<TestServer> FIRST =
            SingletonSupplier.of(() -> TestServer.on(TestPostgres.newDatabase()));
    private static final Supplier<TestServer> SECOND = SingletonSupplier.of(() -> TestServer.on(first().database()));

    private ServerPair() {}

    /** One of the servers. Tests must not close it. */
    public static TestServer first() {
        return FIRST.get();
    }

    /** The other server. Tests must not close it. */
    public static TestServer second() {
        return SECOND.get();
    }
}
