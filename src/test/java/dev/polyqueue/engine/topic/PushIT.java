package dev.polyqueue.engine.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.DeliveryAttempt;
import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.service.SendRequest;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.time.UniqueIdGenerator;
import dev.polyqueue.engine.topic.Publisher.Entry;
import dev.polyqueue.engine.topic.Push.Outcome;
import dev.polyqueue.engine.topic.Subscription.Endpoint;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.engine.topic.TopicFixture.StoredPush;
import dev.polyqueue.testing.LogCapture;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestPostgres;
import dev.polyqueue.testing.TestServer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;

/** How messages get from a topic to its subscriptions. On a server of its own, since it moves the clock. */
@Slow
class PushIT {

    private static final AtomicInteger ROUND = new AtomicInteger();
    private static final TestPushSender PUSH_SENDER = new TestPushSender();
    private static final Duration PATIENTLY = Duration.ofMinutes(1);
    private static TestServer server;
    private static TopicFixture engine;

    @RegisterExtension
    final LogCapture attemptLog = new LogCapture(PushAttemptRunner.class);

    @RegisterExtension
    final LogCapture dispatcherLog = new LogCapture(Dispatcher.class);

    @BeforeAll
    static void start() {
        server = TestServer.with(
                PushSender.class,
                PUSH_SENDER,
                TestPostgres.newDatabase(),
                "polyqueue.memory-budget=8MB",
                "polyqueue.database.writers=2",
                "polyqueue.push.in-flight=8",
                "polyqueue.push.in-flight-per-endpoint=4");
        engine = new TopicFixture(server);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @AfterEach
    void resetClock() {
        engine.clock.reset();
    }

    @Test
    void aPublishedMessageIsInTheSubscribedQueueBeforeTheResponse() {
        Topic topic = engine.create();
        Queue queue = engine.queue(topic, "at-once");
        engine.subscribe(topic, "s", new Endpoint("at-once", "at-once"), RetrySchedule.BACKOFF, null);

        engine.publish(topic, "hello", null);

        assertThat(engine.receive(queue)).containsExactly("hello");
        assertThat(engine.stored(topic)).isEmpty();
        assertThat(engine.storedMessages(topic)).isZero();
        assertThat(PUSH_SENDER.outcomes("at-once")).containsExactly(Outcome.DELIVERED);
    }

    @Test
    void oneCommitReachesAllQueuesAndWritesNoPush() {
        Topic topic = engine.create();
        Queue first = engine.subscribed(topic, "one-a", QueueKind.STANDARD);
        Queue second = engine.subscribed(topic, "one-b", QueueKind.STANDARD);
        Queue fifo = engine.subscribed(topic, "one-c", QueueKind.FIFO);
        engine.subscribe(topic, "again", new Endpoint("one-a", "one-a"), RetrySchedule.BACKOFF, null);

        whileInsertsFail("publication", "topic_id", topic.id(), () -> engine.publish(topic, "x", null));

        assertThat(writers(topic, first, second, fifo)).hasSize(4).satisfies(PushIT::areOneTransaction);
        assertThat(engine.receive(first)).containsExactly("x", "x");
        assertThat(engine.receive(second)).containsExactly("x");
        assertThat(engine.receive(fifo)).containsExactly("x");
    }

    @Test
    void theSameCommitStoresThePushesForEndpointsAndMissingQueues() {
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        PUSH_SENDER.answer("same", push -> answer);
        Topic topic = engine.createFor("same", RetrySchedule.BACKOFF);
        Queue queue = engine.subscribed(topic, "same-a", QueueKind.STANDARD);
        engine.subscribe(topic, "missing", new Endpoint("same-b", "same-b"), RetrySchedule.BACKOFF, null);
        engine.clock.freeze();

        engine.publish(topic, "x", null);

        List<String> writers = writers(topic, queue);
        answer.complete(true);
        assertThat(writers)
                .as("a message, a publication, two pushes")
                .hasSize(4)
                .satisfies(PushIT::areOneTransaction);
    }

    @Test
    void aPublishThatFailsHalfwayReachesNobody() {
        PUSH_SENDER.answer("half", true);
        Topic topic = engine.createFor("half", RetrySchedule.BACKOFF);
        Queue standard = engine.subscribed(topic, "half-a", QueueKind.STANDARD);
        Queue writtenLast = engine.subscribed(topic, "half-b", QueueKind.FIFO);

        whileInsertsFail(
                "fifo_delivery", "consumer_group_id", writtenLast.primary().id(), () -> {
                    for (int i = 0; i < 5; i++) { // more than the endpoint has room for, should a failure keep it
                        assertThatThrownBy(() -> engine.publish(topic, "failed", null))
                                .hasStackTraceContaining("StoreUnavailable");
                    }
                });

        assertThat(writers(topic, standard, writtenLast)).isEmpty();
        assertThat(PUSH_SENDER.outcomes("half-a")).isEmpty();
        engine.publish(topic, "next", null);
        await().until(() -> PUSH_SENDER.outcomes("half").size() == 1);
        assertThat(PUSH_SENDER.tries("half")).extracting(TestPushSender::body).containsExactly("next");
    }

    @Test
    void oneCommitPublishesSeveralMessagesEachToItsOwnSubscriptions() {
        Topic created = engine.create();
        Queue standard = engine.subscribed(created, "batch-a", QueueKind.STANDARD);
        Queue fifo = engine.subscribed(created, "batch-b", QueueKind.FIFO);
        Topic topic = engine.topics.find(created.key()).orElseThrow();
        List<Subscription> all = topic.subscriptions();

        TopicFixture.get(server.bean(Publisher.class)
                .publish(
                        topic,
                        () -> topic,
                        any -> List.of(
                                new Entry(draft("1"), all),
                                new Entry(draft("2"), all.subList(1, 2)),
                                new Entry(draft("3"), List.of()),
                                new Entry(draft("1"), all))));

        areOneTransaction(writers(topic, standard, fifo));
        assertThat(engine.receive(standard)).containsExactly("1", "1");
        assertThat(engine.receive(fifo)).as("deduplicated").containsExactly("1", "2");
    }

    @Test
    void aPublishNoticesThatAnotherNodeHasDeletedAQueue() {
        Topic topic = engine.create();
        Queue kept = engine.subscribed(topic, "stale-a", QueueKind.STANDARD);
        Queue deleted = engine.subscribed(topic, "stale-b", QueueKind.STANDARD);
        engine.clock.freeze();
        engine.publish(topic, "1", null);
        server.database().jdbc().update("DELETE FROM queue WHERE id = ?", deleted.id());
        server.database().jdbc().update("DELETE FROM active_consumer_group WHERE queue_id = ?", deleted.id());

        engine.publish(topic, "2", null);

        assertThat(engine.receive(kept)).containsExactly("1", "2");
        assertThat(engine.stored(topic)).extracting(StoredPush::failures).containsExactly(1);
    }

    @Test
    void aPublishOfMoreThanTheMemoryBudgetReachesEverySubscriptionOnce() {
        Topic topic = engine.create();
        Queue raw = engine.queue(topic, "large-a");
        Queue enveloped = engine.queue(topic, "large-b");
        Endpoint withEnvelope = new Endpoint(TestPushSender.ENVELOPED, "large-b");
        for (int i = 0; i < 20; i++) {
            engine.subscribe(topic, "a" + i, new Endpoint("large-a", "large-a"), RetrySchedule.BACKOFF, "raw");
            engine.subscribe(topic, "b" + i, withEnvelope, RetrySchedule.BACKOFF, "enveloped");
        }
        String body = "x".repeat(500_000);

        engine.publish(topic, body, "raw");
        assertThat(writers(topic, raw)).hasSize(20).satisfies(PushIT::areOneTransaction);

        engine.publish(topic, body, "enveloped");
        await().until(() -> PUSH_SENDER.outcomes(TestPushSender.ENVELOPED).size() == 20);
        assertThat(PUSH_SENDER.outcomes(TestPushSender.ENVELOPED)).containsOnly(Outcome.DELIVERED);
        assertThat(writers(topic, enveloped)).hasSize(20);
    }

    @Test
    void aStoredMessageThatIsTooLargeForThisServerWaitsAndBlocksNoOther() {
        PUSH_SENDER.answer("oversized", true);
        Topic topic = engine.createFor("oversized", RetrySchedule.BACKOFF);
        engine.clock.freeze();
        long now = engine.clock.now();
        for (String body : List.of("x".repeat(3 << 19), "small")) {
            Publication publication =
                    new Publication(server.bean(UniqueIdGenerator.class).next(), now, now + 600_000, draft(body));
            PushLease due = new PushLease(
                    topic.id(), publication.id(), topic.subscriptions().get(0).id(), now);
            TopicFixture.store(server.bean(PushService.class), publication, due);
        }

        await().until(() -> engine.stored(topic).equals(List.of(new StoredPush(now + 60_000, 0))));
        fastForward(now + 90_000, PATIENTLY);

        assertThat(engine.stored(topic)).hasSize(1);
        assertThat(PUSH_SENDER.tries("oversized"))
                .extracting(TestPushSender::body)
                .containsExactly("small");
        engine.topics.delete(topic.key());
    }

    @Test
    void onlyTheLeaseHolderCanEndAPushWithAMessageAndOnlyOnce() {
        Topic topic = engine.createFor("lease", RetrySchedule.BACKOFF);
        Queue queue = engine.queue(topic, "lease");
        long until = engine.clock.now() + 600_000;
        Publication publication = new Publication(1, 0, until, draft(""));
        long subscription = topic.subscriptions().get(0).id();
        PushLease lease = new PushLease(topic.id(), 1, subscription, until);
        PushLease earlier = new PushLease(topic.id(), 1, subscription, until - 1);
        PushService store = server.bean(PushService.class);
        TopicFixture.store(store, publication, lease);

        NewMessage message = NewMessage.standard(new byte[] {'x'}, Attributes.NONE, 0);
        List<CompletableFuture<Boolean>> ended = Stream.of(earlier, earlier, lease, lease)
                .map(each -> store.end(each, List.of(new SendRequest(queue, List.of(message)))))
                .toList();

        assertThat(ended).map(TopicFixture::get).containsExactly(false, false, true, false);
        assertThat(engine.receive(queue)).containsExactly("x");
        assertThat(engine.storedMessages(topic)).isZero();
    }

    @Test
    void aRetryThatCannotStoreItsMessageKeepsThePushAndUsesUpNoAttempt() {
        Topic topic = engine.create();
        engine.subscribe(topic, "s", new Endpoint("kept", "kept"), RetrySchedule.EXPONENTIAL_DECAY, null);
        engine.clock.freeze();
        long start = engine.clock.now();
        engine.publish(topic, "x", null);
        Queue queue = engine.queue(topic, "kept");

        whileInsertsFail("delivery", "consumer_group_id", queue.primary().id(), () -> {
            engine.clock.advance(Duration.ofSeconds(1));
            await().until(() -> engine.stored(topic).equals(List.of(new StoredPush(start + 2_000, 1))));
        });
        engine.clock.advance(Duration.ofSeconds(1));

        await().until(() -> engine.stored(topic).isEmpty());
        assertThat(engine.receive(queue)).containsExactly("x");
    }

    @Test
    void aMessageThatExpiresWhileNoServerPushesItBecomesADeadLetter() {
        PUSH_SENDER.answer("expires", false);
        Topic topic = engine.createFor("expires", RetrySchedule.EXPONENTIAL_DECAY);
        Queue dead = engine.queue(topic, "expired");
        engine.topics.changeSubscription(topic.key(), "s", before -> before.withDeadLetterQueue("expired"));
        engine.clock.freeze();
        engine.publish(topic, "x", null);
        await().until(() -> PUSH_SENDER.outcomes("expires").size() == 1);

        engine.clock.advance(Duration.ofDays(2));

        await().untilAsserted(() ->
                assertThat(PUSH_SENDER.outcomes("expires")).containsExactly(Outcome.FAILED, Outcome.DEAD_LETTERED));
        assertThat(engine.receive(dead)).containsExactly("x");
        assertThat(engine.storedMessages(topic)).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anExpiredPushsDeadLetterHasItsLastErrorAndOnlyTheTriesThatHappened(boolean toQueue) {
        String name = "expires-" + toQueue;
        PUSH_SENDER.fail(name, "HTTP 500\0");
        Endpoint endpoint = toQueue ? new Endpoint(name, name) : Endpoint.external(name);
        Topic topic = engine.subscribe(engine.create(), "s", endpoint, RetrySchedule.EXPONENTIAL_DECAY, null);
        Queue dead = engine.queue(topic, name + "-dead");
        engine.topics.changeSubscription(topic.key(), "s", before -> before.withDeadLetterQueue(name + "-dead"));
        engine.clock.freeze();
        engine.publish(topic, "x", null);
        await().until(() -> PUSH_SENDER.outcomes(name).size() == 1);

        engine.clock.advance(Duration.ofDays(2));

        await().until(() -> PUSH_SENDER.outcomes(name).contains(Outcome.DEAD_LETTERED));
        DeliveryAttempt last = engine.deliveries(dead)
                .getFirst()
                .message()
                .attempts()
                .entries()
                .getFirst();
        assertThat(last.number()).isOne();
        assertThat(last.error()).contains("expired", toQueue ? "does not exist" : "HTTP 500");
    }

    private static Publication.Draft draft(String body) {
        return new Publication.Draft(body.getBytes(StandardCharsets.UTF_8), Attributes.NONE, null, "");
    }

    /** The transaction that has written each message of the queues, and each publication and push of the topic. */
    private static List<String> writers(Topic topic, Queue... queues) {
        Stream<String> ofQueues = Stream.of(queues)
                .map(queue -> (queue.isFifo() ? "fifo_delivery" : "delivery") + " WHERE queue_id = " + queue.id());
        Stream<String> ofTopic =
                Stream.of("publication", "push").map(table -> table + " WHERE topic_id = " + topic.id());
        JdbcTemplate jdbc = server.database().jdbc();
        return Stream.concat(ofQueues, ofTopic)
                .flatMap(rows -> jdbc.queryForList("SELECT xmin::text FROM " + rows, String.class).stream())
                .toList();
    }

    /** A transaction has another ID on each node of Citus. */
    private static void areOneTransaction(List<? extends String> writers) {
        assertThat(Set.copyOf(writers))
                .hasSizeBetween(1, server.database().messageNodes().size());
    }

    private static void whileInsertsFail(String table, String column, long value, Runnable action) {
        JdbcTemplate jdbc = server.database().jdbc();
        jdbc.execute("ALTER TABLE %s ADD CONSTRAINT on_purpose CHECK (%s <> %d)".formatted(table, column, value));
        try {
            action.run();
        } finally {
            jdbc.execute("ALTER TABLE " + table + " DROP CONSTRAINT on_purpose");
        }
    }

    @Test
    void messagesGoToSubscriptionsWhoseFilterTagMatches() {
        PUSH_SENDER.answer("red", true);
        PUSH_SENDER.answer("all", true);
        Topic topic = engine.create();
        engine.subscribe(topic, "red", Endpoint.external("red"), RetrySchedule.BACKOFF, "red");
        engine.subscribe(topic, "all", Endpoint.external("all"), RetrySchedule.BACKOFF, null);

        engine.publish(topic, "1", null);
        engine.publish(topic, "2", "blue");
        engine.publish(topic, "3", "red");

        await().untilAsserted(() -> assertThat(PUSH_SENDER.outcomes("all")).hasSize(3));
        await().untilAsserted(() -> assertThat(PUSH_SENDER.outcomes("red")).hasSize(1));
        assertThat(PUSH_SENDER.tries("red")).extracting(TestPushSender::body).containsExactly("3");
    }

    @Test
    void aRetriedPushContainsTheCompleteMessage() {
        PUSH_SENDER.answer("whole", push -> CompletableFuture.completedFuture(push.failures() > 0));
        Topic topic = engine.createFor("whole", RetrySchedule.EXPONENTIAL_DECAY);

        Publication published = engine.publish(topic, "w", "tag");

        await().untilAsserted(() ->
                assertThat(PUSH_SENDER.outcomes("whole")).containsExactly(Outcome.FAILED, Outcome.DELIVERED));
        Push second = PUSH_SENDER.tries("whole").get(1);
        assertThat(second.failures()).isEqualTo(1);
        assertThat(second.topic().id()).isEqualTo(topic.id());
        assertThat(second.publication()).usingRecursiveComparison().isEqualTo(published);
    }

    @Test
    void aFailedPushIsRetriedThreeTimesWithBackoff() {
        PUSH_SENDER.answer("backoff", false);
        Topic topic = engine.createFor("backoff", RetrySchedule.BACKOFF);
        engine.clock.freeze();
        engine.publish(topic, "x", null);

        List<Long> pauses = followSchedule(topic, "backoff");

        assertThat(pauses).hasSize(3).allSatisfy(pause -> assertThat(pause).isBetween(10_000L, 20_000L));
        assertThat(PUSH_SENDER.outcomes("backoff"))
                .containsExactly(Outcome.FAILED, Outcome.FAILED, Outcome.FAILED, Outcome.DROPPED);
        assertThat(engine.storedMessages(topic)).isZero();
    }

    @Test
    void aFailedPushIsRetriedForADayWithExponentialDecay() {
        PUSH_SENDER.answer("decay", false);
        Topic topic = engine.createFor("decay", RetrySchedule.EXPONENTIAL_DECAY);
        engine.clock.freeze();
        engine.publish(topic, "x", null);

        List<Long> pauses = followSchedule(topic, "decay");

        assertThat(pauses).hasSize(176).startsWith(1_000L, 2_000L, 4_000L).endsWith(512_000L);
        assertThat(PUSH_SENDER.tries("decay")).hasSize(177);
        assertThat(PUSH_SENDER.outcomes("decay")).last().isEqualTo(Outcome.DROPPED);
        assertThat(engine.stored(topic)).isEmpty();
    }

    @Test
    void pushesAreAttemptedInScheduleOrderWhileTheClockIsMovedForward() {
        List<Long> times = new CopyOnWriteArrayList<>();
        PUSH_SENDER.answer("forward", push -> {
            times.add(engine.clock.now());
            return CompletableFuture.completedFuture(false);
        });
        Topic decay = engine.createFor("forward", RetrySchedule.EXPONENTIAL_DECAY);
        Topic backoff = engine.createFor("forward", RetrySchedule.BACKOFF);
        engine.clock.freeze();
        long start = engine.clock.now();
        engine.publish(decay, "x", null);
        engine.publish(backoff, "y", null);

        fastForward(start + 60_000, PATIENTLY);

        assertThat(times).isSorted().hasSize(10).contains(start + 1_000, start + 3_000, start + 7_000, start + 15_000);
        assertThat(engine.stored(decay)).containsExactly(new StoredPush(start + 63_000, 6));
        assertThat(engine.stored(backoff)).isEmpty();
    }

    @Test
    void pushesStayWithinTheMemoryBudgetWhileTheClockIsMovedForward() {
        MemoryBudget memory = server.bean(MemoryBudget.class);
        List<Long> used = new CopyOnWriteArrayList<>();
        PUSH_SENDER.answer("heavy", push -> {
            used.add(memory.used());
            return CompletableFuture.completedFuture(false);
        });
        Topic topic = engine.createFor("heavy", RetrySchedule.BACKOFF);
        engine.clock.freeze();
        for (int i = 0; i < 20; i++) {
            engine.publish(topic, "x".repeat(500_000), null);
        }
        await().until(() -> PUSH_SENDER.outcomes("heavy").size() == 20);

        fastForward(engine.clock.now() + 600_000, PATIENTLY);

        assertThat(used).hasSize(80).allSatisfy(bytes -> assertThat(bytes).isBetween(500_000L, memory.limit() / 2));
        assertThat(engine.stored(topic)).isEmpty();
        await().until(() -> memory.used() == 0);
    }

    @Test
    void theLeaseIsRenewedBeforeItEndsWhileAnAttemptLasts() {
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        PUSH_SENDER.answer("lasting", push -> answer);
        Topic topic = engine.createFor("lasting", RetrySchedule.BACKOFF);
        engine.clock.freeze();
        engine.publish(topic, "x", null);

        for (int renewals = 0; renewals < 3; renewals++) {
            engine.clock.advance(Duration.ofMillis(PushLeases.LEASE_MILLIS / 2));
            StoredPush renewed = new StoredPush(engine.clock.now() + PushLeases.LEASE_MILLIS, 0);
            await().untilAsserted(() -> assertThat(engine.stored(topic)).containsExactly(renewed));
        }
        answer.complete(true);

        await().until(() -> PUSH_SENDER.outcomes("lasting").equals(List.of(Outcome.DELIVERED)));
        assertThat(PUSH_SENDER.tries("lasting")).hasSize(1);
        assertThat(engine.stored(topic)).isEmpty();
    }

    @Test
    void theClockCanAdvancePastAHungAttemptAndItsResultStillCounts() {
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        PUSH_SENDER.answer("hangs-at-once", push -> answer);
        PUSH_SENDER.answer(
                "hangs-later", push -> push.failures() == 0 ? CompletableFuture.completedFuture(false) : answer);
        Topic atOnce = engine.createFor("hangs-at-once", RetrySchedule.BACKOFF);
        Topic later = engine.createFor("hangs-later", RetrySchedule.BACKOFF);
        engine.clock.freeze();
        long until = engine.clock.now() + 600_000;
        engine.publish(atOnce, "x", null);
        engine.publish(later, "y", null);
        await().until(() -> PUSH_SENDER.outcomes("hangs-later").size() == 1);

        fastForward(until, Duration.ofMillis(200));
        engine.clock.advance(Duration.ofMillis(until - engine.clock.now()));
        await().until(() -> PUSH_SENDER.tries("hangs-later").size() == 2);
        answer.complete(true);

        await().until(() ->
                engine.stored(atOnce).isEmpty() && engine.stored(later).isEmpty());
        assertThat(PUSH_SENDER.tries("hangs-at-once")).hasSize(1);
        assertThat(PUSH_SENDER.tries("hangs-later")).hasSize(2);
    }

    private static void fastForward(long until, Duration maxWait) {
        TopicFixture.get(
                server.bean(Dispatcher.class).fastForward(TopicFixture.ACCOUNT, until, maxWait, Runnable::run));
    }

    /** Moves the clock from one attempt to the next until the push is dropped. Returns the pauses. */
    private static List<Long> followSchedule(Topic topic, String address) {
        List<Long> pauses = new ArrayList<>();
        while (true) {
            int failures = pauses.size() + 1;
            await().pollInterval(Duration.ofMillis(5))
                    .until(() -> PUSH_SENDER.outcomes(address).size() == failures);
            if (PUSH_SENDER.outcomes(address).get(failures - 1) == Outcome.DROPPED) {
                return pauses;
            }
            StoredPush push = engine.stored(topic).get(0);
            assertThat(push.failures()).isEqualTo(failures);
            long pause = push.dueAt() - engine.clock.now();
            pauses.add(pause);
            engine.clock.advance(Duration.ofMillis(pause));
        }
    }

    @Test
    void aPushIsNotRetriedBeforeItIsDue() {
        PUSH_SENDER.answer("early", false);
        Topic topic = engine.createFor("early", RetrySchedule.EXPONENTIAL_DECAY);
        engine.clock.freeze();
        engine.publish(topic, "x", null);
        await().until(() -> PUSH_SENDER.outcomes("early").size() == 1);

        engine.clock.advance(Duration.ofMillis(999));
        awaitSearchForDuePushes();
        assertThat(PUSH_SENDER.tries("early")).hasSize(1);

        engine.clock.advance(Duration.ofMillis(1));
        await().until(() -> PUSH_SENDER.outcomes("early").size() == 2);
    }

    @Test
    void aPushIsDroppedAfterTheRetentionPeriodOfItsTopic() {
        PUSH_SENDER.answer("retention", false);
        Topic topic = engine.createFor("retention", RetrySchedule.EXPONENTIAL_DECAY);
        engine.topics.change(topic.key(), before -> new TopicDefinition(1_024, Duration.ofSeconds(2), Map.of()));
        engine.clock.freeze();
        engine.publish(topic, "x", null);
        await().until(() -> PUSH_SENDER.outcomes("retention").size() == 1);

        engine.clock.advance(Duration.ofSeconds(1));

        await().untilAsserted(() ->
                assertThat(PUSH_SENDER.outcomes("retention")).containsExactly(Outcome.FAILED, Outcome.DROPPED));
        assertThat(engine.storedMessages(topic)).isZero();
    }

    @Test
    void aPushIsRetriedUntilItsQueueExists() {
        Topic topic = engine.create();
        engine.subscribe(topic, "s", new Endpoint("later", "later"), RetrySchedule.EXPONENTIAL_DECAY, null);
        engine.publish(topic, "x", null);
        assertThat(PUSH_SENDER.outcomes("later")).containsExactly(Outcome.FAILED);

        Queue queue = engine.queue(topic, "later");

        await().untilAsserted(() -> assertThat(engine.receive(queue)).containsExactly("x"));
    }

    @Test
    void anEndpointThatHangsDoesNotDelayOthers() {
        List<CompletableFuture<Boolean>> hanging = new ArrayList<>();
        PUSH_SENDER.answer("hangs", push -> {
            CompletableFuture<Boolean> never = new CompletableFuture<>();
            synchronized (hanging) {
                hanging.add(never);
            }
            return never;
        });
        PUSH_SENDER.answer("well", true);
        Topic slow = engine.createFor("hangs", RetrySchedule.BACKOFF);
        Topic quick = engine.createFor("well", RetrySchedule.BACKOFF);
        for (int i = 0; i < 7; i++) {
            engine.publish(slow, "slow" + i, null);
        }
        engine.publish(quick, "quick", null);
        await().untilAsserted(() -> assertThat(PUSH_SENDER.outcomes("well")).hasSize(1));
        awaitSearchForDuePushes();
        assertThat(PUSH_SENDER.tries("hangs")).hasSize(4);

        PUSH_SENDER.answer("hangs", true);
        synchronized (hanging) {
            hanging.forEach(future -> future.complete(true));
        }
        await().untilAsserted(() -> assertThat(PUSH_SENDER.outcomes("hangs")).hasSize(7));
        assertThat(PUSH_SENDER.tries("hangs"))
                .extracting(TestPushSender::body)
                .containsExactlyInAnyOrder("slow0", "slow1", "slow2", "slow3", "slow4", "slow5", "slow6");
    }

    @Test
    void pushesAreDroppedWithTheirSubscriptionOrTopic() {
        PUSH_SENDER.answer("gone", false);
        Topic one = engine.createFor("gone", RetrySchedule.EXPONENTIAL_DECAY);
        Topic two = engine.createFor("gone", RetrySchedule.EXPONENTIAL_DECAY);
        engine.clock.freeze();
        engine.publish(one, "x", null);
        engine.publish(two, "x", null);
        await().until(() -> PUSH_SENDER.outcomes("gone").size() == 2);

        engine.topics.unsubscribe(one.key(), "s");
        engine.topics.delete(two.key());

        // The clock stays frozen: a retry that is due during the deletion may still be attempted.
        await().until(() -> engine.stored(one).isEmpty() && engine.stored(two).isEmpty());
        assertThat(engine.storedMessages(one) + engine.storedMessages(two)).isZero();
        assertThat(PUSH_SENDER.tries("gone")).hasSize(2);
    }

    @Test
    void publishersAndTheDispatcherTogetherRespectTheSubscriptionsRate() {
        PUSH_SENDER.answer(TestPushSender.THROTTLED, true);
        List<Push> tries = PUSH_SENDER.tries(TestPushSender.THROTTLED);
        Topic topic = engine.createFor(TestPushSender.THROTTLED, RetrySchedule.BACKOFF);
        engine.clock.freeze();
        engine.publish(topic, "at once", null);
        engine.publish(topic, "waits", null);

        for (int second = 2; second <= 100; second++) {
            engine.clock.advance(Duration.ofSeconds(1)); // wakes the dispatcher, which races with the publisher
            engine.publish(topic, "races", null);

            int allowed = second;
            await().pollInterval(Duration.ofMillis(10)).until(() -> tries.size() >= allowed);
            assertThat(tries).hasSize(allowed);
        }

        engine.topics.delete(topic.key());
    }

    @Test
    void aPushThatOutlastsItsLeaseIsSentOnlyOnce() {
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        PUSH_SENDER.answer("long", push -> answer);
        Topic topic = engine.createFor("long", RetrySchedule.BACKOFF);
        engine.publish(topic, "x", null);
        long leasedUntil = engine.stored(topic).get(0).dueAt();

        engine.clock.advance(Duration.ofMinutes(1));
        await().until(() -> engine.stored(topic).get(0).dueAt() > leasedUntil);
        answer.complete(true);

        await().until(() -> engine.stored(topic).isEmpty());
        assertThat(PUSH_SENDER.tries("long")).hasSize(1);
        assertThat(PUSH_SENDER.outcomes("long")).containsExactly(Outcome.DELIVERED);
    }

    @Test
    void anExceptionDuringAPushCountsAsAFailure() {
        PUSH_SENDER.answer("throws", push -> {
            throw new IllegalStateException("on purpose");
        });
        Topic topic = engine.createFor("throws", RetrySchedule.BACKOFF);
        engine.publish(topic, "x", null);
        await().untilAsserted(() -> assertThat(PUSH_SENDER.outcomes("throws")).containsExactly(Outcome.FAILED));
        assertThat(engine.stored(topic)).hasSize(1);
        assertThat(attemptLog.warningsWithStackTrace())
                .contains("Cannot push a message to the subscription s: on purpose");
        engine.topics.delete(topic.key());
    }

    @Test
    void anExceptionAfterAPushIsLogged() {
        PUSH_SENDER.answer(TestPushSender.UNREPORTABLE, true);

        engine.publish(engine.createFor(TestPushSender.UNREPORTABLE, RetrySchedule.BACKOFF), "x", null);

        await().untilAsserted(() -> assertThat(dispatcherLog.warningsWithStackTrace())
                .contains("Cannot complete a push to the subscription s: on purpose"));
    }

    @Test
    void anExceptionDuringAPushToAQueueIsLogged() {
        Topic topic = engine.subscribe(
                engine.create(), "s", new Endpoint(TestPushSender.UNWRITABLE, "late"), RetrySchedule.BACKOFF, null);
        engine.publish(topic, "x", null);
        await().until(() -> PUSH_SENDER.outcomes(TestPushSender.UNWRITABLE).contains(Outcome.FAILED));

        engine.queue(topic, "late");
        engine.clock.advance(Duration.ofSeconds(30));

        await().untilAsserted(() -> assertThat(attemptLog.warningsWithStackTrace())
                .contains("Cannot push a message to the queue late: on purpose"));
        engine.topics.delete(topic.key());
    }

    @Test
    void expiredPushesAreRemoved() {
        PUSH_SENDER.answer("unseen", false);
        Topic topic = engine.createFor("unseen", RetrySchedule.EXPONENTIAL_DECAY);
        engine.publish(topic, "x", null);
        await().until(() -> PUSH_SENDER.outcomes("unseen").size() == 1);

        engine.clock.advance(Duration.ofDays(2));

        await().untilAsserted(() -> assertThat(PUSH_SENDER.outcomes("unseen")).endsWith(Outcome.DROPPED));
        assertThat(engine.stored(topic)).isEmpty();
        assertThat(engine.storedMessages(topic)).isZero();
    }

    /** Stores a push that only a search for due pushes finds, and waits until it is sent: then that search is over. */
    private static void awaitSearchForDuePushes() {
        String address = "round" + ROUND.incrementAndGet();
        PUSH_SENDER.answer(address, true);
        Topic topic = engine.createFor(address, RetrySchedule.BACKOFF);
        long now = engine.clock.now();
        Publication publication = new Publication(
                server.bean(UniqueIdGenerator.class).next(),
                now,
                now + 1_000,
                new Publication.Draft(new byte[0], Attributes.NONE, null, ""));
        PushLease due = new PushLease(
                topic.id(), publication.id(), topic.subscriptions().get(0).id(), now);
        TopicFixture.store(server.bean(PushService.class), publication, due);
        server.bean(Dispatcher.class).wake();
        await().until(() -> PUSH_SENDER.outcomes(address).size() == 1);
    }
}
