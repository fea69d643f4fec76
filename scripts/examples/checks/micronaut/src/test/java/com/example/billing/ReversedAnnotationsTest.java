package com.example.billing;

import static dev.polyqueue.junit.Requests.request;

import dev.polyqueue.junit.Polyqueue;
import dev.polyqueue.junit.PolyqueueTest;
import io.micronaut.test.extensions.junit5.annotation.MicronautTest;
import org.junit.jupiter.api.Test;

@PolyqueueTest(queues = "queues.yaml")
@MicronautTest(environments = {"test", "endpoint"})
class ReversedAnnotationsTest {

    @Test
    void theApplicationHasStartedInTheAccountWhateverItsEndpoint(Polyqueue polyqueue) {
        polyqueue.expect(request("GetQueueUrl").queue("orders"));
    }
}
