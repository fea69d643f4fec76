package dev.polyqueue.engine;

import static dev.polyqueue.engine.EngineFixture.get;
import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Settled.Outcome;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.queue.Queue;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Taking back a receive. The clock stands still unless a test moves it. */
class TakeBackIT {

    private static EngineFixture engine;

    private Queue queue;

    @BeforeAll
    static void start() {
        engine = EngineFixture.withClock();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void earlierReceivesStillCountAndTheirReceiptsStayInvalid(boolean fifo) {
        Delivery first = sendAndReceive(fifo);
        engine.clock.advance(Duration.ofMinutes(1));

        assertThat(takeBack(receive().receipt())).isEqualTo(Outcome.DONE);

        assertThat(engine.delete(queue, first.receipt(), ReceiptRule.IN_FLIGHT)).isNotEqualTo(Outcome.DONE);
        Delivery next = receive();
        assertThat(next.receiveCount()).isEqualTo(2);
        assertThat(next.firstReceivedAt()).isEqualTo(first.firstReceivedAt());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReceiptTakesBackOnlyItsOwnReceiveAndOnlyOnce(boolean fifo) {
        Receipt stale = sendAndReceive(fifo).receipt();
        assertThat(takeBack(stale)).isEqualTo(Outcome.DONE);
        assertThat(takeBack(stale)).isNotEqualTo(Outcome.DONE);
        engine.clock.advance(Duration.ofSeconds(1));
        assertThat(receive().receiveCount()).isEqualTo(1);

        assertThat(takeBack(stale)).isNotEqualTo(Outcome.DONE);

        assertThat(engine.receive(queue, 1)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aReceiveIsTakenBackAfterItsVisibilityTimeout(QueueVariant variant) {
        queue = variant.create(engine);
        variant.send(engine, queue, "a");
        List<Delivery> unseen = engine.receive(queue, 1);
        engine.clock.advance(Duration.ofMinutes(1));

        engine.messages.release(queue, unseen, ReceiptRule.IN_FLIGHT, true);

        assertThat(receive().receiveCount()).isEqualTo(1);
    }

    /** With a frozen clock, both receives leave the message at the same position with the same count. */
    @ParameterizedTest
    @EnumSource
    void aRepeatedTakeBackDoesNotFreeTheNextReceive(QueueVariant variant) {
        queue = variant.create(engine);
        variant.send(engine, queue, "a");
        List<Delivery> unseen = engine.receive(queue, 1);
        engine.messages.release(queue, unseen, ReceiptRule.IN_FLIGHT, true);
        get(engine.messages.awaitWrites(queue));
        assertThat(get(engine.receiving(queue, 1, 30_000, 20_000))).hasSize(1);

        engine.messages.release(queue, unseen, ReceiptRule.IN_FLIGHT, true);

        assertThat(engine.receive(queue, 1)).isEmpty();
    }

    /** As after a lease's renewal whose outcome is unknown. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyUnderTheRuleLatestATakeBackFollowsAnExtension(boolean fifo) {
        Receipt receipt = sendAndReceive(fifo).receipt();
        engine.change(queue, receipt, 60_000, ReceiptRule.ONCE);
        assertThat(takeBack(receipt)).isNotEqualTo(Outcome.DONE);

        get(engine.messages.changeVisibility(queue, List.of(VisibilityChange.takeBack(receipt)), ReceiptRule.LATEST));

        assertThat(receive().receiveCount()).isEqualTo(1);
    }

    private Delivery sendAndReceive(boolean fifo) {
        if (fifo) {
            queue = engine.fifo();
            engine.sendFifo(queue, "group", "1", "a");
        } else {
            queue = engine.standard();
            engine.send(queue, "a");
        }
        return receive();
    }

    private Delivery receive() {
        return engine.receive(queue, 1).get(0);
    }

    private Outcome takeBack(Receipt receipt) {
        return get(engine.messages.changeVisibility(
                        queue, List.of(VisibilityChange.takeBack(receipt)), ReceiptRule.ONCE))
                .get(0)
                .outcome();
    }
}
