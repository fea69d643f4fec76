package dev.polyqueue.engine;

import static dev.polyqueue.engine.EngineFixture.get;
import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.engine.bulk.BulkAction;
import dev.polyqueue.engine.bulk.BulkTaskService;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.message.search.MessageSearchService;
import dev.polyqueue.engine.message.search.SearchOrder;
import dev.polyqueue.engine.message.search.SearchPage;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.TestSize;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A search misses no message that stays in the queue. These orders read a few messages as the others read many. */
class LiveSearchIT {

    private static final int MESSAGES = 24;
    private static final int HOUR = 3_600_000;

    enum Kind {
        SQS,
        OCI,
        MNS,
        SQS_FIFO,
        OCI_FIFO,
        MNS_FIFO
    }

    private final EngineFixture engine = EngineFixture.withClock();
    private final List<Delivery> held = new ArrayList<>();
    private Queue queue;

    /** Returns the IDs of the messages, which are in up to three buckets or message groups. */
    private List<Long> fill(Kind kind, int count, long delay) {
        queue = switch (kind) {
            case SQS -> engine.standard();
            case OCI -> engine.channelled(0);
            case MNS -> engine.mns(QueueKind.STANDARD, null);
            case SQS_FIFO -> engine.fifo();
            case OCI_FIFO -> engine.channelled(QueueKind.FIFO, 0);
            case MNS_FIFO -> engine.mns(QueueKind.FIFO, null);
        };
        List<NewMessage> messages = IntStream.range(0, count)
                .mapToObj(n -> message(kind, n).withDelay(delay))
                .toList();
        List<Long> ids = get(engine.messages.send(queue, messages)).stream()
                .map(SentMessage::id)
                .toList();
        engine.clock.advance(Duration.ofSeconds(1));
        return ids;
    }

    private static NewMessage message(Kind kind, int number) {
        byte[] body = EngineFixture.bytes("order " + number);
        int part = number % 3;
        String name = "part " + part;
        return switch (kind) {
            case SQS -> NewMessage.fair(body, Attributes.NONE, 0, part == 0 ? name : null);
            case OCI -> NewMessage.inChannel(body, Attributes.NONE, part == 0 ? null : Channel.named(name));
            case MNS -> new NewMessage(body, Attributes.NONE, 0, part + 1, null, null, null);
            case SQS_FIFO, MNS_FIFO -> NewMessage.fifo(body, Attributes.NONE, 0, name, "d" + number);
            case OCI_FIFO -> NewMessage.inFifoChannel(body, Attributes.NONE, Channel.named(name), "d" + number);
        };
    }

    /** Reads one message in each step. */
    private List<Long> search(SearchOrder order, Runnable betweenSteps) {
        MessageSearchService search = TestServer.shared().bean(MessageSearchService.class);
        List<Long> found = new ArrayList<>();
        SearchPage page = null;
        do {
            page = search.next(
                    queue, queue.primary(), EngineFixture.everything(order), page == null ? null : page.end(), 1);
            page.messages().forEach(message -> found.add(message.message().id()));
            betweenSteps.run();
        } while (page.end() != null);
        return found;
    }

    private void consume(Random random) {
        engine.clock.advance(Duration.ofMillis(random.nextInt(2)));
        if (held.isEmpty() || random.nextInt(3) == 0) {
            held.addAll(get(engine.receiving(queue, 1 + random.nextInt(4), random.nextInt(HOUR / 2, HOUR), 0)));
            return;
        }
        Delivery delivery = held.remove(random.nextInt(held.size()));
        switch (random.nextInt(4)) {
            case 0 -> takeBack(List.of(delivery));
            case 1 -> engine.change(queue, delivery.receipt(), random.nextInt(HOUR), ReceiptRule.LATEST);
            default -> engine.change(queue, delivery.receipt(), 0, ReceiptRule.LATEST);
        }
    }

    private void takeBack(List<Delivery> deliveries) {
        engine.messages.release(queue, deliveries, ReceiptRule.LATEST, true);
        get(engine.messages.awaitWrites(queue));
    }

    static Stream<Arguments> kindsAndOrders() {
        return Stream.of(Kind.values())
                .flatMap(kind -> Stream.of(SearchOrder.OLDEST_FIRST, SearchOrder.NEWEST_FIRST)
                        .map(order -> Arguments.of(kind, order)));
    }

    @ParameterizedTest
    @MethodSource("kindsAndOrders")
    void noMessageIsMissedWhileConsumersWorkAndNoneIsRepeatedWhileTheyRest(Kind kind, SearchOrder order) {
        for (int seed = 0; seed < TestSize.of(1, 10); seed++) {
            Random random = new Random(seed);
            List<Long> sent = fill(kind, MESSAGES, 0);
            held.clear();
            held.addAll(get(engine.receiving(queue, MESSAGES / 3, HOUR, 0)));

            List<Long> found = search(order, () -> {
                consume(random);
                consume(random);
            });

            assertThat(found).as("seed %d", seed).hasSameElementsAs(sent);
            assertThat(search(order, () -> {})).as("seed %d", seed).containsExactlyInAnyOrderElementsOf(sent);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS", "OCI", "MNS"})
    void aFirstReceiveAfterATakeBackHidesNoMessage(Kind kind) {
        List<Long> sent = fill(kind, 3, 0);
        takeBack(get(engine.receiving(queue, 3, HOUR, 0)));

        assertAllAreFoundIfReceivedAfterTheFirstStep(sent);
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS", "MNS"})
    void aFirstReceiveAfterAReleaseInTheConsoleHidesNoMessage(Kind kind) {
        List<Long> sent = fill(kind, 3, 60_000);
        List<MessagePosition> delayed = engine.positions(queue, queue.primary());
        TestServer.shared().bean(BulkTaskService.class).apply(queue, queue.primary(), BulkAction.RELEASE, delayed);

        assertAllAreFoundIfReceivedAfterTheFirstStep(sent);
    }

    private void assertAllAreFoundIfReceivedAfterTheFirstStep(List<Long> sent) {
        List<Long> found =
                search(SearchOrder.OLDEST_FIRST, () -> held.addAll(get(engine.receiving(queue, 3, HOUR, 0))));

        assertThat(held)
                .hasSameSizeAs(sent)
                .allMatch(delivery -> delivery.receipt().receiveCount() == 1);
        assertThat(found).hasSameElementsAs(sent);
    }

    @ParameterizedTest
    @EnumSource(names = {"OLDEST_FIRST", "NEWEST_FIRST"})
    void recordsOfMessagesThatAreGoneDoNotEndASearch(SearchOrder order) {
        List<Long> sent = fill(Kind.OCI, 1, 0);
        engine.change(queue, engine.receive(queue, 1).getFirst().receipt(), HOUR, ReceiptRule.LATEST);
        TestServer.shared()
                .database()
                .jdbc()
                .update("""
                INSERT INTO moved_delivery (queue_id, consumer_group_id, bucket, visible_at, id)
                SELECT ?, ?, 0, 0, ? + n FROM generate_series(-5001, 5001) AS n WHERE n <> 0
                """, queue.id(), queue.primary().id(), sent.getFirst());

        try {
            assertThat(search(order, () -> {})).isEqualTo(sent);
        } finally {
            TestServer.shared().database().jdbc().update("DELETE FROM moved_delivery WHERE queue_id = ?", queue.id());
        }
    }
}
