package com.example.billing;

import static dev.polyqueue.junit.Events.received;
import static dev.polyqueue.junit.Events.sent;
import static dev.polyqueue.junit.FaultSpec.duplicate;
import static dev.polyqueue.junit.FaultSpec.error;

import com.aliyun.mns.client.MNSClient;
import com.aliyun.mns.client.MNSClientBuilder;
import com.aliyun.mns.model.Message;
import com.google.gson.Gson;
import dev.polyqueue.junit.Fault;
import dev.polyqueue.junit.Polyqueue;
import dev.polyqueue.junit.PolyqueueTest;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

@PolyqueueTest(queues = "queues.yaml")
class BillingTest {

    static final Duration VISIBILITY_TIMEOUT = Duration.ofSeconds(30);

    static MNSClient mns;
    static BillingWorker worker;

    @BeforeAll
    static void start(Polyqueue polyqueue) {
        mns = MNSClientBuilder.create()
                .accountEndpoint(polyqueue.endpoint().toString())
                .region("cn-hangzhou")
                .accessKeyId(polyqueue.accessKeyId())
                .accessKeySecret(polyqueue.secretAccessKey())
                .build();
        worker = new BillingWorker(mns);
        worker.start();
    }

    @AfterAll
    static void stop() throws InterruptedException {
        worker.stop();
        mns.close();
    }

    @Test
    void anOrderIsBilled(Polyqueue polyqueue) {
        send(new Order("42", 10));

        polyqueue.expect(sent("invoices").field("orderId", "42").exactly(1));
        polyqueue.awaitIdle("orders");
    }

    @Test
    void anInvalidOrderIsTriedThreeTimesAndDeadLettered(Polyqueue polyqueue) {
        send(new Order("43", -10));

        polyqueue.advanceUntilDeadLettered("orders");

        polyqueue.expect(sent("orders-dead").field("id", "43"));
        polyqueue.expect(received("orders").exactly(3));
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
        polyqueue.advance(VISIBILITY_TIMEOUT);

        polyqueue.awaitIdle("orders");
        polyqueue.expect(received("orders").exactly(2));
        polyqueue.expect(sent("invoices").exactly(1));
    }

    static void send(Order order) {
        mns.getQueueRef("orders").putMessage(new Message(new Gson().toJson(order)));
    }
}
