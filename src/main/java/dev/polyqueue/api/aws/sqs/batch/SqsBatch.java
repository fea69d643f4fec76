package dev.polyqueue.api.aws.sqs.batch;

import dev.polyqueue.api.aws.BatchResultErrorEntry;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.sqs.SqsError;
import dev.polyqueue.api.aws.sqs.SqsValidator;
import dev.polyqueue.platform.dispatch.CallEntries;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The entries of a batch request (contract section 2.12). An invalid entry does not affect the others, but a batch with
 * an invalid entry ID fails as a whole. So entries are validated here, and not with their request.
 */
public final class SqsBatch<E extends BatchRequestEntry> {

    private final List<E> entries;

    /** The errors of the entries that violate a constraint, by ID. */
    private final Map<String, AwsException> invalid = new HashMap<>();

    /** @throws AwsException if the ID of an entry is missing, malformed or repeated */
    public SqsBatch(List<E> entries, SqsValidator validator) {
        this.entries = entries;
        for (int i = 0; i < entries.size(); i++) {
            E entry = entries.get(i);
            String prefix = entry.getClass().getSimpleName() + "." + (i + 1) + ".";
            validator.firstViolation(entry, prefix).ifPresent(violation -> {
                if (violation.parameter().equals("Id")) {
                    throw violation.error();
                }
                invalid.put(entry.id(), violation.error());
            });
        }
        Set<String> ids = new HashSet<>();
        for (E entry : entries) {
            if (!ids.add(entry.id())) {
                throw SqsError.REPEATED_ENTRY_ID.exception(entry.id());
            }
        }
    }

    /** Builds an entry's result, or throws an {@link AwsException} to fail the entry. */
    @FunctionalInterface
    public interface ResultMapper<C, R, S> {
        S map(String id, C command, R outcome);
    }

    /**
     * Executes all valid entries in a single call.
     *
     * @param report injects faults into entries, and records the outcome
     * @param prepare converts an entry to a command, or throws an {@link AwsException} to fail the entry
     * @param execute returns the outcomes in the order of the commands
     */
    public <C, R, S> CompletableFuture<BatchOutcome<S>> run(
            CallEntries report,
            Function<E, C> prepare,
            Function<List<C>, CompletableFuture<List<R>>> execute,
            ResultMapper<C, R, S> result) {
        BatchOutcome<S> outcome = new BatchOutcome<>(new ArrayList<>(entries.size()), new ArrayList<>());
        List<String> ids = new ArrayList<>(entries.size());
        List<C> commands = new ArrayList<>(entries.size());
        for (int i = 0; i < entries.size(); i++) {
            E entry = entries.get(i);
            try {
                report.check(i);
                commands.add(prepare.apply(valid(entry)));
                ids.add(entry.id());
            } catch (AwsException refused) {
                outcome.failed().add(BatchResultErrorEntry.of(entry.id(), refused));
            }
        }
        if (commands.isEmpty()) {
            report.completed(entries.size(), outcome.failed());
            return CompletableFuture.completedFuture(outcome);
        }
        return execute.apply(commands).thenApply(outcomes -> {
            for (int i = 0; i < outcomes.size(); i++) {
                try {
                    outcome.successful().add(result.map(ids.get(i), commands.get(i), outcomes.get(i)));
                } catch (AwsException refused) {
                    outcome.failed().add(BatchResultErrorEntry.of(ids.get(i), refused));
                }
            }
            report.completed(entries.size(), outcome.failed());
            return outcome;
        });
    }

    private E valid(E entry) {
        AwsException error = invalid.get(entry.id());
        if (error != null) {
            throw error;
        }
        return entry;
    }
}
