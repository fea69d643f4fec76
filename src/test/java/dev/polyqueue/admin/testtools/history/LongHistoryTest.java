package dev.polyqueue.admin.testtools.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.RoutedMessage;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.time.SteadyClock;
import dev.polyqueue.testing.PlainQueue;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Set;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;

/** Counts work as allocated bytes, which do not depend on how busy the machine is. */
class LongHistoryTest {

    private static final int ROUNDS = 300;
    private static final int SENDS = 10;

    private final History history = new History(64 << 20);
    private final ClockRegistry clocks = new ClockRegistry(new SteadyClock());
    private final EventRecorder recorder =
            new EventRecorder(history, clocks, new ReceiveTracker(clocks, (name, since) -> false));
    private final Queue orders = PlainQueue.of(1, "orders");
    private final Set<String> account = Set.of(orders.account());
    private long lastId;

    @Test
    void purgesAddLittleWork() {
        assertReadsAboutAsFastAsSends(round -> {
            send(orders, SENDS);
            recorder.consumerGroupsReplaced(orders, PlainQueue.of(2, "orders"));
        });
    }

    @Test
    void queuesThatAreDeletedAndCreatedAgainAddLittleWork() {
        assertReadsAboutAsFastAsSends(round -> {
            Queue queue = PlainQueue.of(2 + round, "orders");
            send(queue, SENDS);
            recorder.deleted(queue);
        });
    }

    @Test
    void deletionsDoNotRevisitTheMessagesOfOtherQueues() {
        assertReadsAboutAsFastAsSends(round -> {
            Queue queue = PlainQueue.of(2 + round, "temporary-" + round);
            send(orders, SENDS);
            send(queue, SENDS);
            recorder.deleted(queue);
        });
    }

    /** @param round must purge {@link #SENDS} messages */
    private void assertReadsAboutAsFastAsSends(IntConsumer round) {
        send(orders, ROUNDS * SENDS);
        long sendsOnly = work(() -> history.sinceReset(account));
        history.reset(account);
        for (int i = 0; i < ROUNDS; i++) {
            round.accept(i);
        }

        assertThat(work(() -> history.sinceReset(account))).isLessThan(10 * sendsOnly);
        assertThat(history.sinceReset(account))
                .filteredOn(event -> event.type() == EventType.PURGED)
                .hasSize(ROUNDS * SENDS);
    }

    private static long work(Runnable action) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        action.run();
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    private void send(Queue queue, int count) {
        NewMessage message = NewMessage.standard(new byte[10], Attributes.NONE, 0);
        for (int i = 0; i < count; i++) {
            recorder.sent(
                    queue,
                    List.of(new RoutedMessage(queue, message, queue.consumerGroups())),
                    List.of(new SentMessage(++lastId, 0, false, false, 1, 1)));
        }
    }
}
