package dev.polyqueue.engine.message.batch;

import java.util.function.Function;

/**
 * A job that runs its own statements, and shares only the commit with other jobs.
 *
 * @param <T> the result
 */
final class CallbackJob<T> extends MessageJob<T> {

    private final Function<CallbackJob<T>, T> statements;
    private final long countsReceivesOf;

    CallbackJob(long queueId, Function<CallbackJob<T>, T> statements) {
        this(queueId, NO_QUEUE, statements);
    }

    CallbackJob(long queueId, long countsReceivesOf, Function<CallbackJob<T>, T> statements) {
        super(queueId);
        this.countsReceivesOf = countsReceivesOf;
        this.statements = statements;
    }

    @Override
    long countsReceivesOf() {
        return countsReceivesOf;
    }

    void run() {
        setResult(statements.apply(this));
    }
}
