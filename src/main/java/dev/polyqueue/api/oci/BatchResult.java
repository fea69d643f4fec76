package dev.polyqueue.api.oci;

import dev.polyqueue.engine.message.Settled;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The result of a batch, in the order of the request (contract section 3.5).
 *
 * @param entries for each entry, either {@link Failed} or the result of the operation
 */
record BatchResult(long serverFailures, long clientFailures, List<Object> entries) {

    /** @param errorCode as an HTTP status (D24) */
    record Failed(int errorCode, String errorMessage) {}

    static Object resultOrFailure(Supplier<Object> action) {
        try {
            return action.get();
        } catch (OciException refused) {
            return new Failed(refused.status(), String.valueOf(refused.getMessage()));
        }
    }

    /**
     * Runs the valid entries of a batch.
     *
     * @param type type of the valid entries; the others are {@link Failed}
     * @param result returns the result of an entry, or throws an {@link OciException}
     */
    static <T> CompletableFuture<OciResponse> run(
            Class<T> type,
            List<Object> entries,
            Function<List<T>, CompletableFuture<List<Settled>>> action,
            Function<Settled, Object> result) {
        List<T> valid =
                entries.stream().filter(type::isInstance).map(type::cast).toList();
        return action.apply(valid).thenApply(settled -> {
            Iterator<Settled> outcomes = settled.iterator();
            List<Object> results = entries.stream()
                    .map(entry -> type.isInstance(entry) ? resultOrFailure(() -> result.apply(outcomes.next())) : entry)
                    .toList();
            long failed = results.stream().filter(Failed.class::isInstance).count();
            return OciResponse.ok(new BatchResult(0, failed, results));
        });
    }
}
