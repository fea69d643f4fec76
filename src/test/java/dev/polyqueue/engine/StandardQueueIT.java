package dev.polyqueue.engine;

import static dev.polyqueue.engine.EngineFixture.bodies;
import static dev.polyqueue.engine.EngineFixture.bytes;
import static dev.polyqueue.engine.EngineFixture.get;
import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.admin.testtools.TestAccount;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Attributes.Attribute;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Settled.Outcome;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.queue.QueueSettings.Bucketing;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import dev.polyqueue.testing.PlainQueue;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The engine on standard queues. */
class StandardQueueIT {

    private static EngineFixture engine;

    @BeforeAll
    static void start() {
        engine = EngineFixture.withClock();
    }

    @Test
    void theCountOfMessagesInFlightIsCurrentEvenIfThereAreMany() {
        int many = 21_000; // other counts are cached above 20,000
        leaveDuplicateInAnotherAccount();
        Queue queue = engine.standard();
        engine.send(queue, Collections.nCopies(many + 5, "m").toArray(String[]::new));
        receiveExactly(queue, many);
        assertThat(engine.messages.countInFlight(queue, queue.primary())).isEqualTo(many);

        receiveExactly(queue, 2);

        assertThat(engine.messages.countInFlight(queue, queue.primary())).isEqualTo(many + 2);
    }

    private static void leaveDuplicateInAnotherAccount() {
        TestAccount other = TestAccount.shared();
        String queue =
                other.sqs.createQueue(create -> create.queueName("orders")).queueUrl();
        assertThat(other.post("faults", "{\"duplicate\":true}").status()).isEqualTo(201);
        other.send(queue, "one");
        assertThat(other.receive(queue)).isNotEmpty();
    }

    private static void receiveExactly(Queue queue, int count) {
        for (int left = count; left > 0; ) {
            left -= EngineFixture.get(engine.receiving(queue, Math.min(left, 1_000), 3_600_000, 0))
                    .size();
        }
    }

    @Test
    void messagesCanBeSentReceivedAndDeleted() {
        Queue queue = engine.standard();
        engine.send(queue, "a", "b", "c");

        List<Delivery> received = engine.receive(queue, 10);

        assertThat(bodies(received)).containsExactly("a", "b", "c");
        assertThat(engine.receive(queue, 10)).isEmpty();
        assertThat(engine.counts(queue)).isEqualTo(new MessageCounts(0, 3, 0));
        for (Delivery delivery : received) {
            assertThat(delivery.receiveCount()).isEqualTo(1);
            assertThat(engine.delete(queue, delivery.receipt(), ReceiptRule.ANY))
                    .isEqualTo(Outcome.DONE);
            assertThat(engine.delete(queue, delivery.receipt(), ReceiptRule.ANY))
                    .isEqualTo(Outcome.GONE);
        }
        assertThat(engine.counts(queue)).isEqualTo(MessageCounts.NONE);
    }

    /** A claim takes only a few large messages, so it cannot serve all receivers that arrived before it. */
    @Test
    void largeMessagesReachAllReceivers() {
        Queue queue = engine.standard();
        String body = "x".repeat(1 << 20);
        int count = 10;
        for (int i = 0; i < count; i++) {
            engine.send(queue, body);
        }
        List<CompletableFuture<List<Delivery>>> receives = Stream.generate(() -> engine.receiving(queue, 1, 30_000, 0))
                .limit(count)
                .toList();
        assertThat(receives).allSatisfy(receive -> assertThat(get(receive)).hasSize(1));
    }

    @Test
    void bodiesAndAttributesAreReturnedUnchanged() {
        Queue queue = engine.standard();
        Attributes attributes = new Attributes(
                List.of(
                        Attribute.text("name", "String.label", "wért"),
                        Attribute.bytes("raw", "Binary", new byte[] {0, 1, -1})),
                Map.of("SenderId", "me"));
        get(engine.messages.send(queue, List.of(NewMessage.standard(new byte[] {0, 10, -128}, attributes, 0))));

        Delivery delivery = engine.receive(queue, 1).get(0);

        assertThat(delivery.message().body()).containsExactly(0, 10, -128);
        assertThat(delivery.message().attributes()).usingRecursiveComparison().isEqualTo(attributes);
    }

