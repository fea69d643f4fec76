import static dev.polyqueue.junit.Events.sent;

import com.oracle.bmc.auth.ConfigFileAuthenticationDetailsProvider;
import com.oracle.bmc.queue.QueueClient;
import com.oracle.bmc.queue.model.*;
import com.oracle.bmc.queue.requests.PutMessagesRequest;
import dev.polyqueue.junit.Polyqueue;
import dev.polyqueue.junit.PolyqueueTest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.*;

@PolyqueueTest(queues = "oci-queues.yaml")
class OciTest {
    static QueueClient client;

    @BeforeAll // each new client takes about two seconds
    static void connect(Polyqueue polyqueue) throws Exception {
        var credentials = new ConfigFileAuthenticationDetailsProvider(polyqueue.ociConfigFile().toString(), "DEFAULT");
        client = QueueClient.builder().endpoint(polyqueue.endpoint().toString()).build(credentials);
    }

    @AfterAll
    static void disconnect() {
        client.close();
    }

    @Test
    void onlyLargeOrdersAreReviewed(Polyqueue polyqueue) {
        var orders = PutMessagesDetails.builder().messages(List.of(order("10"), order("5000"))).build();
        client.putMessages(PutMessagesRequest.builder()
                .queueId(polyqueue.queueId("orders"))
                .putMessagesDetails(orders)
                .build());

        polyqueue.expect(sent("orders").consumerGroup("billing").exactly(2));
        polyqueue.expect(sent("orders").consumerGroup("review").exactly(1));
    }

    static PutMessagesDetailsEntry order(String amount) {
        var metadata = MessageMetadata.builder().customProperties(Map.of("amount", amount)).build();
        return PutMessagesDetailsEntry.builder().content("An order").metadata(metadata).build();
    }
}
