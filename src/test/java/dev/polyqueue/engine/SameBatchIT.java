package dev.polyqueue.engine;

import static dev.polyqueue.engine.EngineFixture.get;
import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.Settled.Outcome;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A message was received twice, and the receipts of both receives are used in one batch. */
class SameBatchIT {

    private final EngineFixture engine = new EngineFixture(TestServer.shared());

    @ParameterizedTest
    @CsvSource({"LATEST, false", "LATEST, true", "IN_FLIGHT, false", "IN_FLIGHT, true"})
    void onlyTheLatestReceiptDeletes(ReceiptRule rule, boolean latestFirst) {
        Queue queue = queue(rule);

        List<Settled> results = get(engine.messages.delete(queue, receiveTwice(queue, latestFirst), rule));

        assertOnlyLatestIsDone(results, latestFirst);
    }

    @ParameterizedTest
    @CsvSource({"LATEST, false", "LATEST, true", "IN_FLIGHT, false", "IN_FLIGHT, true"})
    void onlyTheLatestReceiptChangesTheVisibility(ReceiptRule rule, boolean latestFirst) {
        Queue queue = queue(rule);
        List<VisibilityChange> changes = receiveTwice(queue, latestFirst).stream()
                .map(receipt -> new VisibilityChange(receipt, 60_000))
                .toList();

        assertOnlyLatestIsDone(get(engine.messages.changeVisibility(queue, changes, rule)), latestFirst);
    }

    private Queue queue(ReceiptRule rule) {
        Queue queue = rule == ReceiptRule.LATEST ? engine.channelled(0) : engine.fifo();
        if (queue.isFifo()) {
            engine.sendFifo(queue, "group", "only", "only");
        } else {
            engine.send(queue, "only");
        }
        return queue;
    }

    private List<Receipt> receiveTwice(Queue queue, boolean latestFirst) {
        Receipt old = get(engine.receiving(queue, 1, 0, 0)).get(0).receipt();
        Receipt latest = get(engine.receiving(queue, 1, 600_000, 0)).get(0).receipt();
        return latestFirst ? List.of(latest, old) : List.of(old, latest);
    }

    private static void assertOnlyLatestIsDone(List<Settled> results, boolean latestFirst) {
        assertThat(results)
                .extracting(result -> result.outcome() == Outcome.DONE)
                .containsExactly(latestFirst, !latestFirst);
    }
}
