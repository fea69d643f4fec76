package dev.polyqueue.engine.message.receiver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.polyqueue.engine.QueueNotFoundException;
import dev.polyqueue.engine.StoreUnavailableException;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Caller;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.RoutedMessage;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.ConsumerGroup.ConsumerGroupDefinition;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.queue.QueueCache;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueLoader;
import dev.polyqueue.engine.queue.QueueSettings;
import dev.polyqueue.engine.queue.QueueSettings.Bucketing;
import dev.polyqueue.engine.queue.WakeupNotifier;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import dev.polyqueue.testing.InMemoryMessageStore;
import dev.polyqueue.testing.InMemoryMessageStore.RunningClaim;
import dev.polyqueue.testing.Patience;
import dev.polyqueue.testing.PlainQueue;
import dev.polyqueue.testing.TestClock;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * How the waiting receivers of a consumer group are served, by {@link ReceiverRegistry} and {@link WaitList}. The test
 * runs each claim and lets the time pass, so that everything can happen at the worst moment.
 */
class WaitListTest {

    private static final QueueKey KEY = new QueueKey(Provider.AWS, "000000000000", "us-east-1", "orders");
    private static final int GROUP = 1;
    private static final long TIMEOUT = 30_000;
    private static final long WAIT = 20_000;

    private final TestClock clock = new TestClock();
    private final ClockRegistry clocks = new ClockRegistry(clock);
    private final InMemoryMessageStore store = new InMemoryMessageStore(clock);
    private final QueueLoader queueStore = mock(QueueLoader.class);
    private final QueueCache queues =
            new QueueCache(queueStore, new DatabaseTimeouts(Patience.TIMEOUT, Patience.TIMEOUT, Patience.TIMEOUT));
    private final ReceiverRegistry receivers = new ReceiverRegistry(
            store, store, queues, WakeupNotifier.NONE, clock.alarms(), clocks, new MessageObserver() {});
    private final MessageService messages = new MessageService(
            store, store, receivers, List.of(), queues, clocks, new MessageObserver() {}, Runnable::run);
    private final Queue queue = queue(1, PlainQueue.SETTINGS, consumerGroup(GROUP));

    @Nested
    class Claims {

        @Test
        void atMostOneClaimOfAGroupIsRequestedOrRunning() {
            receive(1, 0);
            receive(1, 0);
            assertThat(store.waitingClaims()).isEqualTo(1);

            RunningClaim claim = store.beginClaim();
            receive(1, 0);
            send("a");
            receivers.wake(queue, queue.primary(), clock.now());
            assertThat(store.waitingClaims()).isZero();

            claim.succeed();
            assertThat(store.waitingClaims()).isEqualTo(1);
        }

        @Test
        void oneClaimServesAllReceiversThatArrivedBeforeItBegan() {
            send("a", "b", "c");
            var first = receive(1, 0);
            var second = receive(2, 0);

            assertThat(store.runClaims()).isEqualTo(1);
            assertThat(bodies(first)).containsExactly("a");
            assertThat(bodies(second)).containsExactly("b", "c");
        }

        @Test
        void aReceiverThatArrivesDuringAClaimIsServedByTheNextOne() {
            send("a");
            var first = receive(2, 0);
            RunningClaim claim = store.beginClaim();
            var second = receive(1, 0);
            sendElsewhere("b", 0);

            claim.succeed();
            assertThat(bodies(first)).containsExactly("a");
            assertThat(second).isNotDone();

            store.runClaims();
            assertThat(bodies(second)).containsExactly("b");
        }

        @Test
        void receiversWithDifferentVisibilityTimeoutsAreServedByDifferentClaims() {
            send("a", "b", "c");
            var first = receive(1, 1_000, 0, () -> true);
            var second = receive(1, 2_000, 0, () -> true);
            var third = receive(1, 1_000, 0, () -> true);

            RunningClaim claim = store.beginClaim();
            assertThat(claim.request().visibilityTimeoutMillis()).isEqualTo(1_000);
            assertThat(claim.request().limits()).hasSize(2);
            claim.succeed();
            claim = store.beginClaim();
            assertThat(claim.request().visibilityTimeoutMillis()).isEqualTo(2_000);
            claim.succeed();

            assertThat(bodies(first)).containsExactly("a");
            assertThat(bodies(third)).containsExactly("b");
            assertThat(bodies(second)).containsExactly("c");
        }

