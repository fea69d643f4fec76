package dev.polyqueue.api.aws.sqs;

import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.MessageService;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.time.Alarms;
import dev.polyqueue.engine.time.Clock;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.api.aws.sqs.protocol.SqsError;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Keeps the number of messages in flight in a queue below an approximate limit (contract section 5.5). Because counting
 * is expensive, their number is estimated in between ({@link Tally}), and receives wait for a count only near the limit.
 */
final class InFlightLimit {

    /** How long a long poll waits before it checks once more whether the limit allows more messages. */
    private static final long PAUSE_MILLIS = 1_000;

    /** Counts that can wait are this many times as far apart as the last one took, to spare the database. */
    private static final int BACKOFF_FACTOR = 10;

    private static final int MAX_TALLIES = 10_000;

    private final MessageService messages;
    private final Alarms alarms;
    private final Clocks clocks;
    private final int limit;
    private final Map<Integer, Tally> tallies = new ConcurrentHashMap<>();

    /** @param limit the maximum per queue, at least 1 */
    InFlightLimit(MessageService messages, Alarms alarms, Clocks clocks, int limit) {
        this.messages = messages;
        this.alarms = alarms;
        this.clocks = clocks;
        this.limit = limit;
    }

    /**
     * Receives no more messages than the limit allows. If it allows none, a short poll of a standard queue fails with
     * {@code OverLimit}, and any other receive returns no messages.
     */
    CompletableFuture<List<Delivery>> receive(Receive receive) {
        Tally tally = tally(receive.group().id());
        if (tally.isDue()) {
            if (tally.isNearLimit()) {
                return count(receive, tally).thenCompose(room -> receiveAfterCount(receive, tally));
            }
            countInBackground(receive, tally);
        }
        return receiveWithinLimit(receive, tally);
    }

    private CompletableFuture<List<Delivery>> receiveAfterCount(Receive receive, Tally tally) {
        if (tally.room() > 0) {
            return receiveWithinLimit(receive, tally);
        }
        if (receive.waitMillis() > 0) {
            return tryLater(receive, tally);
        }
        return receive.queue().isFifo()
                ? noMessages()
                : CompletableFuture.failedFuture(SqsError.TOO_MANY_IN_FLIGHT.exception());
    }

    private CompletableFuture<List<Delivery>> tryLater(Receive receive, Tally tally) {
        long pause = Math.min(receive.waitMillis(), PAUSE_MILLIS);
        CompletableFuture<Void> pauseEnd = new CompletableFuture<>();
        Clock clock = clocks.of(receive.queue().account());
        alarms.create(clock, () -> pauseEnd.complete(null)).setNoLaterThan(clock.now() + pause);
        return pauseEnd.thenCompose(now -> count(receive, tally))
                .thenCompose(room -> room > 0 && receive.caller().isConnected()
                        ? receiveWithinLimit(limited(receive, receive.limit(), receive.waitMillis() - pause), tally)
                        : noMessages());
    }

    private CompletableFuture<List<Delivery>> receiveWithinLimit(Receive receive, Tally tally) {
        int max = (int) Math.min(receive.limit(), Math.max(1, tally.room()));
        Receive limited = max == receive.limit() ? receive : limited(receive, max, receive.waitMillis());
        return messages.receive(limited).thenApply(deliveries -> {
            tally.add(deliveries.size());
            return deliveries;
        });
    }

    /** Backs off first if the last count has reached the limit, because each receive needs a count then. */
    private CompletableFuture<Long> count(Receive receive, Tally tally) {
        long backoff = Math.min(tally.backoffMillis(), PAUSE_MILLIS);
        if (tally.counted < limit || backoff <= 0) {
            return countNow(receive, tally);
        }
        return CompletableFuture.runAsync(() -> {}, CompletableFuture.delayedExecutor(backoff, TimeUnit.MILLISECONDS))
                .thenCompose(waited -> countNow(receive, tally));
    }

    private CompletableFuture<Long> countNow(Receive receive, Tally tally) {
        long start = System.nanoTime();
        return messages.countInFlight(receive.queue(), receive.group()).thenApply(inFlight -> {
            long end = System.nanoTime();
            tally.backoffUntilNanos = end + BACKOFF_FACTOR * (end - start);
            return tally.restart(inFlight);
        });
    }

    /** If the count fails, it stays due. */
    private void countInBackground(Receive receive, Tally tally) {
        if (tally.backoffMillis() <= 0 && tally.counting.compareAndSet(false, true)) {
            var unused = countNow(receive, tally).whenComplete((room, failure) -> tally.counting.set(false));
        }
    }

    private Tally tally(int groupId) {
        Tally known = tallies.get(groupId);
        if (known != null) {
            return known;
        }
        if (tallies.size() >= MAX_TALLIES) {
            tallies.clear();
        }
        return tallies.computeIfAbsent(groupId, id -> new Tally(limit));
    }

    private static Receive limited(Receive receive, int limit, long waitMillis) {
        return new Receive(
                receive.queue(),
                receive.group(),
                limit,
                receive.visibilityTimeoutMillis(),
                waitMillis,
                receive.caller(),
                receive.attemptId());
    }

    private static CompletableFuture<List<Delivery>> noMessages() {
        return CompletableFuture.completedFuture(List.of());
    }

    /**
     * Estimates the number of messages in flight in a queue: the result of the last count plus this node's deliveries since
     * then. Deletions are ignored, so the estimate can only be too low because of deliveries by other nodes. To notice
     * those, a new count is due halfway to the limit, and after 10,000 deliveries at the latest.
     */
    static final class Tally {

        /**
         * Deliveries before the first count. A new queue has no messages in flight, and an existing one may exceed the
         * limit by this small number.
         */
        private static final long MAX_BEFORE_FIRST_COUNT = 1_000;

        private static final long MAX_BETWEEN_COUNTS = 10_000;

        private final long limit;
        private final AtomicLong delivered = new AtomicLong();
        private final AtomicBoolean counting = new AtomicBoolean();
        private volatile long backoffUntilNanos = System.nanoTime();
        private volatile long counted;
        private volatile long deliveriesUntilCount;

        /** @param limit at least 1 */
        Tally(long limit) {
            this.limit = limit;
            this.deliveriesUntilCount = Math.min(MAX_BEFORE_FIRST_COUNT, half(limit));
        }

        /** Whether a new count is due. */
        boolean isDue() {
            return delivered.get() >= deliveriesUntilCount;
        }

        /** Whether receives must wait for a count that is due. */
        boolean isNearLimit() {
            return room() <= MAX_BETWEEN_COUNTS;
        }

        /** How many more messages may be in flight. Zero or negative if the limit is reached. */
        long room() {
            return limit - counted - delivered.get();
        }

        private long backoffMillis() {
            return TimeUnit.NANOSECONDS.toMillis(backoffUntilNanos - System.nanoTime());
        }

        void add(int deliveries) {
            delivered.addAndGet(deliveries);
        }

        /** Starts over from a new count and returns the remaining room. */
        long restart(long inFlight) {
            long room = limit - inFlight;
            counted = inFlight;
            delivered.set(0);
            deliveriesUntilCount = Math.min(MAX_BETWEEN_COUNTS, half(room));
            return room;
        }

        private static long half(long room) {
            return room > 1 ? room / 2 : Math.max(room, 0);
        }
    }
}
