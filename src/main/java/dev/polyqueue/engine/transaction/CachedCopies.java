package dev.polyqueue.engine.transaction;

import dev.polyqueue.engine.EngineException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a cache from having the last word on a refusal. The caches note which copies a request has used. If the request
 * is then refused, the database confirms those copies, and the request is repeated if one was outdated.
 */
public final class CachedCopies {

    /** A repetition can get further, and meet another outdated copy. */
    private static final int CONFIRMED_ATTEMPTS = 3;

    private static final ScopedValue<Map<Object, BooleanSupplier>> UNCONFIRMED = ScopedValue.newInstance();
    private static final ScopedValue<Boolean> BYPASSED = ScopedValue.newInstance();

    private static final class OutdatedException extends RuntimeException {
        private static final long serialVersionUID = 1;

        OutdatedException() {
            super("A cached copy is outdated", null, false, false);
        }
    }

    private CachedCopies() {}

    /**
     * Runs a request, and repeats it if an outdated copy may have caused its refusal.
     *
     * @param request refuses by throwing, and has then changed nothing. Must not run in a transaction
     */
    public static <T extends @Nullable Object> T repeatIfOutdated(Callable<T> request) throws Exception {
        for (int attempt = 0; attempt < CONFIRMED_ATTEMPTS; attempt++) {
            try {
                return ScopedValue.where(UNCONFIRMED, new HashMap<>()).call(() -> {
                    try {
                        return request.call();
                    } catch (Exception failure) {
                        confirmIfRefusal(failure);
                        throw failure;
                    }
                });
            } catch (OutdatedException _) {
                // the copy has been evicted, so the next attempt reads the database
            }
        }
        return request.call();
    }

    /**
     * Notes that the current request, if there is one, has used a copy.
     *
     * @param version identifies the copy among those of all caches
     * @param confirm asks the database whether the copy is current, and evicts it if not
     */
    public static void used(Object version, BooleanSupplier confirm) {
        if (UNCONFIRMED.isBound()) {
            UNCONFIRMED.get().put(version, confirm);
        }
    }

    /**
     * Confirms the copies that the current request has used, for a refusal that throws nothing, such as that of a batch
     * entry. Blocks, and starts the request over if one is outdated, so the request must not have changed anything yet.
     */
    public static void confirm() {
        if (!UNCONFIRMED.isBound()) {
            return;
        }
        Map<Object, BooleanSupplier> copies = UNCONFIRMED.get();
        boolean current = true;
        for (BooleanSupplier confirm : copies.values()) {
            current &= confirm.getAsBoolean();
        }
        copies.clear();
        if (!current) {
            throw new OutdatedException();
        }
    }

    /** The engine's own exceptions are no refusals. */
    private static void confirmIfRefusal(Exception failure) {
        if (failure instanceof OutdatedException outdated) {
            throw outdated;
        }
        if (!(failure instanceof EngineException)) {
            confirm();
        }
    }

    /** Runs the part of a request that may refuse after it has changed something, and so must not be repeated. */
    public static <T> T runOnce(Supplier<T> changes) {
        confirm();
        return ScopedValue.where(UNCONFIRMED, new HashMap<>()).call(changes::get);
    }

    /** Runs a transaction's statements without cached queues, which do not show its changes until it commits. */
    public static void bypass(Runnable statements) {
        ScopedValue.where(BYPASSED, true).run(statements);
    }

    public static boolean areBypassed() {
        return BYPASSED.isBound();
    }
}