        @Test
        void aClaimAsksForAtMost256Messages() {
            List<CompletableFuture<List<Delivery>>> many =
                    Stream.generate(() -> receive(10, 0)).limit(30).toList();

            RunningClaim claim = store.beginClaim();
            assertThat(claim.request().total()).isEqualTo(250);
            claim.succeed();
            store.runClaims();
            assertThat(many).allSatisfy(one -> assertThat(bodies(one)).isEmpty());
        }

        @Test
        void receiversForWhomAClaimHadNoRoomAreServedByTheNextOne() {
            store.limitClaims(1);
            send("a", "b", "c");
            var all = Stream.generate(() -> receive(10, 0)).limit(3).toList();
            store.runClaims();
            assertThat(all.stream().map(WaitListTest::bodies))
                    .containsExactly(List.of("a"), List.of("b"), List.of("c"));
        }

        @Test
        void messagesThatWereTooLargeForOneWaitingReceiverGoToTheNext() {
            store.limitClaims(2); // as a limit of 25 bytes does
            Receive receive = new Receive(queue, queue.primary(), null, 10, 25, TIMEOUT, WAIT, () -> true, null);
            var first = receivers.claimOrWait(receive);
            var second = receivers.claimOrWait(receive);
            store.runClaims();

            send("0123456789", "0123456789", "0123456789");
            store.runClaims();

            assertThat(bodies(first)).hasSize(2);
            assertThat(bodies(second)).hasSize(1);
        }

        @Test
        void oneClaimThatLeavesAReceiverEmptyPutsAllReceiversToSleep() {
            var first = receive(10, WAIT);
            var others = Stream.generate(() -> receive(10, WAIT)).limit(100).toList();
            assertThat(store.runClaims()).isEqualTo(1);

            send("a");
            assertThat(store.runClaims()).isEqualTo(1);
            assertThat(bodies(first)).containsExactly("a");
            assertThat(others).noneMatch(CompletableFuture::isDone);
        }

        @Test
        void aWakeUpDuringAnOutageFailsNoSleepingReceiverAndIsRepeated() {
            var sleeping = receive(1, WAIT);
            store.runClaims();
            send("a");
            var arriving = receive(1, WAIT);

            store.beginClaim().fail();
            assertThat(failure(arriving)).isInstanceOf(StoreUnavailableException.class);
            assertThat(sleeping).isNotDone();
            assertThat(store.waitingClaims()).isZero();

            clock.pass(500);
            store.runClaims();
            assertThat(bodies(sleeping)).containsExactly("a");
        }

        @Test
        void aWokenLongPollEndsAtItsDeadlineThoughItsClaimNeverBegins() {
            var poll = receive(1, WAIT);
            store.runClaims();
            send("a");

            clock.pass(WAIT);
            assertThat(bodies(poll)).isEmpty();
        }

        @Test
        void aReceiveEndsEmptyIfClaimsKeepStoppingEarlyForEightSeconds() {
            store.limitClaims(0);
            var receive = receive(1, 0);
            clock.pass(7_999);
            store.beginClaim().succeed();
            assertThat(receive).isNotDone();

            clock.pass(1);
            store.beginClaim().succeed();
            assertThat(bodies(receive)).isEmpty();
        }

        @ParameterizedTest
        @CsvSource({"CHANNEL, true, 3000", "CHANNEL, false, 0", "PRIORITY, true, 0", "RECEIVE_STATE, true, 0"})
        void onlyATakeBackInAChannelLowersTheWatermarksToTheSendTime(
                Bucketing bucketing, boolean unsent, long lookBack) {
            send("a");
            clock.pass(3_000);
            var received = receive(1, 0);
            store.runClaims();

            messages.release(
                    queue(1, PlainQueue.withBucketing(bucketing), queue.primary()),
                    received.join(),
                    ReceiptRule.LATEST,
                    unsent);

            receive(1, 0);
            assertThat(store.beginClaim().request().visibleSince()).isEqualTo(clock.now() - lookBack);
        }

        @Test
        void theClaimAfterAFailedOneStillLowersTheWatermarks() {
            receive(1, WAIT);
            store.runClaims();
            receivers.wake(queue, queue.primary(), 42);
            store.beginClaim().fail();

            receive(1, 0);
            assertThat(store.beginClaim().request().visibleSince()).isEqualTo(42);
        }

