package dev.polyqueue.engine.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.topic.Subscription.Endpoint;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.TestServer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Topics and subscriptions as they are managed. */
class TopicsIT {

    private static final Subscription.Definition ALWAYS = new Subscription.Definition(RetrySchedule.BACKOFF, null);

    private final TopicFixture engine = new TopicFixture(TestServer.shared());
    private final TopicService topics = engine.topics;

    @Test
    void aTopicIsStoredWithAllItsSettings() {
        Topic created = engine.create();
        Topic found = topics.find(created.key()).orElseThrow();

        assertThat(found).isEqualTo(created);
        assertThat(found.definition()).isEqualTo(TopicFixture.DEFINITION);
        assertThat(topics.create(created.key(), TopicFixture.DEFINITION)).isEmpty();
        assertThat(topics.find(new TopicKey(
                        Provider.OCI,
                        "111111111111",
                        "topic-test",
                        created.key().name())))
                .isEmpty();
    }

    @Test
    void aSubscriptionIsStoredWithAllItsSettings() {
        Topic topic = engine.create();
        Endpoint endpoint = new Endpoint("acs:queues/q", "q");
        Topic after = engine.subscribe(topic, "s2", endpoint, RetrySchedule.EXPONENTIAL_DECAY, "red");
        engine.subscribe(topic, "s1", Endpoint.external("x"), RetrySchedule.BACKOFF, null);

        assertThat(after.subscription("s2").orElseThrow())
                .returns(endpoint, Subscription::endpoint)
                .returns("PLAIN", Subscription::format)
                .returns(new Subscription.Definition(RetrySchedule.EXPONENTIAL_DECAY, "red"), Subscription::definition);
        assertThat(topics.find(topic.key()).orElseThrow().subscriptions())
                .extracting(Subscription::name)
                .containsExactly("s1", "s2");
        assertThat(topics.subscribe(topic.key(), new Subscription.Draft("s1", endpoint, "PLAIN", ALWAYS)))
                .isEmpty();
        assertThat(topics.subscribe(TopicFixture.newKey(), new Subscription.Draft("s", endpoint, "PLAIN", ALWAYS)))
                .isEmpty();
    }

    @Test
    void onlyExistingTopicsAndSubscriptionsCanBeChanged() {
        Topic topic = engine.createFor("x", RetrySchedule.BACKOFF);
        TopicDefinition smaller = new TopicDefinition(1_024, Duration.ofHours(1), Map.of());

        assertThat(topics.change(topic.key(), before -> smaller).orElseThrow().definition())
                .isEqualTo(smaller);
        assertThat(topics.change(TopicFixture.newKey(), before -> smaller)).isEmpty();

        Subscription.Definition red = new Subscription.Definition(RetrySchedule.EXPONENTIAL_DECAY, "red");
        assertThat(topics.changeSubscription(topic.key(), "s", before -> red)
                        .orElseThrow()
                        .definition())
                .isEqualTo(red);
        assertThat(topics.changeSubscription(topic.key(), "other", before -> red))
                .isEmpty();
        assertThat(topics.findCached(topic.key()).orElseThrow().definition()).isEqualTo(smaller);
    }

    @Test
    void aFailedTopicChangeStoresNothing() {
        Topic topic = engine.create();
        assertThatThrownBy(() -> topics.change(topic.key(), before -> {
                    throw new IllegalStateException("no");
                }))
                .hasMessage("no");
        assertThat(topics.find(topic.key())).contains(topic);
    }

    @Test
    void deletesATopicWithItsSubscriptions() {
        Topic topic = engine.createFor("x", RetrySchedule.BACKOFF);

        assertThat(topics.delete(topic.key())).isTrue();
        assertThat(topics.delete(topic.key())).isFalse();
        assertThat(topics.findCached(topic.key())).isEmpty();

        Topic again = topics.create(topic.key(), TopicFixture.DEFINITION).orElseThrow();
        assertThat(again.id()).isNotEqualTo(topic.id());
        assertThat(topics.find(topic.key()).orElseThrow().subscriptions()).isEmpty();
    }

