package dev.polyqueue.junit;

import java.net.URI;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext.Store;

/** The account of a test, a test class or an application, from its creation to its deletion. */
@SuppressWarnings("deprecation") // before 5.13, JUnit closes only a CloseableResource
final class ManagedAccount implements AutoCloseable, Store.CloseableResource {

    private final Polyqueue polyqueue;
    private final boolean borrowed;

    /** Null if this object sets no system properties at all. */
    private final @Nullable Map<String, String> frameworkProperties;

    private final AtomicBoolean closed = new AtomicBoolean();

    private ManagedAccount(Polyqueue polyqueue, boolean borrowed, @Nullable Map<String, String> frameworkProperties) {
        this.polyqueue = polyqueue;
        this.borrowed = borrowed;
        this.frameworkProperties = frameworkProperties;
    }

    static ManagedAccount open(PolyqueueTest annotation, Class<?> testClass, Framework framework) {
        QueueFile queues = TestSettings.queueFile(annotation, testClass);
        String resetTimeout = TestSettings.resetTimeout(annotation);
        URI server = TestRun.server();
        Polyqueue polyqueue = TestSettings.usesDefaultAccounts(annotation)
                ? Polyqueue.defaultAccounts(server, queues, resetTimeout)
                : Polyqueue.createAccount(server, queues, resetTimeout);
        ProxyBypass.add(polyqueue.endpoint().getHost(), testClass.getClassLoader());
        ManagedAccount account = new ManagedAccount(
                polyqueue,
                false,
                framework.usesSystemProperties(annotation)
                        ? framework.systemProperties(polyqueue, testClass.getClassLoader())
                        : null);
        TestRun.closeAtExit(account);
        account.select();
        return account;
    }

    /** Wraps an account that {@link PolyqueueTestListener} has selected and will delete. */
    static ManagedAccount borrow(Polyqueue polyqueue) {
        return new ManagedAccount(polyqueue, true, null);
    }

    Polyqueue polyqueue() {
        return polyqueue;
    }

    /** Points clients with default configuration at this account. */
    void select() {
        if (frameworkProperties != null) {
            SdkSystemProperties.select(polyqueue, frameworkProperties);
        }
    }

    boolean isClosed() {
        return closed.get();
    }

    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        if (borrowed) {
            polyqueue.deleteOciConfig();
            return;
        }
        SdkSystemProperties.release(polyqueue);
        try {
            polyqueue.deleteAccount();
        } finally {
            TestRun.forget(this);
        }
    }
}