    @Test
    void aMessageIsVisibleAgainAfterItsVisibilityTimeout() {
        Queue queue = engine.standard();
        engine.send(queue, "a");
        Receipt first = engine.receive(queue, 1).get(0).receipt();
        CompletableFuture<List<Delivery>> waiting = engine.receiving(queue, 1, 30_000, 600_000);

        engine.clock.advance(Duration.ofSeconds(31));

        Delivery again = get(waiting).get(0);
        assertThat(again.receiveCount()).isEqualTo(2);
        assertThat(engine.delete(queue, first, ReceiptRule.LATEST)).isEqualTo(Outcome.GONE);
        assertThat(engine.delete(queue, first, ReceiptRule.IN_FLIGHT)).isEqualTo(Outcome.GONE);
        assertThat(engine.delete(queue, first, ReceiptRule.ANY)).isEqualTo(Outcome.DONE);
        assertThat(engine.counts(queue)).isEqualTo(MessageCounts.NONE);
    }

    @Test
    void receiptHandlesStayValidAfterAVisibilityChange() {
        Queue queue = engine.standard();
        engine.send(queue, "a");
        Receipt receipt = engine.receive(queue, 1).get(0).receipt();

        Receipt moved =
                engine.change(queue, receipt, 60_000, ReceiptRule.LATEST).receipt();
        assertThat(moved).isNotNull();
        assertThat(engine.change(queue, receipt, 90_000, ReceiptRule.ANY).outcome())
                .isEqualTo(Outcome.DONE);
        engine.clock.advance(Duration.ofSeconds(61));
        assertThat(engine.receive(queue, 1)).isEmpty();
        assertThat(engine.change(queue, receipt, 0, ReceiptRule.ANY).outcome()).isEqualTo(Outcome.DONE);
        assertThat(engine.receive(queue, 1)).hasSize(1);
        assertThat(engine.delete(queue, receipt, ReceiptRule.ANY)).isEqualTo(Outcome.DONE);
        assertThat(engine.change(queue, receipt, 10, ReceiptRule.ANY).outcome()).isEqualTo(Outcome.GONE);
    }

    @Test
    void aDelayedMessageWakesALongPollWhenItsDelayIsOver() {
        Queue queue = engine.standard();
        get(engine.messages.send(queue, List.of(NewMessage.standard(bytes("later"), Attributes.NONE, 20_000))));
        assertThat(engine.receive(queue, 1)).isEmpty();
        assertThat(engine.counts(queue)).isEqualTo(new MessageCounts(0, 0, 1));
        CompletableFuture<List<Delivery>> waiting = engine.receiving(queue, 1, 30_000, 600_000);

        engine.clock.advance(Duration.ofSeconds(21));

        assertThat(bodies(get(waiting))).containsExactly("later");
    }

    @Test
    void aNewMessageWakesALongPoll() {
        Queue queue = engine.standard();
        CompletableFuture<List<Delivery>> waiting = engine.receiving(queue, 1, 30_000, 600_000);
        engine.send(queue, "now");
        assertThat(bodies(get(waiting))).containsExactly("now");
    }

    @Test
    void aLongPollWithoutMessagesEndsEmptyAtItsDeadline() {
        Queue queue = engine.standard();
        CompletableFuture<List<Delivery>> waiting = engine.receiving(queue, 1, 30_000, 300_000);
        engine.clock.advance(Duration.ofSeconds(301));
        assertThat(get(waiting)).isEmpty();
    }

    @Test
    void aPurgeRemovesDelayedAndInFlightMessages() {
        Queue queue = engine.standard();
        engine.send(queue, "a", "b");
        get(engine.messages.send(queue, List.of(NewMessage.standard(bytes("later"), Attributes.NONE, 20_000))));
        Receipt receipt = engine.receive(queue, 1).get(0).receipt();
        CompletableFuture<List<Delivery>> waiting = engine.receiving(queue, 1, 30_000, 600_000);
        get(waiting);
        waiting = engine.receiving(queue, 1, 30_000, 600_000);

        Queue purged = engine.queues.purge(queue.key()).orElseThrow();

        assertThat(engine.counts(purged)).isEqualTo(MessageCounts.NONE);
        assertThat(engine.delete(purged, receipt, ReceiptRule.ANY)).isEqualTo(Outcome.GONE);
        engine.send(purged, "after");
        assertThat(bodies(get(waiting))).containsExactly("after");
    }

