package dev.polyqueue.platform.metrics;

import dev.polyqueue.engine.topic.Publication;
import dev.polyqueue.engine.topic.Push;
import dev.polyqueue.engine.topic.Push.Outcome;
import dev.polyqueue.engine.topic.PushObserver;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.transaction.FailureLog;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Exports the topic metrics: publications on this server and the outcomes of push attempts. The first topics to be used
 * get their own series, up to a limit, and keep them until they are deleted. The rest are summed.
 */
final class PushMetrics implements PushObserver, MultiCollector {

    private static final String PUBLISHED = "polyqueue_topic_published_messages";
    private static final String SKIPPED = "polyqueue_topic_skipped_pushes";
    private static final String PUSHES = "polyqueue_topic_pushes";
    private static final FailureLog failures = new FailureLog(PushMetrics.class);
    private static final Outcome[] OUTCOMES = Outcome.values();

    private final int max;
    private final Function<TopicKey, Optional<Topic>> topics;
    private final BooleanSupplier databaseAvailable;
    private final Map<Long, Series> ownSeries = new ConcurrentHashMap<>();
    private final Counts others = new Counts();

    private record Series(TopicKey key, Counts counts) {}

    private record Counts(LongAdder published, LongAdder skipped, LongAdder discarded, LongAdder[] pushes) {

        Counts() {
            this(new LongAdder(), new LongAdder(), new LongAdder(), MessageEventCounter.zeros(OUTCOMES.length));
        }
    }

    /**
     * @param max the maximum number of topics with their own series
     * @param topics finds a topic if it still exists; called for each topic with its own series at every scrape
     * @param databaseAvailable topics are not looked up while this is false, because the scrape would time out
     */
    PushMetrics(int max, Function<TopicKey, Optional<Topic>> topics, BooleanSupplier databaseAvailable) {
        this.max = max;
        this.topics = topics;
        this.databaseAvailable = databaseAvailable;
    }

    @Override
    public void published(Topic topic, Publication publication, List<Subscription> subscriptions) {
        Counts counts = countsOf(topic);
        counts.published.increment();
        counts.skipped.add(topic.subscriptions().size() - subscriptions.size());
    }

    @Override
    public void ended(Push push, Outcome outcome, @Nullable String reason) {
        Counts counts = countsOf(push.topic());
        boolean discarded = outcome == Outcome.DELIVERED && reason != null;
        (discarded ? counts.discarded : counts.pushes[outcome.ordinal()]).increment();
    }

    private Counts countsOf(Topic topic) {
        Series series = ownSeries.get(topic.id());
        return series != null ? series.counts : admit(topic);
    }

    private synchronized Counts admit(Topic topic) {
        if (ownSeries.size() >= max && !ownSeries.containsKey(topic.id())) {
            return others;
        }
        return ownSeries.computeIfAbsent(topic.id(), _ -> new Series(topic.key(), new Counts())).counts;
    }

    @Override
    public MetricSnapshots collect() {
        if (databaseAvailable.getAsBoolean()) {
            forgetDeleted();
        }
        CounterSnapshot.Builder published =
                CounterSnapshot.builder().name(PUBLISHED).help("messages that this server accepted for the topic");
        CounterSnapshot.Builder skipped = CounterSnapshot.builder()
                .name(SKIPPED)
                .help("pushes skipped because the subscription did not match or was not confirmed");
        CounterSnapshot.Builder pushes = CounterSnapshot.builder()
                .name(PUSHES)
                .help("attempts by this server to push a message to one of the topic's subscriptions");
        Map<Labels, Counts> all = new HashMap<>();
        ownSeries.values().forEach(series -> all.put(labels(series.key), series.counts));
        all.put(Labels.of("api", "", "account", "", "region", "", "topic", QueueCollector.OTHERS), others);
        all.forEach((topic, counts) -> {
            add(published, topic, counts.published);
            add(skipped, topic, counts.skipped);
            add(pushes, topic.add("outcome", "discarded"), counts.discarded);
            for (Outcome outcome : OUTCOMES) {
                add(pushes, topic.add("outcome", QueueCollector.name(outcome)), counts.pushes[outcome.ordinal()]);
            }
        });
        return MetricSnapshots.of(published.build(), skipped.build(), pushes.build());
    }

    /** Lets scrapes of other metrics skip this collector. */
    @Override
    public List<String> getPrometheusNames() {
        return List.of(PUBLISHED, SKIPPED, PUSHES);
    }

    void forgetDeleted() {
        try {
            ownSeries.forEach((id, series) -> {
                if (topics.apply(series.key).filter(topic -> topic.id() == id).isEmpty()) {
                    ownSeries.remove(id);
                }
            });
        } catch (RuntimeException failure) {
            failures.log(failure, "Cannot check which topics still exist, so their metrics may be out of date");
        }
    }

    private static void add(CounterSnapshot.Builder counter, Labels labels, LongAdder count) {
        counter.dataPoint(CounterDataPointSnapshot.builder()
                .labels(labels)
                .value(count.sum())
                .build());
    }

    private static Labels labels(TopicKey key) {
        return Labels.of(
                "api",
                key.provider().topicApi().label(),
                "account",
                key.account(),
                "region",
                key.region(),
                "topic",
                key.name());
    }
}
