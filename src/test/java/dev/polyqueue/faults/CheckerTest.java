package dev.polyqueue.faults;

import static dev.polyqueue.faults.Outcome.ACKNOWLEDGED;
import static dev.polyqueue.faults.Outcome.REFUSED;
import static dev.polyqueue.faults.Outcome.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.faults.Operation.Delivery;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each rule rejects doctored histories, and accepts those that are odd but legal. */
class CheckerTest {

    @ParameterizedTest
    @EnumSource
    void aMessageThatIsSentReceivedAndDeletedBreaksNoRule(QueueType type) {
        Script script = new Script(type);
        script.send(0, 1, ACKNOWLEDGED, "a");
        script.consume(2, "a");
        assertThat(script.brokenRules()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void anAcknowledgedMessageThatNeverArrivesIsLost(QueueType type) {
        Script script = new Script(type);
        script.send(0, 1, ACKNOWLEDGED, "a");
        assertThat(script.brokenRules()).containsExactly(Rule.NOTHING_LOST);
    }

    @ParameterizedTest
    @EnumSource
    void anUnansweredSendMayNeverTakeEffect(QueueType type) {
        Script script = new Script(type);
        script.send(0, 1, UNKNOWN, "a");
        assertThat(script.brokenRules()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void anUnansweredSendMayTakeEffectMuchLater(QueueType type) {
        Script script = new Script(type);
        script.send(0, 1, UNKNOWN, "b");
        script.send(2, 3, ACKNOWLEDGED, "a");
        script.consume(50, "a", "b");
        assertThat(script.brokenRules()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aDeliveredMessageThatNobodyDeletesIsLost(QueueType type) {
        Script script = new Script(type);
        script.send(0, 1, UNKNOWN, "a");
        script.receive(2, 3, 10, "a");
        assertThat(script.brokenRules()).containsExactly(Rule.NOTHING_LOST);
    }

    @ParameterizedTest
    @EnumSource
    void anUnansweredDeleteExplainsAMissingMessage(QueueType type) {
        Script script = new Script(type);
        script.send(0, 1, ACKNOWLEDGED, "a");
        script.delete(4, 5, UNKNOWN, script.receive(2, 3, 10, "a"));
        assertThat(script.brokenRules()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS_FIFO", "OCI", "OCI_FIFO", "MNS"})
    void aRefusedDeleteDoesNotExplainAMissingMessage(QueueType type) {
        Script script = new Script(type);
        script.send(0, 1, ACKNOWLEDGED, "a");
        script.delete(20, 21, REFUSED, script.receive(2, 3, 10, "a"));
        assertThat(script.brokenRules()).containsExactly(Rule.NOTHING_LOST);
    }

    @Test
    void anUnansweredDeleteMayTakeEffectAfterAnotherReceive() {
        Script script = new Script(QueueType.SQS_STANDARD);
        script.send(0, 1, ACKNOWLEDGED, "a");
        script.delete(4, 5, UNKNOWN, script.receive(2, 3, 10, "a"));
        script.receive(20, 21, 10, "a");
        assertThat(script.brokenRules()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS_FIFO", "OCI", "OCI_FIFO", "MNS"})
    void anUnansweredDeleteWithAnOutdatedHandleDoesNotExplainAMissingMessage(QueueType type) {
        Script script = new Script(type);
        script.send(0, 1, ACKNOWLEDGED, "a");
        script.delete(4, 5, UNKNOWN, script.receive(2, 3, 10, "a"));
        script.receive(20, 21, 10, "a");
        assertThat(script.brokenRules()).containsExactly(Rule.NOTHING_LOST);
    }

    @ParameterizedTest
    @EnumSource
    void aMessageThatWasNeverSentIsInvented(QueueType type) {
        Script script = new Script(type);
        script.consume(2, "a");
        assertThat(script.brokenRules()).containsExactly(Rule.NOTHING_INVENTED);
    }

    @ParameterizedTest
    @EnumSource
    void aMessageThatArrivesBeforeItsSendBeganIsInvented(QueueType type) {
        Script script = new Script(type);
        script.consume(2, "a");
        script.send(5, 6, ACKNOWLEDGED, "a");
        assertThat(script.brokenRules()).containsExactly(Rule.NOTHING_INVENTED);
    }

    @ParameterizedTest
    @EnumSource
    void aMessageMayArriveBeforeItsSendIsAcknowledged(QueueType type) {
        Script script = new Script(type);
        script.send(0, 9, ACKNOWLEDGED, "a");
        script.consume(2, "a");
        assertThat(script.brokenRules()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aDeletedMessageMustNotComeBack(QueueType type) {
        Script script = new Script(type);
        script.send(0, 1, ACKNOWLEDGED, "a");
        script.consume(2, "a");
        script.consume(20, "a");
        assertThat(script.brokenRules()).containsExactly(Rule.DELETED_FOR_GOOD);
    }

    @Test
    void aReceiveThatBeganBeforeADeletionWasAcknowledgedMayReturnTheMessage() {
        Script script = new Script(QueueType.SQS_STANDARD);
        script.send(0, 1, ACKNOWLEDGED, "a");
        Delivery first = script.receive(2, 3, 10, "a");
        script.receive(19, 30, 10, "a");
        script.delete(18, 20, ACKNOWLEDGED, first);
        assertThat(script.brokenRules()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aDeletedMessageCannotBeHidden(QueueType type) {
        Script script = new Script(type);
        script.send(0, 1, ACKNOWLEDGED, "a");
        Delivery first = script.receive(2, 3, 10, "a");
        script.delete(4, 5, ACKNOWLEDGED, first);
        script.change(6, 7, ACKNOWLEDGED, first, 10);
        assertThat(script.brokenRules()).containsExactly(Rule.DELETED_FOR_GOOD);
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS_STANDARD", "SQS_FIFO"})
    void aSecondDeleteSucceedsInSqs(QueueType type) {
        Script script = new Script(type);
        script.send(0, 1, ACKNOWLEDGED, "a");
        Delivery first = script.receive(2, 3, 10, "a");
        script.delete(4, 5, ACKNOWLEDGED, first);
        script.delete(20, 21, ACKNOWLEDGED, first);
        assertThat(script.brokenRules()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"OCI", "OCI_FIFO", "MNS"})
    void aSecondDeleteMustNotSucceedElsewhere(QueueType type) {
        Script script = new Script(type);
        script.send(0, 1, ACKNOWLEDGED, "a");
        Delivery first = script.receive(2, 3, 10, "a");
        script.delete(4, 5, ACKNOWLEDGED, first);
        script.delete(6, 7, ACKNOWLEDGED, first);
        assertThat(script.brokenRules()).containsExactly(Rule.DELETED_FOR_GOOD);
    }

    @ParameterizedTest
    @EnumSource
    void anUnansweredDeleteMayNeverTakeEffect(QueueType type) {
        Script script = new Script(type);
        script.send(0, 1, ACKNOWLEDGED, "a");
        script.delete(4, 5, UNKNOWN, script.receive(2, 3, 10, "a"));
        script.consume(20, "a");
        assertThat(script.brokenRules()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aMessageMustNotBeDeliveredWithinItsVisibilityTimeout(QueueType type) {
        Script script = new Script(type);
        script.send(0, 1, ACKNOWLEDGED, "a");
        script.receive(2, 3, 10, "a");
        script.consume(11, "a");
        assertThat(script.brokenRules()).containsExactly(Rule.ONE_HOLDER_OF_A_MESSAGE);
    }

    @ParameterizedTest
    @EnumSource
    void simultaneousReceivesMustNotReturnTheSameMessage(QueueType type) {
        Script script = new Script(type);
        script.send(0, 1, ACKNOWLEDGED, "a");
        script.receive(2, 4, 10, "a");
        script.consume(3, "a");
        assertThat(script.brokenRules()).containsExactly(Rule.ONE_HOLDER_OF_A_MESSAGE);
    }

    @ParameterizedTest
    @EnumSource
    void aVisibilityTimeoutMayHaveEndedBeforeItsResponseArrives(QueueType type) {
        Script script = new Script(type);
        script.send(0, 1, ACKNOWLEDGED, "a");
        script.receive(2, 30, 10, "a");
        script.consume(12, "a");
        assertThat(script.brokenRules()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aLongPollMayBeginWithinAVisibilityTimeout(QueueType type) {
        Script script = new Script(type);
        script.send(0, 1, ACKNOWLEDGED, "a");
        script.receive(2, 3, 10, "a");
        script.delete(13, 14, ACKNOWLEDGED, script.receive(4, 12.1, 10, "a"));
        assertThat(script.brokenRules()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void anUnansweredChangeMayReleaseAMessage(QueueType type) {
        Script script = new Script(type);
        script.send(0, 1, ACKNOWLEDGED, "a");
        script.change(4, 5, UNKNOWN, script.receive(2, 3, 10, "a"), 1);
        script.consume(6, "a");
        assertThat(script.brokenRules()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aShortenedTimeoutMustBeHonored(QueueType type) {
        Script script = new Script(type);
        script.send(0, 1, ACKNOWLEDGED, "a");
        script.change(4, 5, ACKNOWLEDGED, script.receive(2, 3, 10, "a"), 3);
        script.consume(6, "a");
        assertThat(script.brokenRules()).containsExactly(Rule.ONE_HOLDER_OF_A_MESSAGE);
    }

    @ParameterizedTest
    @EnumSource
    void anExtendedTimeoutMustBeHonored(QueueType type) {
        Script script = new Script(type);
        script.send(0, 1, ACKNOWLEDGED, "a");
        script.change(4, 5, ACKNOWLEDGED, script.receive(2, 3, 10, "a"), 30);
        script.consume(20, "a");
        assertThat(script.brokenRules()).containsExactly(Rule.ONE_HOLDER_OF_A_MESSAGE);
    }

    @ParameterizedTest
    @EnumSource
    void anUnansweredExtensionMayNeverTakeEffect(QueueType type) {
        Script script = new Script(type);
        script.send(0, 1, ACKNOWLEDGED, "a");
        script.change(4, 5, UNKNOWN, script.receive(2, 3, 10, "a"), 30);
        script.consume(20, "a");
        assertThat(script.brokenRules()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void anUnansweredReleaseMayUndoALaterExtension(QueueType type) {
        Script script = new Script(type);
        script.send(0, 1, ACKNOWLEDGED, "a");
        Delivery first = script.receive(2, 3, 10, "a");
        script.change(4, 5, UNKNOWN, first, 1);
        script.change(6, 7, ACKNOWLEDGED, first, 30);
        script.consume(8, "a");
        assertThat(script.brokenRules()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void anAcknowledgedChangeDoesNotUndoALaterExtension(QueueType type) {
        Script script = new Script(type);
        script.send(0, 1, ACKNOWLEDGED, "a");
        Delivery first = script.receive(2, 3, 10, "a");
        script.change(4, 5, ACKNOWLEDGED, first, 3);
        script.change(6, 6.5, ACKNOWLEDGED, first, 30);
        script.consume(8, "a");
        assertThat(script.brokenRules()).containsExactly(Rule.ONE_HOLDER_OF_A_MESSAGE);
    }

    @Test
    void anOlderHandleMayReleaseAnotherConsumersMessageInAStandardQueue() {
        Script script = new Script(QueueType.SQS_STANDARD);
        script.send(0, 1, ACKNOWLEDGED, "a");
        script.change(4, 5, UNKNOWN, script.receive(2, 3, 10, "a"), 0);
        script.receive(20, 21, 10, "a");
        script.consume(22, "a");
        assertThat(script.brokenRules()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS_FIFO", "OCI", "OCI_FIFO", "MNS"})
    void anOlderHandleReleasesNothingElsewhere(QueueType type) {
        Script script = new Script(type);
        script.send(0, 1, ACKNOWLEDGED, "a");
        script.change(4, 5, UNKNOWN, script.receive(2, 3, 10, "a"), 1);
        script.receive(20, 21, 10, "a");
        script.consume(22, "a");
        assertThat(script.brokenRules()).containsExactly(Rule.ONE_HOLDER_OF_A_MESSAGE);
    }

    @Test
    void anExtensionThroughAnOlderHandleMustBeHonored() {
        Script script = new Script(QueueType.SQS_STANDARD);
        script.send(0, 1, ACKNOWLEDGED, "a");
        Delivery first = script.receive(2, 3, 10, "a");
        script.receiveWithoutAnswer(4, 5);
        script.receive(20, 21, 10, "a");
        script.change(22, 23, ACKNOWLEDGED, first, 30);
        script.consume(40, "a");
        assertThat(script.brokenRules()).containsExactly(Rule.ONE_HOLDER_OF_A_MESSAGE);
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS_STANDARD", "OCI", "OCI_FIFO"})
    void anExtensionThroughAnExpiredHandleMustBeHonored(QueueType type) {
        Script script = new Script(type);
        script.send(0, 1, ACKNOWLEDGED, "a");
        script.change(22, 23, ACKNOWLEDGED, script.receive(2, 3, 10, "a"), 30);
        script.consume(40, "a");
        assertThat(script.brokenRules()).containsExactly(Rule.ONE_HOLDER_OF_A_MESSAGE);
    }

    @Test
    void aClientThatHangsUpMayReleaseWhatAnOlderHandleHasExtended() {
        Script script = new Script(QueueType.SQS_STANDARD);
        script.send(0, 1, ACKNOWLEDGED, "a");
        Delivery first = script.receive(2, 3, 10, "a");
        script.receiveWithoutAnswer(20, 21);
        script.change(22, 23, ACKNOWLEDGED, first, 30);
        script.consume(25, "a");
        assertThat(script.brokenRules()).isEmpty();
    }

    @Test
    void aMessageGroupMustNotHaveTwoHolders() {
        Script script = new Script(QueueType.SQS_FIFO);
        script.send(0, 1, ACKNOWLEDGED, "a", "b");
        Delivery first = script.receive(2, 3, 10, "a");
        script.consume(4, "b");
        script.delete(6, 7, ACKNOWLEDGED, first);
        assertThat(script.brokenRules()).containsExactly(Rule.ONE_HOLDER_OF_A_MESSAGE_GROUP);
    }

    @Test
    void anUnansweredDeleteMayUnlockAMessageGroup() {
        Script script = new Script(QueueType.SQS_FIFO);
        script.send(0, 1, ACKNOWLEDGED, "a", "b");
        script.delete(4, 5, UNKNOWN, script.receive(2, 3, 10, "a"));
        script.consume(6, "b");
        assertThat(script.brokenRules()).isEmpty();
    }

    @Test
    void anUnansweredDeleteThatDidNotTakeEffectUnlocksNoMessageGroup() {
        Script script = new Script(QueueType.SQS_FIFO);
        script.send(0, 1, ACKNOWLEDGED, "a", "b");
        script.delete(4, 5, UNKNOWN, script.receive(2, 3, 10, "a"));
        script.consume(6, "b");
        script.consume(20, "a");
        assertThat(script.brokenRules()).containsExactly(Rule.ONE_HOLDER_OF_A_MESSAGE_GROUP);
    }

    @Test
    void aReleasedHeadMayBeDeliveredWhileALaterMessageIsInFlight() {
        Script script = new Script(QueueType.SQS_FIFO);
        script.send(0, 1, ACKNOWLEDGED, "a", "b");
        List<Delivery> both = script.receiveBatch(2, 3, 10, "a", "b");
        script.change(4, 5, ACKNOWLEDGED, both.get(0), 0);
        script.consume(6, "a");
        script.delete(8, 9, ACKNOWLEDGED, both.get(1));
        assertThat(script.brokenRules()).isEmpty();
    }

    @Test
    void anOciChannelIsBusyWhileALaterMessageIsInFlight() {
        Script script = new Script(QueueType.OCI_FIFO);
        script.send(0, 1, ACKNOWLEDGED, "a", "b");
        List<Delivery> both = script.receiveBatch(2, 3, 10, "a", "b");
        script.change(4, 5, ACKNOWLEDGED, both.get(0), 0);
        script.consume(6, "a");
        script.delete(8, 9, ACKNOWLEDGED, both.get(1));
        assertThat(script.brokenRules()).containsExactly(Rule.ONE_HOLDER_OF_A_MESSAGE_GROUP);
    }

    @Test
    void aLateExtensionMustNotGiveAnOciChannelASecondHolder() {
        Script script = new Script(QueueType.OCI_FIFO);
        script.send(0, 1, ACKNOWLEDGED, "a", "b");
        List<Delivery> late = script.receiveBatch(2, 3, 1, "a", "b");
        Delivery again = script.receive(6, 7, 10, "a");
        script.change(8, 9, ACKNOWLEDGED, late.get(1), 10);
        script.delete(10, 11, ACKNOWLEDGED, again);
        script.delete(12, 13, ACKNOWLEDGED, late.get(1));
        assertThat(script.brokenRules()).containsExactly(Rule.ONE_HOLDER_OF_A_MESSAGE_GROUP);
    }

    @Test
    void aLateExtensionMayHoldAFreeOciChannel() {
        Script script = new Script(QueueType.OCI_FIFO);
        script.send(0, 1, ACKNOWLEDGED, "a", "b");
        List<Delivery> late = script.receiveBatch(2, 3, 1, "a", "b");
        script.consume(6, "a");
        script.change(10, 11, ACKNOWLEDGED, late.get(1), 10);
        script.delete(12, 13, ACKNOWLEDGED, late.get(1));
        assertThat(script.brokenRules()).isEmpty();
    }

    @Test
    void anUnansweredDeleteMayFreeAnOciChannel() {
        Script script = new Script(QueueType.OCI_FIFO);
        script.send(0, 1, ACKNOWLEDGED, "a", "b");
        List<Delivery> both = script.receiveBatch(2, 3, 10, "a", "b");
        script.change(4, 5, ACKNOWLEDGED, both.get(0), 0);
        script.delete(5, 6, UNKNOWN, both.get(1));
        script.consume(7, "a");
        assertThat(script.brokenRules()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS_FIFO", "OCI_FIFO"})
    void aFifoMessageMustNotOvertakeAnEarlierOne(QueueType type) {
        Script script = new Script(type);
        script.send(0, 1, ACKNOWLEDGED, "a", "b");
        script.consume(2, "b", "a");
        assertThat(script.brokenRules()).containsExactly(Rule.FIFO_ORDER);
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS_STANDARD", "OCI", "MNS"})
    void otherQueuesMayReorder(QueueType type) {
        Script script = new Script(type);
        script.send(0, 1, ACKNOWLEDGED, "a", "b");
        script.consume(2, "b", "a");
        assertThat(script.brokenRules()).isEmpty();
    }

    @Test
    void aResponseMustKeepTheOrder() {
        Script script = new Script(QueueType.SQS_FIFO);
        script.send(0, 1, ACKNOWLEDGED, "a", "b");
        script.receiveBatch(2, 3, 10, "b", "a").forEach(handle -> script.delete(4, 5, ACKNOWLEDGED, handle));
        assertThat(script.brokenRules()).containsExactly(Rule.FIFO_ORDER);
    }

    @Test
    void sequenceNumbersMustFollowTheOrderOfSends() {
        Script script = new Script(QueueType.SQS_FIFO);
        script.send(0, 1, ACKNOWLEDGED, "b");
        script.send(2, 3, ACKNOWLEDGED, "a");
        script.consume(4, "a", "b");
        assertThat(script.brokenRules()).containsExactly(Rule.FIFO_ORDER);
    }

    @Test
    void sequenceNumbersMustFollowTheOrderInABatch() {
        Script script = new Script(QueueType.SQS_FIFO);
        script.send(0, 1, ACKNOWLEDGED, "b", "a");
        script.consume(4, "a", "b");
        assertThat(script.brokenRules()).containsExactly(Rule.FIFO_ORDER);
    }

    @Test
    void simultaneousSendsMayTakeEffectInAnyOrder() {
        Script script = new Script(QueueType.SQS_FIFO);
        script.send(0, 2, ACKNOWLEDGED, "b");
        script.send(1, 3, ACKNOWLEDGED, "a");
        script.consume(4, "a", "b");
        assertThat(script.brokenRules()).isEmpty();
    }

    @Test
    void aRepeatedSendMayKeepTheSequenceNumberOfTheUnansweredOne() {
        Script script = new Script(QueueType.SQS_FIFO);
        script.send(0, 1, UNKNOWN, "a");
        script.send(2, 3, ACKNOWLEDGED, "b");
        script.send(4, 5, ACKNOWLEDGED, "a");
        script.consume(6, "a", "b");
        assertThat(script.brokenRules()).isEmpty();
    }

    @Test
    void aRepeatedSendMustNotGetADifferentSequenceNumber() {
        Script script = new Script(QueueType.SQS_FIFO);
        script.send(0, 1, UNKNOWN, "a");
        script.sendWithSequenceNumber(2, 3, "a", 1_000);
        script.consume(4, "a");
        assertThat(script.brokenRules()).containsExactly(Rule.FIFO_DEDUPLICATION);
    }

    @ParameterizedTest
    @EnumSource
    void aReceiveMustNotBeForgotten(QueueType type) {
        Script script = new Script(type);
        script.send(0, 1, ACKNOWLEDGED, "a");
        script.receive(2, 3, 10, "a");
        script.setReceiveCount("a", 0);
        script.consume(20, "a");
        assertThat(script.brokenRules()).containsExactly(Rule.RECEIVE_COUNT_GROWS);
    }

    @Test
    void aReceiveCountMustNotFall() {
        Script script = new Script(QueueType.SQS_STANDARD);
        script.send(0, 1, ACKNOWLEDGED, "a");
        script.setReceiveCount("a", 5);
        script.receive(2, 3, 10, "a");
        script.setReceiveCount("a", 1);
        script.consume(20, "a");
        assertThat(script.brokenRules()).containsExactly(Rule.RECEIVE_COUNT_GROWS);
    }

    @ParameterizedTest
    @EnumSource
    void anUnansweredReceiveMayCount(QueueType type) {
        Script script = new Script(type);
        script.send(0, 1, ACKNOWLEDGED, "a");
        script.receiveWithoutAnswer(2, 3);
        script.setReceiveCount("a", 1);
        script.consume(4, "a");
        assertThat(script.brokenRules()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS_STANDARD", "OCI", "OCI_FIFO"})
    void anExpiredHandleStillDeletesInStandardAndOciQueues(QueueType type) {
        Script script = new Script(type);
        script.send(0, 1, ACKNOWLEDGED, "a");
        script.delete(20, 21, ACKNOWLEDGED, script.receive(2, 3, 10, "a"));
        assertThat(script.brokenRules()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS_FIFO", "MNS"})
    void anExpiredHandleMustNotDeleteElsewhere(QueueType type) {
        Script script = new Script(type);
        script.send(0, 1, ACKNOWLEDGED, "a");
        script.delete(20, 21, ACKNOWLEDGED, script.receive(2, 3, 10, "a"));
        assertThat(script.brokenRules()).containsExactly(Rule.RECEIPT_HANDLES);
    }

    @ParameterizedTest
    @EnumSource
    void anUnansweredExtensionMayKeepAHandleValid(QueueType type) {
        Script script = new Script(type);
        script.send(0, 1, ACKNOWLEDGED, "a");
        Delivery first = script.receive(2, 3, 10, "a");
        script.change(4, 5, UNKNOWN, first, 10);
        script.delete(20, 21, ACKNOWLEDGED, first);
        assertThat(script.brokenRules()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS_FIFO", "OCI", "OCI_FIFO", "MNS"})
    void aHandleMustNotWorkAfterAnotherReceive(QueueType type) {
        Script script = new Script(type);
        script.send(0, 1, ACKNOWLEDGED, "a");
        Delivery first = script.receive(2, 3, 10, "a");
        Delivery second = script.receive(20, 21, 10, "a");
        script.change(22, 23, ACKNOWLEDGED, first, 10);
        script.delete(24, 25, ACKNOWLEDGED, second);
        assertThat(script.brokenRules()).containsExactly(Rule.RECEIPT_HANDLES);
    }

    @ParameterizedTest
    @EnumSource(names = {"ACKNOWLEDGED", "REFUSED"})
    void inMnsAHandleThatHasChangedTheVisibilityMustBeRefused(Outcome outcome) {
        Script script = new Script(QueueType.MNS);
        script.keepHandles();
        script.send(0, 1, ACKNOWLEDGED, "a");
        Delivery first = script.receive(2, 3, 10, "a");
        script.change(4, 5, ACKNOWLEDGED, first, 10);
        script.delete(6, 7, outcome, first);
        if (outcome == REFUSED) {
            script.consume(20, "a");
        }
        assertThat(script.brokenRules()).isEqualTo(outcome == REFUSED ? List.of() : List.of(Rule.RECEIPT_HANDLES));
    }

    @ParameterizedTest
    @EnumSource
    void aValidHandleMustNotBeRefused(QueueType type) {
        Script script = new Script(type);
        script.send(0, 1, ACKNOWLEDGED, "a");
        script.delete(4, 5, REFUSED, script.receive(2, 3, 10, "a"));
        script.consume(20, "a");
        assertThat(script.brokenRules()).containsExactly(Rule.RECEIPT_HANDLES);
    }

    @ParameterizedTest
    @EnumSource(names = {"SQS_FIFO", "OCI", "OCI_FIFO", "MNS"})
    void aSlowRequestMayFindItsHandleExpired(QueueType type) {
        Script script = new Script(type);
        script.send(0, 1, ACKNOWLEDGED, "a");
        script.delete(4, 15, REFUSED, script.receive(2, 3, 10, "a"));
        script.consume(20, "a");
        assertThat(script.brokenRules()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void anUnansweredDeleteExplainsARefusedChange(QueueType type) {
        Script script = new Script(type);
        script.send(0, 1, ACKNOWLEDGED, "a");
        Delivery first = script.receive(2, 3, 10, "a");
        script.delete(4, 5, UNKNOWN, first);
        script.change(6, 7, REFUSED, first, 10);
        assertThat(script.brokenRules()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"ACKNOWLEDGED", "UNKNOWN"})
    void aPublishThatReachesAllQueuesBreaksNoRule(Outcome outcome) {
        Script script = new Script(QueueType.MNS);
        Script other = script.otherQueue();
        script.publish(0, 1, outcome, "a", other);
        script.consume(2, "a");
        other.receiveOtherCopies();
        other.consume(50, "a");
        assertThat(script.brokenRules()).isEmpty();
    }

    @Test
    void anUnansweredPublishMayReachNoQueue() {
        Script script = new Script(QueueType.MNS);
        script.publish(0, 1, UNKNOWN, "a", script.otherQueue());
        assertThat(script.brokenRules()).isEmpty();
    }

    @Test
    void anUnansweredPublishMustNotReachOnlySomeQueues() {
        Script script = new Script(QueueType.MNS);
        script.publish(0, 1, UNKNOWN, "a", script.otherQueue());
        script.consume(2, "a");
        assertThat(script.brokenRules()).containsExactly(Rule.ALL_OR_NONE);
    }

    @Test
    void anAcknowledgedPublishThatMissesAQueueIsLost() {
        Script script = new Script(QueueType.MNS);
        script.publish(0, 1, ACKNOWLEDGED, "a", script.otherQueue());
        script.consume(2, "a");
        assertThat(script.brokenRules()).containsExactly(Rule.NOTHING_LOST);
    }

    @Test
    void aSecondCopyOfAPublishedMessageIsRejectedEvenIfItLooksLikeARedelivery() {
        Script script = new Script(QueueType.MNS);
        Script other = script.otherQueue();
        script.publish(0, 1, ACKNOWLEDGED, "a", other);
        other.consume(2, "a");
        script.delete(4, 5, UNKNOWN, script.receive(2, 3, 10, "a"));
        script.receiveOtherCopies();
        script.consume(30, "a");
        assertThat(script.brokenRules()).containsExactly(Rule.NOTHING_DOUBLED);
    }

    @Test
    void workAfterAFaultIsProgress() {
        Script script = new Script(QueueType.SQS_STANDARD);
        script.fault(5, 60, 1);
        script.send(6, 7, ACKNOWLEDGED, "a");
        script.consume(8, "a");
        assertThat(script.brokenRules()).isEmpty();
    }

    @Test
    void aServerMustSendAgainAfterAFault() {
        Script script = new Script(QueueType.SQS_STANDARD);
        script.send(0, 1, ACKNOWLEDGED, "a");
        script.fault(5, 60, 1);
        script.send(6, 7, UNKNOWN, "b");
        script.consume(8, "a");
        assertThat(script.brokenRules()).containsExactly(Rule.PROGRESS);
    }

    @Test
    void aServerMustDeliverAgainBeforeTheDeadline() {
        Script script = new Script(QueueType.SQS_STANDARD);
        script.fault(5, 60, 1);
        script.send(6, 7, ACKNOWLEDGED, "a");
        script.consume(70, "a");
        assertThat(script.brokenRules()).containsExactly(Rule.PROGRESS);
    }

    @Test
    void everyServerMustMakeProgress() {
        Script script = new Script(QueueType.SQS_STANDARD);
        script.fault(5, 60, 1, 2);
        script.send(6, 7, ACKNOWLEDGED, "a");
        script.consume(8, "a");
        assertThat(script.brokenRules()).containsExactly(Rule.PROGRESS);
    }

    @Test
    void aConsumedMessageMustBeInEachOfItsArchivesOnce() {
        Script script = new Script(QueueType.MNS);
        Script other = script.otherQueue();
        script.publish(0, 1, ACKNOWLEDGED, "a", other);
        script.consume(2, "a");
        other.consume(2, "a");

        assertThat(script.brokenRules(Map.of("a", List.of("queue", "other")))).isEmpty();
        assertThat(List.<Map<String, List<String>>>of(
                        Map.of(),
                        Map.of("a", List.of("queue")),
                        Map.of("a", List.of("queue", "queue")),
                        Map.of("a", List.of("queue", "other"), "unsent", List.of("queue"))))
                .allSatisfy(archives -> assertThat(script.brokenRules(archives)).containsExactly(Rule.ARCHIVED_ONCE));
    }
}
