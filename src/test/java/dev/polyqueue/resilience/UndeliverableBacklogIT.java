package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;

import com.oracle.bmc.queue.model.GetMessage;
import dev.polyqueue.api.oci.conformance.TestQueue;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import java.time.Duration;
import java.util.Collections;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/** One receive gets a deliverable message, however many before it have expired or are due for the dead-letter queue. */
@Extended
class UndeliverableBacklogIT {

    private static final String STALE = "stale";
    private static final String DELIVERABLE = "deliverable";
    private static final int BATCH = 10;

    private static TestDatabase database;
    private static Node node;

    enum Kind {
        STANDARD,
        ONE_MESSAGE_GROUP,
        MANY_MESSAGE_GROUPS
    }

    @BeforeAll
    static void start() {
        database = TestPostgres.newDatabase();
        node = Node.start(database, "polyqueue.cluster.notifications=false"); // as behind a connection pooler
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @ParameterizedTest(name = "{0}, {1} messages, a wait of {2} s")
    @CsvSource({
        "STANDARD, 500, 20",
        "STANDARD, 2000, 0",
        "ONE_MESSAGE_GROUP, 500, 20",
        "ONE_MESSAGE_GROUP, 2000, 0",
        "MANY_MESSAGE_GROUPS, 500, 20",
        "MANY_MESSAGE_GROUPS, 2000, 0"
    })
    void sqsSkipsMessagesThatAreDueForTheDeadLetterQueue(Kind kind, int backlog, int waitSeconds) {
        SqsQueue queue = queueWith(kind, backlog);
        SqsQueue deadLetters = queue.addDeadLetterQueue();
        if (kind == Kind.ONE_MESSAGE_GROUP) { // of which consumers can receive only the first ten messages
            changeStaleMessages("fifo_delivery", "receive_count = 1, first_received_at = sent_at");
        } else {
            receiveAll(backlog, () -> queue.receive().size());
        }
        node.admin().advanceClock(SqsQueue.VISIBILITY_TIMEOUT.plusMinutes(1));
        queue.send(DELIVERABLE);

        assertThat(queue.receive(1, waitSeconds)).extracting(Message::body).containsExactly(DELIVERABLE);

        assertThat(queue.size() + deadLetters.size()).isEqualTo(backlog + 1);
    }

    @ParameterizedTest
    @EnumSource
    void sqsSkipsExpiredMessages(Kind kind) {
        SqsQueue queue = queueWith(kind, 2000);
        node.admin().advanceClock(Duration.ofHours(2));
        queue.send(DELIVERABLE);

        node.server().withoutJobs(() -> {
            queue.set(QueueAttributeName.MESSAGE_RETENTION_PERIOD, "3600"); // moving the clock would remove them

            assertThat(queue.receive(1, 0)).extracting(Message::body).containsExactly(DELIVERABLE);
        });
    }

    @ParameterizedTest(name = "{0} messages, a wait of {1} s")
    @CsvSource({"500, 20", "2000, 0"})
    void ociSkipsMessagesThatAreDueForTheDeadLetterQueue(int backlog, int waitSeconds) {
        TestQueue queue = ociQueueWith(backlog);
        receiveAll(backlog, () -> queue.get(get -> get.visibilityInSeconds(600)).size());
        node.admin().advanceClock(Duration.ofMinutes(11));
        node.oci().update(queue, changes -> changes.deadLetterQueueDeliveryCount(1));
        queue.put(DELIVERABLE);

        assertGets(queue, waitSeconds);
    }

    @ParameterizedTest(name = "{0} messages, a wait of {1} s")
    @CsvSource({"500, 20", "2000, 0"})
    void ociSkipsExpiredMessages(int backlog, int waitSeconds) {
        TestQueue queue = ociQueueWith(backlog);
        queue.put(DELIVERABLE);
        // OCI cannot shorten the retention of a queue.
        changeStaleMessages(
                "delivery", "sent_at = sent_at - " + Duration.ofDays(8).toMillis());

        assertGets(queue, waitSeconds);
    }

    private static SqsQueue queueWith(Kind kind, int backlog) {
        SqsQueue queue = node.createQueue(kind == Kind.STANDARD ? SqsQueue.STANDARD : SqsQueue.FIFO);
        for (int sent = 0; sent < backlog; sent += BATCH) {
            int first = sent;
            queue.send(
                    Collections.nCopies(BATCH, STALE),
                    index -> kind == Kind.MANY_MESSAGE_GROUPS
                            ? "message-group-" + (first + index)
                            : SqsQueue.MESSAGE_GROUP);
        }
        return queue;
    }

    private static TestQueue ociQueueWith(int backlog) {
        TestQueue queue = node.oci().queue();
        for (int sent = 0; sent < backlog; sent += 2 * BATCH) {
            queue.put(Collections.nCopies(2 * BATCH, TestQueue.message(STALE)));
        }
        return queue;
    }

    private static void receiveAll(int backlog, IntSupplier receive) {
        for (int left = backlog; left > 0; ) {
            int received = receive.getAsInt();
            assertThat(received).isPositive();
            left -= received;
        }
    }

    private static void assertGets(TestQueue queue, int waitSeconds) {
        assertThat(queue.get(get -> get.limit(1).timeoutInSeconds(waitSeconds)))
                .extracting(GetMessage::getContent)
                .containsExactly(DELIVERABLE);
    }

    /** Changes the undeliverable messages of all tests, which those that have ended do not mind. */
    private static void changeStaleMessages(String table, String assignments) {
        Sql.run(database, "UPDATE " + table + " SET " + assignments + " WHERE body = '" + STALE + "'");
    }
}
