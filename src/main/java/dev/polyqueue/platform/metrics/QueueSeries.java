package dev.polyqueue.platform.metrics;

import dev.polyqueue.engine.message.search.QueueDepths.Depth;
import dev.polyqueue.platform.metrics.MessageEventCounter.Event;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.List;
import java.util.stream.Stream;

/** Collects the queue series of one scrape, by metric. */
final class QueueSeries {

    private static final String MESSAGES = "polyqueue_queue_messages";
    private static final String AGE = "polyqueue_queue_oldest_message_age_seconds";
    private static final String NOISY = "polyqueue_queue_noisy_message_groups";
    private static final String DEAD_LETTERS = "polyqueue_queue_dead_letters";
    private static final String PAUSED = "polyqueue_queue_paused";
    private static final String INFO = "polyqueue_queue";
    private static final String GROUP_MESSAGES = "polyqueue_consumer_group_messages";
    private static final String GROUP_AGE = "polyqueue_consumer_group_oldest_message_age_seconds";
    private static final String GROUP_PAUSED = "polyqueue_consumer_group_paused";
    private static final String QUEUES = "polyqueue_queues";
    private static final String MOVED = "polyqueue_move_task_moved_messages";
    private static final String TO_MOVE = "polyqueue_move_task_messages";

    /** The names of all metrics, without the suffix that Prometheus adds to counters and to info metrics. */
    static final List<String> NAMES = Stream.concat(
                    Stream.of(
                            MESSAGES,
                            AGE,
                            NOISY,
                            DEAD_LETTERS,
                            PAUSED,
                            INFO,
                            GROUP_MESSAGES,
                            GROUP_AGE,
                            GROUP_PAUSED,
                            QUEUES,
                            MOVED,
                            TO_MOVE),
                    Stream.of(Event.values()).map(QueueSeries::name))
            .toList();

    private static final double MILLIS = 1_000;

    private final GaugeSnapshot.Builder messages = gauge(MESSAGES, "messages in the queue, by state");
    private final GaugeSnapshot.Builder ages =
            gauge(AGE, "time since the oldest message in the queue was sent, 0 if the queue is empty");
    private final GaugeSnapshot.Builder noisy =
            gauge(NOISY, "noisy message groups in a fair queue, whose messages are delivered last");
    private final GaugeSnapshot.Builder deadLetters = gauge(DEAD_LETTERS, "dead letters that the queue holds");
    private final GaugeSnapshot.Builder paused = gauge(PAUSED, "1 if the queue or one of its groups is paused");
    private final InfoSnapshot.Builder info = InfoSnapshot.builder().name(INFO).help("the queue's display name");
    private final GaugeSnapshot.Builder groupMessages =
            gauge(GROUP_MESSAGES, "messages in the consumer group, by state");
    private final GaugeSnapshot.Builder groupAges =
            gauge(GROUP_AGE, "time since the consumer group's oldest message was sent, without dead letters");
    private final GaugeSnapshot.Builder groupPaused =
            gauge(GROUP_PAUSED, "1 if the consumer group or its queue is paused");
    private final GaugeSnapshot.Builder queues = gauge(QUEUES, "number of queues");
    private final GaugeSnapshot.Builder moved =
            gauge(MOVED, "messages that the running move tasks have moved out of the queue so far");
    private final GaugeSnapshot.Builder toMove =
            gauge(TO_MOVE, "messages in the queue when the running move tasks started");
    private final List<CounterSnapshot.Builder> events =
            Stream.of(Event.values()).map(QueueSeries::counter).toList();

    private static GaugeSnapshot.Builder gauge(String name, String help) {
        return GaugeSnapshot.builder().name(name).help(help);
    }

    private static CounterSnapshot.Builder counter(Event event) {
        return CounterSnapshot.builder().name(name(event)).help(event.description);
    }

    private static String name(Event event) {
        return "polyqueue_" + QueueCollector.name(event) + "_messages";
    }

    /** @param now epoch milliseconds */
    void depth(Labels queue, Depth depth, long now) {
        addStates(messages, queue, depth);
        add(ages, queue, age(depth, now));
        add(noisy, queue, depth.noisyMessageGroups());
    }

    void state(Labels queue, long heldDeadLetters, long pausedQueues) {
        add(deadLetters, queue, heldDeadLetters);
        add(paused, queue, pausedQueues);
    }

    void consumerGroup(Labels group, Depth depth, long now, boolean isPaused) {
        add(groupPaused, group, isPaused ? 1 : 0);
        addStates(groupMessages, group, depth);
        add(groupAges, group, age(depth, now));
    }

    private static void addStates(GaugeSnapshot.Builder gauge, Labels labels, Depth depth) {
        add(gauge, labels.add("state", "visible"), depth.visible());
        add(gauge, labels.add("state", "in_flight"), depth.inFlight());
        add(gauge, labels.add("state", "delayed"), depth.delayed());
        add(gauge, labels.add("state", "dead_letter"), depth.deadLetters());
    }

    private static double age(Depth depth, long now) {
        return depth.oldestSentAt() < 0 ? 0 : Math.max(0, now - depth.oldestSentAt()) / MILLIS;
    }

    void info(Labels queue) {
        info.dataPoint(new InfoSnapshot.InfoDataPointSnapshot(queue));
    }

    void queues(Labels api, long count) {
        add(queues, api, count);
    }

    void move(Labels queue, long messagesMoved, long messagesToMove) {
        add(moved, queue, messagesMoved);
        add(toMove, queue, messagesToMove);
    }

    /** @param counts in the order of {@link Event} */
    void events(Labels queue, long[] counts) {
        for (int i = 0; i < counts.length; i++) {
            events.get(i)
                    .dataPoint(CounterSnapshot.CounterDataPointSnapshot.builder()
                            .labels(queue)
                            .value(counts[i])
                            .build());
        }
    }

    MetricSnapshots snapshots() {
        MetricSnapshots.Builder all = MetricSnapshots.builder();
        Stream.of(
                        messages,
                        ages,
                        noisy,
                        deadLetters,
                        paused,
                        groupMessages,
                        groupAges,
                        groupPaused,
                        queues,
                        moved,
                        toMove)
                .forEach(gauge -> all.metricSnapshot(gauge.build()));
        all.metricSnapshot(info.build());
        events.forEach(counter -> all.metricSnapshot(counter.build()));
        return all.build();
    }

    private static void add(GaugeSnapshot.Builder gauge, Labels labels, double value) {
        gauge.dataPoint(GaugeSnapshot.GaugeDataPointSnapshot.builder()
                .labels(labels)
                .value(value)
                .build());
    }
}
