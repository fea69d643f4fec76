package dev.polyqueue.admin.testtools;

import static dev.polyqueue.admin.testtools.Replies.failure;
import static dev.polyqueue.admin.testtools.Replies.values;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.oracle.bmc.http.client.RequestInterceptor;
import com.oracle.bmc.queue.model.GetMessage;
import com.oracle.bmc.queue.model.PurgeQueueDetails;
import com.oracle.bmc.queue.requests.DeleteMessageRequest;
import com.oracle.bmc.queue.requests.DeleteQueueRequest;
import com.oracle.bmc.queue.requests.GetMessagesRequest;
import com.oracle.bmc.queue.requests.PurgeQueueRequest;
import dev.polyqueue.admin.testtools.TestAccount.Reply;
import dev.polyqueue.admin.testtools.history.History;
import dev.polyqueue.api.oci.Ocid;
import dev.polyqueue.testing.TestServer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.model.Message;

/** Dead letters as events, and the clock that advances until there is one. */
class DeadLetterChecksIT {

    private static final String QUEUES = """
            sqs:
              queues:
                - {name: orders, VisibilityTimeout: 3600, deadLetterQueue: {name: dead, maxReceiveCount: 3}}
                - {name: dead}
                - {name: orders.fifo, FifoQueue: true, deadLetterQueue: {name: dead.fifo, maxReceiveCount: 1}}
                - {name: dead.fifo, FifoQueue: true}
            oci:
              compartmentId: shop
              queues:
                - displayName: jobs
                  visibilityInSeconds: 3600
                  deadLetterQueueDeliveryCount: 2
                  capabilities: [{type: CONSUMER_GROUPS, isPrimaryConsumerGroupEnabled: false}]
                  consumerGroups:
                    - {displayName: billing}
                    - {displayName: audit}
                    - {displayName: large, filter: ':amount > 1000'}
            """;

    private final CreatedAccount test = CreatedAccount.with(QUEUES);
    private final TestAccount tools = test.tools;
    private final String orders = test.url("orders");

    @AfterEach
    void closeClients() {
        test.close();
    }

    @Test
    void theClockAdvancesOneDeliveryAtATime() {
        String id = tools.send(orders, "bad");
        tools.receive(orders);

        CompletableFuture<Reply> advance = advance("'queue':'orders','wait':'60s','processingTime':'50ms'");
        while (!advance.isDone()) { // a consumer that fails
            tools.sqs.receiveMessage(receive -> receive.queueUrl(orders).waitTimeSeconds(1));
        }

        assertThat(advance.join().at("/deliveries").asInt(0))
                .as("%s", advance.join())
                .isEqualTo(3);
        assertThat(advance.join().at("/event/deadLetterQueue").stringValue()).isEqualTo("dead");
        assertThat(Duration.parse(tools.get("clock").at("/offset").stringValue()))
                .isBetween(Duration.ofMinutes(170), Duration.ofMinutes(180));
        assertThat(values(tools.get("events?queue=dead&type=sent&body=bad&exactly=1"), "messageId"))
                .containsExactly(id);
        assertThat(failure(tools.get("events?queue=dead&type=sent&exactly=0"), 409, "UnexpectedEvent"))
                .contains("was received 3 times, never deleted, and dead-lettered from orders");
        assertThat(failure(advance("'queue':'orders','wait':'1ms'").join(), 408, "Timeout"))
                .as("a dead letter satisfies one call")
                .contains("none arrived");
    }

    @Test
    void noTimeNeedsToPassIfTheConsumerReleasesMessages() {
        tools.send(orders, "bad");

        CompletableFuture<Reply> advance = advance("'queue':'orders','wait':'60s','processingTime':'5m'");
        for (int i = 0; i < 3; i++) {
            release(orders, tools.receive(orders).get(0));
        }
        tools.receive(orders);

        assertThat(advance.join().at("/deliveries").asInt(0))
                .as("%s", advance.join())
                .isEqualTo(3);
        assertThat(tools.get("clock").at("/offset").stringValue()).isEqualTo("PT0S");
    }

