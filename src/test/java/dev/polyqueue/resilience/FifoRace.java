package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.TestDatabase;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import software.amazon.awssdk.services.sqs.model.Message;

/**
 * A send to a message group and the deletion of its last message, on two servers. The second transaction begins while
 * the first has the lock of the message group, so it must see what was committed after its own start.
 */
final class FifoRace {

    private FifoRace() {}

    /**
     * Runs the race in both orders, and expects the new message to be delivered.
     *
     * @param database a direct way to the database of both servers, which have {@link Node#NO_TIMEOUTS}
     */
    static void assertNothingIsLost(TestDatabase database, Node sender, Node consumer) throws SQLException {
        for (boolean sendIsFirst : List.of(true, false)) {
            SqsQueue sending = sender.createQueue(SqsQueue.FIFO).send("last");
            SqsQueue consuming = sending.through(consumer.sqs());
            Message last = consuming.receiveOne();
            Runnable send = () -> sending.send("new");
            Runnable delete = () -> consuming.delete(last);

            if (sendIsFirst) {
                overlap(database, "INSERT ON fifo_delivery", send, delete);
            } else {
                overlap(database, "DELETE ON fifo_delivery", delete, send);
            }

            assertThat(consuming.receive(10, 20))
                    .as(sendIsFirst ? "after a deletion waited for a send" : "after a send waited for a deletion")
                    .extracting(Message::body)
                    .containsExactly("new");
        }
    }

    private static void overlap(TestDatabase database, String event, Runnable first, Runnable second)
            throws SQLException {
        CompletableFuture<?> both;
        try (Breakpoint breakpoint = new Breakpoint(database, event)) {
            CompletableFuture<?> halted = Background.run(first);
            int pid = breakpoint.awaitHit();
            both = CompletableFuture.allOf(halted, Background.run(second));
            Sql.awaitBlockedBy(database, pid);
        }
        Background.result("both responses", both);
    }
}
