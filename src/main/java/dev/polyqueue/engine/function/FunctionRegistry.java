package dev.polyqueue.engine.function;

import dev.polyqueue.engine.StoreUnavailableException;
import dev.polyqueue.engine.function.FunctionLoader.Snapshot;
import dev.polyqueue.engine.queue.QueueListener;
import dev.polyqueue.engine.transaction.DatabaseReplacedEvent;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/**
 * Holds all functions and mappings in memory, and tells listeners of changes. Their changes are counted with those of
 * queues, so it needs no timer of its own.
 */
@Component
public class FunctionRegistry implements QueueListener {

    private static final Logger log = LoggerFactory.getLogger(FunctionRegistry.class);

    private final FunctionLoader loader;
    private final List<BiConsumer<Functions, Predicate<UUID>>> listeners = new CopyOnWriteArrayList<>();
    private volatile @Nullable Snapshot known;

    FunctionRegistry(FunctionLoader loader) {
        this.loader = loader;
    }

    /**
     * The latest state that this server knows. Reads the database only in the first moments of the server's life.
     * Changes of other servers show within a second.
     */
    public Functions current() {
        Snapshot snapshot = known;
        return (snapshot != null ? snapshot : loader.load(Snapshot.EMPTY)).functions();
    }

    /**
     * Registers a listener, while the server starts. It is called once the server runs, and after any function, mapping
     * or queue may have changed, even if {@link Functions} has not: the queue of a mapping may have been created anew.
     * Calls come one at a time and outside of transactions, and may read the database. If one throws, it is repeated.
     *
     * @param listener also gets a test for the IDs of the mappings that may be affected
     */
    public void onChange(BiConsumer<Functions, Predicate<UUID>> listener) {
        listeners.add(listener);
    }

    /**
     * Makes a committed change take effect on this server now, instead of within a second. Must not be called in a
     * transaction.
     */
    public void refresh() {
        ifAvailable(this::someChanged);
    }

    /** Like {@link #refresh()}, after a change to one mapping that is not attached. It reads no other mapping. */
    void refresh(UUID mapping) {
        ifAvailable(() -> mappingChanged(mapping));
    }

    private static void ifAvailable(Runnable refresh) {
        try {
            refresh.run();
        } catch (StoreUnavailableException unavailable) {
            log.debug("Changes to functions will take effect when the database is available again", unavailable);
        }
    }

    @Override
    public synchronized void someChanged() {
        adopt(loader.load(Objects.requireNonNullElse(known, Snapshot.EMPTY)), _ -> true);
    }

    private synchronized void mappingChanged(UUID id) {
        Optional.ofNullable(known)
                .flatMap(before -> loader.loadMapping(before.functions(), id).map(before::with))
                .ifPresentOrElse(after -> adopt(after, id::equals), this::someChanged);
    }

    private void adopt(Snapshot snapshot, Predicate<UUID> affected) {
        known = snapshot;
        listeners.forEach(listener -> listener.accept(snapshot.functions(), affected));
    }

    /** A restored database may repeat versions. This runs before the refresh that follows the event. */
    @EventListener(DatabaseReplacedEvent.class)
    @Order(0)
    synchronized void forgetVersions() {
        Snapshot before = known;
        if (before != null) {
            known = Snapshot.EMPTY.with(before.functions());
        }
    }
}