    @Test
    void aMessageMayBeDeadLetteredBeforeTheCallAndIsFollowedInItsNewQueue() {
        String fifo = test.url("orders.fifo");
        String dead = test.url("dead.fifo");
        tools.sqs.sendMessage(send ->
                send.queueUrl(fifo).messageBody("bad").messageGroupId("g").messageDeduplicationId("1"));
        release(fifo, tools.receive(fifo).get(0));
        tools.receive(fifo);
        tools.delete(dead, tools.receive(dead).get(0));

        assertThat(advance("'queue':'orders.fifo'").join().at("/deliveries").asInt(0))
                .isOne();
        assertThat(values(tools.get("events?queue=dead.fifo&body=bad"), "type"))
                .containsExactly("sent", "received", "deleted");
    }

    @Test
    void aDeadLetterCountsUnlessAnotherMessageWasSentAfterIt() {
        String quickly = "'queue':'orders','wait':'50ms','processingTime':'1ms'";
        tools.send(orders, "good");
        Message good = tools.receive(orders).get(0);
        sendAndFailThreeTimes();
        assertThat(advance(quickly).join().at("/deliveries").asInt(0))
                .as("while another is in flight")
                .isEqualTo(3);
        tools.delete(orders, good);

        sendAndFailThreeTimes();
        tools.send(orders, "swallowed");
        tools.delete(orders, tools.receive(orders).get(0));
        assertThat(failure(advance(quickly).join(), 409, "MessageGone")).contains("deleted it", "swallowed");
    }

    private void sendAndFailThreeTimes() {
        tools.send(orders, "bad");
        for (int i = 0; i < 3; i++) {
            release(orders, tools.receive(orders).get(0));
        }
        tools.receive(orders);
    }

    @Test
    void aCallEndsWithItsTest() {
        tools.receive(orders);
        CompletableFuture<Reply> advance = advance("'queue':'orders','wait':'20s'");
        await().until(() -> TestServer.shared().bean(History.class).hasListeners(tools.number));

        tools.post("reset", "");

        assertThat(failure(advance.join(), 409, "MessageGone")).contains("the account was reset");
    }

    @Test
    void theClockSaysWhyThereIsNoDeadLetter() {
        String quickly = "'queue':'orders','wait':'50ms','processingTime':'1ms'";
        tools.send(orders, "bad");
        assertThat(failure(advance(quickly).join(), 408, "Timeout")).contains("no message was received within 50 ms");
        tools.receive(orders);
        assertThat(failure(advance(quickly).join(), 408, "Timeout"))
                .contains("no message was received again", "was received 1 time and never deleted");
        tools.delete(orders, tools.receive(orders).get(0));
        assertThat(failure(advance(quickly).join(), 409, "MessageGone"))
                .contains("but the consumer deleted it", "was received 2 times and deleted from orders");

        failure(advance("'queue':'order','wait':'1ms'").join(), 408, "UnknownQueue");
        failure(advance("'queue':'dead'").join(), 409, "NoDeadLetterQueue");
        assertThat(failure(advance(quickly + ",'consumer_group':'a'").join(), 400, "InvalidRequest"))
                .contains("Unknown field consumer_group");
        assertThat(failure(tools.get("events?queue=dead&type=deadLettered&exactly=0"), 409, "NoDeadLetterQueue"))
                .contains("expect a sent event there");
        tools.sqs.deleteQueue(delete -> delete.queueUrl(test.url("dead")));
        failure(advance("'queue':'orders'").join(), 409, "NoDeadLetterQueue");
    }

