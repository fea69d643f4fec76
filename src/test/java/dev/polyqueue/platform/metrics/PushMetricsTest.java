package dev.polyqueue.platform.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.topic.Publication;
import dev.polyqueue.engine.topic.Push;
import dev.polyqueue.engine.topic.Push.Outcome;
import dev.polyqueue.engine.topic.RetrySchedule;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Subscription.Endpoint;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** The number of topics with their own series in Prometheus is limited, even as topics come and go. */
class PushMetricsTest {

    private final Map<TopicKey, Topic> there = new HashMap<>();
    private final AtomicBoolean available = new AtomicBoolean(true);
    private final PushMetrics pushes = new PushMetrics(2, key -> Optional.ofNullable(there.get(key)), available::get);

    @Test
    void pushesAreCountedByTopicUpToTheLimitAndThenSummed() {
        Push a = push(1, "a");
        pushes.ended(a, Outcome.DELIVERED, null);
        pushes.ended(a, Outcome.DELIVERED, null);
        pushes.ended(a, Outcome.FAILED, null);
        pushes.ended(push(2, "b"), Outcome.DROPPED, null);
        pushes.ended(push(3, "c"), Outcome.DELIVERED, null);
        pushes.ended(push(4, "d"), Outcome.DELIVERED, null);

        Map<Labels, Double> series = series();

        assertThat(series).hasSize(15);
        assertThat(series.get(labels("mns", "1", "r", "a", "delivered"))).isEqualTo(2);
        assertThat(series.get(labels("mns", "1", "r", "a", "failed"))).isEqualTo(1);
        assertThat(series.get(labels("mns", "1", "r", "b", "dropped"))).isEqualTo(1);
        assertThat(series.get(labels("", "", "", "others", "delivered"))).isEqualTo(2);
    }

    @Test
    void anSnsTopicCountsItsMessagesAndTheSubscriptionsThatSkipThem() {
        Push push = push(1, "a", Provider.AWS);

        pushes.published(push.topic(), push.publication(), List.of(push.subscription()));
        pushes.published(push.topic(), push.publication(), List.of());

        Labels topic = Labels.of("api", "sns", "account", "1", "region", "r", "topic", "a");
        assertThat(series(pushes, "polyqueue_topic_published_messages")).containsEntry(topic, 2.0);
        assertThat(series(pushes, "polyqueue_topic_skipped_pushes")).containsEntry(topic, 1.0);
    }

    @Test
    void deletedTopicsMakeRoomForTheMetricsOfOthers() {
        Push a = push(1, "a");
        pushes.ended(a, Outcome.DELIVERED, null);
        pushes.ended(push(2, "b"), Outcome.DELIVERED, null);
        there.remove(a.topic().key());
        assertThat(series()).hasSize(10);

        Push again = push(5, "a");
        pushes.ended(again, Outcome.DELIVERED, null);

        assertThat(series().get(labels("mns", "1", "r", "a", "delivered"))).isEqualTo(1);
    }

    @Test
    void aRecreatedTopicDoesNotKeepTheMetricsOfTheOldOne() {
        pushes.ended(push(1, "a"), Outcome.DELIVERED, null);
        push(6, "a");
        assertThat(series()).hasSize(5);
    }

    @Test
    void aDeletedTopicIsNoticedOnlyAfterAnOutage() {
        pushes.ended(push(1, "a"), Outcome.DELIVERED, null);
        there.clear();

        available.set(false);
        assertThat(series()).hasSize(10);

        available.set(true);
        assertThat(series()).hasSize(5);
    }

    @Test
    void topicMetricsAreKeptIfALookupFails() {
        PushMetrics cut = new PushMetrics(
                2,
                key -> {
                    throw new IllegalStateException("no connection");
                },
                () -> true);
        cut.ended(push(1, "a"), Outcome.DELIVERED, null);
        assertThat(series(cut)).hasSize(10);
    }

    private Map<Labels, Double> series() {
        return series(pushes);
    }

    private static Map<Labels, Double> series(PushMetrics of) {
        return series(of, "polyqueue_topic_pushes");
    }

    private static Map<Labels, Double> series(PushMetrics of, String name) {
        Map<Labels, Double> series = new HashMap<>();
        of.collect().stream()
                .filter(metric -> metric.getMetadata().getName().equals(name))
                .flatMap(metric -> metric.getDataPoints().stream())
                .forEach(point -> series.put(point.getLabels(), ((CounterDataPointSnapshot) point).getValue()));
        return series;
    }

    private static Labels labels(String api, String account, String region, String topic, String outcome) {
        return Labels.of("api", api, "account", account, "region", region, "topic", topic, "outcome", outcome);
    }

    /** A push of a topic that exists. */
    private Push push(long id, String name) {
        return push(id, name, Provider.ALIBABA);
    }

    private Push push(long id, String name, Provider provider) {
        Subscription subscription = new Subscription(
                id,
                "s",
                Endpoint.external("http://s/"),
                "XML",
                new Subscription.Definition(RetrySchedule.BACKOFF, null),
                0,
                0);
        Topic topic = new Topic(
                id,
                new TopicKey(provider, "1", "r", name),
                new TopicDefinition(1_024, Duration.ofDays(1), Map.of()),
                List.of(subscription),
                0,
                0,
                0);
        there.put(topic.key(), topic);
        return new Push(
                topic,
                subscription,
                new Publication(id, 0, 1, new Publication.Draft(new byte[] {1}, Attributes.NONE, null, "http://x")));
    }
}
