package dev.polyqueue.engine.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

class CommitOrderTest {

    private final CommitOrder order = new CommitOrder();
    private final List<String> events = new CopyOnWriteArrayList<>();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anEventWaitsForTransactionsThatBeganToCommitEarlier(boolean earlierCommits) throws InterruptedException {
        TransactionSynchronization earlier = beginToCommit("earlier");
        TransactionSynchronization later = beginToCommit("later");
        Thread overtaking = new Thread(() -> later.afterCompletion(TransactionSynchronization.STATUS_COMMITTED));
        overtaking.start();
        await().until(() -> overtaking.getState() == Thread.State.WAITING || !overtaking.isAlive());

        earlier.afterCompletion(
                earlierCommits
                        ? TransactionSynchronization.STATUS_COMMITTED
                        : TransactionSynchronization.STATUS_UNKNOWN);
        overtaking.join();

        assertThat(events).isEqualTo(earlierCommits ? List.of("earlier", "later") : List.of("later"));
    }

    private TransactionSynchronization beginToCommit(String event) {
        TransactionSynchronizationManager.initSynchronization();
        try {
            order.afterCommit(() -> events.add(event));
            TransactionSynchronization turn =
                    TransactionSynchronizationManager.getSynchronizations().get(0);
            turn.beforeCommit(false);
            return turn;
        } finally {
            TransactionSynchronizationManager.clearSynchronization();
        }
    }
}
