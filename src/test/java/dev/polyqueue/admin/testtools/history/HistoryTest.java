package dev.polyqueue.admin.testtools.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.engine.message.Attempts;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.MessageObserver.Moved;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.RoutedMessage;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.time.SteadyClock;
import dev.polyqueue.testing.PlainQueue;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class HistoryTest {

    private static final int MAX_BYTES = 1 << 20;

    private final History history = new History(MAX_BYTES);
    private final ClockRegistry clocks = new ClockRegistry(new SteadyClock());
    private final EventRecorder recorder =
            new EventRecorder(history, clocks, new ReceiveTracker(clocks, (name, since) -> false));
    private final Queue queue = PlainQueue.of(1, "orders");
    private final Set<String> account = Set.of(queue.account());

    @Test
    void theOldestEventsAreDroppedWhenTheMemoryIsFull() {
        for (int id = 1; id <= 10_000; id++) {
            send(id, 1_000);
        }

        List<MessageEvent> events = allEvents();
        assertThat(events).hasSizeBetween(MAX_BYTES / 2_000, MAX_BYTES / 1_000);
        assertThat(events.get(events.size() - 1).message().id()).isEqualTo(10_000);
        assertThat(events).isSortedAccordingTo((a, b) -> Long.compare(a.number(), b.number()));
    }

    @Test
    void aHistoryIsIncompleteAfterEventsWereDropped() {
        send(1, 1_000);
        assertThat(history.isIncomplete(queue.account(), 0)).isFalse();

        for (int id = 2; id <= 2_000; id++) {
            send(id, 1_000);
        }

        assertThat(history.isIncomplete(queue.account(), 0)).isTrue();
        assertThat(history.isIncomplete(queue.account(), history.lastNumber())).isFalse();
    }

    @Test
    void laterEventsHaveTheBodyToo() {
        send(1, MAX_BYTES / 2);
        delete(1);
        for (int id = 2; id < 1_000; id++) {
            delete(id);
        }

        MessageEvent deletion = allEvents().get(1);
        assertThat(deletion.type()).isEqualTo(EventType.DELETED);
        assertThat(deletion.message().body()).hasSize(MAX_BYTES / 2);
    }

    @Test
    void aResetHidesEventsWithoutErasingThemOrTheirGaps() {
        for (int id = 1; id <= 2_000; id++) {
            send(id, 1_000);
        }
        history.reset(account);
        assertThat(history.sinceReset(account)).isEmpty();
        send(2_001, 1);
        recorder.deleted(queue);

        assertThat(history.sinceReset(account))
                .extracting(event -> event.type() + " " + event.message().id())
                .containsExactly("SENT 2001", "PURGED 2001");
        assertThat(allEvents())
                .hasSizeGreaterThan(100)
                .filteredOn(event -> event.type() == EventType.PURGED)
                .hasSize(1);
        assertThat(new EventCursor(history, account, null).isIncomplete()).isFalse();
        assertThat(new EventCursor(history, account, 0L).isIncomplete()).isTrue();
    }

    @Test
    void theLeastRecentlyUsedAccountIsForgotten() {
        send(1, 1);
        history.reset(Set.of("still in use"));

        for (int i = 0; i < History.MAX_ACCOUNTS; i++) {
            history.reset(Set.of("still in use", "finished " + i));
        }

        assertThat(allEvents()).isEmpty();
        assertThat(history.resetAt("finished 0")).isZero();
        assertThat(history.resetAt("still in use")).isEqualTo(1);
    }

    @Test
    void aMessageMovedToAFifoQueueKeepsItsBodyUntilItsDeletion() {
        Queue fifo = new Queue(2, queue.key(), QueueKind.FIFO, queue.definition(), queue.consumerGroups(), 0, 0, 1);
        byte[] body = {42};
        Message message = new Message(8, body, Attributes.NONE, 1, 0, null, "customer-1", 5, null, Attempts.NONE);
        Receipt receipt = new Receipt(2, 1, 0, 1, 5, 1, 1, 1, "customer-1");
        NewMessage original = NewMessage.standard(body, Attributes.NONE, 0);
        recorder.sent(queue, routed(queue, original), List.of(new SentMessage(7, 0, false, false, 1, 1)));

        recorder.moved(queue, List.of(new Moved(7, 8, fifo, 8, "group", null)));
        recorder.received(
                new Receive(fifo, fifo.primary(), 1, 1, 0, () -> true, null),
                List.of(new Delivery(message, receipt, 1)));
        recorder.deleted(fifo, List.of(receipt), List.of(Settled.DONE));

        assertThat(history.read(Set.of(queue.account()), name -> 0).stream()
                        .filter(event -> event.message().id() == 8)
                        .toList())
                .allSatisfy(event -> assertThat(event.message().body()).isEqualTo(body))
                .extracting(MessageEvent::type)
                .containsExactly(EventType.SENT, EventType.RECEIVED, EventType.DELETED);
    }

    /** Two servers can give the same number to messages of different channels. */
    @Test
    void receivesInTwoMessageGroupsMayShareASequenceNumber() {
        Queue fifo = new Queue(2, queue.key(), QueueKind.FIFO, queue.definition(), queue.consumerGroups(), 0, 0, 1);
        Message first = new Message(7, new byte[1], Attributes.NONE, 1, 0, null, "eu", 5, null, Attempts.NONE);
        Message second = new Message(8, new byte[1], Attributes.NONE, 1, 0, null, "us", 5, null, Attempts.NONE);
        List<Receipt> receipts =
                List.of(new Receipt(2, 1, 0, 2, 5, 1, 1, 1, "eu"), new Receipt(2, 1, 0, 2, 5, 1, 1, 1, "us"));
        recorder.received(
                new Receive(fifo, fifo.primary(), 1, 1, 0, () -> true, null),
                List.of(new Delivery(first, receipts.get(0), 1), new Delivery(second, receipts.get(1), 1)));

        recorder.deleted(fifo, receipts, List.of(Settled.STALE, Settled.STALE));

        assertThat(allEvents())
                .filteredOn(event -> event.type() == EventType.LATE_DELETE)
                .extracting(event -> event.message().id())
                .containsExactly(7L, 8L);
    }

    @Test
    void listenersAreNotifiedAboutTheirAccountsUntilTheyEnd() {
        AtomicInteger heard = new AtomicInteger();
        Runnable end = history.listen(account, heard::incrementAndGet);
        history.listen(Set.of("another"), heard::incrementAndGet);
        send(1, 1);
        end.run();
        send(2, 1);

        assertThat(heard).hasValue(1);
    }

    @Test
    void theLatestEventsOfAllAccountsHaveTheirBodies() {
        for (int id = 1; id <= 500; id++) {
            send(id, 1_000);
        }
        delete(1);

        assertThat(history.latest(0, null, 300))
                .hasSize(300)
                .extracting(MessageEvent::number)
                .startsWith(202L)
                .endsWith(501L);
        assertThat(history.latest(500, null, 10))
                .extracting(event -> event.message().body())
                .containsExactly(new byte[1_000]);
        assertThat(history.latest(0, Set.of("another"), 10)).isEmpty();
    }

    private List<MessageEvent> allEvents() {
        return history.read(account, name -> 0);
    }

    private void send(long id, int size) {
        NewMessage message = NewMessage.standard(new byte[size], Attributes.NONE, 0);
        recorder.sent(queue, routed(queue, message), List.of(new SentMessage(id, 0, false, false, 1, 1)));
    }

    private void delete(long id) {
        Receipt receipt = new Receipt(queue.id(), queue.primary().id(), 0, 1, id, 1, 1, 1, null);
        recorder.deleted(queue, List.of(receipt), List.of(Settled.DONE));
    }

    private static List<RoutedMessage> routed(Queue queue, NewMessage message) {
        return List.of(new RoutedMessage(queue, message, queue.consumerGroups()));
    }
}
