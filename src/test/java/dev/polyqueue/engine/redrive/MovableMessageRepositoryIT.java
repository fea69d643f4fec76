package dev.polyqueue.engine.redrive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.admin.testtools.TestAccount;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.Queue.QueueDraft;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.transaction.TransactionRunner;
import dev.polyqueue.testing.PlainQueue;
import dev.polyqueue.testing.TestServer;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MovableMessageRepositoryIT {

    private final TestServer server = TestServer.shared();
    private final QueueService queues = server.bean(QueueService.class);

    /** A redrive would otherwise store messages according to settings that no longer apply. */
    @Test
    void aDestinationThatHasChangedSinceItWasReadIsNotLocked() {
        QueueKey key = new QueueKey(Provider.AWS, TestAccount.on(server).number, "engine-test", "destination");
        QueueDefinition definition = new QueueDefinition(PlainQueue.SETTINGS, Map.of(), Map.of());
        Queue read = queues.create(new QueueDraft(key, QueueKind.STANDARD, definition))
                .orElseThrow();

        Queue changed = queues.change(key, old -> old.withSettings(PlainQueue.withDelay(Duration.ofMinutes(1))))
                .orElseThrow();

        assertThat(lock(read)).isFalse();
        assertThat(lock(changed)).isTrue();
    }

    private boolean lock(Queue queue) {
        return server.bean(TransactionRunner.class)
                .call(() -> server.bean(MovableMessageRepository.class).lockIfCurrent(queue));
    }
}
