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
import dev.polyqueue.testing.HeldLock;
import dev.polyqueue.testing.Patience;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Gets from a FIFO queue, and busy channels. */
@Contract(value = "3.8", evidence = Evidence.ASSUMED)
class FifoGetIT {

    private final FifoQueue queue = FifoQueue.create();

    @Test
    @Contract(value = "3.8", evidence = Evidence.OBSERVED)
    void aResponseHasMessagesOfOneChannelInOrderAndBusyChannelsAreSkipped() {
        queue.put("a", "a1", "a2");
        queue.put("b", "b1", "b2", "b3");
        queue.put("a", "a3");

        assertThat(List.of(contents(queue.get()), contents(queue.get(2))))
                .containsExactly(List.of("a1", "a2", "a3"), List.of("b1", "b2"));
        assertThat(queue.get()).isEmpty();
    }

    @Test
    @Contract(value = "3.8", evidence = Evidence.OBSERVED)
    void aFilterSelectsOneChannelAndABusyOneIsRefusedAtOnceEvenInALongPoll() {
        queue.put("a", "a1");
        queue.put("b", "b1");

        assertThat(queue.get("c")).isEmpty();
        assertThat(queue.get("b")).extracting(Received::channel).containsExactly("b");
        queue.assertBusy("b");
        queue.poll("b", 30).refused(409, "ChannelBusy");
        assertThat(contents(queue.get("a"))).containsExactly("a1");
    }

    @ParameterizedTest
    @Contract(value = "3.8", evidence = Evidence.OBSERVED)
    @ValueSource(ints = {0, 1, 2})
    void aChannelIsBusyWhileAnyOfItsMessagesIsInFlight(int held) {
        queue.put("a", "0", "1", "2", "3");
        List<Received> batch = new ArrayList<>(queue.get(3));
        Received last = batch.remove(held);

        queue.hide(batch.get(0), 0).ok();
        assertThat(queue.delete(batch.get(1))).isEqualTo(204);

        assertThat(queue.get()).isEmpty();
        queue.assertBusy("a");
        assertThat(queue.delete(last)).isEqualTo(204);
        assertThat(contents(queue.get())).containsExactly(batch.get(0).content(), "3");
    }

    @Test
    @Contract(value = "3.8", evidence = Evidence.DOCUMENTED)
    void extendingOneMessageKeepsTheNextBatchWaiting() {
        queue.put("a", "1", "2", "3");
        Received second = queue.get(2).get(1);
        assertThat(queue.hide(second, 60).at("/id").longValue()).isEqualTo(second.id());

        queue.pass(59);
        assertThat(queue.get()).isEmpty();
        queue.assertBusy("a");

        queue.pass(1);
        assertThat(queue.get()).extracting(Received::deliveryCount).containsExactly(2, 2, 1);
    }

    @Test
    void aReceiptWorksUntilTheNextDelivery() {
        queue.put("a", "1", "2", "3");
        List<Received> batch = queue.get();
        queue.pass(31);

        assertThat(queue.delete(batch.get(0))).isEqualTo(204);
        assertThat(queue.delete(batch.get(0))).isEqualTo(404);
        queue.hide(batch.get(2), 10).ok();
        queue.assertBusy("a");
        queue.pass(10);
        Received again = queue.get(1).get(0);

        assertThat(queue.delete(batch.get(1))).isEqualTo(404);
        queue.hide(batch.get(1), 0).refused(404, "NotAuthorizedOrNotFound");
        assertThat(queue.delete(batch.get(2))).isEqualTo(204);
        assertThat(queue.delete(again)).isEqualTo(204);
    }

    @Test
    void aLateExtensionIsRefusedWhileAnotherConsumerHoldsTheChannel() {
        queue.put("a", "1", "2");
        Received second = queue.get().get(1);
        queue.pass(31);
        Received again = queue.get(1).get(0);

        queue.hide(second, 60).refused(404, "NotAuthorizedOrNotFound");

        assertThat(queue.delete(again)).isEqualTo(204);
        assertThat(contents(queue.get())).containsExactly("2");
    }

