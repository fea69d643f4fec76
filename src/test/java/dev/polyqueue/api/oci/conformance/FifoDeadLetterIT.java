package dev.polyqueue.api.oci.conformance;

import static dev.polyqueue.api.oci.conformance.FifoQueue.contents;
import static dev.polyqueue.api.oci.conformance.FifoQueue.received;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.api.oci.conformance.FifoQueue.Received;
import dev.polyqueue.api.oci.conformance.RawOci.Answer;
import dev.polyqueue.engine.message.receiver.ReceiverRegistry;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.Patience;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The dead letters of a FIFO queue. */
@Contract(value = "3.8", evidence = Evidence.ASSUMED)
class FifoDeadLetterIT {

    private final FifoQueue queue = FifoQueue.create("'deadLetterQueueDeliveryCount':1", "'retentionInSeconds':600");
    private final FifoQueue deadLetters = queue.deadLetters();

    @Test
    void afterItsLastAttemptAMessageBecomesADeadLetterAndItsChannelMovesOn() {
        FifoQueue twice = FifoQueue.create("'deadLetterQueueDeliveryCount':2");
        twice.put("a", "1", "2");
        Received first = twice.get(1).get(0);
        twice.pass(30);
        Received second = twice.get(1).get(0);
        twice.pass(30);

        assertThat(contents(twice.get("a"))).containsExactly("2");
        assertThat(twice.delete(second)).isEqualTo(404);
        assertThat(twice.deadLetters().get()).singleElement().satisfies(dead -> {
            assertThat(dead.id()).isEqualTo(first.id());
            assertThat(dead.sequence()).isEqualTo(first.sequence());
            assertThat(dead.deliveryCount()).isEqualTo(3);
        });
    }

    @Test
    void aWholeBatchMovesWithoutAGetAndItsReceiptsEnd() {
        queue.put("a", "1", "2", "3", "4");
        List<Received> batch = queue.get(3);
        queue.pass(30);

        assertThat(queue.delete(batch.get(2))).isEqualTo(404);
        assertThat(queue.counts("channelId=a")).containsExactly(1, 0, 3, 0);
    }

    @Test
    void aMessageMovesWhileItsBatchIsInFlightAndKeepsItsNumberAndPlace() {
        queue.put("a", "1", "2", "3", "4");
        List<Received> batch = queue.get(3);

        queue.hide(batch.get(1), 0).ok();
        assertThat(queue.counts("")).containsExactly(1, 2, 1, 0);
        queue.assertBusy("a");
        Received held = deadLetters.get().get(0);
        queue.hide(batch.get(2), 60).ok();
        queue.hide(batch.get(0), 5).ok();
        queue.pass(5);
        assertThat(queue.counts("")).containsExactly(1, 1, 1, 1);
        deadLetters.assertBusy("a");
        assertThat(deadLetters.get()).isEmpty();
        deadLetters.hide(held, 0).ok();
        queue.pass(55);

        assertThat(deadLetters.get())
                .extracting(Received::sequence)
                .isEqualTo(batch.stream().map(Received::sequence).toList());
        assertThat(contents(queue.get())).containsExactly("4");
    }

    @Test
    void aChannelIsFoundAtOnceAfterADeadLetterHasGoneInFrontOfItsOthers() {
        queue.put("b", "b1");
        queue.put("a", "a1");
        queue.put("b", "b2");
        Received first = queue.get("b").get(0);
        queue.get("a");
        queue.hide(first, 100).ok();
        queue.pass(31);
        assertThat(queue.counts("")).containsExactly(0, 1, 2, 0);
        queue.pass(1);
        assertThat(contents(deadLetters.get())).containsExactly("a1");

        queue.hide(first, 0).ok();

        assertThat(contents(deadLetters.get())).containsExactly("b1", "b2");
    }

    @Test
    void deadLettersAreReadByChannelAndOneBatchAtATime() {
        queue.put("a", "a1", "a2");
        queue.put("b", "b1");
        queue.get();
        queue.get();
        queue.pass(30);

        assertThat(contents(deadLetters.get("b"))).containsExactly("b1");
        Received first = deadLetters.get(1).get(0);
        deadLetters.assertBusy("a");
        assertThat(queue.get("a")).isEmpty();
        assertThat(queue.channels()).isEmpty();
        assertThat(queue.delete(first)).isEqualTo(404);
        assertThat(deadLetters.delete(first)).isEqualTo(204);
        assertThat(contents(deadLetters.get())).containsExactly("a2");
    }

    @Test
    void aLongPollOnTheDeadLettersGetsOneWhenItsLastAttemptEnds() throws Exception {
        queue.put("a", "1", "2");
        Received second = queue.get().get(1);
        CompletableFuture<Answer> poll = Background.call(() -> deadLetters.poll("a", 30));
        await().until(() -> !queue.server()
                .bean(ReceiverRegistry.class)
                .waitingIn(queue.account())
                .isEmpty());

        queue.hide(second, 0).ok();

        assertThat(contents(received(poll.get(Patience.MILLIS, TimeUnit.MILLISECONDS))))
                .containsExactly("2");
    }

    @Test
    void aDeadLetterIsStillADuplicateAndExpiresAsItWouldHave() {
        JsonNode expiry = queue.put("a", "1").at("/0/expireAfter");
        queue.get();
        queue.pass(100);

        assertThat(deadLetters.request("visibilityInSeconds=0").at("/messages/0/expireAfter"))
                .isEqualTo(expiry);
        assertThat(FifoPutIT.duplicates(queue.put("a", "1"))).containsExactly(true);
        queue.pass(500);
        assertThat(deadLetters.get()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"NORMAL, 0, 1", "DLQ, 1, 0", "BOTH, 0, 0"})
    void aChannelPurgeTakesMessagesDeadLettersOrBoth(String type, int messages, int dead) {
        for (String channel : List.of("a", "b")) {
            queue.put(channel, "1", "2");
            queue.get(1);
        }
        queue.pass(30);

        queue.purge("{'purgeType':'" + type + "','channelIds':['a']}");

        assertThat(queue.counts("channelId=a")).containsExactly(messages, 0, dead, 0);
        assertThat(queue.counts("channelId=b")).containsExactly(1, 0, 1, 0);
    }
}
