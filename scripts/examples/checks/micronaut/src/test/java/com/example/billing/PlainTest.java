package com.example.billing;

import static org.junit.jupiter.api.Assertions.assertNull;

import org.junit.jupiter.api.Test;

class PlainTest {

    @Test
    void seesItsOwnProperties() {
        assertNull(System.getProperty("aws.endpointUrlSqs"));
        assertNull(System.getProperty("aws.accessKeyId"));
        assertNull(System.getProperty("aws.services.sqs.endpoint-override"));
    }
}
