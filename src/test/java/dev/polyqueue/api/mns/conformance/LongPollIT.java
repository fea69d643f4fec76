package dev.polyqueue.api.mns.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.api.mns.conformance.RawMns.Answer;
import dev.polyqueue.engine.message.receiver.ReceiverRegistry;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Long polls. The tests move the clock and count the requests that wait. A wait also ends in real time while the clock
 * is frozen, so all waits are long.
 */
@Contract(value = "3.5", evidence = Evidence.DOCUMENTED)
@UsesExclusiveServer
class LongPollIT {

    private static Mns mns;

    private final TestQueue queue = mns.queue();
    private final RawMns http = mns.http();

    @BeforeAll
    static void start() {
        mns = Mns.frozen(SharedServer.EXCLUSIVE.get());
    }

    @AfterEach
    void endAllLongPolls() {
        mns.pass(Duration.ofSeconds(31));
        awaitWaiting(0);
    }

    @Test
    @Contract(
            value = {"3.5", "A22"},
            evidence = Evidence.DOCUMENTED)
    void aLongPollWithoutMessagesEndsAfterItsWaitSeconds() throws Exception {
        CompletableFuture<Answer> poll = poll("?waitseconds=28");
        mns.pass(Duration.ofMillis(27_999));
        assertThat(poll).isNotDone();
        assertThat(waiting()).isOne();

        mns.pass(Duration.ofMillis(1));

        ended(poll).refused(404, "MessageNotExist");
    }

    @Test
    @Contract(
            value = {"3.5", "A23"},
            evidence = Evidence.DOCUMENTED)
    void aLongPollReceivesAMessageAsSoonAsItIsSent() throws Exception {
        CompletableFuture<Answer> poll = poll("?waitseconds=20");

        queue.put("x");

        assertThat(ended(poll).is(200).text("MessageBody")).isEqualTo("x");
    }

    @Test
    @Contract(
            value = {"3.5", "2.1", "A24"},
            evidence = Evidence.DOCUMENTED)
    void receivesUseTheQueuesPollingWaitSecondsByDefault() throws Exception {
        http.put(queue.path() + "?metaoverride=true", "<Queue><PollingWaitSeconds>28</PollingWaitSeconds></Queue>");
        CompletableFuture<Answer> poll = poll("");
        mns.pass(Duration.ofMillis(27_999));
        assertThat(waiting()).isOne();
        mns.pass(Duration.ofMillis(1));
        ended(poll).refused(404, "MessageNotExist");

        http.get(queue.messages() + "?waitseconds=0").refused(404, "MessageNotExist");
    }

    @Test
    @Contract(
            value = {"3.5", "6", "10", "A25"},
            evidence = Evidence.ASSUMED)
    void waitSecondsMustBeFrom0To30() {
        for (String seconds : List.of("31", "-1", "x", "")) {
            http.get(queue.messages() + "?waitseconds=" + seconds).refused(400, "InvalidArgument");
        }
    }

    @Test
    void aBatchLongPollEndsWithTheFirstMessage() throws Exception {
        CompletableFuture<Answer> poll = poll("?numOfMessages=16&waitseconds=30");

        queue.put("x");

        assertThat(ended(poll).is(200).texts("MessageBody")).containsExactly("x");
    }

    @Test
    @Contract(value = "3.5", evidence = Evidence.ASSUMED)
    void aLongPollReceivesAMessageWhoseDelayEnds() throws Exception {
        queue.put("x", more -> more.setDelaySeconds(5));
        CompletableFuture<Answer> poll = poll("?waitseconds=20");
        mns.pass(Duration.ofMillis(4_999));
        assertThat(waiting()).isOne();

        mns.pass(Duration.ofMillis(1));

        assertThat(ended(poll).is(200).text("MessageBody")).isEqualTo("x");
    }

    @Test
    @Contract(value = "3.5", evidence = Evidence.ASSUMED)
    void aLongPollReceivesAMessageWhoseVisibilityTimeoutEnds() throws Exception {
        queue.put("x");
        String handle = queue.one().getReceiptHandle();
        CompletableFuture<Answer> poll = poll("?waitseconds=20");

        http.put(queue.messages() + "?ReceiptHandle=" + handle + "&VisibilityTimeout=3", "")
                .is(200);
        mns.pass(Duration.ofSeconds(3));

        assertThat(ended(poll).is(200).text("DequeueCount")).isEqualTo("2");
    }

    @Test
    @Contract(value = "2.4", evidence = Evidence.ASSUMED)
    void deletingAQueueEndsItsLongPolls() throws Exception {
        CompletableFuture<Answer> poll = poll("?waitseconds=30");

        http.delete(queue.path()).is(204);

        ended(poll).refused(404, "QueueNotExist");
    }

    @Test
    @Contract(
            value = {"3.7", "A37"},
            evidence = Evidence.DOCUMENTED)
    void peekingDoesNotWaitForMessages() {
        http.put(queue.path() + "?metaoverride=true", "<Queue><PollingWaitSeconds>30</PollingWaitSeconds></Queue>");
        http.get(queue.messages() + "?peekonly=true&waitseconds=30").refused(404, "MessageNotExist");
    }

    private CompletableFuture<Answer> poll(String parameters) {
        CompletableFuture<Answer> poll = http.later(http.request(queue.messages() + parameters));
        awaitWaiting(1);
        return poll;
    }

    private static Answer ended(CompletableFuture<Answer> poll) throws Exception {
        return poll.get(20, TimeUnit.SECONDS);
    }

    private static int waiting() {
        return mns.server().bean(ReceiverRegistry.class).waiting();
    }

    private static void awaitWaiting(int number) {
        await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(2)).until(() -> waiting() == number);
    }
}
