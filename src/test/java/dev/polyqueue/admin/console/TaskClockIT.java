package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.admin.console.ArchivingQueue.Kind;
import dev.polyqueue.admin.testtools.CreatedAccount;
import dev.polyqueue.admin.testtools.TestAccount;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A task with a rate catches up with every advance after its start, even before its first step, and with no other. */
class TaskClockIT {

    @Test
    void aMoveTaskFollowsAFrozenClock() {
        try (CreatedAccount created = CreatedAccount.with("""
                sqs:
                  queues:
                    - name: dead
                    - name: orders
                      deadLetterQueue: {name: dead, maxReceiveCount: 1}
                """)) {
            TestAccount account = created.tools;
            String arn = "arn:aws:sqs:us-east-1:" + account.number + ":";
            String dead = created.url("dead");
            account.post("clock/freeze", "");
            IntStream.range(0, 8).forEach(number -> account.send(dead, "order " + number));
            account.post("clock/advance", "{\"by\":\"1m\"}");

            account.sqs.startMessageMoveTask(start ->
                    start.sourceArn(arn + "dead").destinationArn(arn + "orders").maxNumberOfMessagesPerSecond(1));
            account.post("clock/advance", "{\"by\":\"5s\"}");

            assertSixAreDone(() -> account.sqs
                    .listMessageMoveTasks(list -> list.sourceArn(arn + "dead"))
                    .results()
                    .getFirst()
                    .approximateNumberOfMessagesMoved());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS", "OCI", "MNS"})
    void aBulkTaskFollowsAFrozenClock(Kind kind) {
        try (ArchivingQueue queue = new ArchivingQueue(kind)) {
            IntStream.range(0, 8).forEach(number -> queue.send("order " + number));
            String task = queue.task("delete", "");
            queue.advance("1m");

            queue.client.post(task + "/start?perSecond=1", "");
            queue.advance("5s");

            assertSixAreDone(() -> queue.client.get(task).get("done").longValue());
            queue.client.status("DELETE", task);
        }
    }

    /** The first message is due at once, and one more with each of the five seconds. */
    private static void assertSixAreDone(Callable<Long> done) {
        assertThat(await().until(done, count -> count > 1)).isEqualTo(6);
    }
}