        @Test
        void aFailedClaimDoesNotFailReceiversThatArrivedAfterItBegan() {
            send("a");
            var first = receive(1, WAIT);
            RunningClaim claim = store.beginClaim();
            var second = receive(1, WAIT);

            claim.fail();
            assertThat(failure(first)).isInstanceOf(StoreUnavailableException.class);
            assertThat(second).isNotDone();

            store.runClaims();
            assertThat(bodies(second)).containsExactly("a");
        }

        @Test
        void aStoppingServerFailsNewReceivers() {
            var requested = receive(1, WAIT);

            store.stop();
            var late = receive(1, WAIT);
            assertThat(Stream.of(requested, late))
                    .allSatisfy(one -> assertThat(failure(one)).isInstanceOf(StoreUnavailableException.class));
        }

        @Test
        void aServerThatStopsDuringAClaimDeliversItsMessagesAndFailsTheOthers() {
            send("a");
            var served = receive(1, WAIT);
            RunningClaim claim = store.beginClaim();
            var other = receive(1, WAIT);

            store.stop();
            claim.succeed();
            assertThat(bodies(served)).containsExactly("a");
            assertThat(failure(other)).isInstanceOf(StoreUnavailableException.class);
        }
    }

    @Nested
    class LongPolls {

        @Test
        void aWaitIsEndedEarlyOnlyWhileNoClaimCanFindItAMessage() {
            List<Receive> ended = new ArrayList<>();
            var first = receive(1, WAIT);
            var second = receive(1, WAIT);
            receivers.endWaits(_ -> true, ended::add);
            store.runClaims();
            send("a");
            receivers.endWaits(_ -> true, ended::add);
            RunningClaim claim = store.beginClaim();
            receivers.endWaits(_ -> true, ended::add);
            claim.succeed();
            store.runClaims();
            receivers.endWaits(_ -> false, ended::add);
            assertThat(bodies(first)).containsExactly("a");
            assertThat(second).isNotDone();

            receivers.endWaits(_ -> true, ended::add);

            assertThat(bodies(second)).isEmpty();
            assertThat(ended).hasSize(1);
        }

        @Test
        void aReceiveWithoutWaitEndsWithItsFirstClaim() {
            var receive = receive(1, 0);
            store.runClaims();
            assertThat(bodies(receive)).isEmpty();
        }

        @Test
        void aLongPollWithoutMessagesEndsEmptyAtItsDeadline() {
            var poll = receive(1, WAIT);
            store.runClaims();
            clock.pass(WAIT - 1);
            assertThat(poll).isNotDone();

            clock.pass(1);
            assertThat(bodies(poll)).isEmpty();
            assertThat(receivers.waiting()).isZero();
        }

        @Test
        void aLongPollEndsAtItsDeadlineThoughOneClaimFollowsAnother() {
            var poll = receive(1, WAIT);
            RunningClaim claim = store.beginClaim();
            for (int i = 0; i < 5; i++) {
                receive(1, 0);
                claim.succeed();
                clock.pass(WAIT / 4);
                claim = store.beginClaim();
            }
            assertThat(bodies(poll)).isEmpty();
        }

        @Test
        void aLongPollWhoseDeadlinePassesDuringItsClaimGetsTheMessagesOfTheClaim() {
            send("a");
            var poll = receive(1, 1_000);
            RunningClaim claim = store.beginClaim();
            clock.pass(1_000);
            assertThat(poll).isNotDone();

            claim.succeed();
            assertThat(bodies(poll)).containsExactly("a");
        }

        @Test
        void theTimerDoesNotFireRepeatedlyWhileAClaimOutlastsADeadline() {
            var poll = receive(1, WAIT);
            store.runClaims();
            clock.pass(WAIT - 1);
            send("a");
            RunningClaim claim = store.beginClaim();
            clock.pass(1);
            assertThat(poll).isNotDone();

            claim.succeed();
            assertThat(bodies(poll)).containsExactly("a");
        }

        @Test
        void waitingReceiversGetNewMessagesInOrderOfArrival() {
            var first = receive(10, WAIT);
            var second = receive(10, WAIT);
            store.runClaims();

            send("a");
            store.runClaims();
            assertThat(bodies(first)).containsExactly("a");
            assertThat(second).isNotDone();

            send("b");
            store.runClaims();
            assertThat(bodies(second)).containsExactly("b");
        }

        @Test
        void aMessageThatArrivesDuringAClaimCausesAnotherClaim() {
            var poll = receive(1, WAIT);
            RunningClaim claim = store.beginClaim();
            send("a");

            claim.succeed();
            assertThat(poll).isNotDone();
            store.runClaims();
            assertThat(bodies(poll)).containsExactly("a");
        }

