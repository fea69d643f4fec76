package dev.polyqueue.engine.message;

import java.util.function.Consumer;

/**
 * Callbacks for the stages of a write. Both methods must be short, and must not use the database.
 *
 * @param <T> the result of the write
 */
@FunctionalInterface
public interface WriteListener<T> {

    /**
     * Called in each attempt once the rows are written, although the transaction may still roll back. A claim on the
     * write's first queue that is requested now runs in the same transaction or a later one, and so finds the rows.
     */
    default void written(T result) {}

    /** Called after the commit, in causal order, see {@link dev.polyqueue.engine.transaction.CommitOrder}. */
    void committed(T result);

    static <T> WriteListener<T> of(Consumer<T> written, Consumer<T> committed) {
        return new WriteListener<>() {
            @Override
            public void written(T result) {
                written.accept(result);
            }

            @Override
            public void committed(T result) {
                committed.accept(result);
            }
        };
    }
}
