package dev.polyqueue.engine;

import static dev.polyqueue.engine.EngineFixture.bodies;
import static dev.polyqueue.engine.EngineFixture.get;
import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.Settled.Outcome;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.ConsumerGroup.ConsumerGroupDefinition;
import dev.polyqueue.engine.queue.ConsumerGroup.ConsumerGroupDraft;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The dead-letter group of a consumer group holds the messages that it received too often. */
class DeadLetterGroupIT {

    private final EngineFixture engine = new EngineFixture(TestServer.shared());
    private final Queue queue = engine.channelled(2);
    private final ConsumerGroup side = queue.deadLetterGroup(queue.primary()).orElseThrow();

    @Test
    void messagesMoveToTheDeadLetterSideAfterTheMaximumReceiveCount() {
        engine.send(queue, "m");
        assertThat(receive(queue.primary(), 0).get(0).receiveCount()).isEqualTo(1);
        assertThat(receive(queue.primary(), 0).get(0).receiveCount()).isEqualTo(2);
        assertThat(receive(queue.primary(), 0)).isEmpty();

        assertThat(engine.counts(queue)).isEqualTo(MessageCounts.NONE);
        assertThat(engine.messages.counts(queue, side, null)).isEqualTo(new MessageCounts(1, 0, 0));
        Delivery dead = receive(side, 30_000).get(0);
        assertThat(bodies(List.of(dead))).containsExactly("m");
        assertThat(dead.receiveCount()).isEqualTo(3);
        assertThat(engine.delete(queue, dead.receipt(), ReceiptRule.LATEST)).isEqualTo(Outcome.DONE);
        assertThat(engine.messages.counts(queue, side, null)).isEqualTo(MessageCounts.NONE);
    }

    @Test
    void aReceiveFromTheDeadLetterSideMovesDueMessagesThere() {
        engine.send(queue, "m");
        receive(queue.primary(), 0);
        receive(queue.primary(), 0);
        assertThat(bodies(receive(side, 0))).containsExactly("m");
        assertThat(bodies(receive(side, 0))).as("is never moved again").containsExactly("m");
    }

    @Test
    void aLongPollOfTheDeadLetterSideIsWokenByTheLastVisibilityTimeout() {
        engine.send(queue, "m");
        receive(queue.primary(), 0);
        Delivery last = receive(queue.primary(), 30_000).get(0);
        CompletableFuture<List<Delivery>> waiting = receiving(side, 0, 20_000);
        assertThat(engine.change(queue, last.receipt(), 300, ReceiptRule.LATEST).outcome())
                .isEqualTo(Outcome.DONE);
        assertThat(bodies(get(waiting))).containsExactly("m");
    }

    @Test
    void receiptHandlesOfMessagesDueForDeadLetteringAreInvalid() {
        engine.send(queue, "m");
        receive(queue.primary(), 0);
        Delivery last = receive(queue.primary(), 0).get(0);
        assertThat(engine.delete(queue, last.receipt(), ReceiptRule.LATEST)).isEqualTo(Outcome.GONE);
        assertThat(bodies(receive(side, 0))).containsExactly("m");
    }

    @Test
    void eachConsumerGroupCountsItsReceivesSeparately() {
        ConsumerGroupDraft once =
                new ConsumerGroupDraft("once", true, new ConsumerGroupDefinition(true, null, 1, Map.of(), Map.of()));
        Queue two = engine.addGroup(queue, once).orElseThrow();
        ConsumerGroup consumerGroup = two.consumerGroup("once").orElseThrow();
        engine.send(two, "m");
        receive(two, consumerGroup, 0);
        receive(two, two.primary(), 0);
        assertThat(engine.counts(two)).isEqualTo(new MessageCounts(1, 0, 0));
        assertThat(bodies(receive(two, two.deadLetterGroup(consumerGroup).orElseThrow(), 0)))
                .containsExactly("m");

        Queue one = engine.queues.removeConsumerGroup(two.key(), "once").orElseThrow();
        assertThat(one.allConsumerGroups()).hasSize(2);
    }

    @Test
    void aQueueCanBePurgedWithoutItsDeadLetterSide() {
        engine.send(queue, "dead");
        receive(queue.primary(), 0);
        receive(queue.primary(), 0);
        get(engine.messages.moveDueDeadLetters(queue));
        engine.send(queue, "alive");

        Queue purged = engine.queues
                .purge(queue.key(), consumerGroup -> !consumerGroup.isDeadLetterGroup())
                .orElseThrow();
        assertThat(engine.counts(purged)).isEqualTo(MessageCounts.NONE);
        ConsumerGroup same = purged.deadLetterGroup(purged.primary()).orElseThrow();
        assertThat(same.id()).isEqualTo(side.id());
        assertThat(bodies(receive(purged, same, 0))).containsExactly("dead");
        purged = engine.queues.purge(queue.key()).orElseThrow();
        assertThat(receive(purged, purged.deadLetterGroup(purged.primary()).orElseThrow(), 0))
                .isEmpty();
    }

    @Test
    void aDisabledConsumerGroupKeepsItsMessagesButGetsNoNewOnes() {
        engine.send(queue, "before");
        Queue off = enable(false);
        CompletableFuture<List<Delivery>> waiting = receiving(off, off.primary(), 30_000, 20_000);
        engine.send(off, "lost");
        assertThat(receive(off, off.primary(), 0)).isEmpty();
        assertThat(waiting).isNotDone();
        enable(true);
        assertThat(bodies(get(waiting))).containsExactly("before");
        assertThat(engine.counts(off)).isEqualTo(new MessageCounts(0, 1, 0));
    }

    private Queue enable(boolean enabled) {
        return engine.enablePrimary(queue, enabled);
    }

    private List<Delivery> receive(ConsumerGroup consumerGroup, long visibilityMillis) {
        return receive(queue, consumerGroup, visibilityMillis);
    }

    private List<Delivery> receive(Queue from, ConsumerGroup consumerGroup, long visibilityMillis) {
        return get(receiving(from, consumerGroup, visibilityMillis, 0));
    }

    private CompletableFuture<List<Delivery>> receiving(
            ConsumerGroup consumerGroup, long visibilityMillis, long waitMillis) {
        return receiving(queue, consumerGroup, visibilityMillis, waitMillis);
    }

    private CompletableFuture<List<Delivery>> receiving(
            Queue from, ConsumerGroup consumerGroup, long visibilityMillis, long waitMillis) {
        return engine.messages.receive(
                new Receive(from, consumerGroup, 10, visibilityMillis, waitMillis, () -> true, null));
    }
}
