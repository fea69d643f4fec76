import static dev.polyqueue.junit.Events.deleted;
import static dev.polyqueue.junit.Events.received;
import static dev.polyqueue.junit.Events.sent;

import com.aliyun.mns.client.*;
import com.aliyun.mns.model.Message;
import dev.polyqueue.junit.Polyqueue;
import dev.polyqueue.junit.PolyqueueTest;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.*;

@PolyqueueTest(queues = "mns-queues.yaml")
class ConsumerTest {
    MNSClient mns;
    CloudQueue orders;
    FutureTask<Void> consumer = new FutureTask<>(this::consume);
    volatile boolean running = true;

    /** Stands in for your application. */
    Void consume() throws Exception {
        while (running) {
            Message message = orders.popMessage(20);
            if (message != null && message.getMessageBody().equals("valid")) {
                orders.deleteMessage(message.getReceiptHandle());
            }
        }
        return null;
    }

    @BeforeEach
    void start(Polyqueue polyqueue) {
        mns = MNSClientBuilder.create()
                .accountEndpoint(polyqueue.endpoint().toString())
                .region("cn-hangzhou")
                .accessKeyId(polyqueue.accessKeyId())
                .accessKeySecret(polyqueue.secretAccessKey())
                .build();
        orders = mns.getQueueRef("orders");
        new Thread(consumer).start();
    }

    @AfterEach
    void stop() throws Exception {
        running = false;
        consumer.get();
        mns.close();
    }

    @Test
    void onlyInvalidOrdersAreDeadLettered(Polyqueue polyqueue) throws Exception {
        orders.putMessage(new Message("valid"));
        polyqueue.expect(deleted("orders").body("valid"));

        orders.putMessage(new Message("invalid"));
        polyqueue.advanceUntilDeadLettered("orders");

        polyqueue.expect(received("orders").body("invalid").exactly(3));
        polyqueue.expect(sent("orders-dead").exactly(1));
    }
}
