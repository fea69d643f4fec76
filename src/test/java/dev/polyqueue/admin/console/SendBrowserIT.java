package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.TestEnvironment;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import software.amazon.awssdk.services.sqs.model.Message;

/** Sends messages with the console in a browser. */
@Extended
@Tag("browser")
class SendBrowserIT {

    private static ConsolePages pages;

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());

    @BeforeAll
    static void start() {
        pages = new ConsolePages(TestServer.shared());
    }

    @AfterAll
    static void stop() {
        if (pages != null) {
            pages.close();
        }
    }

    private String path(String queue) {
        return "SQS/" + client.account + "/us-east-1/" + queue;
    }

    private List<Message> receive(String queue) {
        return client.sqs
                .receiveMessage(
                        request -> request.queueUrl(queue).waitTimeSeconds(20).messageAttributeNames("All"))
                .messages();
    }

    @Test
    void aMessageIsSentWithTheFormAndShown() {
        String queue = client.createQueue("typed");
        pages.open(path("typed"));
        pages.see(By.linkText("Send message")).click();

        pages.fill("Body", "{\"order\": 4711}");
        pages.press("+ Add an attribute");
        pages.fill("Attribute 1 name", "source");
        pages.fill("Attribute 1 value", "shop");
        pages.picture("send");
        pages.press("Send");
        pages.see(By.linkText("View message")).click();
        pages.see(By.cssSelector("article.message pre"));
        pages.seeText("4711");

        Message received = receive(queue).get(0);
        assertThat(received.body()).isEqualTo("{\"order\": 4711}");
        assertThat(received.messageAttributes().get("source").stringValue()).isEqualTo("shop");
    }

    @Test
    void aRefusalIsExplainedInTheFormsWordsAndCanBeCorrected() {
        String queue = client.createQueue("corrected");
        pages.browser.leave();
        pages.open(path("corrected") + "/new");
        pages.fill("Body", "late");
        pages.fill("Delay in seconds", "1000");
        pages.press("Send");
        pages.seeText("Value 1000 for parameter “Delay in seconds” is invalid");
        assertThat(pages.browser.complaints()).hasSize(1); // the refusal

        pages.fill("Delay in seconds", "0");
        pages.press("Send");
        pages.see(By.linkText("View message"));

        assertThat(receive(queue)).singleElement().extracting(Message::body).isEqualTo("late");
    }

    @Test
    void theCopiedCommandSendsTheSameMessageAndRunsNothingElse(@TempDir Path folder) throws Exception {
        assumeTrue(run(folder, "aws --version") == 0, "the AWS CLI is not installed");
        String hostile = "file:///etc/hostname'; touch hacked; '\u009b201~ $(touch hacked) `touch hacked` \\ \"Zoë\"\n";
        String queue = client.createQueue("copied");
        client.sendWithAttribute(queue, hostile, "quoted", "'; touch hacked; '");
        pages.open(path("copied"));
        pages.see(By.cssSelector("a.row")).click();
        pages.browser.driver().executeScript("navigator.clipboard.writeText = async text => { window.copied = text; }");
        pages.press("Copy as AWS CLI command");
        String command = String.valueOf(pages.browser.driver().executeScript("return window.copied"));

        assertThat(command.chars()).as(command).noneMatch(Character::isISOControl);
        assertThat(run(folder, command)).as(command).isZero();

        await().untilAsserted(() ->
                assertThat(client.get("/copied").at("/visible").intValue()).isEqualTo(2));
        assertThat(folder).isEmptyDirectory();
        assertThat(receive(queue)).allSatisfy(message -> {
            assertThat(message.body()).isEqualTo(hostile);
            assertThat(message.messageAttributes().get("quoted").stringValue()).isEqualTo("'; touch hacked; '");
        });
    }

    private static int run(Path folder, String command) throws IOException, InterruptedException {
        Process shell = TestEnvironment.process("sh", "-c", command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        shell.getOutputStream().close();
        return shell.waitFor();
    }
}