    @Test
    void messagesExpireAfterTheRetentionPeriod() {
        Queue queue = engine.create(
                Provider.AWS, QueueKind.STANDARD, settings -> withRetention(settings, Duration.ofMinutes(10)));
        engine.send(queue, "old");
        engine.clock.advance(Duration.ofMinutes(11));
        engine.send(queue, "new");

        assertThat(engine.counts(queue)).isEqualTo(new MessageCounts(1, 0, 0));
        assertThat(bodies(engine.receive(queue, 10))).containsExactly("new");
    }

    @Test
    void messagesMoveToTheDeadLetterQueueAfterTheMaximumReceiveCount() {
        Queue target = engine.standard();
        Queue queue = engine.create(
                Provider.AWS,
                QueueKind.STANDARD,
                settings -> PlainQueue.withRedrive(new Redrive(target.key().name(), 1)));
        long id = engine.send(queue, "poison").get(0).id();
        CompletableFuture<List<Delivery>> waiting = engine.receiving(target, 1, 30_000, 600_000);
        assertThat(get(engine.receiving(queue, 1, 0, 0))).hasSize(1);

        assertThat(engine.receive(queue, 1)).isEmpty();

        Delivery dead = get(waiting).get(0);
        assertThat(dead.message().id()).isEqualTo(id);
        assertThat(dead.message().deadLetterSource()).isEqualTo(queue.key().name());
        assertThat(dead.receiveCount()).isEqualTo(2);
        assertThat(engine.counts(queue)).isEqualTo(MessageCounts.NONE);
    }

    @Test
    void messagesAreReceivedInTheOrderOfTheirPriorities() {
        Queue queue = engine.create(Provider.ALIBABA, QueueKind.STANDARD, settings -> prioritized(settings));
        for (int priority : new int[] {16, 8, 1, 8}) {
            get(engine.messages.send(
                    queue,
                    List.of(new NewMessage(bytes("p" + priority), Attributes.NONE, 0, priority, null, null, null))));
        }
        assertThat(bodies(engine.receive(queue, 3))).containsExactly("p1", "p8", "p8");
        Delivery last = engine.receive(queue, 3).get(0);
        assertThat(engine.delete(queue, last.receipt(), ReceiptRule.IN_FLIGHT)).isEqualTo(Outcome.DONE);
    }

    @Test
    void peekedMessagesCanStillBeReceived() {
        Queue queue = engine.standard();
        engine.send(queue, "a", "b");
        assertThat(engine.queries.peek(queue, queue.primary(), 1)).hasSize(1);
        assertThat(bodies(engine.receive(queue, 10))).containsExactly("a", "b");
    }

    private static dev.polyqueue.engine.queue.QueueSettings withRetention(
            dev.polyqueue.engine.queue.QueueSettings settings, Duration retention) {
        return new dev.polyqueue.engine.queue.QueueSettings(
                settings.delay(),
                settings.visibilityTimeout(),
                retention,
                settings.receiveWait(),
                settings.maximumMessageSize(),
                settings.redrive(),
                settings.deduplicationScope(),
                settings.deduplicationWindow(),
                settings.bucketing());
    }

    private static dev.polyqueue.engine.queue.QueueSettings prioritized(
            dev.polyqueue.engine.queue.QueueSettings settings) {
        return new dev.polyqueue.engine.queue.QueueSettings(
                settings.delay(),
                settings.visibilityTimeout(),
                settings.retention(),
                settings.receiveWait(),
                settings.maximumMessageSize(),
                settings.redrive(),
                settings.deduplicationScope(),
                settings.deduplicationWindow(),
                Bucketing.PRIORITY);
    }
}
