package dev.polyqueue.admin.console;

import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.TestServer;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;

@Extended
@Tag("browser")
class ActivityBrowserIT {

    @Test
    void aQueueShowsHowManyMessagesItGotAndWhoIsWaitingForMore() {
        ConsoleClient client = new ConsoleClient(TestServer.shared());
        String queue = client.createQueue("orders");
        client.send(queue, "one", "two", "three");
        client.sqs.receiveMessage(
                request -> request.queueUrl(queue).maxNumberOfMessages(10).visibilityTimeout(600));
        try (ConsolePages pages = new ConsolePages(TestServer.shared())) {
            pages.open("SQS/" + client.account + "/us-east-1/orders?view=activity");
            pages.see(By.xpath("//button[.='Latest activity'][@aria-pressed='true']"));
            pages.seeText("Sent 3");
            pages.seeText("Received 3");
            pages.seeText("Deleted 0");
            pages.seeText("No consumers are waiting on this server");

            CompletableFuture<?> waiting = Background.run(() ->
                    client.sqs.receiveMessage(request -> request.queueUrl(queue).waitTimeSeconds(20)));
            pages.seeText("127.0.0.1:");
            pages.picture("activity");

            pages.press("Last hour");
            pages.seeText("1 hr ago");
            client.send(queue, "four");
            pages.seeText("No consumers are waiting on this server");
            waiting.join();
        }
    }
}
