package dev.polyqueue.api.aws.lambda.invoke;

import dev.polyqueue.api.aws.lambda.Endpoint;
import dev.polyqueue.engine.transaction.FailureLog;
import dev.polyqueue.platform.push.PushExchange;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** The deadlines of one invocation. Its exchange can outlast its outcome (contract section 2.3). */
final class Invocation {

    private static final FailureLog failures = new FailureLog(Invocation.class);

    private final String account;
    private final PushExchange exchange;
    private final CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    private final CompletableFuture<Boolean> accountReset = new CompletableFuture<>();

    Invocation(String account, Endpoint endpoint, PushExchange exchange, Duration maxDuration) {
        this.account = account;
        this.exchange = exchange;
        CompletableFuture<?> started = exchange.connected().thenAccept(connected -> {
            if (connected) {
                exchange.after(endpoint.timeout(), () -> timeOut(endpoint, maxDuration.minus(endpoint.timeout())));
            }
        });
        failures.watch(started, "Cannot start an invocation's timeout");
    }

    String account() {
        return account;
    }

    CompletableFuture<Outcome> outcome() {
        return outcome;
    }

    /** Ends the exchange as soon as the timeout has passed. Until then, the endpoint is presumably still busy. */
    void reset() {
        accountReset.complete(true);
    }

    private void timeOut(Endpoint endpoint, Duration grace) {
        // First the outcome, so that an answer without its discarded body is never judged.
        outcome.complete(Outcomes.timedOut(endpoint));
        exchange.discardBody();
        Runnable abort = () -> exchange.abort("the invocation timed out");
        if (exchange.isSent()) {
            exchange.after(grace, abort);
            var _ = accountReset.thenRun(abort);
        } else {
            abort.run(); // no function runs without its event, which would otherwise stay in memory
        }
    }
}
