package dev.polyqueue.api.mns.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import com.aliyun.mns.client.CloudQueue;
import com.aliyun.mns.client.TransactionQueue;
import com.aliyun.mns.model.Message;
import com.aliyun.mns.model.QueueMeta;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** One test for each transition between the five statuses of a message. Deleted and expired ones are not counted. */
@Contract(value = "3.12", evidence = Evidence.DOCUMENTED)
@ResourceLock(Mns.CLOCK)
class LifecycleIT {

    private final Mns mns = Mns.withClock();
    private final RawMns http = mns.http();
    private final TestQueue queue = mns.queue(meta -> meta.setMessageRetentionPeriod(600L));

    @Test
    @Contract(
            value = {"1.1", "3.12"},
            evidence = Evidence.DOCUMENTED)
    void newMessagesAreActive() {
        queue.put("x");
        assertActive();
    }

    @Test
    @Contract(
            value = {"1.1", "3.3", "3.12", "8.12", "A34"},
            evidence = Evidence.DOCUMENTED)
    void messagesWithoutTheirOwnDelayUseTheQueueDelay() {
        TestQueue delaying = mns.queue(meta -> meta.setDelaySeconds(2L));
        Message delayed = delaying.put("delayed");
        Message undelayed = delaying.put("at once", more -> more.setDelaySeconds(0));

        assertThat(delayed.getReceiptHandle()).isNotNull();
        assertThat(undelayed.getReceiptHandle()).isNull();
        assertThat(delaying.counts()).containsExactly(1L, 0L, 1L);
        assertThat(delaying.one().getMessageBodyAsRawString()).isEqualTo("at once");
        mns.pass(Duration.ofMillis(1_999));
        assertThat(delaying.pop()).isNull();
        mns.pass(Duration.ofMillis(1));
        assertThat(delaying.one().getMessageBodyAsRawString()).isEqualTo("delayed");
    }

    @Test
    @Contract(
            value = {"1.1", "3.3", "3.12", "8.12"},
            evidence = Evidence.DOCUMENTED)
    void messagesCanBeSentWithADelay() {
        Message sent = delayed();

        assertThat(sent.getReceiptHandle()).startsWith(sent.getMessageId() + "-");
        assertDelayed();
        assertThat(queue.pop()).isNull();
        assertThat(queue.peek()).isNull();
    }

    @Test
    @Contract(
            value = {"3.3", "3.12", "A33"},
            evidence = Evidence.DOCUMENTED)
    void delayedMessagesBecomeActiveAfterTheirDelay() {
        Message sent = delayed();
        mns.pass(Duration.ofSeconds(21));

        assertActive();
        queue.assertInvalid(sent.getReceiptHandle());
        assertThat(queue.one().getMessageId()).isEqualTo(sent.getMessageId());
    }

    @Test
    @Contract(
            value = {"3.3", "3.12", "A35"},
            evidence = Evidence.OBSERVED)
    void delayedMessagesCanBeDeleted() {
        Message sent = delayed();
        queue.delete(sent.getReceiptHandle());

        assertGone();
        mns.pass(Duration.ofSeconds(21));
        assertThat(queue.pop()).isNull();
        queue.assertInvalid(sent.getReceiptHandle());
    }

    @Test
    @Contract(
            value = {"3.10", "3.12", "10"},
            evidence = Evidence.ASSUMED)
    void theDelayOfADelayedMessageCanBeChanged() {
        String old = delayed().getReceiptHandle();
        String now = queue.sdk().changeMessageVisibilityTimeout(old, 100);

        assertDelayed();
        mns.pass(Duration.ofMillis(99_999));
        assertDelayed();
        mns.pass(Duration.ofMillis(1));
        queue.assertInvalid(old);
        queue.assertInvalid(now);
        assertThat(queue.one().getDequeueCount()).isOne();
    }

    @Test
    void delayedMessagesExpireAfterTheRetentionPeriod() {
        TestQueue brief = mns.queue(meta -> meta.setMessageRetentionPeriod(60L));
        Message sent = brief.put("x", more -> more.setDelaySeconds(100));
        mns.pass(Duration.ofSeconds(61));

        assertThat(brief.counts()).containsExactly(0L, 0L, 0L);
        brief.assertInvalid(sent.getReceiptHandle());
        mns.pass(Duration.ofSeconds(40));
        assertThat(brief.pop()).isNull();
        assertThat(brief.peek()).isNull();
    }

    @Test
    void receivedMessagesBecomeInactive() {
        queue.put("x");
        assertThat(queue.one().getReceiptHandle()).isNotNull();
        assertInactive();
        assertThat(queue.pop()).isNull();
    }

    @Test
    @Contract(
            value = {"3.12", "A50"},
            evidence = Evidence.DOCUMENTED)
    void activeMessagesExpireAfterTheRetentionPeriod() {
        TestQueue brief = mns.queue(meta -> meta.setMessageRetentionPeriod(60L));
        brief.put("x");
        mns.pass(Duration.ofSeconds(59));
        assertThat(brief.peek()).isNotNull();
        mns.pass(Duration.ofSeconds(2));

        assertThat(brief.peek()).isNull();
        assertThat(brief.pop()).isNull();
        assertThat(brief.counts()).containsExactly(0L, 0L, 0L);
    }

