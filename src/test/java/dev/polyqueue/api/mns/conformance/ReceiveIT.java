package dev.polyqueue.api.mns.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import com.aliyun.mns.model.Message;
import dev.polyqueue.api.mns.conformance.RawMns.Answer;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Which messages a receive and a peek return, and in which order. */
@ResourceLock(Mns.CLOCK)
class ReceiveIT {

    private final Mns mns = Mns.withClock();
    private final RawMns http = mns.http();
    private final TestQueue queue = mns.queue();

    @Test
    @Contract(
            value = {"3.1", "3.5", "8.7", "A26"},
            evidence = Evidence.DOCUMENTED)
    void receivedMessagesAreInvisibleToOtherReceives() {
        long before = mns.now();
        queue.put("x");

        Answer received = http.get(queue.messages()).is(200);

        assertThat(RawMns.children(received.root("Message")))
                .containsExactly(
                        "MessageId",
                        "MessageBodyMD5",
                        "MessageBody",
                        "ReceiptHandle",
                        "EnqueueTime",
                        "FirstDequeueTime",
                        "NextVisibleTime",
                        "DequeueCount",
                        "Priority");
        assertThat(received.text("DequeueCount")).isEqualTo("1");
        assertThat(received.text("Priority")).isEqualTo("8");
        assertThat(received.text("EnqueueTime")).matches("[0-9]{13}");
        assertThat(received.number("EnqueueTime")).isBetween(before, mns.now());
        assertThat(received.number("FirstDequeueTime")).isBetween(before, mns.now());
        assertThat(received.number("NextVisibleTime")).isBetween(before + 30_000, mns.now() + 30_000);
        http.get(queue.messages()).refused(404, "MessageNotExist");
    }

    @Test
    @Contract(
            value = {"3.5", "8.2", "A21"},
            evidence = Evidence.DOCUMENTED)
    void receivingFromAnEmptyQueueReturnsMessageNotExist() {
        http.get(queue.messages() + "?waitseconds=0").refused(404, "MessageNotExist");
        http.get("/queues/none/messages").refused(404, "QueueNotExist");
    }

    /** Some clients distinguish an empty queue from a missing one only by the text of the error. */
    @Test
    @Contract(
            value = {"1.10", "1.11"},
            evidence = Evidence.ASSUMED)
    void errorMessagesMatchTheRealService() {
        Answer nothing = http.get(queue.messages()).refused(404, "MessageNotExist");
        Answer missing = http.get("/queues/none/messages").refused(404, "QueueNotExist");

        assertThat(nothing.text("Message")).isEqualTo("Message not exist.");
        assertThat(missing.text("Message")).isEqualTo("The queue name you provided is not exist.");
    }

    @Test
    @Contract(
            value = {"3.2", "3.5", "A27", "A28"},
            evidence = Evidence.DOCUMENTED)
    void messagesThatAreNotDeletedAreReceivedAgainWithANewHandle() {
        queue.put("x");
        Message first = queue.one();
        mns.pass(Duration.ofSeconds(31));

        Message second = queue.one();

        assertThat(second.getMessageId()).isEqualTo(first.getMessageId());
        assertThat(second.getDequeueCount()).isEqualTo(2);
        assertThat(second.getReceiptHandle()).isNotEqualTo(first.getReceiptHandle());
        assertThat(second.getFirstDequeueTime()).isEqualTo(first.getFirstDequeueTime());
        assertThat(second.getEnqueueTime()).isEqualTo(first.getEnqueueTime());
        queue.assertInvalid(first.getReceiptHandle());
        queue.delete(second.getReceiptHandle());
        assertThat(queue.counts()).containsExactly(0L, 0L, 0L);
    }

    @Test
    @Contract(
            value = {"3.5", "3.12"},
            evidence = Evidence.DOCUMENTED)
    void receivedMessagesAreInvisibleUntilTheirNextVisibleTime() {
        queue.put("x");
        long nextVisible = queue.one().getNextVisibleTime().getTime();

        mns.pass(Duration.ofMillis(nextVisible - mns.now() - 1));
        assertThat(queue.pop()).isNull();
        mns.pass(Duration.ofMillis(1));
        assertThat(queue.one().getDequeueCount()).isEqualTo(2);
    }

