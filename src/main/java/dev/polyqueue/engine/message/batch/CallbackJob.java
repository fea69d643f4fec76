package dev.polyqueue.engine.message.batch;

import java.util.function.Function;

/**
 * A job that runs its own statements, and shares only the commit with other jobs.
 *
 * @param <T> the result
 */
final class CallbackJob<T> extends MessageJob<T> {

    private final Function<CallbackJob<T>, T> statements;

    CallbackJob(long queueId, Function<CallbackJob<T>, T> statements) {
        super(queueId);
        this.statements = statements;
    }

    void run() {
        setResult(statements.apply(this));
    }
}
