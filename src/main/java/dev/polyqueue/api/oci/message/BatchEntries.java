package dev.polyqueue.api.oci.message;

import dev.polyqueue.api.oci.OciException;
import dev.polyqueue.engine.message.Settled;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Runs a batch whose entries succeed or fail one by one (contract section 3.5). */
final class BatchEntries {

    private BatchEntries() {}

    /**
     * Returns a result for each entry, in their order.
     *
     * @param prepare converts an entry for the engine, or throws an {@link OciException}
     * @param settle hands all valid entries to the engine at once
     * @param succeeded converts the engine's outcome, or throws an {@link OciException}
     * @param failed the result of an entry for which one of the two has thrown
     */
    static <E, V, R> CompletableFuture<List<R>> run(
            List<E> entries,
            Function<E, V> prepare,
            Function<List<V>, CompletableFuture<List<Settled>>> settle,
            Function<Settled, R> succeeded,
            Function<OciException, R> failed) {
        List<V> valid = new ArrayList<>();
        List<Optional<R>> refusals = new ArrayList<>();
        for (E entry : entries) {
            try {
                valid.add(prepare.apply(entry));
                refusals.add(Optional.empty());
            } catch (OciException refused) {
                refusals.add(Optional.of(failed.apply(refused)));
            }
        }
        return settle.apply(valid).thenApply(settled -> {
            Iterator<Settled> outcomes = settled.iterator();
            List<R> results = new ArrayList<>();
            for (Optional<R> refusal : refusals) {
                try {
                    results.add(refusal.orElseGet(() -> succeeded.apply(outcomes.next())));
                } catch (OciException refused) {
                    results.add(failed.apply(refused));
                }
            }
            return results;
        });
    }
}
