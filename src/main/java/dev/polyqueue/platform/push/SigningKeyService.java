package dev.polyqueue.platform.push;

import dev.polyqueue.engine.secret.ClusterSecretService;
import dev.polyqueue.engine.transaction.DatabaseReplacedEvent;
import java.util.concurrent.CompletableFuture;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Service;
import org.springframework.util.ErrorHandler;
import org.springframework.util.function.SingletonSupplier;

/** Provides the key that signs pushes. */
@Service
public class SigningKeyService implements DisposableBean {

    private final ClusterSecretService secrets;
    private final ErrorHandler failures;
    private final CompletableFuture<Void> prepared = new CompletableFuture<>();
    private volatile SingletonSupplier<SigningKey> key;

    SigningKeyService(ClusterSecretService secrets, ErrorHandler failures) {
        this.secrets = secrets;
        this.failures = failures;
        this.key = SingletonSupplier.of(() -> SigningKey.of(secrets));
    }

    /**
     * Reads or generates the key in the background. Generating it takes seconds, which should delay neither startup nor
     * the first publish. The thread is not pooled, so shutdown does not wait for it either.
     */
    @EventListener(ApplicationReadyEvent.class)
    void prepareInBackground() {
        Thread.ofPlatform().name("signing-key").daemon().start(this::prepare);
    }

    private void prepare() {
        try {
            key.obtain();
        } catch (RuntimeException e) {
            failures.handleError(e); // the first use of the key tries again
        } finally {
            prepared.complete(null);
        }
    }

    /** An exit while the preparation is unpacking the RSA library would leave a temporary directory behind. */
    @Override
    public void destroy() {
        Rsa.awaitLibrary();
    }

    /** A backup of another installation has another key. */
    @EventListener(DatabaseReplacedEvent.class)
    void reload() {
        key = SingletonSupplier.of(SigningKey.of(secrets));
    }

    /** Completes when the preparation after startup has ended, even if it has failed. */
    public CompletableFuture<Void> prepared() {
        return prepared.copy();
    }

    /** Returns the key. May block during the first seconds after startup, until the key is ready. */
    public SigningKey key() {
        return key.obtain();
    }
}