        @Test
        void aWakeUpDuringAClaimCausesAnotherClaim() {
            var poll = receive(1, WAIT);
            RunningClaim claim = store.beginClaim();
            sendElsewhere("a", 0);
            receivers.wake(queue, queue.primary(), clock.now());

            claim.succeed();
            store.runClaims();
            assertThat(bodies(poll)).containsExactly("a");
        }

        @Test
        void aDelayedMessageWakesALongPollWhenItBecomesVisible() {
            var poll = receive(1, WAIT);
            store.runClaims();
            messages.send(queue, List.of(message("a").withDelay(5_000)));
            clock.pass(4_999);
            assertThat(store.runClaims()).isZero();

            clock.pass(1);
            store.runClaims();
            assertThat(bodies(poll)).containsExactly("a");
        }

        @Test
        void aMessageThatIsNotDeletedWakesALongPollAfterItsVisibilityTimeout() {
            send("a");
            receive(1, 1_000, 0, () -> true);
            var poll = receive(1, WAIT);
            store.runClaims();
            assertThat(poll).isNotDone();

            clock.pass(1_000);
            store.runClaims();
            assertThat(bodies(poll)).containsExactly("a");
        }

        @Test
        void aLongPollAlsoGetsMessagesThatBecomeVisibleWithinASecond() {
            sendElsewhere("a", 900);
            var poll = receive(1, WAIT);
            store.runClaims();

            clock.pass(900);
            store.runClaims();
            assertThat(bodies(poll)).containsExactly("a");
        }

        @Test
        void pollingFindsTheMessagesOfOtherNodes() {
            var poll = receive(1, WAIT);
            store.runClaims();
            clock.pass(5_000);
            sendElsewhere("a", 0);
            assertThat(store.runClaims()).isZero();

            receivers.poll();
            store.runClaims();
            assertThat(bodies(poll)).containsExactly("a");
        }

        @Test
        void settingTheClockForwardWakesLongPolls() {
            sendElsewhere("a", 10_000);
            var poll = receive(1, WAIT);
            store.runClaims();

            clock.set(10_000);
            store.runClaims();
            assertThat(bodies(poll)).containsExactly("a");
        }

        @Test
        void aLongPollEndsAfterItsWaitEvenIfTheAccountClockIsFrozen() {
            clocks.freeze(KEY.account());
            var poll = receive(1, WAIT);
            store.runClaims();
            clock.pass(WAIT - 1);
            assertThat(poll).isNotDone();

            clock.pass(1);
            assertThat(bodies(poll)).isEmpty();
        }

        @Test
        void aLongPollEndsAfterItsWaitEvenIfTheAccountClockIsSetBack() {
            clocks.advance(KEY.account(), Duration.ofHours(1));
            var poll = receive(1, WAIT);
            store.runClaims();
            clocks.reset(KEY.account());
            store.runClaims();

            clock.pass(WAIT);
            assertThat(bodies(poll)).isEmpty();
        }

        @Test
        void aLongPollEndsWhenItsWaitIsOverAccordingToTheAccountClock() {
            var poll = receive(1, WAIT);
            store.runClaims();
            clocks.advance(KEY.account(), Duration.ofMillis(WAIT - 5));
            store.runClaims();
            assertThat(poll).isNotDone();

            clock.pass(5);
            store.runClaims();
            assertThat(bodies(poll)).isEmpty();
        }

        @Test
        void aLongPollGetsMessagesThatBecomeVisibleWhenTheClockIsMovedBeyondItsEnd() {
            var first = receive(1, 1_000, WAIT, () -> true);
            var second = receive(1, 2_000, WAIT, () -> true);
            store.runClaims();
            sendElsewhere("a", 0);
            clocks.advance(KEY.account(), Duration.ofDays(1));
            clock.pass(0);
            assertThat(Stream.of(first, second)).noneMatch(CompletableFuture::isDone);

            store.runClaims();
            clock.pass(0);
            assertThat(bodies(first)).containsExactly("a");
            assertThat(bodies(second)).isEmpty();
        }

        @Test
        void servingCompletesOnceReceiversHaveAllVisibleMessages() {
            var first = receive(1, 1_000, WAIT, () -> true);
            var second = receive(1, 2_000, WAIT, () -> true);
            var third = receive(1, WAIT);
            store.runClaims();
            sendElsewhere("a", 0);
            sendElsewhere("b", 0);

            CompletableFuture<?> served = receivers.serve(KEY.account());
            assertThat(served).isNotDone();
            store.runClaims();

            assertThat(served).succeedsWithin(Patience.TIMEOUT);
            assertThat(Stream.of(first, second)).allMatch(CompletableFuture::isDone);
            assertThat(third).isNotDone();
            assertThat(receivers.serve("another")).isDone();
        }

