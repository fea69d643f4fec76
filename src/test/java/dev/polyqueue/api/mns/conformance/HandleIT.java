package dev.polyqueue.api.mns.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import com.aliyun.mns.model.Message;
import dev.polyqueue.api.mns.conformance.RawMns.Answer;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a receipt handle can be used for, and how long. */
@ResourceLock(Mns.CLOCK)
class HandleIT {

    private final Mns mns = Mns.withClock();
    private final RawMns http = mns.http();
    private final TestQueue queue = mns.queue();

    @Test
    @Contract(
            value = {"3.2", "8.8"},
            evidence = Evidence.ASSUMED)
    void aReceiptHandleIsTheMessageIdAndPaddedBase64ThatNeedsNoEscapingInUrls() {
        String id = queue.put("x").getMessageId();
        assertThat(queue.one().getReceiptHandle()).matches(id + "-[A-Za-z0-9_-]{86}==");
    }

    @Test
    @Contract(
            value = {"3.8", "A29"},
            evidence = Evidence.DOCUMENTED)
    void aReceiptHandleDeletesItsMessageOnlyOnce() {
        queue.put("x");
        String handle = queue.one().getReceiptHandle();

        assertThat(http.delete(delete(handle)).is(204).body()).isEmpty();
        http.delete(delete(handle)).refused(404, "MessageNotExist");
    }

    @Test
    @Contract(
            value = {"3.2", "3.8"},
            evidence = Evidence.ASSUMED)
    void onlyOneOfSeveralConcurrentDeletesSucceeds() {
        queue.put("x");
        String handle = queue.one().getReceiptHandle();

        List<CompletableFuture<Answer>> deletions = IntStream.range(0, 12)
                .mapToObj(i -> http.later(http.request(delete(handle)).DELETE()))
                .toList();

        assertThat(deletions.stream().map(CompletableFuture::join).map(Answer::status))
                .hasSize(12)
                .containsOnlyOnce(204)
                .allMatch(status -> status == 204 || status == 404);
    }

    @ParameterizedTest
    @ValueSource(strings = {"zzz", "1", "-", "1-", "a-b", "1-%20", "1-%C3%A4", "1-a%26b", "%00"})
    @Contract(
            value = {"3.2", "3.8", "8.11", "A30"},
            evidence = Evidence.DOCUMENTED)
    void malformedReceiptHandlesAreRefused(String garbage) {
        http.delete(delete(garbage)).refused(400, "ReceiptHandleError");
        http.put(change(garbage, 60), "").refused(400, "ReceiptHandleError");
    }

    @Test
    @Contract(
            value = {"3.2", "8.8", "8.11"},
            evidence = Evidence.ASSUMED)
    void receiptHandlesFromOtherQueuesAreInvalid() {
        TestQueue other = mns.queue();
        other.put("x");
        String foreign = other.one().getReceiptHandle();

        for (String dead : List.of(
                foreign,
                "1-ODU4OTkzNDU5My0xNDMyNzI3ODI3LTItOA==",
                "8-abc+/=",
                "1-" + "A".repeat(96),
                "0123456789ABCDEF".repeat(2) + "-" + "aB+/".repeat(16) + "aA==",
                foreign.substring(0, 110) + (foreign.charAt(110) == 'A' ? "B" : "A") + foreign.substring(111))) {
            queue.assertInvalid(dead);
        }
        other.delete(foreign);
    }

    @Test
    @Contract(
            value = {"3.8", "A31"},
            evidence = Evidence.DOCUMENTED)
    void deletingWithoutAReceiptHandleIsRefused() {
        http.delete(queue.messages()).refused(400, "MissingReceiptHandle");
        http.delete(queue.messages() + "?ReceiptHandle=").refused(400, "MissingReceiptHandle");
        http.delete("/queues/none/messages?ReceiptHandle=1-a").refused(404, "QueueNotExist");
    }

    @Test
    @Contract(
            value = {"3.10", "1.3", "8.9", "A46"},
            evidence = Evidence.DOCUMENTED)
    void changingTheVisibilityReturnsANewReceiptHandle() {
        queue.put("x");
        Message message = queue.one();
        long before = mns.now();

        Answer changed = http.put(
                        queue.messages() + "?receiptHandle=" + message.getReceiptHandle() + "&visibilityTimeout=60", "")
                .is(200);

        assertThat(RawMns.children(changed.root("ChangeVisibility")))
                .containsExactly("ReceiptHandle", "NextVisibleTime");
        assertThat(changed.text("ReceiptHandle")).isNotEqualTo(message.getReceiptHandle());
        assertThat(changed.number("NextVisibleTime")).isBetween(before + 60_000, mns.now() + 60_000);
        mns.pass(Duration.ofMillis(59_999));
        assertThat(queue.pop()).isNull();
        mns.pass(Duration.ofMillis(1));
        Message again = queue.one();
        assertThat(again.getDequeueCount()).as("a change is not a receive").isEqualTo(2);
        assertThat(again.getFirstDequeueTime()).isEqualTo(message.getFirstDequeueTime());
        assertThat(again.getEnqueueTime()).isEqualTo(message.getEnqueueTime());
    }

