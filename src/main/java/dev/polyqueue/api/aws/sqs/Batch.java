package dev.polyqueue.api.aws.sqs;

import dev.polyqueue.api.aws.sqs.protocol.Member;
import dev.polyqueue.api.aws.sqs.protocol.Parameters;
import dev.polyqueue.api.aws.sqs.protocol.Protocol.Result;
import dev.polyqueue.api.aws.sqs.protocol.SqsError;
import dev.polyqueue.api.aws.sqs.protocol.SqsException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a batch request (contract section 2.12). An invalid entry does not affect the others, but a batch with
 * an invalid entry id fails as a whole.
 *
 * @param name the name of the list of entries
 * @param successes the name of the list of successful entries in the answer
 */
record Batch<E>(Member name, Member successes, List<Entry<E>> entries) {

    record Entry<E>(@Nullable String id, E content) {}

    private static final int MAX_ENTRIES = 10;

    /** @param content reads the parameters of an entry, without its id */
    static <E> Batch<E> read(Parameters in, Member name, Member successes, Function<Parameters, E> content) {
        return new Batch<>(
                name,
                successes,
                in.list(name).stream()
                        .map(entry -> new Entry<>(entry.text(Member.ID), content.apply(entry)))
                        .toList());
    }

    /** Checks the number of entries and their ids. */
    void check() {
        if (entries.isEmpty()) {
            throw SqsError.EMPTY_BATCH.exception(name.query());
        }
        if (entries.size() > MAX_ENTRIES) {
            throw SqsError.TOO_MANY_ENTRIES.exception(entries.size());
        }
        for (int i = 0; i < entries.size(); i++) {
            String id = entries.get(i).id;
            if (id == null) {
                throw missing(i, Member.ID);
            }
            if (!QueueNames.isName(id)) {
                throw SqsError.BATCH_ENTRY_ID.exception();
            }
        }
        Set<String> seen = new HashSet<>();
        for (Entry<E> entry : entries) {
            if (!seen.add(String.valueOf(entry.id))) {
                throw SqsError.REPEATED_ENTRY_ID.exception(String.valueOf(entry.id));
            }
        }
    }

    /** The error for an entry without a required parameter. */
    SqsException missing(int index, Member parameter) {
        return SqsError.MISSING_PARAMETER.exception(name.query() + "." + (index + 1) + "." + parameter.query());
    }

    /** Converts an entry, or throws an {@link SqsException} if it is not valid. */
    @FunctionalInterface
    interface Check<E, A> {
        A check(int index, E content);
    }

    /**
     * Executes all entries that pass the check in a single call.
     *
     * @param execute returns the outcomes in the order of the accepted entries
     * @param answer converts an accepted entry and its outcome to a result, or throws the error to return for the entry
     */
    <A, R> CompletableFuture<Result> run(
            Check<E, A> check, Function<List<A>, CompletableFuture<List<R>>> execute, BiFunction<A, R, Result> answer) {
        List<Result> successful = new ArrayList<>(entries.size());
        List<Result> failed = new ArrayList<>();
        Result answers = out -> {
            out.list(successes, successful, Result::write);
            out.list(Member.FAILED, failed, Result::write);
        };
        List<String> ids = new ArrayList<>(entries.size());
        List<A> accepted = new ArrayList<>(entries.size());
        for (int i = 0; i < entries.size(); i++) {
            String id = String.valueOf(entries.get(i).id);
            try {
                accepted.add(check.check(i, entries.get(i).content));
                ids.add(id);
            } catch (SqsException refused) {
                failed.add(failure(id, refused));
            }
        }
        if (accepted.isEmpty()) {
            return CompletableFuture.completedFuture(answers);
        }
        return execute.apply(accepted).thenApply(outcomes -> {
            for (int i = 0; i < outcomes.size(); i++) {
                try {
                    Result result = answer.apply(accepted.get(i), outcomes.get(i));
                    String id = ids.get(i);
                    successful.add(out -> {
                        out.text(Member.ID, id);
                        result.write(out);
                    });
                } catch (SqsException refused) {
                    failed.add(failure(ids.get(i), refused));
                }
            }
            return answers;
        });
    }

    private static Result failure(String id, SqsException error) {
        return out -> {
            out.text(Member.ID, id);
            out.flag(Member.SENDER_FAULT, error.shape().senderFault());
            out.text(Member.CODE, error.shape().code());
            out.text(Member.MESSAGE, error.getMessage());
        };
    }
}
