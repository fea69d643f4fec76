package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.polyqueue.engine.account.AccountService;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.MessageService;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.Queue.QueueDraft;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.testing.PlainQueue;
import dev.polyqueue.testing.PostgresChoice;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestServer;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The purge of an account locks the queues that it finds. Others can be created and changed while it runs. */
class AccountPurgeRaceIT {

    private static final String ACCOUNT = "734000000034";
    private static final Duration MAX_WAIT = Duration.ofMinutes(1);

    private final TestServer server = TestServer.shared();
    private final TestDatabase database = server.database();
    private final AccountService accounts = server.bean(AccountService.class);
    private final QueueService queues = server.bean(QueueService.class);

    @AfterEach
    void deleteAccount() {
        accounts.delete(ACCOUNT);
    }

    @Test
    void aQueueThatIsCreatedAndChangedMeanwhileTakesMessages() throws SQLException {
        assumeFalse(PostgresChoice.isCitus(), "the coordinator does not see who waits for a lock on a worker");
        Queue old = create("old");
        accounts.keep(ACCOUNT, "kept");
        CompletableFuture<?> purged;
        Queue changed;

        try (HeldLock afterReading = lock("active_consumer_group WHERE queue_id = " + old.id())) {
            QueueKey created;
            try (HeldLock afterPurging = lock("snapshot WHERE account = '" + ACCOUNT + "'")) {
                purged = CompletableFuture.runAsync(() -> accounts.purge(ACCOUNT));
                afterPurging.awaitWaiter();
                created = create("new").key();
            }
            afterReading.awaitWaiter();
            changed = queues.change(created, definition -> definition).orElseThrow();
        }

        assertThat(purged).succeedsWithin(MAX_WAIT);
        Queue current = queues.findAgain(changed).orElseThrow();
        NewMessage message = NewMessage.standard(new byte[1], Attributes.NONE, 0);
        assertThat(server.bean(MessageService.class).send(current, List.of(message)))
                .succeedsWithin(MAX_WAIT);
    }

    private HeldLock lock(String rows) throws SQLException {
        return new HeldLock(database, "SELECT 1 FROM " + rows + " FOR UPDATE");
    }

    private Queue create(String name) {
        QueueKey key = new QueueKey(Dialect.SQS, ACCOUNT, "us-east-1", name);
        QueueDefinition definition = new QueueDefinition(PlainQueue.SETTINGS, Map.of(), Map.of());
        return queues.create(new QueueDraft(key, QueueKind.STANDARD, definition))
                .orElseThrow();
    }
}