    @Test
    @Contract(
            value = {"3.2", "3.10", "8.10", "10", "A47"},
            evidence = Evidence.ASSUMED)
    void aVisibilityChangeInvalidatesTheOldReceiptHandle() {
        queue.put("x");
        String first = queue.one().getReceiptHandle();

        String second = queue.sdk().changeMessageVisibilityTimeout(first, 60);
        queue.assertInvalid(first);
        String third = queue.sdk().changeMessageVisibilityTimeout(second, 60);

        assertThat(third).as("after a change to the same time").isNotEqualTo(second);
        queue.assertInvalid(second);
        queue.delete(third);
        assertThat(queue.counts()).containsExactly(0L, 0L, 0L);
    }

    @Test
    @Contract(
            value = {"3.2", "3.8", "3.10"},
            evidence = Evidence.DOCUMENTED)
    void theNextReceiveInvalidatesEarlierReceiptHandles() {
        queue.put("x");
        String old = queue.one().getReceiptHandle();
        queue.sdk().changeMessageVisibilityTimeout(old, 1);
        mns.pass(Duration.ofSeconds(1));
        String next = queue.one().getReceiptHandle();

        queue.assertInvalid(old);
        queue.delete(next);
    }

    @Test
    @Contract(
            value = {"3.10", "6", "A48"},
            evidence = Evidence.DOCUMENTED)
    void visibilityChangesMustBeFrom1To43200Seconds() {
        queue.put("x");
        String handle = queue.one().getReceiptHandle();

        for (String seconds : List.of("43201", "0", "-1", "x")) {
            http.put(queue.messages() + "?ReceiptHandle=" + handle + "&VisibilityTimeout=" + seconds, "")
                    .refused(400, "InvalidArgument");
        }
        http.put(queue.messages() + "?ReceiptHandle=" + handle, "").refused(400, "MissingVisibilityTimeout");
        http.put(queue.messages() + "?VisibilityTimeout=1", "").refused(400, "MissingReceiptHandle");
        http.put("/queues/none/messages?ReceiptHandle=1-a&VisibilityTimeout=1", "")
                .refused(404, "QueueNotExist");
        http.put(change(handle, 43_200), "").is(200);
    }

    @Test
    @Contract(
            value = {"3.10", "A49"},
            evidence = Evidence.DOCUMENTED)
    void aVisibilityChangeMayShortenTheTimeout() {
        queue.put("x");
        String handle = queue.one().getReceiptHandle();
        http.put(change(handle, 1), "").is(200);

        mns.pass(Duration.ofMillis(999));
        assertThat(queue.pop()).isNull();
        mns.pass(Duration.ofMillis(1));

        assertThat(queue.one().getDequeueCount()).isEqualTo(2);
    }

    @Test
    @Contract(
            value = {"3.2", "3.8"},
            evidence = Evidence.DOCUMENTED)
    void aReceiptHandleExpiresEvenIfTheMessageIsNotReceivedAgain() {
        queue.put("x");
        String handle = queue.one().getReceiptHandle();
        mns.pass(Duration.ofSeconds(31));

        queue.assertInvalid(handle);
        assertThat(queue.counts()).containsExactly(1L, 0L, 0L);
    }

    private String delete(String handle) {
        return queue.messages() + "?ReceiptHandle=" + handle;
    }

    @ParameterizedTest
    @ValueSource(strings = {"30 30 30 30", "60 30 60 30", "10 20 10 5 20 30 10"})
    @Contract(value = "3.10", evidence = Evidence.DOCUMENTED)
    void aUsedReceiptHandleNeverWorksAgain(String timeouts) {
        queue.put("x");
        String handle = queue.one().getReceiptHandle();
        List<String> used = new ArrayList<>();

        for (String seconds : timeouts.split(" ")) {
            used.add(handle);
            handle = queue.sdk().changeMessageVisibilityTimeout(handle, Integer.parseInt(seconds));
            used.forEach(old -> http.delete(delete(old)).refused(404, "MessageNotExist"));
        }

        http.delete(delete(handle)).is(204);
    }

    @Test
    @Contract(value = "3.10", evidence = Evidence.DOCUMENTED)
    void eachVisibilityChangeCountsFromItsOwnCall() {
        queue.put("x");
        String handle = queue.one().getReceiptHandle();

        for (int seconds : List.of(60, 10, 40)) {
            Answer changed = http.put(change(handle, seconds), "").is(200);
            assertThat(changed.number("NextVisibleTime")).isEqualTo(mns.now() + seconds * 1000L);
            handle = changed.text("ReceiptHandle");
        }
    }

    private String change(String handle, int seconds) {
        return delete(handle) + "&VisibilityTimeout=" + seconds;
    }
}