    @Test
    void eachConsumerGroupHasItsEventsAndItsDeadLetterQueue() {
        test.put(test.ocid("jobs"), "job");
        test.oci.deleteMessage(DeleteMessageRequest.builder()
                .queueId(test.ocid("jobs"))
                .invocationCallback(forConsumerGroup("audit"))
                .messageReceipt(get("audit").get(0).getReceipt())
                .build());

        CompletableFuture<Reply> advance =
                advance("'queue':'jobs','consumerGroup':'billing','wait':'60s','processingTime':'50ms'");
        get("billing");
        get("billing"); // nobody asks a third time

        assertThat(advance.join().at("/deliveries").asInt(0))
                .as("%s", advance.join())
                .isEqualTo(2);
        assertThat(advance.join().at("/event/deadLetterQueue").stringValue()).isEqualTo("billing-dlq");
        assertThat(values(tools.get("events?queue=jobs&type=sent&exactly=1"), "body"))
                .containsExactly("job");
        assertThat(types("jobs", "billing")).containsExactly("sent", "received", "received", "deadLettered");
        assertThat(types("jobs", consumerGroupId("audit"))).containsExactly("sent", "received", "deleted");
        assertThat(types("jobs", "large")).isEmpty();
        assertThat(values(tools.get("events?queue=jobs-dlq&type=sent"), "consumerGroup"))
                .containsExactly("billing");
        assertThat(types("jobs-dlq", "audit")).isEmpty();
        assertThat(tools.get("queues/jobs/idle").status()).isEqualTo(200);
        assertThat(failure(tools.get("queues/jobs-dlq/idle"), 408, "Timeout")).contains("is waiting in billing-dlq");
        assertThat(failure(tools.get("events?queue=jobs&consumerGroup=biling&exactly=0"), 409, "UnknownConsumerGroup"))
                .startsWith("There is no consumer group named biling in queue jobs. Did you mean billing?");
    }

    @Test
    void anOciDeadLetterIsSeenBeforeAnyClientAsksForIt() {
        test.put(test.ocid("jobs"), "job");
        for (int i = 0; i < 2; i++) {
            get("billing");
            tools.post("clock/advance", "{\"by\":\"2h\"}");
        }

        assertThat(failure(tools.get("events?queue=jobs-dlq&exactly=0"), 409, "UnexpectedEvent"))
                .contains(
                        "dead-lettered from jobs (consumer group billing)",
                        "is waiting in jobs (consumer group audit)");
    }

    @Test
    void aPurgeOrAnExpiryIsAnEventInEachConsumerGroupThatHadTheMessage() {
        test.put(test.ocid("jobs"), "job");
        var details = PurgeQueueDetails.builder().purgeType(PurgeQueueDetails.PurgeType.Normal);
        tools.post("clock/advance", "{\"by\":\"8d\"}");
        test.put(test.ocid("jobs"), "job");
        test.ociAdmin.purgeQueue(PurgeQueueRequest.builder()
                .queueId(test.ocid("jobs"))
                .purgeQueueDetails(details.build())
                .build());
        assertThat(values(tools.get("events?queue=jobs&type=purged&exactly=0&allowPending=true"), "consumerGroup"))
                .as("only the primary consumer group was purged")
                .isEmpty();
        test.ociAdmin.deleteQueue(
                DeleteQueueRequest.builder().queueId(test.ocid("jobs")).build());

        for (String type : List.of("expired", "purged")) {
            assertThat(values(tools.get("events?queue=jobs&exactly=2&wait=60s&type=" + type), "consumerGroup"))
                    .containsExactlyInAnyOrder("billing", "audit");
        }
    }

    private List<String> types(String queue, String consumerGroup) {
        return values(tools.get("events?queue=" + queue + "&consumerGroup=" + consumerGroup), "type");
    }

    private CompletableFuture<Reply> advance(String fields) {
        return tools.begin("POST", "clock/advance-until-dead-lettered", "{" + fields.replace('\'', '"') + "}");
    }

    private void release(String queue, Message message) {
        tools.sqs.changeMessageVisibility(change ->
                change.queueUrl(queue).receiptHandle(message.receiptHandle()).visibilityTimeout(0));
    }

    /** Waits for a message. */
    private List<GetMessage> get(String consumerGroup) {
        GetMessagesRequest request = GetMessagesRequest.builder()
                .queueId(test.ocid("jobs"))
                .invocationCallback(forConsumerGroup(consumerGroup))
                .timeoutInSeconds(1)
                .build();
        return await().until(
                        () -> test.oci.getMessages(request).getGetMessages().getMessages(),
                        messages -> !messages.isEmpty());
    }

    /** The SDK that these tests run with does not know consumer groups yet. */
    private RequestInterceptor forConsumerGroup(String name) {
        return request -> request.query("consumerGroupId", consumerGroupId(name));
    }

    private String consumerGroupId(String name) {
        return Ocid.deriveConsumerGroup(Ocid.queue(test.ocid("jobs")), name).toString();
    }
}