        @Test
        void aLongPollOnAChannelIsWokenOnlyByThatChannelsMessages() {
            Channel red = Channel.named("red");
            var poll = receivers.claimOrWait(
                    new Receive(queue, queue.primary(), red, 1, Receive.ANY_SIZE, TIMEOUT, WAIT, () -> true, null));
            store.runClaims();

            messages.send(queue, List.of(NewMessage.inChannel(bytes("a"), Attributes.NONE, Channel.named("blue"))));
            assertThat(store.runClaims()).isZero();
            messages.send(queue, List.of(NewMessage.inChannel(bytes("b"), Attributes.NONE, red)));
            store.runClaims();
            assertThat(bodies(poll)).containsExactly("b");
        }
    }

    @Nested
    class HungUpClients {

        private final AtomicBoolean connected = new AtomicBoolean(true);

        @Test
        void aClientThatHasHungUpGetsNothingAndItsMessageGoesToTheNext() {
            var gone = receive(1, TIMEOUT, WAIT, connected::get);
            var next = receive(1, WAIT);
            store.runClaims();

            connected.set(false);
            send("a");
            store.runClaims();
            assertThat(gone).isCompletedWithValue(List.of());
            assertThat(bodies(next)).containsExactly("a");
        }

        @Test
        void aCancelledReceiveGetsNothingAndItsMessageGoesToTheNext() {
            var gone = receive(1, WAIT);
            var next = receive(1, WAIT);
            store.runClaims();

            gone.cancel(false);
            send("a");
            store.runClaims();
            assertThat(bodies(next)).containsExactly("a");
        }

        @Test
        void aCanceledReceiveCountsIfAnInjectedFaultHasHitIt() {
            send("a");
            var gone = receive(1, WAIT);
            var next = receive(1, WAIT);
            RunningClaim claim = store.beginClaim();
            gone.cancel(false);

            claim.succeedWithFault();
            store.runClaims();
            assertThat(bodies(next)).containsExactly("a");
            assertThat(next.join().get(0).receiveCount()).isEqualTo(2);
        }

        @Test
        void aMessageClaimedForACancelledReceiveIsVisibleAgainAtOnce() {
            send("a");
            var gone = receive(1, WAIT);
            var next = receive(1, WAIT);
            RunningClaim claim = store.beginClaim();
            gone.cancel(false);

            claim.succeed();
            store.runClaims();
            assertThat(bodies(next)).containsExactly("a");
            assertThat(next.join().get(0).receiveCount()).isEqualTo(1);
        }

        @Test
        void aLongPollEndsAtItsDeadlineThoughALaterReceiveWasCancelled() {
            var poll = receive(1, WAIT);
            RunningClaim claim = store.beginClaim();
            var gone = receive(1, WAIT);
            claim.succeed();
            gone.cancel(false);
            assertThat(store.runClaims()).isZero();

            clock.pass(WAIT);
            assertThat(bodies(poll)).isEmpty();
        }
    }

    @Nested
    class ChangedQueues {

        @Test
        void receiversOfADeletedQueueFail() {
            var waiting = receive(1, WAIT);
            store.runClaims();
            receivers.deleted(queue);
            assertThat(failure(waiting)).isInstanceOf(QueueNotFoundException.class);
        }

        @Test
        void receiversThatAClaimServesFailIfTheQueueIsDeleted() {
            var served = receive(1, WAIT);
            RunningClaim claim = store.beginClaim();
            receivers.deleted(queue);

            claim.succeed();
            assertThat(failure(served)).isInstanceOf(QueueNotFoundException.class);
        }

        @Test
        void receiversOfAPurgedQueueGetItsNewMessages() {
            var waiting = receive(1, WAIT);
            store.runClaims();
            var served = receive(1, WAIT);
            RunningClaim claim = store.beginClaim();
            Queue purged = queue(2, PlainQueue.SETTINGS, consumerGroup(11));
            receivers.consumerGroupsReplaced(queue, purged);
            claim.succeed();
            store.runClaims();

            messages.send(purged, List.of(message("a"), message("b")));
            store.runClaims();
            assertThat(bodies(waiting)).containsExactly("a");
            assertThat(bodies(served)).containsExactly("b");
        }

