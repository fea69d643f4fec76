package com.example.billing;

import static dev.polyqueue.junit.Events.deleted;
import static dev.polyqueue.junit.Events.received;
import static dev.polyqueue.junit.Events.sent;
import static dev.polyqueue.junit.FaultSpec.duplicate;
import static dev.polyqueue.junit.FaultSpec.error;

import com.google.gson.Gson;
import com.oracle.bmc.auth.ConfigFileAuthenticationDetailsProvider;
import com.oracle.bmc.queue.QueueClient;
import com.oracle.bmc.queue.model.MessageMetadata;
import com.oracle.bmc.queue.model.PutMessagesDetails;
import com.oracle.bmc.queue.model.PutMessagesDetailsEntry;
import com.oracle.bmc.queue.requests.PutMessagesRequest;
import dev.polyqueue.junit.Fault;
import dev.polyqueue.junit.Polyqueue;
import dev.polyqueue.junit.PolyqueueTest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

@PolyqueueTest(queues = "queues.yaml")
class BillingTest {

    static String ordersId;
    static QueueClient client;
    static BillingWorker worker;

    @BeforeAll
    static void start(Polyqueue polyqueue) throws IOException {
        var credentials = new ConfigFileAuthenticationDetailsProvider(polyqueue.ociConfigFile().toString(), "DEFAULT");
        client = QueueClient.builder().endpoint(polyqueue.endpoint().toString()).build(credentials);
        ordersId = polyqueue.queueId("orders");
        worker = new BillingWorker(
                client, ordersId, polyqueue.consumerGroupId("orders", "billing"), polyqueue.queueId("invoices"));
        worker.start();
    }

    @AfterAll
    static void stop() throws InterruptedException {
        worker.stop();
        client.close();
    }

    @Test
    void aLargeOrderIsBilledAndGoesToReviewAsWell(Polyqueue polyqueue) {
        send(new Order("42", 5000));

        polyqueue.expect(sent("invoices").field("orderId", "42").exactly(1));
        polyqueue.expect(deleted("orders").consumerGroup("billing"));
        polyqueue.expect(sent("orders").consumerGroup("review"));
        polyqueue.expectNone(received("orders").consumerGroup("review"));
    }

    @Test
    void anInvalidOrderIsTriedThreeTimesAndDeadLettered(Polyqueue polyqueue) {
        send(new Order("43", -10));

        polyqueue.advanceUntilDeadLettered("orders", "billing");

        polyqueue.expect(received("orders").exactly(3));
        polyqueue.expect(sent("orders-dlq").consumerGroup("billing").field("id", "43"));
        polyqueue.expectNone(sent("invoices"));
    }

    @Test
    void anOrderThatArrivesTwiceIsBilledOnce(Polyqueue polyqueue) {
        polyqueue.inject(duplicate("orders"));

        send(new Order("44", 10));

        polyqueue.expect(received("orders").exactly(2));
        polyqueue.expect(sent("invoices").exactly(1));
    }

    @Test
    void anOrderWhoseDeletionFailsIsBilledOnce(Polyqueue polyqueue) {
        Fault fault = polyqueue.inject(error("DeleteMessage").queue("orders"));

        send(new Order("45", 10));
        fault.awaitHit();
        polyqueue.advance(Duration.ofSeconds(30)); // the visibility timeout

        polyqueue.awaitIdle("orders");
        polyqueue.expect(received("orders").exactly(2));
        polyqueue.expect(sent("invoices").exactly(1));
    }

    static void send(Order order) {
        var message = PutMessagesDetailsEntry.builder()
                .content(new Gson().toJson(order))
                .metadata(MessageMetadata.builder().customProperties(Map.of("amount", "" + order.amount())).build())
                .build();
        client.putMessages(PutMessagesRequest.builder()
                .queueId(ordersId)
                .putMessagesDetails(PutMessagesDetails.builder().messages(List.of(message)).build())
                .build());
    }
}
