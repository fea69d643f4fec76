package dev.polyqueue.platform.metrics;

import dev.polyqueue.engine.message.search.QueueDepths.Depth;
import dev.polyqueue.engine.message.search.QueueDepths.Move;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.platform.metrics.QueueStateReader.States;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Exports the queue metrics. The series are built for each scrape instead of being registered as Micrometer meters,
 * because queues come and go all the time.
 */
final class QueueCollector implements MultiCollector {

    /** The queue label for the sum of all queues without their own series. The other labels are empty. */
    static final String OTHERS = "others";

    private static final String QUEUE_NAME = "queue_name";

    private final ScrapeQuery<States> depths;
    private final ReportedQueues reported;
    private final QueueNameCache names;
    private long lastNumber;

    /** @param refresh the minimum time between two counts */
    QueueCollector(
            DepthCache depths,
            QueueStateReader states,
            Duration refresh,
            ReportedQueues reported,
            QueueNameCache names) {
        this.reported = reported;
        this.names = names;
        this.depths = new ScrapeQuery<>(() -> count(depths, refresh).flatMap(states::read), Duration.ZERO);
    }

    /** Looks up the names too, so that one timeout covers everything that reads the database. */
    private Optional<DepthCache.Snapshot> count(DepthCache cache, Duration refresh) {
        Optional<DepthCache.Snapshot> snapshot = cache.snapshot(refresh);
        snapshot.map(this::assignSeries).ifPresent(names::refresh);
        return snapshot;
    }

    /** Returns the queues with their own series. */
    private synchronized List<QueueKey> assignSeries(DepthCache.Snapshot counted) {
        if (counted.number() > lastNumber) {
            lastNumber = counted.number();
            reported.update(counted.depths());
        }
        return List.copyOf(reported.withOwnSeries().values());
    }

    @Override
    public MetricSnapshots collect() {
        return report(depths.get()); // waits outside the lock, or the waits of concurrent scrapes would add up
    }

    private synchronized MetricSnapshots report(Optional<States> snapshot) {
        QueueSeries series = new QueueSeries();
        snapshot.ifPresent(states -> {
            addDepths(series, states);
            addMoves(series, states.counted());
        });
        reported.withOwnSeries().forEach((id, key) -> {
            series.events(labels(key), reported.counts(id));
            series.info(namedLabels(key));
        });
        series.info(labels("", "", "", OTHERS).add(QUEUE_NAME, OTHERS));
        series.events(labels("", "", "", OTHERS), reported.others());
        return series.snapshots();
    }

    /** Lets scrapes of other metrics skip this collector, which counts messages in the database. */
    @Override
    public List<String> getPrometheusNames() {
        return QueueSeries.NAMES;
    }

    private void addDepths(QueueSeries series, States states) {
        DepthCache.Snapshot counted = states.counted();
        long otherDeadLetters = 0;
        long othersPaused = 0;
        Depth others = new Depth(0, new QueueKey(Provider.AWS, "", "", OTHERS), 0, 0, 0, 0, 0, 0, -1, Map.of());
        for (Depth depth : counted.depths()) {
            int paused = states.isPaused(depth) ? 1 : 0;
            if (reported.hasOwnSeries(depth.queueId())) {
                series.depth(labels(depth.key()), depth, counted.at());
                series.state(labels(depth.key()), states.deadLetters(depth), paused);
                addConsumerGroups(series, depth, states);
            } else {
                others = others.plus(depth);
                otherDeadLetters += states.deadLetters(depth);
                othersPaused += paused;
            }
        }
        series.depth(labels("", "", "", OTHERS), others, counted.at());
        series.state(labels("", "", "", OTHERS), otherDeadLetters, othersPaused);
        for (Provider provider : Provider.values()) {
            long queues = counted.depths().stream()
                    .filter(depth -> depth.key().provider() == provider)
                    .count();
            series.queues(Labels.of("api", provider.queueApi().label()), queues);
        }
    }

    private void addConsumerGroups(QueueSeries series, Depth queue, States states) {
        names.of(queue.key()).consumerGroups().forEach((group, name) -> {
            Depth depth = queue.byConsumerGroup().get(group);
            if (depth != null) { // or it is newer than the count
                Labels labels =
                        namedLabels(queue.key()).add("consumer_group", group).add("consumer_group_name", name);
                series.consumerGroup(labels, depth, states.counted().at(), states.isPaused(queue, group));
            }
        });
    }

    private void addMoves(QueueSeries series, DepthCache.Snapshot counted) {
        long moved = 0;
        long toMove = 0;
        for (Move move : counted.moves()) {
            QueueKey key = reported.withOwnSeries().get(move.queueId());
            if (key == null) {
                moved += move.moved();
                toMove += move.toMove();
            } else {
                series.move(labels(key), move.moved(), move.toMove());
            }
        }
        series.move(labels("", "", "", OTHERS), moved, toMove);
    }

    private Labels namedLabels(QueueKey key) {
        return labels(key).add(QUEUE_NAME, names.of(key).queue());
    }

    private static Labels labels(QueueKey key) {
        return labels(key.provider().queueApi().label(), key.account(), key.region(), key.name());
    }

    private static Labels labels(String api, String account, String region, String queue) {
        return Labels.of("api", api, "account", account, "region", region, "queue", queue);
    }

    /** Formats an enum constant as a label value. */
    static String name(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
