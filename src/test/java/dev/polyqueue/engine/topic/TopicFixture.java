package dev.polyqueue.engine.topic;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Attributes.Attribute;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.Queue.QueueDraft;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.topic.PushChange.Add;
import dev.polyqueue.engine.topic.PushChange.NewPush;
import dev.polyqueue.engine.topic.Subscription.Endpoint;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.testing.AccountClock;
import dev.polyqueue.testing.Patience;
import dev.polyqueue.testing.PlainQueue;
import dev.polyqueue.testing.TestServer;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Topics of a running server, with short methods for what tests often do. */
final class TopicFixture {

    static final String ACCOUNT = "000000000000";

    private static final AtomicInteger NUMBER = new AtomicInteger();
    static final TopicDefinition DEFINITION = new TopicDefinition(65_536, Duration.ofDays(1), Map.of("x", "1"));

    final TestServer server;
    final TopicService topics;
    final AccountClock clock;

    TopicFixture(TestServer server) {
        this.server = server;
        this.topics = server.bean(TopicService.class);
        this.clock = new AccountClock(server.bean(ClockRegistry.class), ACCOUNT);
    }

    static TopicKey newKey() {
        return new TopicKey(Provider.OCI, ACCOUNT, "topic-test", "t" + NUMBER.incrementAndGet());
    }

    Topic create() {
        return topics.create(newKey(), DEFINITION).orElseThrow();
    }

    Topic subscribe(Topic topic, String name, Endpoint endpoint, RetrySchedule retry, @Nullable String tag) {
        Subscription.Draft draft =
                new Subscription.Draft(name, endpoint, "PLAIN", new Subscription.Definition(retry, tag));
        assertThat(topics.subscribe(topic.key(), draft)).isPresent();
        return topics.find(topic.key()).orElseThrow();
    }

    /** A topic with one subscription to an endpoint outside. */
    Topic createFor(String address, RetrySchedule retry) {
        return subscribe(create(), "s", Endpoint.external(address), retry, null);
    }

    Queue queue(Topic topic, String name) {
        return queue(topic, name, QueueKind.STANDARD);
    }

    /** Creates a queue and subscribes it under its name. */
    Queue subscribed(Topic topic, String name, QueueKind kind) {
        subscribe(topic, name, new Endpoint(name, name), RetrySchedule.BACKOFF, null);
        return queue(topic, name, kind);
    }

    private Queue queue(Topic topic, String name, QueueKind kind) {
        return server.bean(QueueService.class)
                .create(new QueueDraft(
                        topic.key().queue(name), kind, new QueueDefinition(PlainQueue.SETTINGS, Map.of(), Map.of())))
                .orElseThrow();
    }

    Publication publish(Topic topic, String body, @Nullable String tag) {
        Attributes attributes = new Attributes(List.of(Attribute.text("k", "STRING", "v")), Map.of("trace", "7"));
        return get(server.bean(Publisher.class)
                .publishByTag(
                        topics.findCached(topic.key()).orElseThrow(),
                        () -> topics.find(topic.key()).orElseThrow(),
                        any -> new Publication.Draft(
                                body.getBytes(StandardCharsets.UTF_8), attributes, tag, "http://here")));
    }

    /** Stores pushes as a publish would, but does not start them. */
    static void store(PushService store, Publication publication, PushLease... leases) {
        List<NewPush> pushes = Stream.of(leases)
                .map(lease -> new NewPush(lease, FailureCounts.NONE))
                .toList();
        get(store.add(new Add(leases[0].topicId(), List.of(publication), pushes), List.of(), () -> {}));
    }

    List<Delivery> deliveries(Queue queue) {
        return get(server.bean(MessageService.class)
                .receive(new Receive(queue, queue.primary(), 10, 30_000, 0, () -> true, null)));
    }

    List<String> receive(Queue queue) {
        return deliveries(queue).stream()
                .map(delivery -> new String(delivery.message().body(), StandardCharsets.UTF_8))
                .toList();
    }

    /** A push as it is stored. */
    record StoredPush(long dueAt, int failures) {}

    List<StoredPush> stored(Topic topic) {
        List<StoredPush> pushes = new ArrayList<>();
        try (Connection connection = server.database().connect();
                PreparedStatement select = connection.prepareStatement(
                        "SELECT due_at, failures FROM push WHERE topic_id = ? ORDER BY publication_id")) {
            select.setLong(1, topic.id());
            try (ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    pushes.add(new StoredPush(rows.getLong(1), rows.getInt(2)));
                }
            }
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
        return pushes;
    }

    long storedMessages(Topic topic) {
        return topics.messageCounts(List.of(topic)).getOrDefault(topic.id(), 0L);
    }

    static <T> T get(CompletableFuture<T> future) {
        try {
            return future.get(Patience.MILLIS, TimeUnit.MILLISECONDS);
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }
}