    @Test
    void unsubscribingASecondTimeSucceeds() {
        Topic topic = engine.createFor("x", RetrySchedule.BACKOFF);

        topics.unsubscribe(topic.key(), "s");
        topics.unsubscribe(topic.key(), "s");
        topics.unsubscribe(TopicFixture.newKey(), "s");

        assertThat(topics.findCached(topic.key()).orElseThrow().subscriptions()).isEmpty();
    }

    @Test
    void onlyOneOfSeveralConcurrentCreatesOfATopicSucceeds() {
        TopicKey key = TopicFixture.newKey();
        List<CompletableFuture<Boolean>> created = IntStream.range(0, 8)
                .mapToObj(i -> Background.call(
                        () -> topics.create(key, TopicFixture.DEFINITION).isPresent()))
                .toList();
        assertThat(created).extracting(CompletableFuture::join).containsOnlyOnce(true);
    }

    @Test
    void concurrentChangesToSubscriptionsAreAllStored() {
        Topic topic = engine.create();
        List<String> names =
                IntStream.range(0, 8).mapToObj(number -> "s" + number).toList();
        Function<String, Optional<Subscription>> subscribe = name ->
                topics.subscribe(topic.key(), new Subscription.Draft(name, Endpoint.external("x"), "PLAIN", ALWAYS));

        assertThat(atOnce(names, subscribe)).doesNotContain(Optional.empty());
        assertThat(topics.find(topic.key()).orElseThrow().subscriptions())
                .extracting(Subscription::name)
                .containsExactlyElementsOf(names);

        atOnce(names, name -> {
            topics.unsubscribe(topic.key(), name);
            return name;
        });
        assertThat(topics.find(topic.key()).orElseThrow().subscriptions()).isEmpty();
    }

    private static <T> List<T> atOnce(List<String> names, Function<String, T> change) {
        List<CompletableFuture<T>> changes = names.stream()
                .map(name -> Background.call(() -> change.apply(name)))
                .toList();
        return changes.stream().map(CompletableFuture::join).toList();
    }

    @Test
    void topicsAreListedByNameInPages() {
        String account = "listing";
        for (String name : List.of("b%2", "a1", "b_3", "b1", "B1")) {
            topics.create(new TopicKey(Provider.AWS, account, "r", name), TopicFixture.DEFINITION);
        }

        List<TopicHeader> first = topics.list(new TopicListing(Provider.AWS, account, "r", "b", null, 2));
        assertThat(first).extracting(topic -> topic.key().name()).containsExactly("b%2", "b1");
        assertThat(topics.list(new TopicListing(Provider.AWS, account, "r", "b", "b1", 2)))
                .extracting(topic -> topic.key().name())
                .containsExactly("b_3");
        assertThat(topics.list(new TopicListing(Provider.AWS, account, "r", "b_", null, 9)))
                .hasSize(1);
        assertThat(topics.list(new TopicListing(Provider.ALIBABA, account, "r", "", null, 9)))
                .isEmpty();

        assertThat(topics.listNames(new TopicListing(Provider.AWS, account, "r", "", null, 4)))
                .containsExactly("B1", "a1", "b%2", "b1");
        assertThat(topics.listNames(new TopicListing(Provider.AWS, account, "r", "b", "b1", 2)))
                .containsExactly("b_3");
        assertThat(topics.listNames(new TopicListing(Provider.AWS, account, "r", "b_", null, 9)))
                .containsExactly("b_3");
        assertThat(topics.listNames(new TopicListing(Provider.AWS, account, "r", "b%", null, 9)))
                .containsExactly("b%2");
        assertThat(topics.listNames(new TopicListing(Provider.AWS, account, "other", "", null, 9)))
                .isEmpty();
    }
}
