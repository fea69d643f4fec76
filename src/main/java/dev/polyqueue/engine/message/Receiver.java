package dev.polyqueue.engine.message;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A receive request that is being served. */
final class Receiver {

    enum State {
        /** No claim has read all visible messages for it yet. */
        NEW,
        /** A claim is running for it. */
        CLAIMING,
        /** A claim has found nothing for it, so it waits for messages until its deadline. */
        WAITING
    }

    /** How long a receive may run beyond its wait time. SDKs allow more than this beyond the longest long poll. */
    private static final long MAX_OVERTIME_MILLIS = 8_000;

    private final Receive request;
    private final long deadline;
    private final long realDeadline;
    private final CompletableFuture<List<Delivery>> future = new CompletableFuture<>();
    private State state = State.NEW;
    private boolean claimedFor;

    /**
     * @param now the time of the account, in epoch milliseconds
     * @param realNow the time of the service
     */
    Receiver(Receive request, long waitMillis, long now, long realNow) {
        this.request = request;
        this.deadline = now + waitMillis;
        this.realDeadline = realNow + waitMillis;
    }

    Receive request() {
        return request;
    }

    CompletableFuture<List<Delivery>> future() {
        return future;
    }

    int limit() {
        return request.limit();
    }

    long visibilityTimeout() {
        return request.visibilityTimeoutMillis();
    }

    /** The end of the wait by the account's clock. */
    long deadline() {
        return deadline;
    }

    /** The end of the wait in real time, in case the account's clock is frozen or was set back. */
    long realDeadline() {
        return realDeadline;
    }

    /** Whether the wait is over, because one of the clocks has reached its deadline. */
    boolean isOver(long now, long realNow) {
        return deadline <= now || realDeadline <= realNow;
    }

    /**
     * Whether the receive must end empty, because claims have spent too long removing dead letters and expired
     * messages.
     */
    boolean isOverdue(long realNow) {
        return realNow - realDeadline >= MAX_OVERTIME_MILLIS;
    }

    State state() {
        return state;
    }

    void enter(State next) {
        state = next;
        claimedFor |= next == State.CLAIMING;
    }

    /** Whether the caller is still waiting. The connection is not checked before the first claim. */
    boolean isCallerWaiting() {
        return !future.isDone() && (!claimedFor || request.caller().isConnected());
    }
}
