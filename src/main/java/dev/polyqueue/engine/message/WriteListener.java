package dev.polyqueue.engine.message;

import java.util.function.Consumer;

/**
 * Follows a change of messages through its transaction. Both methods must be short, and must not use the database.
 *
 * @param <T> the result of the change
 */
@FunctionalInterface
public interface WriteListener<T> {

    /**
     * Called in each attempt when the rows are written, although it may still be rolled back. A claim on the first queue of the change
     * that is requested now runs in the same transaction or a later one, and so finds them.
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
