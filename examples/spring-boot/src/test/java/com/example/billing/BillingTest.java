package com.example.billing;

import static dev.polyqueue.junit.Events.received;
import static dev.polyqueue.junit.Events.sent;

import dev.polyqueue.junit.Polyqueue;
import dev.polyqueue.junit.PolyqueueTest;
import io.awspring.cloud.sqs.operations.SqsTemplate;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

@SpringBootTest
@PolyqueueTest(queues = "queues.yaml")
class BillingTest {

    @Autowired
    SqsTemplate sqs;

    @Test
    void anOrderIsBilled(Polyqueue polyqueue) {
        sqs.send("orders", new Order("42", 10));

        polyqueue.expect(sent("invoices").field("orderId", "42").exactly(1));
        polyqueue.awaitIdle("orders");
    }

    @Test
    void anInvalidOrderIsTriedThreeTimesAndDeadLettered(Polyqueue polyqueue) {
        sqs.send("orders", new Order("43", -10));

        polyqueue.advanceUntilDeadLettered("orders");

        polyqueue.expect(received("orders").exactly(3));
        polyqueue.expect(sent("orders-dead").field("id", "43"));
        polyqueue.expectNone(sent("invoices"));
    }
}
