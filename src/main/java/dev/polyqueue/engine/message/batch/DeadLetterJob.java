package dev.polyqueue.engine.message.batch;

import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.message.deadletter.DeadLetterRoute;
import dev.polyqueue.engine.message.deadletter.MovedDeadLetters;
import java.util.function.Supplier;

/** Moves some dead letters that are due. */
final class DeadLetterJob extends MessageJob<MovedDeadLetters> {

    private final Supplier<MovedDeadLetters> statements;
    private final MessageObserver observer;

    DeadLetterJob(DeadLetterRoute route, Supplier<MovedDeadLetters> statements, MessageObserver observer) {
        super(route.source().id());
        this.statements = statements;
        this.observer = observer;
    }

    void run() {
        setResult(statements.get());
    }

    @Override
    void report() {
        result().report(observer);
    }
}
