package com.example.billing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.polyqueue.junit.Polyqueue;
import dev.polyqueue.junit.PolyqueueTest;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.SqsClient;

@PolyqueueTest(queues = "refunds.yaml")
@QuarkusTest
@Order(2)
class ReversedAnnotationsTest {

    static final String APPLICATION = "checks.application";

    @Inject
    SqsClient sqs;

    @Test
    void hasTheAccountOfTheApplicationAfterAReset(Polyqueue polyqueue) {
        assertEquals(System.getProperty(WithoutAnnotationTest.ORDERS_URL), polyqueue.queueUrl("orders"));
        assertEquals(List.of(), polyqueue.events());

        // PlainTest has another class loader, so it can reach the application's client only this way
        Supplier<String> ordersUrl =
                () -> sqs.getQueueUrl(queue -> queue.queueName("orders")).queueUrl();
        System.getProperties().put(APPLICATION, ordersUrl);
    }

    @Nested
    class Inner {

        @Test
        void hasItToo(Polyqueue polyqueue) {
            assertEquals(System.getProperty(WithoutAnnotationTest.ORDERS_URL), polyqueue.queueUrl("orders"));
        }
    }
}
