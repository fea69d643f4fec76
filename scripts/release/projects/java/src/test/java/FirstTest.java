import static dev.polyqueue.junit.Events.expired;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.polyqueue.junit.Polyqueue;
import dev.polyqueue.junit.PolyqueueTest;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.SqsClient;

@PolyqueueTest
class FirstTest {

    @Test
    void unpaidOrdersExpire(Polyqueue polyqueue) {
        try (SqsClient sqs = SqsClient.create()) {
            String url = sqs.createQueue(queue -> queue.queueName("orders")).queueUrl();
            sqs.sendMessage(message -> message.queueUrl(url).messageBody("{\"id\": \"42\"}"));
        }

        polyqueue.advance(Duration.ofDays(14));

        polyqueue.expect(expired("orders").field("id", "42").exactly(1));
    }

    @Test
    void theServerIsNotOnTheClassPath() {
        for (String name : new String[] {
            "dev.polyqueue.PolyqueueApplication",
            "org.springframework.boot.SpringApplication",
            "org.springframework.boot.loader.launch.JarLauncher"
        }) {
            assertThrows(ClassNotFoundException.class, () -> Class.forName(name));
        }
    }
}
