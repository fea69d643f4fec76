package dev.polyqueue.junit;

import java.net.URI;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.extension.ExtensionContext.Store;

/** The account of a test, a test class or a Spring context, from its creation to its deletion. */
@SuppressWarnings("deprecation") // before 5.13, JUnit closes only a CloseableResource
final class ManagedAccount implements AutoCloseable, Store.CloseableResource {

    private final Polyqueue polyqueue;
    private final boolean systemProperties;
    private final AtomicBoolean closed = new AtomicBoolean();

    private ManagedAccount(Polyqueue polyqueue, boolean systemProperties) {
        this.polyqueue = polyqueue;
        this.systemProperties = systemProperties;
    }

    static ManagedAccount open(PolyqueueTest annotation, Class<?> testClass) {
        String queues = TestSettings.queueFile(annotation, testClass);
        String resetTimeout = TestSettings.resetTimeout(annotation);
        URI server = TestRun.server();
        ManagedAccount account = new ManagedAccount(
                TestSettings.usesDefaultAccounts(annotation)
                        ? Polyqueue.defaultAccounts(server, queues, resetTimeout)
                        : Polyqueue.createAccount(server, queues, resetTimeout),
                annotation.systemProperties());
        TestRun.closeAtExit(account);
        account.select();
        return account;
    }

    Polyqueue polyqueue() {
        return polyqueue;
    }

    /** Makes this the account of clients that are built with defaults. */
    void select() {
        if (systemProperties) {
            AwsSystemProperties.select(polyqueue);
        }
    }

    boolean isClosed() {
        return closed.get();
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            AwsSystemProperties.release(polyqueue);
            try {
                polyqueue.deleteAccount();
            } finally {
                TestRun.forget(this);
            }
        }
    }
}
