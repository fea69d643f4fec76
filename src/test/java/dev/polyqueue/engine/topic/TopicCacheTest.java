package dev.polyqueue.engine.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.topic.Subscription.Definition;
import dev.polyqueue.engine.topic.Subscription.Endpoint;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import dev.polyqueue.engine.transaction.DefinitionWeights;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class TopicCacheTest {

    private static final int MIB = 1 << 20;

    @Test
    void aTopicThatOutweighsTheCacheIsLoadedOnce() {
        TopicKey key = new TopicKey(Provider.AWS, TopicFixture.ACCOUNT, "r", "heavy");
        Subscription large = new Subscription(
                1, "s", Endpoint.external("x".repeat(MIB)), "PLAIN", new Definition(RetrySchedule.BACKOFF, null), 0, 0);
        int count = (int) (DefinitionWeights.MAX_CACHED / MIB) + 1;
        Topic topic = new Topic(1, key, TopicFixture.DEFINITION, Collections.nCopies(count, large), 0, 0, 0);
        AtomicInteger loads = new AtomicInteger();
        TopicLoader loader = mock();
        when(loader.version(key)).thenReturn(Optional.of(new TopicVersion(1, 0)));
        when(loader.load(1, null)).thenAnswer(call -> {
            loads.incrementAndGet();
            return Optional.of(topic);
        });
        Duration timeout = Duration.ofSeconds(1);
        TopicCache cache = new TopicCache(loader, new DatabaseTimeouts(timeout, timeout, timeout));

        assertThat(cache.find(key)).isPresent();
        assertThat(cache.find(key)).isPresent();

        assertThat(loads).hasValue(1);
    }
}
