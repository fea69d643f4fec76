package dev.polyqueue.api.oci.message;

import dev.polyqueue.api.oci.OciException;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.platform.dispatch.CallEntries;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Runs a batch whose entries succeed or fail independently (contract section 3.5). */
final class BatchEntries {

    private BatchEntries() {}

    /**
     * Returns a result for each entry, in request order.
     *
     * @param report injects faults into entries, and records the outcome
     * @param prepare converts an entry for the engine, or throws an {@link OciException}
     * @param settle hands all valid entries to the engine at once
     * @param succeeded converts the engine's outcome, or throws an {@link OciException}
     * @param failed builds an entry's result if {@code prepare} or {@code succeeded} throws
     */
    static <E, V, R> CompletableFuture<List<R>> run(
            List<E> entries,
            CallEntries report,
            Function<E, V> prepare,
            Function<List<V>, CompletableFuture<List<Settled>>> settle,
            Function<Settled, R> succeeded,
            Function<OciException, R> failed) {
        List<V> valid = new ArrayList<>();
        List<Optional<OciException>> refusals = new ArrayList<>();
        for (int i = 0; i < entries.size(); i++) {
            try {
                report.check(i);
                valid.add(prepare.apply(entries.get(i)));
                refusals.add(Optional.empty());
            } catch (OciException refused) {
                refusals.add(Optional.of(refused));
            }
        }
        return settle.apply(valid).thenApply(settled -> {
            Iterator<Settled> outcomes = settled.iterator();
            List<R> results = new ArrayList<>();
            List<OciException> errors = new ArrayList<>();
            for (Optional<OciException> refusal : refusals) {
                try {
                    if (refusal.isPresent()) {
                        throw refusal.get();
                    }
                    results.add(succeeded.apply(outcomes.next()));
                } catch (OciException refused) {
                    errors.add(refused);
                    results.add(failed.apply(refused));
                }
            }
            report.completed(entries.size(), errors);
            return results;
        });
    }

    /** Counts the server errors (5xx) among the statuses of the failed entries. */
    static long serverFailures(List<Integer> statuses) {
        return statuses.stream().filter(status -> status >= 500).count();
    }
}