        @Test
        void receiversOfAPurgedQueueGetMessagesSentRightAfterThePurge() {
            var waiting = receive(1, WAIT);
            store.runClaims();
            Queue purged = queue(2, PlainQueue.SETTINGS, consumerGroup(11));
            messages.send(purged, List.of(message("a")));

            receivers.consumerGroupsReplaced(queue, purged);
            store.runClaims();
            assertThat(bodies(waiting)).containsExactly("a");
        }

        @Test
        void aReceiverThatArrivesWithTheQueueFromBeforeAPurgeGetsItsNewMessages() {
            Queue purged = queue(2, PlainQueue.SETTINGS, consumerGroup(11));
            when(queueStore.find(any())).thenReturn(Optional.of(purged));
            receivers.consumerGroupsReplaced(queue, purged);
            receivers.someChanged();
            var late = receive(1, WAIT);
            store.runClaims();

            messages.send(queues.find(KEY).orElseThrow(), List.of(message("a")));
            receivers.poll();
            store.runClaims();
            assertThat(bodies(late)).containsExactly("a");
        }

        @Test
        void aReceiverWithTheQueueFromBeforeAPurgeDoesNotRevertOthersToIt() {
            Queue purged = queue(2, PlainQueue.SETTINGS, consumerGroup(11));
            var waiting =
                    receivers.claimOrWait(new Receive(purged, purged.primary(), 1, TIMEOUT, WAIT, () -> true, null));
            receive(1, 0);
            store.runClaims();

            messages.send(purged, List.of(message("a")));
            store.runClaims();
            assertThat(bodies(waiting)).containsExactly("a");
        }

        @Test
        void aLongPollOnAPurgedQueueEndsAtItsDeadline() {
            var waiting = receive(1, WAIT);
            store.runClaims();
            receivers.consumerGroupsReplaced(queue, queue(2, PlainQueue.SETTINGS, consumerGroup(11)));
            store.runClaims();

            clock.pass(WAIT);
            assertThat(bodies(waiting)).isEmpty();
        }

        @Test
        void claimsUseTheNewSettingsOfAChangedQueue() {
            var waiting = receive(1, WAIT);
            store.runClaims();
            Queue changed = queue(2, PlainQueue.SETTINGS.withRetention(Duration.ofHours(1)), consumerGroup(GROUP));
            sendElsewhere("a", 0);

            receivers.changed(changed);
            RunningClaim claim = store.beginClaim();
            assertThat(claim.request().queue()).isEqualTo(changed);
            claim.succeed();
            assertThat(bodies(waiting)).containsExactly("a");
        }

        @Test
        void receiversLearnThatAnotherNodeHasDeletedTheirQueue() {
            var waiting = receive(1, WAIT);
            store.runClaims();
            when(queueStore.find(any())).thenReturn(Optional.empty());

            receivers.someChanged();
            assertThat(failure(waiting)).isInstanceOf(QueueNotFoundException.class);
        }

        @Test
        void receiversDoNotFailIfAnotherNodeHasCreatedTheirQueueAnew() {
            var waiting = receive(1, WAIT);
            store.runClaims();
            Queue successor = new Queue(
                    queue.id() + 1, queue.key(), queue.kind(), queue.definition(), List.of(consumerGroup(11)), 0, 0, 1);
            when(queueStore.find(any())).thenReturn(Optional.of(successor));

            receivers.someChanged();
            assertThat(bodies(waiting)).isEmpty();
        }

        @Test
        void receiversLearnThatAnotherNodeHasPurgedTheirQueue() {
            var waiting = receive(1, WAIT);
            store.runClaims();
            Queue purged = queue(2, PlainQueue.SETTINGS, consumerGroup(11));
            when(queueStore.find(any())).thenReturn(Optional.of(purged));

            receivers.someChanged();
            messages.send(purged, List.of(message("a")));
            store.runClaims();
            assertThat(bodies(waiting)).containsExactly("a");
        }
    }

    @Nested
    class SlowCommits {

        @ParameterizedTest
        @CsvSource({"30000, 3001", "4000, 6000", "1000, 251"})
        void aLateReceiveIsTakenBackAndClaimedAgain(long timeout, long stall) {
            send("a");
            var receive = receive(1, timeout, 0, () -> true);
            var second = receive(1, timeout, 0, () -> true);

            claimFor(stall);
            assertThat(receive).isNotDone();
            store.runClaims();

            assertThat(bodies(receive)).containsExactly("a");
            assertThat(receive.join().getFirst().receiveCount()).isEqualTo(1);
            assertThat(timeLeft(receive)).isEqualTo(timeout);
            assertThat(bodies(second)).isEmpty();
        }

