package com.example.billing;

import static dev.polyqueue.junit.Requests.request;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.polyqueue.junit.Polyqueue;
import dev.polyqueue.junit.PolyqueueTest;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.QuarkusTestProfile;
import io.quarkus.test.junit.TestProfile;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Has a second application, with a second copy of the client's classes. */
@QuarkusTest
@TestProfile(ProfileTest.Other.class)
@PolyqueueTest(queues = "queues.yaml")
@Order(Integer.MAX_VALUE)
class ProfileTest {

    public static class Other implements QuarkusTestProfile {}

    @Test
    void hasAnotherAccount(Polyqueue polyqueue) {
        polyqueue.expect(request("GetQueueUrl").queue("orders"));
        assertNotEquals(System.getProperty(WithoutAnnotationTest.ORDERS_URL), polyqueue.queueUrl("orders"));
    }
}
