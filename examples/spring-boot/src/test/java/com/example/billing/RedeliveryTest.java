package com.example.billing;

import static dev.polyqueue.junit.Events.received;
import static dev.polyqueue.junit.Events.sent;
import static dev.polyqueue.junit.FaultSpec.duplicate;
import static dev.polyqueue.junit.FaultSpec.error;

import dev.polyqueue.junit.Fault;
import dev.polyqueue.junit.Polyqueue;
import dev.polyqueue.junit.PolyqueueTest;
import io.awspring.cloud.sqs.operations.SqsTemplate;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

@SpringBootTest
@PolyqueueTest(queues = "queues.yaml")
class RedeliveryTest {

    @Autowired
    SqsTemplate sqs;

    @Test
    void anOrderThatArrivesTwiceIsBilledOnce(Polyqueue polyqueue) {
        // Spring Cloud AWS 4.1.0 logs BatchEntryIdsNotDistinct if both copies arrive within a second
        polyqueue.inject(duplicate("orders").after(Duration.ofSeconds(2)));

        sqs.send("orders", new Order("44", 10));

        polyqueue.expect(received("orders").atLeast(2));
        polyqueue.expect(sent("invoices").exactly(1));
    }

    @Test
    void anOrderWhoseDeletionFailsIsBilledOnce(Polyqueue polyqueue) {
        Fault fault = polyqueue.inject(error("DeleteMessage").queue("orders"));

        sqs.send("orders", new Order("45", 10));
        fault.awaitHit();
        polyqueue.advance(Duration.ofSeconds(30)); // the visibility timeout

        polyqueue.awaitIdle("orders");
        polyqueue.expect(received("orders").exactly(2));
        polyqueue.expect(sent("invoices").exactly(1));
    }
}