    @Test
    void aBatchThatHasTimedOutCanBeExtendedMessageByMessageIfNobodyHasTakenTheChannel() {
        queue.put("a", "1", "2");
        List<Received> batch = queue.get();
        queue.pass(31);

        batch.forEach(message -> queue.hide(message, 60).ok());

        queue.assertBusy("a");
    }

    @Test
    void aVisibilityOf0IsAPeek() {
        queue.put("a", "1", "2");

        received(queue.request("limit=20&visibilityInSeconds=0"));
        List<Received> peeked = received(queue.request("limit=20&visibilityInSeconds=0&channelFilter=a"));

        assertThat(peeked).extracting(Received::deliveryCount).containsExactly(2, 2);
        assertThat(queue.counts("")).containsExactly(2, 0, 0, 0);
        assertThat(queue.delete(peeked.get(0))).isEqualTo(204);
        assertThat(contents(queue.get())).containsExactly("2");
    }

    /** Moving the clock back leaves the rows as a server whose time is behind would find them. */
    @Test
    void aPeekNeverMakesAChannelBusyForAnotherServer() {
        queue.put("a", "1");
        queue.pass(10);
        received(queue.request("visibilityInSeconds=0"));

        queue.pass(-1);

        assertThat(contents(queue.get("a"))).containsExactly("1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anExpiredMessageDoesNotKeepItsChannelBusy(boolean extended) {
        FifoQueue brief = FifoQueue.create("'retentionInSeconds':10");
        brief.put("a", "1");
        Received first = received(brief.request("visibilityInSeconds=" + (extended ? 1 : 600)))
                .get(0);
        if (extended) {
            brief.hide(first, 600).ok();
        }
        brief.pass(9);
        brief.put("a", "2");
        brief.assertBusy("a");

        brief.pass(1);

        assertThat(contents(extended ? brief.get() : brief.get("a"))).containsExactly("2");
        assertThat(brief.delete(first)).isEqualTo(404);
    }

    @Test
    void aWaitingLongPollKeepsWaitingWhenAnotherConsumerTakesItsChannel() throws Exception {
        CompletableFuture<Answer> first = waitingPoll(1);
        CompletableFuture<Answer> second = waitingPoll(2);

        queue.put("a", "1");
        Received taken =
                received(first.get(Patience.MILLIS, TimeUnit.MILLISECONDS)).get(0);
        queue.put("a", "2");
        queue.put("b", "other");
        queue.assertBusy("a");
        assertThat(second).isNotDone();
        queue.delete(taken);

        assertThat(contents(received(second.get(Patience.MILLIS, TimeUnit.MILLISECONDS))))
                .containsExactly("2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLongPollGetsAChannelWhenItsLastMessageLeavesFlight(boolean released) throws Exception {
        queue.put("a", "1", "2");
        List<Received> batch = queue.get();
        queue.hide(batch.get(1), 10).ok();
        queue.hide(batch.get(0), 0).ok();
        CompletableFuture<Answer> poll = Background.call(() -> queue.request("limit=20&timeoutInSeconds=30"));
        awaitWaiting(1);

        if (released) {
            queue.hide(batch.get(1), 0).ok();
        } else {
            queue.pass(10);
        }

        assertThat(contents(received(poll.get(Patience.MILLIS, TimeUnit.MILLISECONDS))))
                .containsExactly("1", "2");
    }

    /** The lock is that of another server's claim, which commits while this one is under way. */
    @Test
    void theCheckAndTheClaimAreOneStepAcrossServers() throws Exception {
        long sequence = queue.put("a", "1").at("/0/sequenceNumber").longValue();
        String name = queue.id().substring(queue.id().lastIndexOf('.') + 1);
        long id = queue.server()
                .database()
                .jdbc()
                .queryForObject("SELECT id FROM queue WHERE name = ?", Long.class, name);
        CompletableFuture<Answer> filtered;

        try (HeldLock other = HeldLock.on(queue.server().database(), "fifo_message_group WHERE queue_id = " + id)) {
            filtered = Background.call(() -> queue.poll("a", 0));
            awaitWaiting(1);
            assertThat(queue.get()).isEmpty();
            other.execute("""
                    UPDATE fifo_delivery SET visible_at = visible_at + 30000, receive_count = 1 WHERE queue_id = %1$d;
                    UPDATE fifo_message_group
                    SET version = version + 1, ready_at = ready_at + 30000, first_timeout_at = ready_at + 30000,
                        last_sequence = %2$d
                    WHERE queue_id = %1$d""".formatted(id, sequence));
            other.commit();
        }

        filtered.get(Patience.MILLIS, TimeUnit.MILLISECONDS).refused(409, "ChannelBusy");
    }

    @Test
    void statsAndListsWorkByChannelAndCountWaitingMessagesAsVisible() {
        String longest = Character.toString(0x1F600).repeat(64);
        queue.put("a", "1", "22", "333");
        queue.put("b", "4444");
        queue.put(longest, "55555");
        queue.get(1);
        Received last = queue.get(longest).get(0);

        assertThat(queue.counts("")).containsExactly(3, 2, 0, 0);
        assertThat(queue.counts("channelId=a")).containsExactly(2, 1, 0, 0);
        assertThat(queue.http()
                        .get(queue.path() + "/stats")
                        .at("/queue/sizeInBytes")
                        .intValue())
                .isEqualTo(15);
        assertThat(queue.http()
                        .get(queue.path() + "/stats?channelId=a")
                        .at("/queue/sizeInBytes")
                        .intValue())
                .isEqualTo(6);
        String list = queue.path() + "/channels?";
        Answer page = queue.http().get(list + "limit=2");
        assertThat(page.texts("/items", "")).containsExactly("a", "b");
        assertThat(queue.http()
                        .get(list + "page=" + page.header("opc-next-page"))
                        .texts("/items", ""))
                .containsExactly(longest);
        assertThat(queue.http().get(list + "channelFilter=b").texts("/items", ""))
                .containsExactly("b");

        assertThat(queue.delete(last)).isEqualTo(204);
        assertThat(queue.channels()).containsExactly("a", "b");
        queue.pass(86_400);
        assertThat(queue.channels()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPurgeFreesItsChannelsAndForgetsTheirDeduplicationIds(boolean byChannel) {
        queue.put("a", "1", "2");
        queue.put("b", "1");
        Received held = queue.get(1).get(0);
        queue.get("b");

        queue.purge("{'purgeType':'NORMAL'" + (byChannel ? ",'channelIds':['a','a','unknown']}" : "}"));

        assertThat(queue.channels()).isEqualTo(byChannel ? List.of("b") : List.of());
        assertThat(queue.delete(held)).isEqualTo(404);
        assertThat(FifoPutIT.duplicates(queue.put("a", "2"))).containsExactly(false);
        assertThat(FifoPutIT.duplicates(queue.put("b", "1"))).containsExactly(byChannel);
        assertThat(contents(queue.get("a"))).containsExactly("2");
        assertThat(queue.poll("b", 0).status()).isEqualTo(byChannel ? 409 : 200);
    }

    @Test
    void aChannelPurgeGoesOnBeyondAThousandMessages() {
        for (int batch = 0; batch < 51; batch++) {
            queue.put(
                    "a",
                    IntStream.range(20 * batch, 20 * batch + 20)
                            .mapToObj(String::valueOf)
                            .toArray(String[]::new));
        }

        queue.purge("{'purgeType':'BOTH','channelIds':['a']}");

        assertThat(queue.counts("")).containsOnly(0);
    }

    /** A short poll that ends behind it shows that it has been to sleep. */
    private CompletableFuture<Answer> waitingPoll(int count) {
        CompletableFuture<Answer> poll = Background.call(() -> queue.poll("a", 30));
        awaitWaiting(count);
        assertThat(queue.get("a")).isEmpty();
        return poll;
    }

    private void awaitWaiting(int count) {
        await().until(() -> queue.server()
                        .bean(ReceiverRegistry.class)
                        .waitingIn(queue.account())
                        .size()
                == count);
    }
}
