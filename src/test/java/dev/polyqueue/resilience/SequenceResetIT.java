package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.api.mns.conformance.TestTopic;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import software.amazon.awssdk.services.sqs.model.SqsException;

/** The sequences are behind their tables, as they are after a move by logical replication. */
@Slow
@ResourceLock(Resources.SYSTEM_OUT)
@ExtendWith(OutputCaptureExtension.class)
class SequenceResetIT {

    private static final List<String> SEQUENCES =
            List.of("queue_number", "consumer_group_number", "topic_number", "subscription_number");

    private final TestDatabase database = TestPostgres.newDatabase();

    @Test
    void noIdIsUsedTwiceAndAStartingServerRaisesTheSequences(CapturedOutput log) {
        try (Node running = Node.start(database)) {
            running.createQueue(SqsQueue.STANDARD);
            running.createQueue(SqsQueue.STANDARD);
            SqsQueue last = running.createQueue(SqsQueue.STANDARD).send("old");
            Sql.run(database, "SELECT setval('queue_number', 5000000000), setval('topic_number', 5000000000)");
            TestTopic.create(running.mns()).subscribe(running.mns().queue());
            SEQUENCES.forEach(sequence -> Sql.run(database, "SELECT setval('" + sequence + "', 1, false)"));

            // The first two attempts get the IDs of other queues, and the third gets the one that it has just
            // discarded.
            for (int attempt = 1; attempt <= 3; attempt++) {
                assertThatThrownBy(last::purge).isInstanceOf(SqsException.class);
            }
            assertThat(last.size()).isEqualTo(1);

            TestServer.on(database).close();

            SEQUENCES.forEach(sequence -> assertThat(log).contains("Raised the sequence " + sequence));
            last.purge();
            assertThat(last.send("new").receiveOne().body()).isEqualTo("new");
            assertThat(Sql.run(
                            database,
                            "SELECT 1 FROM consumer_group JOIN discarded_consumer_group USING (consumer_group_id)"))
                    .isEmpty();
            Operations.prepare(running).run();
            assertThat(Sql.run(database, "SELECT nextval('queue_number') > 5000000000"))
                    .containsExactly("t");
        }
    }
}
