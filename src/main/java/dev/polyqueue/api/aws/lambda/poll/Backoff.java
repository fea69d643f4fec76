package dev.polyqueue.api.aws.lambda.poll;

import dev.polyqueue.api.aws.lambda.invoke.Outcome;
import dev.polyqueue.api.aws.lambda.poll.EventBatch.Purpose;
import dev.polyqueue.engine.time.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * Slows a mapping down while its endpoint keeps failing, so that an outage doesn't use up the receives of a whole queue
 * (contract section 4). The mapping then alternates between a pause and a probe with one message.
 *
 * <p>A pause holds back only retries. Each new message of a standard queue still gets a <em>trial</em>, one at a time,
 * because the endpoint may be failing only for the messages ahead of it. Only {@link #isPaused} is thread-safe.
 */
final class Backoff {

    /** Counted in messages, so that one large batch starts a backoff, and a test with a few messages doesn't. */
    private static final int THRESHOLD = 10;

    /**
     * After this many endpoint errors, a message is a likelier cause than the endpoint. Retries are received before new
     * messages, so it would otherwise be every probe, and starve the queue.
     */
    private static final int COUNTED_FAILURES = 2;

    private static final int MAX_REMEMBERED_MESSAGES = 10_000;
    private static final long FIRST_PAUSE_MILLIS = 1_000;
    private static final long MAX_PAUSE_MILLIS = 30_000;

    private final Clock realClock;
    private final Clock accountClock;
    private final SequencedMap<String, Integer> failuresByMessageId = new LinkedHashMap<>();
    private long failedMessages;
    private long pauseMillis;
    private boolean newMessagesHaveTurn;
    private volatile long realEnd;
    private volatile long accountEnd;

    Backoff(Clock realClock, Clock accountClock) {
        this.realClock = realClock;
        this.accountClock = accountClock;
    }

    /** Only a probe or a trial can end a backoff. An earlier batch says nothing about the endpoint's state now. */
    void record(Outcome.Kind outcome, EventBatch batch) {
        if (outcome == Outcome.Kind.ENDPOINT_ERROR) {
            long counted = batch.messages().stream().filter(this::counts).count();
            batch.messages().forEach(this::rememberFailure);
            failedMessages += counted;
            newMessagesHaveTurn = true;
            // Invocations that fail together share a pause
            if (counted > 0 && isActive() && !isPaused() && batch.purpose() != Purpose.TRIAL) {
                pauseMillis = Math.clamp(2 * pauseMillis, FIRST_PAUSE_MILLIS, MAX_PAUSE_MILLIS);
                realEnd = realClock.now() + pauseMillis;
                accountEnd = Long.MAX_VALUE;
            }
        } else if (outcome.hasReachedFunction() && (batch.purpose() != Purpose.NORMAL || !isActive())) {
            reset();
        }
    }

    /** Whether a new batch may join these. It must wait for a trial, and for a probe that could cause a pause. */
    boolean allowsAnother(List<EventBatch> batches) {
        return !isActive()
                || batches.stream()
                        .filter(batch -> batch.purpose() != Purpose.NORMAL)
                        .flatMap(batch -> batch.messages().stream())
                        .noneMatch(this::counts);
    }

    /**
     * Whether the next receive is for new messages only, as it is once after each endpoint error. Retries come first in
     * other receives, so enough bad ones would fill them all.
     */
    boolean takeTurnOfNewMessages() {
        boolean turn = newMessagesHaveTurn;
        newMessagesHaveTurn = false;
        return turn;
    }

    /** The purpose of a batch that begins now. */
    Purpose nextPurpose() {
        return isPaused() ? Purpose.TRIAL : isActive() ? Purpose.PROBE : Purpose.NORMAL;
    }

    /** Whether an endpoint error for this message would be held against the endpoint. */
    private boolean counts(HeldMessage message) {
        return failuresByMessageId.getOrDefault(message.id(), 0) < COUNTED_FAILURES;
    }

    private void rememberFailure(HeldMessage message) {
        failuresByMessageId.merge(message.id(), 1, Integer::sum);
        if (failuresByMessageId.size() > MAX_REMEMBERED_MESSAGES) {
            failuresByMessageId.pollFirstEntry();
        }
    }

    void reset() {
        failedMessages = 0;
        pauseMillis = 0;
        realEnd = 0;
    }

    boolean isActive() {
        return failedMessages >= THRESHOLD;
    }

    boolean isPaused() {
        return realClock.now() < realEnd && accountClock.now() < accountEnd;
    }

    /** When the current pause ends at the latest, in epoch milliseconds of real time. */
    long pauseEnd() {
        return realEnd;
    }

    /** Ends the current pause early, as soon as the account's clock shows this time. */
    void endPauseAt(long accountTime) {
        accountEnd = Math.min(accountEnd, accountTime);
    }
}
