package dev.polyqueue.admin.console.activity;

import dev.polyqueue.engine.message.search.QueueDepths.Depth;
import dev.polyqueue.platform.metrics.DepthCache.Snapshot;
import dev.polyqueue.platform.metrics.MessageEventCounter.Event;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongBiFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Records each queue's traffic per second for the five minutes that end with its latest event, so that a short test run
 * stays visible for an hour. Uses at most 8 MB. Counts only the events of this server.
 */
final class LatestActivity {

    static final int SECONDS = 300;

    /** The chart continues this long after the last event. If the queue depth lags longer, it is corrected later. */
    private static final int SETTLING_SECONDS = 5;

    private static final long KEPT_SECONDS = TimeUnit.HOURS.toSeconds(1);
    private static final int MAX_QUEUES = 500;

    private final Supplier<Optional<Snapshot>> depths;
    private final Supplier<Set<Long>> queues;
    private final ToLongBiFunction<Event, Long> events;
    private final LongSupplier nanoTime;

    private final Map<Long, Counts> totals = new HashMap<>();

    /** Ordered by the latest event, so the least recently active queue is evicted first. */
    private final Map<Long, Track> tracks = new LinkedHashMap<>();

    /**
     * @param depths counts the messages of all queues; empty if the database is unavailable. Not called while nothing
     *     happens
     * @param queues returns the IDs of the queues that have had events
     * @param events returns the total number of events of one kind in a queue
     * @param nanoTime like {@link System#nanoTime}
     */
    LatestActivity(
            Supplier<Optional<Snapshot>> depths,
            Supplier<Set<Long>> queues,
            ToLongBiFunction<Event, Long> events,
            LongSupplier nanoTime) {
        this.depths = depths;
        this.queues = queues;
        this.events = events;
        this.nanoTime = nanoTime;
    }

    /**
     * One value per second, oldest first.
     *
     * @param messages the queue depth. It is updated less often if there are many messages
     * @param secondsAgo the age of the last value
     */
    record Seconds(
            List<Integer> sent,
            List<Integer> received,
            List<Integer> deleted,
            List<Integer> messages,
            long secondsAgo) {}

    private record Counts(long sent, long received, long deleted) {
        static final Counts NONE = new Counts(0, 0, 0);
    }

    private record Sample(long second, int sent, int received, int deleted, int messages) {}

    private static final class Track {
        private final Deque<Sample> samples = new ArrayDeque<>();

        /** The events since the previous sample. */
        private Counts pending = Counts.NONE;

        private long lastEvent;

        /** The number of the count that was current at the last event, and may have missed it. */
        private long countAtLastEvent;

        /** Whether no count is known to have begun after the last event. Slow counts are far apart. */
        private boolean awaitsCount;

        boolean isSettling(long second) {
            return second - lastEvent <= SETTLING_SECONDS;
        }
    }

    @Scheduled(initialDelay = 1, fixedDelay = 1, timeUnit = TimeUnit.SECONDS)
    void endSecond() {
        long second = second();
        if (countEvents(second)) {
            Optional<Snapshot> count = depths.get();
            addSamples(
                    second,
                    count.map(Snapshot::number).orElse(0L),
                    count.map(Snapshot::depths).orElse(List.of()));
        }
    }

    private long second() {
        return TimeUnit.NANOSECONDS.toSeconds(nanoTime.getAsLong());
    }

    /** Returns whether any queue needs a sample. */
    private synchronized boolean countEvents(long second) {
        Set<Long> used = queues.get();
        totals.keySet().retainAll(used);
        for (long queue : used) {
            Counts now = new Counts(
                    events.applyAsLong(Event.SENT, queue),
                    events.applyAsLong(Event.RECEIVED, queue),
                    events.applyAsLong(Event.DELETED, queue));
            Counts before = Objects.requireNonNullElse(totals.put(queue, now), Counts.NONE);
            if (!now.equals(before)) {
                Track track = Objects.requireNonNullElseGet(tracks.remove(queue), Track::new);
                track.pending = new Counts(
                        now.sent - before.sent, now.received - before.received, now.deleted - before.deleted);
                track.lastEvent = second;
                track.awaitsCount = true;
                tracks.put(queue, track);
            }
        }
        tracks.values().removeIf(track -> tracks.size() > MAX_QUEUES || second - track.lastEvent > KEPT_SECONDS);
        return tracks.values().stream().anyMatch(track -> track.awaitsCount || track.isSettling(second));
    }

    /** @param countNumber 0 if the database is unavailable */
    private synchronized void addSamples(long second, long countNumber, List<Depth> counted) {
        Map<Long, Depth> byQueue = counted.stream().collect(Collectors.toMap(Depth::queueId, depth -> depth));
        tracks.forEach((queue, track) -> {
            if (second == track.lastEvent) {
                track.countAtLastEvent = countNumber;
            }
            boolean hasCaughtUp = track.awaitsCount && countNumber > track.countAtLastEvent;
            track.awaitsCount &= !hasCaughtUp;
            Depth depth = byQueue.get(queue);
            int before = track.samples.isEmpty() ? 0 : track.samples.getLast().messages;
            int messages =
                    depth == null ? before : (int) Math.min(Integer.MAX_VALUE, depth.total() - depth.deadLetters());
            if (track.isSettling(second)) {
                track.samples.add(new Sample(
                        second,
                        (int) track.pending.sent,
                        (int) track.pending.received,
                        (int) track.pending.deleted,
                        messages));
                track.pending = Counts.NONE;
                track.samples.removeIf(sample -> second - sample.second >= SECONDS);
            } else if (hasCaughtUp) { // a new sample could push the activity out of the chart, as after an outage
                Sample last = track.samples.removeLast();
                track.samples.add(new Sample(last.second, last.sent, last.received, last.deleted, messages));
            }
        });
    }

    /** Null if nothing has happened in the last hour. */
    synchronized @Nullable Seconds of(long queueId) {
        Track track = tracks.get(queueId);
        if (track == null || track.samples.isEmpty()) {
            return null;
        }
        List<Sample> all = new ArrayList<>();
        for (Sample sample : track.samples) {
            Sample before = all.isEmpty() ? sample : all.getLast();
            for (long second = before.second + 1; second < sample.second; second++) {
                all.add(new Sample(second, 0, 0, 0, before.messages));
            }
            all.add(sample);
        }
        return new Seconds(
                all.stream().map(Sample::sent).toList(),
                all.stream().map(Sample::received).toList(),
                all.stream().map(Sample::deleted).toList(),
                all.stream().map(Sample::messages).toList(),
                second() - track.samples.getLast().second);
    }
}