        @ParameterizedTest
        @CsvSource({"30000, 3000", "1000, 250", "0, 6000"})
        void aReceiveThatHasLostLittleIsHandedOut(long timeout, long stall) {
            send("a");
            var receive = receive(1, timeout, 0, () -> true);

            claimFor(stall);

            assertThat(bodies(receive)).containsExactly("a");
        }

        @Test
        void aFrozenClockLosesNothing() {
            clocks.freeze(KEY.account());
            send("a");
            var receive = receive(1, 0);

            claimFor(2 * TIMEOUT);

            assertThat(bodies(receive)).containsExactly("a");
        }

        @Test
        void aMovedClockLosesNothing() {
            send("a");
            var receive = receive(1, 0);
            RunningClaim claim = store.beginClaim();

            clocks.advance(KEY.account(), Duration.ofHours(1));
            claim.succeed();

            assertThat(bodies(receive)).containsExactly("a");
        }

        @Test
        void aReceiveThatAFaultHasHitIsHandedOut() {
            send("a");
            var receive = receive(1, 0);
            RunningClaim claim = store.beginClaim();

            clock.pass(TIMEOUT);
            claim.succeedWithFault();

            assertThat(bodies(receive)).containsExactly("a");
        }

        @Test
        void onADatabaseThatStaysSlowTheThirdClaimAddsTheLostTime() {
            send("a");
            var receive = receive(1, 1_000, 0, () -> true);

            claimFor(2_000);
            claimFor(1_500);
            claimFor(1_500);

            assertThat(timeLeft(receive)).isEqualTo(1_000);
        }

        @Test
        void anOverdueReceiveEndsEmptyAndCostsNoAttempt() {
            send("a");
            var overdue = receive(1, 0);

            claimFor(8_000);
            assertThat(bodies(overdue)).isEmpty();

            var next = receive(1, 0);
            store.runClaims();
            assertThat(next.join()).extracting(Delivery::receiveCount).containsExactly(1);
        }

        @ParameterizedTest
        @CsvSource({"0", "3600000"})
        void aDatabaseThatStaysSlowDeliversToTheNextShortPoll(long pause) {
            send("a");
            var overdue = receive(1, 0);
            claimFor(4_000);
            claimFor(4_000);
            assertThat(bodies(overdue)).isEmpty();
            clock.pass(pause);
            receivers.endAbandonedWaits();

            var next = receive(1, 0);
            claimFor(4_000);

            assertThat(timeLeft(next)).isEqualTo(TIMEOUT);
            assertThat(next.join()).extracting(Delivery::receiveCount).containsExactly(1);
        }

        @Test
        void afterAQuickClaimNoTimeIsAdded() {
            send("a", "b");
            receive(1, 0);
            claimFor(4_000);
            claimFor(4_000);
            receive(1, 0);
            claimFor(0);

            var next = receive(1, 0);
            claimFor(0);

            assertThat(timeLeft(next)).isEqualTo(TIMEOUT);
        }

        @ParameterizedTest
        @CsvSource({"0", "40000"})
        void noTimeIsAddedToATimeoutThatLosesLittle(long timeout) {
            send("a");
            receive(1, 0);
            claimFor(4_000);
            claimFor(4_000);

            receive(1, timeout, 0, () -> true);

            assertThat(store.beginClaim().request().visibilityTimeoutMillis()).isEqualTo(timeout);
        }

        private void claimFor(long millis) {
            RunningClaim claim = store.beginClaim();
            clock.pass(millis);
            claim.succeed();
        }

        private long timeLeft(CompletableFuture<List<Delivery>> receive) {
            assertThat(receive).isCompleted();
            return receive.join().getFirst().receipt().visibleAt() - clock.now();
        }
    }

    @Nested
    class Confirmations {

        private final CompletableFuture<Void> confirmed = store.holdConfirmations();

        @Test
        void theAnswerAndTheTestToolsWaitForAConfirmationButTheNextClaimDoesNot() {
            send("a");
            var first = receive(1, 0);
            store.runClaims();
            var second = receive(1, 0);
            CompletableFuture<?> served = receivers.serve(queue.account());
            store.runClaims();
            assertThat(bodies(second)).isEmpty();
            assertThat(first).isNotDone();
            assertThat(served).isNotDone();

            confirmed.complete(null);

            assertThat(bodies(first)).containsExactly("a");
            assertThat(served).isCompleted();
        }

