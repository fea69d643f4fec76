package com.example.billing;

import dev.polyqueue.junit.Polyqueue;
import dev.polyqueue.junit.PolyqueueTest;
import org.junit.jupiter.api.Test;

/** Causes the warning in output.txt, which the build tool must show. */
@PolyqueueTest(queues = "queues.yaml")
class WarningTest {

    @Test
    void anUnusedQueueIsPointedOut(Polyqueue polyqueue) {
        polyqueue.awaitIdle("invoices");
    }
}