    @Test
    @Contract(
            value = {"3.6", "A32"},
            evidence = Evidence.ASSUMED)
    void messagesAreReceivedByPriorityAndThenByAge() {
        queue.put("last", more -> more.setPriority(16));
        queue.put("usual");
        queue.put("first", more -> more.setPriority(1));
        queue.put("usual too");

        assertThat(List.of(queue.one(), queue.one(), queue.one(), queue.one()))
                .extracting(Message::getMessageBodyAsRawString)
                .containsExactly("first", "usual", "usual too", "last");
        mns.pass(Duration.ofSeconds(31));
        Message again = queue.one();
        assertThat(again.getMessageBodyAsRawString())
                .as("a returned message keeps its priority")
                .isEqualTo("first");
        assertThat(again.getPriority()).isOne();
    }

    @Test
    @Contract(
            value = {"3.7", "A36"},
            evidence = Evidence.DOCUMENTED)
    void peekingDoesNotChangeMessages() {
        queue.put("second");
        queue.put("first", more -> more.setPriority(1));

        Answer peeked = http.get(queue.messages() + "?peekonly=true").is(200);
        Answer again = http.get(queue.messages() + "?PeekOnly=True").is(200);

        assertThat(RawMns.children(peeked.root("Message")))
                .containsExactly(
                        "MessageId",
                        "MessageBodyMD5",
                        "MessageBody",
                        "EnqueueTime",
                        "FirstDequeueTime",
                        "DequeueCount",
                        "Priority");
        assertThat(peeked.text("MessageBody")).isEqualTo("first");
        assertThat(again.text("MessageId")).isEqualTo(peeked.text("MessageId"));
        assertThat(peeked.text("DequeueCount")).isEqualTo("0");
        assertThat(peeked.text("FirstDequeueTime")).isEqualTo(peeked.text("EnqueueTime"));
        Message received = queue.one();
        assertThat(received.getMessageId()).isEqualTo(peeked.text("MessageId"));
        assertThat(received.getDequeueCount()).isOne();
    }

    @Test
    @Contract(
            value = {"3.7", "1.3"},
            evidence = Evidence.ASSUMED)
    void batchPeeksReturnMessagesInReceiveOrder() {
        for (int priority = 16; priority > 0; priority--) {
            int of = priority;
            queue.put("p" + of, more -> more.setPriority(of));
        }

        Answer peeked =
                http.get(queue.messages() + "?peekonly=true&numOfMessages=3").is(200);

        assertThat(RawMns.children(peeked.root("Messages"))).hasSize(3);
        assertThat(peeked.texts("MessageBody")).containsExactly("p1", "p2", "p3");
        assertThat(peeked.texts("ReceiptHandle")).isEmpty();
    }

    @Test
    @Contract(
            value = {"3.7", "A37"},
            evidence = Evidence.DOCUMENTED)
    void peekingReturnsOnlyActiveMessages() {
        queue.put("x");
        queue.put("delayed", more -> more.setDelaySeconds(60));
        Message first = queue.one();

        http.get(queue.messages() + "?peekonly=true&waitseconds=20").refused(404, "MessageNotExist");

        mns.pass(Duration.ofSeconds(31));
        Message seen = queue.peek();
        assertThat(seen.getDequeueCount()).isOne();
        assertThat(seen.getFirstDequeueTime()).isEqualTo(first.getFirstDequeueTime());
    }

    @Test
    @Contract(
            value = {"2.1", "3.12", "8.17", "A51"},
            evidence = Evidence.DOCUMENTED)
    void queueAttributesCountActiveInactiveAndDelayedMessages() {
        queue.put("a");
        queue.put("b");
        queue.put("c");
        queue.put("d", more -> more.setDelaySeconds(100));
        queue.one();

        assertThat(queue.counts()).containsExactly(2L, 1L, 1L);
        mns.pass(Duration.ofSeconds(101));
        assertThat(queue.counts()).containsExactly(4L, 0L, 0L);
    }
}