    @Test
    void inactiveMessagesCanBeDeleted() {
        queue.put("x");
        queue.delete(queue.one().getReceiptHandle());

        assertGone();
        mns.pass(Duration.ofSeconds(31));
        assertThat(queue.pop()).isNull();
    }

    @Test
    void inactiveMessagesBecomeActiveAfterTheVisibilityTimeout() {
        queue.put("x");
        String handle = queue.one().getReceiptHandle();
        mns.pass(Duration.ofSeconds(31));

        assertActive();
        queue.assertInvalid(handle);
    }

    @Test
    @Contract(
            value = {"3.10", "3.12"},
            evidence = Evidence.DOCUMENTED)
    void theVisibilityTimeoutOfAnInactiveMessageCanBeExtended() {
        queue.put("x");
        String old = queue.one().getReceiptHandle();
        String now = queue.sdk().changeMessageVisibilityTimeout(old, 100);

        mns.pass(Duration.ofSeconds(60));
        assertInactive();
        queue.assertInvalid(old);
        queue.delete(now);
        assertGone();
    }

    @Test
    @Contract(
            value = {"3.10", "3.12", "A50"},
            evidence = Evidence.DOCUMENTED)
    void inactiveMessagesExpireAfterTheRetentionPeriod() {
        TestQueue brief = mns.queue(meta -> meta.setMessageRetentionPeriod(60L));
        brief.put("x");
        String handle = brief.sdk().changeMessageVisibilityTimeout(brief.one().getReceiptHandle(), 1_000);
        mns.pass(Duration.ofSeconds(61));

        assertThat(brief.counts()).containsExactly(0L, 0L, 0L);
        brief.assertInvalid(handle);
        mns.pass(Duration.ofSeconds(1_000));
        assertThat(brief.pop()).isNull();
    }

    @Test
    @Contract(
            value = {"2.1", "3.12", "10"},
            evidence = Evidence.ASSUMED)
    void aChangedRetentionPeriodAppliesToExistingMessages() {
        queue.put("x");
        mns.pass(Duration.ofSeconds(31));
        queue.one();
        mns.pass(Duration.ofSeconds(31));
        assertActive();

        http.put(
                        queue.path() + "?metaoverride=true",
                        "<Queue><MessageRetentionPeriod>60</MessageRetentionPeriod></Queue>")
                .is(204);

        assertGone();
        assertThat(queue.pop()).isNull();
    }

    @Test
    @Contract(
            value = {"5", "A69"},
            evidence = Evidence.OBSERVED)
    void preparedMessagesMayHaveADelayLongerThanTheirRetention() {
        TestQueue main = mns.queue(meta -> {
            meta.setDelaySeconds(172_800L);
            meta.setMessageRetentionPeriod(169_200L);
        });
        Message prepared = main.put("x");
        assertThat(main.pop()).isNull();

        http.put(main.messages() + "?ReceiptHandle=" + prepared.getReceiptHandle() + "&VisibilityTimeout=1", "")
                .is(200);

        mns.pass(Duration.ofSeconds(1));
        assertThat(main.one().getMessageId()).isEqualTo(prepared.getMessageId());
    }

    @Test
    @Contract(
            value = {"5", "3.3"},
            evidence = Evidence.OBSERVED)
    void theSdkCanCommitAndRollBackTransactionalMessages() {
        QueueMeta meta = new QueueMeta();
        meta.setQueueName(Mns.newName());
        TransactionQueue transactions = mns.client().createTransQueue(meta, message -> true);
        try {
            Message kept = transactions.sendPrepareMessage(TestQueue.raw("kept", more -> {}));
            Message dropped = transactions.sendPrepareMessage(TestQueue.raw("dropped", more -> {}));
            transactions.commitMessage(kept);
            transactions.rollbackMessage(dropped);
            mns.pass(Duration.ofSeconds(2));

            CloudQueue main = mns.client().getQueueRef(meta.getQueueName());
            TestQueue queue = new TestQueue(main, meta.getQueueName(), http);
            assertThat(queue.one().getMessageBodyAsRawString()).isEqualTo("kept");
            assertThat(queue.counts()).containsExactly(0L, 1L, 0L);
        } finally {
            transactions.stopCheckThread();
        }
    }

    private Message delayed() {
        return queue.put("x", more -> more.setDelaySeconds(20));
    }

    private void assertActive() {
        assertThat(queue.counts()).containsExactly(1L, 0L, 0L);
    }

    private void assertInactive() {
        assertThat(queue.counts()).containsExactly(0L, 1L, 0L);
    }

    private void assertDelayed() {
        assertThat(queue.counts()).containsExactly(0L, 0L, 1L);
    }

    private void assertGone() {
        assertThat(queue.counts()).containsExactly(0L, 0L, 0L);
    }
}
