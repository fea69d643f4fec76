package dev.polyqueue.engine;

import static dev.polyqueue.engine.EngineFixture.bodies;
import static dev.polyqueue.engine.EngineFixture.bytes;
import static dev.polyqueue.engine.EngineFixture.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.engine.citus.Distribution;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.store.ClaimResult;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.ConsumerGroup.ConsumerGroupDefinition;
import dev.polyqueue.engine.queue.ConsumerGroup.ConsumerGroupDraft;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.queue.QueueSettings.Bucketing;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import dev.polyqueue.engine.transaction.TransactionRunner;
import dev.polyqueue.testing.TestServer;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** In OCI and MNS, a message moves when its last visibility timeout ends, whether or not anybody receives. */
class DueDeadLettersIT {

    private static final long HOUR = 3_600_000;

    /** Well below the half second between two polls. */
    private static final long PROMPT_MILLIS = 200;

    enum Source {
        OCI,
        MNS,
        MNS_FIFO
    }

    /** A queue that allows one receive, and the place of its dead letters. */
    private record Route(Queue source, Queue target, ConsumerGroup deadLetters) {}

    private final TestServer server = TestServer.shared();
    private final EngineFixture engine = EngineFixture.withClock();

    @Test
    void ociMessagesMoveEvenIfNobodyReadsTheQueue() {
        ConsumerGroupDefinition once = new ConsumerGroupDefinition(true, null, 1, Map.of(), Map.of());
        Queue queue = engine.addGroup(engine.channelled(0), new ConsumerGroupDraft("once", true, once))
                .orElseThrow();
        ConsumerGroup group = queue.consumerGroup("once").orElseThrow();
        List<Channel> channels = List.of(Channel.named("a"), Channel.named("b"));
        assertThat(channels).extracting(channel -> channel.bucket() < 0).containsExactly(true, false);
        engine.send(queue, "without a channel");
        channels.forEach(channel ->
                get(engine.messages.send(queue, List.of(NewMessage.inChannel(bytes("x"), Attributes.NONE, channel)))));
        for (int i = 0; i < 3; i++) {
            assertThat(get(receiving(queue, group, HOUR, 0))).hasSize(1);
        }

        engine.clock.advance(Duration.ofHours(1));

        await().until(() -> rows(queue.deadLetterGroup(group).orElseThrow()) == 3);
        assertThat(rows(group)).isZero();
    }

    @Test
    void sqsMessagesMoveOnlyWhenAReceiveEncountersThem() {
        Queue dead = engine.standard();
        Redrive once = new Redrive(dead.key().name(), 1);
        Queue source = engine.create(Provider.AWS, QueueKind.STANDARD, plain -> plain.withRedrive(once));
        engine.send(source, "x");
        get(engine.receiving(source, 1, 0, 0));
        assertThat(engine.receive(dead, 1)).isEmpty();
        assertThat(engine.counts(source).visible()).isOne();
        CompletableFuture<List<Delivery>> poll = engine.receiving(dead, 1, HOUR, 15_000);

        assertThat(engine.receive(source, 1)).isEmpty();

        assertThat(bodies(get(poll))).containsExactly("x");
    }

    @ParameterizedTest
    @EnumSource
    void aLongPollNeedNotWaitForTheNextPollAfterAShortTimeout(Source source) {
        Route route = route(source);
        assertPrompt(route, () -> receiveNew(route, 100).receipt().visibleAt());
    }

