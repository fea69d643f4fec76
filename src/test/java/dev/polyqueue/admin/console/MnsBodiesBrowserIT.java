package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.api.mns.conformance.TestQueue;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.TestServer;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;

/** The console's forms send MNS bodies in the form that the queue's consumers read. */
@Extended
@Tag("browser")
class MnsBodiesBrowserIT {

    @AutoClose
    private final ConsolePages pages = new ConsolePages(TestServer.shared());

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());
    private final TestQueue queue = Mns.shared().queue();

    private WebElement base64() {
        return pages.see(By.xpath("//label[.='Send as Base64']/input"));
    }

    private String next() {
        return await().until(queue::pop, Objects::nonNull).getMessageBodyAsRawString();
    }

    private void publishTo(String format) {
        String topic = "/_polyqueue/topics/" + queue.name() + format;
        String place = "?api=MNS&account=" + Mns.ACCOUNT;
        client.sendJson("POST", "/_polyqueue/topics" + place, "{\"name\": \"" + queue.name() + format + "\"}");
        String subscription = """
                {"name": "s", "Endpoint": "acs:mns:cn-local:%s:queues/%s", "NotifyContentFormat": "%s"}
                """.formatted(Mns.ACCOUNT, queue.name(), format);
        assertThat(client.sendJson("POST", topic + "/subscriptions" + place, subscription)
                        .body())
                .doesNotContain("detail");
        pages.open("topics/MNS/" + Mns.ACCOUNT + "/cn-local/" + queue.name() + format);
        pages.press("Publish message");
        pages.fill("Body", "Hello");
    }

    @Test
    void aPublishedBodyIsEncodedForAQueueThatGetsItWithoutAnEnvelope() {
        publishTo("SIMPLIFIED");
        pages.press("Publish");
        assertThat(next()).isEqualTo("SGVsbG8=");

        base64().click();
        pages.press("Publish");
        assertThat(next()).isEqualTo("Hello");

        publishTo("JSON");
        pages.press("Publish");
        assertThat(next()).contains("\"Hello\"");
    }

    @Test
    void aShortBodyIsResentInTheFormThatItHad() {
        assertResent("SGk=", "Hi", "Ho", "SG8=");
        assertResent("YWJj", "abc", "Ho", "SG8=");
        assertResent("SGVsbG8=", "Hello", "Ho", "SG8=");
        assertResent("Test", "Test", "Ho", "Ho");
    }

    private void assertResent(String original, String shown, String edited, String copy) {
        TestQueue own = Mns.shared().queue();
        own.put(original);
        pages.open("MNS/" + Mns.ACCOUNT + "/cn-local/" + own.name());
        pages.see(By.cssSelector(".list a.row")).click();
        pages.see(By.linkText("Edit and resend")).click();
        assertThat(pages.field("Body").getAttribute("value")).isEqualTo(shown);

        pages.fill("Body", edited);
        pages.press("Send");

        pages.seeText("Sent.");
        assertThat(client.listed("body", "/" + own.name() + "/messages?api=MNS&account=" + Mns.ACCOUNT))
                .containsExactlyInAnyOrder(original, copy);
    }
}
