package com.example.billing;

import static dev.polyqueue.junit.Events.received;
import static dev.polyqueue.junit.Events.sent;
import static dev.polyqueue.junit.FaultSpec.duplicate;
import static dev.polyqueue.junit.FaultSpec.error;

import dev.polyqueue.junit.Fault;
import dev.polyqueue.junit.Polyqueue;
import dev.polyqueue.junit.PolyqueueTest;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.SqsClient;

@QuarkusTest
@PolyqueueTest(queues = "queues.yaml")
class BillingTest {

    @Inject
    SqsClient sqs;

    @Test
    void anOrderIsBilled(Polyqueue polyqueue) {
        sendOrder(polyqueue, "42", 10);

        polyqueue.expect(sent("invoices").field("orderId", "42").exactly(1));
        polyqueue.awaitIdle("orders");
    }

    @Test
    void anInvalidOrderIsTriedThreeTimesAndDeadLettered(Polyqueue polyqueue) {
        sendOrder(polyqueue, "43", -10);

        polyqueue.advanceUntilDeadLettered("orders");

        polyqueue.expect(received("orders").exactly(3));
        polyqueue.expect(sent("orders-dead").field("id", "43"));
        polyqueue.expectNone(sent("invoices"));
    }

    @Test
    void anOrderThatArrivesTwiceIsBilledOnce(Polyqueue polyqueue) {
        polyqueue.inject(duplicate("orders"));

        sendOrder(polyqueue, "44", 10);

        polyqueue.expect(received("orders").atLeast(2));
        polyqueue.expect(sent("invoices").exactly(1));
    }

    @Test
    void anOrderWhoseDeletionFailsIsBilledOnce(Polyqueue polyqueue) {
        Fault fault = polyqueue.inject(error("DeleteMessage").queue("orders"));

        sendOrder(polyqueue, "45", 10);
        fault.awaitHit();
        polyqueue.advance(Duration.ofSeconds(30)); // the visibility timeout

        polyqueue.awaitIdle("orders");
        polyqueue.expect(received("orders").exactly(2));
        polyqueue.expect(sent("invoices").exactly(1));
    }

    private void sendOrder(Polyqueue polyqueue, String id, int amount) {
        String order = "{\"id\": \"%s\", \"amount\": %d}".formatted(id, amount);
        sqs.sendMessage(send -> send.queueUrl(polyqueue.queueUrl("orders")).messageBody(order));
    }
}