        @ParameterizedTest
        @CsvSource({"30000, 0, 3000", "30000, 1000, 2000", "1000, 250, 0"})
        void aClaimAndItsConfirmationShareTheTolerance(long timeout, long lost, long spare) {
            send("a");
            receive(1, timeout, 0, () -> true);
            RunningClaim claim = store.beginClaim();
            clock.pass(lost);
            claim.succeed();

            assertThat(store.spareTimes()).containsExactly(spare);
        }

        @Test
        void aReceiveThatIsCanceledDuringItsConfirmationIsTakenBack() {
            send("a");
            var canceled = receive(1, 0);
            store.runClaims();
            canceled.cancel(false);
            confirmed.complete(null);

            var next = receive(1, 0);
            store.runClaims();

            assertThat(bodies(next)).containsExactly("a");
            assertThat(next.join().getFirst().receiveCount()).isEqualTo(1);
        }
    }

    @Nested
    class Shutdown {

        @Test
        void drainingEndsLongPollsWithoutMessages() {
            var waiting = receive(1, WAIT);
            store.runClaims();
            receivers.drain();
            assertThat(bodies(waiting)).isEmpty();
        }

        @Test
        void aReceiveThatArrivesAfterDrainingDoesNotWait() {
            receivers.drain();
            send("a");
            var first = receive(1, WAIT);
            var second = receive(1, WAIT);
            store.runClaims();
            assertThat(bodies(first)).containsExactly("a");
            assertThat(bodies(second)).isEmpty();
        }

        @Test
        void aLongPollThatAClaimServesDuringDrainingEndsAfterTheClaim() {
            send("a");
            var first = receive(1, WAIT);
            var second = receive(1, WAIT);
            RunningClaim claim = store.beginClaim();
            var late = receive(1, WAIT);
            receivers.drain();
            assertThat(Stream.of(first, second, late)).noneMatch(CompletableFuture::isDone);

            claim.succeed();
            store.runClaims();
            assertThat(bodies(first)).containsExactly("a");
            assertThat(bodies(second)).isEmpty();
            assertThat(bodies(late)).isEmpty();
        }
    }

    private CompletableFuture<List<Delivery>> receive(int limit, long waitMillis) {
        return receive(limit, TIMEOUT, waitMillis, () -> true);
    }

    private CompletableFuture<List<Delivery>> receive(
            int limit, long timeoutMillis, long waitMillis, Caller connected) {
        return receivers.claimOrWait(
                new Receive(queue, queue.primary(), limit, timeoutMillis, waitMillis, connected, null));
    }

    private void send(String... bodies) {
        messages.send(queue, Stream.of(bodies).map(WaitListTest::message).toList());
    }

    /** Stores a message without telling the receivers, like another node. */
    private void sendElsewhere(String body, long delayMillis) {
        RoutedMessage routed =
                new RoutedMessage(queue, message(body).withDelay(delayMillis), queue.allConsumerGroups());
        store.send(List.of(queue), List.of(routed), null, sent -> {});
    }

    private static NewMessage message(String body) {
        return NewMessage.standard(bytes(body), Attributes.NONE, 0);
    }

    private static byte[] bytes(String body) {
        return body.getBytes(StandardCharsets.UTF_8);
    }

    /** What a receive has returned, which must have ended. */
    private static List<String> bodies(CompletableFuture<List<Delivery>> receive) {
        assertThat(receive).isCompleted();
        return receive.join().stream()
                .map(delivery -> new String(delivery.message().body(), StandardCharsets.UTF_8))
                .toList();
    }

    private static Throwable failure(CompletableFuture<List<Delivery>> receive) {
        assertThat(receive).isCompletedExceptionally();
        return receive.handle((deliveries, failure) -> failure).join();
    }

    private static Queue queue(long version, QueueSettings settings, ConsumerGroup... groups) {
        QueueDefinition definition = new QueueDefinition(settings, Map.of(), Map.of());
        return new Queue(1, KEY, QueueKind.STANDARD, definition, List.of(groups), 0, 0, version);
    }

    private static ConsumerGroup consumerGroup(int id) {
        return new ConsumerGroup(id, id, ConsumerGroup.PRIMARY, true, null, ConsumerGroupDefinition.ALL, 0, 0);
    }
}
