package dev.polyqueue.engine;

import static dev.polyqueue.engine.EngineFixture.get;
import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.testing.CitusCluster;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.UsesExclusiveServer;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A shard moves between a receive and its take-back, which writes all its rows anew. The clock is frozen. */
@Slow
@UsesExclusiveServer
class CitusTakeBackIT {

    private final CitusCluster citus = CitusCluster.get();
    private final TestDatabase database = SharedServer.EXCLUSIVE.get().database();
    private final EngineFixture engine = new EngineFixture(SharedServer.EXCLUSIVE.get());

    @ParameterizedTest
    @EnumSource(names = {"SQS", "SQS_FIFO", "OCI", "OCI_FIFO", "MNS", "MNS_FIFO"})
    void aTakeBackFindsItsOwnReceiveAndNoOther(QueueVariant variant) {
        engine.clock.freeze();
        Queue queue = variant.createWithDeadLetters(engine).source();
        variant.send(engine, queue, "a");
        List<Delivery> unseen = engine.receive(queue, 1);

        assertThat(receiveAfterMoveAndTakeBack(queue, unseen))
                .extracting(Delivery::receipt)
                .containsExactly(unseen.getFirst().receipt());
        assertThat(receiveAfterMoveAndTakeBack(queue, unseen)).isEmpty();
    }

    private List<Delivery> receiveAfterMoveAndTakeBack(Queue queue, List<Delivery> unseen) {
        CitusCluster.dropOrphanedShards(database);
        CitusCluster.Node from = citus.workerOf(database, queue.key().name());
        CitusCluster.Node to = citus.workers().get(from.equals(citus.workers().getFirst()) ? 1 : 0);
        database.jdbc()
                .queryForList(
                        "SELECT citus_move_shard_placement(get_shard_id_for_distribution_column('delivery', ?),"
                                + " ?, ?, ?, ?, 'block_writes')",
                        queue.id(),
                        from.host(),
                        from.port(),
                        to.host(),
                        to.port());
        engine.messages.release(queue, unseen, ReceiptRule.IN_FLIGHT, true);
        get(engine.messages.awaitWrites(queue));
        return engine.receive(queue, 1);
    }
}
