package dev.polyqueue.admin.testtools;

import static org.assertj.core.api.Assertions.assertThat;

import com.aliyun.mns.client.CloudTopic;
import com.aliyun.mns.model.Base64TopicMessage;
import com.aliyun.mns.model.TopicMessage;
import dev.polyqueue.testing.TestServer;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/** What happened while the clock of an account was ahead is not hidden when it goes back. */
class ReturnToRealTimeIT {

    private static final String TOMORROW = "{\"by\":\"1d\"}";

    @ParameterizedTest
    @ValueSource(strings = {"orders", "orders.fifo"})
    void visibleMessagesStayVisibleAndThoseInFlightKeepTheirTime(String name) {
        boolean fifo = name.endsWith(".fifo");
        TestAccount account = TestAccount.shared();
        String queue = account.createQueue(
                name,
                fifo
                        ? Map.of(QueueAttributeName.VISIBILITY_TIMEOUT, "3600", QueueAttributeName.FIFO_QUEUE, "true")
                        : Map.of(QueueAttributeName.VISIBILITY_TIMEOUT, "3600"));
        Consumer<String> send = body -> account.sqs.sendMessage(message -> message.queueUrl(queue)
                .messageBody(body)
                .messageGroupId(fifo ? body : null)
                .messageDeduplicationId(fifo ? body : null));
        account.post("clock/advance", TOMORROW);
        send.accept("deleted");
        Message deleted = account.receive(queue).get(0);
        send.accept("failed");
        assertThat(account.receive(queue)).hasSize(1);
        send.accept("visible");

        assertThat(account.request("DELETE", "clock", "").at("/offset").stringValue())
                .isEqualTo("PT0S");

        assertThat(account.receive(queue)).extracting(Message::body).containsExactly("visible");
        account.delete(queue, deleted);
        account.post("clock/advance", "{\"by\":\"61m\"}");
        send.accept("deleted"); // its deduplication interval is over
        assertThat(account.receive(queue))
                .extracting(Message::body)
                .containsExactlyInAnyOrder("failed", "visible", "deleted");
    }

    @Test
    void aPushIsRetriedAfterThePauseThatItHadLeft() {
        try (CreatedAccount account = CreatedAccount.with("""
                mns:
                  topics: [{name: news, subscriptions: [{name: nobody, Endpoint: "http://localhost:1/news"}]}]
                """)) {
            CloudTopic news = account.mns.getTopicRef("news");
            TopicMessage message = new Base64TopicMessage();
            message.setMessageBody("news");
            account.tools.post("clock/advance", TOMORROW);
            account.tools.post("clock/freeze", "");
            news.publishMessage(message);
            account.tools.post("clock/advance", "{\"by\":0}"); // returns after the first attempt

            account.tools.request("DELETE", "clock", "");

            assertThat(news.getAttribute().getMessageCount()).isOne();
            account.tools.post("clock/advance", "{\"by\":\"10m\"}");
            assertThat(news.getAttribute().getMessageCount())
                    .as("after the last of three retries")
                    .isZero();
        }
    }

    @Test
    void snapshotsAreUsableWheneverTheyWereTakenOrRestored() {
        try (CreatedAccount account = CreatedAccount.with("")) {
            TestAccount tools = account.tools;
            tools.post("clock/advance", TOMORROW);
            String queues = "oci: {queues: [{displayName: jobs, compartmentId: shop}]}";
            try (CreatedAccount declared = CreatedAccount.put(TestServer.shared(), tools.number, queues)) {
                String jobs = declared.ocid("jobs");
                account.put(jobs, "job");
                tools.post("snapshots/base", "");

                tools.post("snapshots/base/restore", "");
                tools.request("DELETE", "clock", "");
                assertThat(account.get(jobs)).containsExactly("job");

                tools.post("snapshots/base/restore", "");
                assertThat(account.get(jobs)).containsExactly("job");
            }
        }
    }
}
