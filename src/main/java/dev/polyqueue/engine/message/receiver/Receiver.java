package dev.polyqueue.engine.message.receiver;

import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.Receive;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A receive request on a {@link WaitList}, whose lock guards it. Times are epoch milliseconds. */
final class Receiver {

    final Receive request;
    final CompletableFuture<List<Delivery>> answer;

    /** The tick of its wait list at which it arrived. */
    final long arrival;

    /** The end of the wait on the account's clock, which a test can move. */
    final long deadline;

    /** The end of the wait in real time, in case the account's clock is frozen or set back. */
    final long realDeadline;

    /** Whether a claim has been tried for it. Until then, its client counts as connected. */
    boolean tried;

    /** Whether the running claim was late by its commit, so that observers have not heard of its messages. */
    boolean unreported;

    Receiver(
            Receive request, CompletableFuture<List<Delivery>> answer, long arrival, long deadline, long realDeadline) {
        this.request = request;
        this.answer = answer;
        this.arrival = arrival;
        this.deadline = deadline;
        this.realDeadline = realDeadline;
    }
}
