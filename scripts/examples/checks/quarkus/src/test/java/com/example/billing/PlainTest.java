package com.example.billing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.function.Supplier;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Runs while the application is still polling. */
@Order(3)
class PlainTest {

    @Test
    void seesItsOwnPropertiesButTheApplicationsKeys() {
        assertNull(System.getProperty("aws.endpointUrlSqs"));
        String orders = System.getProperty(WithoutAnnotationTest.ORDERS_URL);
        assertTrue(orders.contains("/" + System.getProperty("aws.accessKeyId") + "/"), orders);
        assertNull(System.getProperty("quarkus.sqs.endpoint-override"));
    }

    @Test
    void theApplicationKeepsItsAccount() {
        Supplier<?> ordersUrl = (Supplier<?>) System.getProperties().remove(ReversedAnnotationsTest.APPLICATION);
        assertNotNull(ordersUrl, "The classes have run in another order");
        assertEquals(System.getProperty(WithoutAnnotationTest.ORDERS_URL), ordersUrl.get());
    }
}
