package com.example.billing;

import static dev.polyqueue.junit.Events.sent;

import com.aliyun.mns.client.MNSClientBuilder;
import com.aliyun.mns.model.Message;
import dev.polyqueue.junit.Polyqueue;
import dev.polyqueue.junit.PolyqueueTest;
import org.junit.jupiter.api.Test;

/** Causes the warning in output.txt, which the build tool must show. */
@PolyqueueTest(queues = "queues.yaml")
class WarningTest {

    @Test
    void aMisspelledFieldIsPointedOut(Polyqueue polyqueue) {
        var mns = MNSClientBuilder.create()
                .accountEndpoint(polyqueue.endpoint().toString())
                .region("cn-hangzhou")
                .accessKeyId(polyqueue.accessKeyId())
                .accessKeySecret(polyqueue.secretAccessKey())
                .build();
        mns.getQueueRef("invoices").putMessage(new Message("{\"order_id\": 7}"));
        mns.close();

        polyqueue.expectNone(sent("invoices").field("orderId", 7).allowPending());
    }
}
