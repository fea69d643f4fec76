package com.example.billing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.SqsClient;

/** Starts the application that the classes with {@code @PolyqueueTest} will use. */
@QuarkusTest
@Order(1)
class WithoutAnnotationTest {

    static final String ORDERS_URL = "checks.orders-url";

    @Inject
    SqsClient sqs;

    @Test
    void sharesTheAccountWithTheQueuesOfAllClasses() {
        String orders = sqs.getQueueUrl(queue -> queue.queueName("orders")).queueUrl();
        System.setProperty(ORDERS_URL, orders);
        assertEquals(orders, SqsClient.create().getQueueUrl(queue -> queue.queueName("orders")).queueUrl());

        String refunds = sqs.getQueueUrl(queue -> queue.queueName("refunds")).queueUrl();
        sqs.sendMessage(send -> send.queueUrl(refunds).messageBody("for the reset to remove"));
    }
}