    @Test
    void aLongPollNeedNotWaitForTheNextPollAfterARelease() {
        Route route = route(Source.OCI);
        assertPrompt(route, () -> {
            engine.change(route.source, receiveNew(route, HOUR).receipt(), 100, ReceiptRule.LATEST);
            return engine.clock.now() + 100;
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"OCI", "MNS_FIFO"})
    void aLongPollNeedNotWaitForTheNextPollAfterALongTimeout(Source source) {
        Route route = route(source);
        assertPrompt(route, () -> {
            long dueAt = receiveNew(route, 60_000).receipt().visibleAt();
            engine.clock.advance(Duration.ofMillis(dueAt - engine.clock.now() - 1_650));
            return dueAt;
        });
    }

    /**
     * Expects two prompt dead letters in a row. A busy machine may delay some, but a poll that has just moved one
     * would always be late for the next.
     *
     * @param exhaust receives a message for the last time, and returns when it becomes due
     */
    private void assertPrompt(Route route, LongSupplier exhaust) {
        engine.clock.release();
        await().until(() -> IntStream.range(0, 2).allMatch(round -> {
            long dueAt = exhaust.getAsLong();
            assertThat(get(receiving(route.target, route.deadLetters, HOUR, 15_000)))
                    .hasSize(1);
            return engine.clock.now() - dueAt < PROMPT_MILLIS;
        }));
    }

    @ParameterizedTest
    @EnumSource(names = {"OCI", "MNS"})
    void aCountMovesMoreMessagesThanOneTransactionDoes(Source source) {
        Route route = route(source);
        int count = ClaimResult.MAX_REMOVALS + 200;
        get(engine.messages.send(route.source, Collections.nCopies(count, message(route, null))));
        for (int received = 0; received < count; ) {
            received += get(engine.receiving(route.source, 200, HOUR, 0)).size();
        }

        engine.clock.advance(Duration.ofHours(1));

        assertThat(engine.counts(route.source)).isEqualTo(MessageCounts.NONE);
        assertThat(rows(route.deadLetters)).isEqualTo(count);
    }

    @Test
    void aReadDoesNotWaitForTheWriterWhileItHoldsAConnection() {
        Queue queue = route(Source.OCI).source;
        assertThatIllegalStateException()
                .isThrownBy(() -> server.bean(TransactionRunner.class).call(() -> engine.counts(queue)));
    }

    @ParameterizedTest
    @EnumSource
    void nobodyWaitsForALockedTarget(Source source) throws SQLException {
        Route route = route(source);
        receiveNew(route, HOUR);
        try (Connection other = server.database().connect();
                Statement lock = other.createStatement()) {
            other.setAutoCommit(false);
            lock.execute("SELECT 1 FROM active_consumer_group WHERE queue_id = %d AND consumer_group_id = %d FOR UPDATE"
                    .formatted(route.target.id(), route.deadLetters.id()));
            engine.clock.advance(Duration.ofHours(1));

            assertThat(engine.receive(route.source, 1)).isEmpty();
            assertThat(get(receiving(route.target, route.deadLetters, HOUR, 0))).isEmpty();
            assertThat(engine.counts(route.source).visible()).isOne();
            other.rollback();
        }

        assertThat(bodies(get(receiving(route.target, route.deadLetters, HOUR, 0))))
                .containsExactly("x");
    }

    @ParameterizedTest
    @EnumSource
    void aServerThatHasMissedAPurgeOfTheTargetDoesNotDeliverADeadLetterAgain(Source source) {
        Route route = route(source);
        receiveNew(route, HOUR);
        server.database()
                .jdbc()
                .update(
                        "DELETE FROM active_consumer_group WHERE queue_id = ? AND consumer_group_id = ?",
                        route.target.id(),
                        route.deadLetters.id());

        engine.clock.advance(Duration.ofHours(1));

        assertThat(engine.receive(route.source, 1)).isEmpty();
        assertThat(engine.counts(route.source).visible()).isOne();
        engine.queues.delete(route.source.key());
    }

    @Test
    @ResourceLock(UnreachableQueueIT.OUTAGE)
    void aTargetSkipsASourceWhoseCitusWorkerIsDown() {
        Route route = route(Source.MNS);
        receiveNew(route, HOUR);
        Distribution distribution = server.bean(Distribution.class);
        distribution.setUnreachable(Set.of(route.source.id()));
        try {
            engine.clock.advance(Duration.ofHours(1));

            assertThat(engine.receive(route.target, 1)).isEmpty();
            assertThat(engine.counts(route.target)).isEqualTo(MessageCounts.NONE);
        } finally {
            distribution.setUnreachable(Set.of());
        }

        assertThat(engine.receive(route.target, 1)).hasSize(1);
    }

    private Route route(Source source) {
        if (source == Source.OCI) {
            Queue queue = engine.channelled(1);
            return new Route(
                    queue, queue, queue.deadLetterGroup(queue.primary()).orElseThrow());
        }
        Queue dead = engine.mns(QueueKind.STANDARD, null);
        QueueKind kind = source == Source.MNS ? QueueKind.STANDARD : QueueKind.FIFO;
        return new Route(engine.mns(kind, new Redrive(dead.key().name(), 1)), dead, dead.primary());
    }

    private static NewMessage message(Route route, @Nullable String messageGroup) {
        int priority = route.source.settings().bucketing() == Bucketing.PRIORITY ? 8 : 0;
        return new NewMessage(bytes("x"), Attributes.NONE, 0, priority, null, messageGroup, null);
    }

    private Delivery receiveNew(Route route, long visibilityMillis) {
        get(engine.messages.send(route.source, List.of(message(route, route.source.isFifo() ? "g" : null))));
        return get(engine.receiving(route.source, 1, visibilityMillis, 0)).get(0);
    }

    private CompletableFuture<List<Delivery>> receiving(
            Queue queue, ConsumerGroup group, long visibilityMillis, long waitMillis) {
        return engine.messages.receive(new Receive(queue, group, 1, visibilityMillis, waitMillis, () -> true, null));
    }

    /** Counts without the engine, which would move due messages first. */
    private int rows(ConsumerGroup group) {
        return server.database()
                .jdbc()
                .queryForObject("SELECT count(*) FROM delivery WHERE consumer_group_id = ?", Integer.class, group.id());
    }
}
