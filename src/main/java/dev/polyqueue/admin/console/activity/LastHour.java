package dev.polyqueue.admin.console.activity;

import dev.polyqueue.engine.message.search.QueueDepths.Depth;
import dev.polyqueue.platform.metrics.MessageEventCounter.Event;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongBiFunction;
import java.util.stream.Collectors;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Records each queue's traffic per minute for the last hour. Uses a kilobyte for each queue that was ever used, and at
 * most 10 MB. Queue depths cover all servers, event counts only this one.
 */
public final class LastHour {

    static final int MINUTES = 60;

    private static final int MAX_QUEUES = 10_000;
    private static final double MINUTE_NANOS = 60e9;
    private static final Event[] EVENTS = {Event.SENT, Event.RECEIVED, Event.DELETED};

    private final Supplier<Optional<List<Depth>>> depths;
    private final ToLongBiFunction<Event, Long> events;
    private final LongSupplier nanoTime;

    private final Map<Long, Track> byQueue = new HashMap<>();
    private int minutes;
    private long endedAt;

    /**
     * @param depths counts the messages of all queues; empty if the database is unavailable
     * @param events returns the total number of events of one kind in a queue
     * @param nanoTime like {@link System#nanoTime}
     */
    LastHour(Supplier<Optional<List<Depth>>> depths, ToLongBiFunction<Event, Long> events, LongSupplier nanoTime) {
        this.depths = depths;
        this.events = events;
        this.nanoTime = nanoTime;
    }

    /**
     * One value per minute, oldest first. The last value in each event list is an estimate for the past 60 seconds,
     * based on the two minutes that they overlap.
     *
     * @param messages the queue depth at the end of each full minute
     */
    public record Minutes(List<Integer> sent, List<Integer> received, List<Integer> deleted, List<Integer> messages) {}

    /** The ring buffers of one queue, indexed by the minute modulo 60. */
    private static final class Track {
        private final int[][] counts = new int[EVENTS.length][MINUTES];
        private final int[] messages = new int[MINUTES];

        /** The event totals at the end of the previous minute. */
        private final long[] before = new long[EVENTS.length];
    }

    @Scheduled(initialDelay = 1, fixedDelay = 1, timeUnit = TimeUnit.MINUTES)
    void endMinute() {
        depths.get().ifPresent(this::add);
    }

    /** Ends a minute. It is not called while the database is unavailable, which makes that minute longer. */
    private synchronized void add(List<Depth> counted) {
        int slot = minutes % MINUTES;
        for (Depth depth : counted) {
            Track track = byQueue.get(depth.queueId());
            if (track == null && byQueue.size() < MAX_QUEUES && isUsed(depth)) {
                track = new Track();
                byQueue.put(depth.queueId(), track);
            }
            if (track != null) {
                for (int i = 0; i < EVENTS.length; i++) {
                    long total = events.applyAsLong(EVENTS[i], depth.queueId());
                    track.counts[i][slot] = (int) (total - track.before[i]);
                    track.before[i] = total;
                }
                track.messages[slot] = (int) Math.min(Integer.MAX_VALUE, depth.total() - depth.deadLetters());
            }
        }
        Set<Long> existing = counted.stream().map(Depth::queueId).collect(Collectors.toSet());
        byQueue.keySet().retainAll(existing);
        minutes++;
        endedAt = nanoTime.getAsLong();
    }

    private boolean isUsed(Depth depth) {
        return depth.total() > 0
                || events.applyAsLong(Event.SENT, depth.queueId()) + events.applyAsLong(Event.RECEIVED, depth.queueId())
                        > 0;
    }

    public synchronized Minutes of(long queueId) {
        Track track = byQueue.getOrDefault(queueId, new Track());
        List<List<Integer>> counts = new ArrayList<>();
        for (int i = 0; i < EVENTS.length; i++) {
            List<Integer> values = inOrder(track.counts[i]);
            double rest = minutes == 0 ? 0 : Math.max(0, 1 - (nanoTime.getAsLong() - endedAt) / MINUTE_NANOS);
            int last = values.isEmpty() ? 0 : values.getLast();
            values.add((int) (events.applyAsLong(EVENTS[i], queueId) - track.before[i] + Math.round(rest * last)));
            counts.add(values);
        }
        return new Minutes(counts.get(0), counts.get(1), counts.get(2), inOrder(track.messages));
    }

    private List<Integer> inOrder(int[] values) {
        List<Integer> ordered = new ArrayList<>();
        for (int minute = Math.max(0, minutes - MINUTES); minute < minutes; minute++) {
            ordered.add(values[minute % MINUTES]);
        }
        return ordered;
    }
}
