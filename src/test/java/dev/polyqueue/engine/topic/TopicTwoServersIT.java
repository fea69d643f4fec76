package dev.polyqueue.engine.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.engine.topic.Subscription.Endpoint;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.ServerPair;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.UsesServerPair;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Each server updates its copy of a topic from the changes alone, and must still end up with the database's state. */
@Slow
@UsesServerPair
class TopicTwoServersIT {

    private static final int WRITERS = 4;
    private static final int ROUNDS = 9;

    private final List<TopicFixture> servers =
            List.of(new TopicFixture(ServerPair.first()), new TopicFixture(ServerPair.second()));

    @Test
    void twoServersAgreeAfterConcurrentChangesToOneTopic() {
        TopicKey key = servers.get(0).create().key();

        IntStream.range(0, WRITERS)
                .mapToObj(writer -> Background.run(() -> write(key, writer)))
                .toList()
                .forEach(CompletableFuture::join);

        List<String> stored = ServerPair.first().database().jdbc().queryForList("""
                SELECT s.name || ' ' || s.tag FROM subscription s JOIN topic t ON t.id = s.topic_id
                WHERE t.name = ? ORDER BY s.name""", String.class, key.name());
        assertThat(stored).hasSize(WRITERS * ROUNDS * 2 / 3);
        for (TopicFixture server : servers) {
            await().untilAsserted(() ->
                    assertThat(seenByPublishers(server.topics, key)).isEqualTo(stored));
        }
    }

    /** Adds subscriptions on one server, and keeps, changes or removes each on the other. */
    private void write(TopicKey key, int writer) {
        TopicService here = servers.get(writer % 2).topics;
        TopicService there = servers.get(1 - writer % 2).topics;
        for (int round = 0; round < ROUNDS; round++) {
            String name = "s" + writer + round;
            here.subscribe(key, new Subscription.Draft(name, Endpoint.external("x"), "PLAIN", tagged("old")));
            assertThat(seenByPublishers(here, key)).contains(name + " old");
            if (round % 3 == 1) {
                there.changeSubscription(key, name, before -> tagged("new"));
                assertThat(seenByPublishers(there, key)).contains(name + " new");
            } else if (round % 3 == 2) {
                there.unsubscribe(key, name);
                assertThat(seenByPublishers(there, key)).doesNotContain(name + " old");
            }
        }
    }

    private static Subscription.Definition tagged(String tag) {
        return new Subscription.Definition(RetrySchedule.BACKOFF, tag);
    }

    private static List<String> seenByPublishers(TopicService topics, TopicKey key) {
        return topics.findCached(key).orElseThrow().subscriptions().stream()
                .map(each -> each.name() + " " + each.definition().tag())
                .toList();
    }
}
