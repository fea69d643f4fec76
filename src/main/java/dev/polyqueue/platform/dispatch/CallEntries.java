package dev.polyqueue.platform.dispatch;

import dev.polyqueue.engine.message.Delivery;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Tracks the entries of a batch or the messages of a receive, for injected faults and the request journal. */
public final class CallEntries {

    private volatile int toFail;
    private volatile @Nullable RuntimeException injected;
    private volatile @Nullable Integer count;
    private volatile List<? extends ApiError> failures = List.of();
    private volatile List<Delivery> deliveries = List.of();

    CallEntries() {}

    /** Makes the first entries fail with an error of the call's API. */
    public void failFirst(int entries, RuntimeException error) {
        injected = error;
        toFail = entries;
    }

    /**
     * Throws the API's error if a fault was injected for this entry. Must be called before the entry is processed.
     *
     * @param index from 0
     */
    public void check(int index) {
        if (index < toFail) {
            throw Objects.requireNonNull(injected);
        }
    }

    /** Reports the outcome of a batch, with an error for each entry that has failed. */
    public void completed(int entries, List<? extends ApiError> errors) {
        failures = errors;
        count = entries;
    }

    /** Whether this is a batch that has ended, and none of its entries has succeeded. */
    boolean haveAllFailed() {
        Integer entries = count;
        return entries != null && entries > 0 && failures.size() == entries;
    }

    /** Undoes {@link #completed}, for a call that is repeated. */
    void forgetOutcome() {
        count = null;
        failures = List.of();
    }

    /** Reports the messages that a receive returns, also if there are none. */
    public void received(List<Delivery> messages) {
        deliveries = messages;
        count = messages.size();
    }

    /** The number of entries or messages; null if the call is neither a batch nor a receive, or failed as a whole. */
    public @Nullable Integer count() {
        return count;
    }

    public List<? extends ApiError> failures() {
        return failures;
    }

    public List<Delivery> deliveries() {
        return deliveries;
    }
}
