package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/** Imports files as people save them, with the console in a browser. */
@Extended
@Tag("browser")
class ImportBrowserIT {

    private static final String LINE = "{\"body\":\"Zoë paid 5 €\"}\r\n";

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

    private void load(String queue, Path folder, String text, String encoding) throws IOException {
        Path file = Files.write(folder.resolve("m.ndjson"), text.getBytes(Charset.forName(encoding)));
        pages.open("SQS/" + client.account + "/us-east-1/" + queue + "/import");
        pages.see(By.cssSelector("input[type=file]")).sendKeys(file.toString());
        pages.press("Import");
    }

    @Test
    void utf16IsReadAndAnotherEncodingSendsNothing(@TempDir Path folder) throws IOException {
        client.createQueue("q");

        load("q", folder, "{\"body\":\"plain\"}\n".repeat(600) + LINE, "windows-1252");
        pages.seeText("Windows-1252");
        load("q", folder, "\uFEFF" + LINE, "UTF-16LE");
        pages.seeText("Imported 1 message");

        assertThat(client.listed("body", "/q/messages")).containsExactly("Zoë paid 5 €");
    }

    @Test
    void aRejectedLineIsExplainedInTheConsolesWords(@TempDir Path folder) throws IOException {
        client.createQueue("q");

        load("q", folder, "{}", "UTF-8");

        pages.seeText("The request must contain “Body”.");
    }

    @Test
    void aBlankLineAfterAFullPartIsNoError(@TempDir Path folder) throws IOException {
        client.createQueue("q");

        load("q", folder, LINE.repeat(500) + "\r\n", "UTF-8");

        pages.seeText("Imported 500 messages");
        assertThat(pages.texts(".compose .alarm")).isEmpty();
    }

    @Test
    void aFifoQueueAsksForAGroupAndLossesAreReported(@TempDir Path folder) throws IOException {
        client.createQueue("q.fifo", Map.of(QueueAttributeName.FIFO_QUEUE, "true"));

        load("q.fifo", folder, "{\"api\":\"SQS\",\"id\":\"1\",\"body\":\"a\",\"receiveCount\":2}", "UTF-8");
        pages.seeText("Line 1 has no message group");
        pages.fill("Message group", "g");
        pages.press("Import");

        pages.seeText("Receive count reset: 1 message.");
        pages.picture("import-fifo");
        assertThat(client.listed("messageGroup", "/q.fifo/messages")).containsExactly("g");
    }

    @Test
    void anImportGoesOnWhenItsPanelCloses(@TempDir Path folder) throws IOException {
        client.createQueue("q");

        load("q", folder, LINE.repeat(10_000), "UTF-8");
        pages.see(By.linkText("Send a single message instead")).click();

        await().until(() -> client.get("/q").at("/visible").asInt(0) == 10_000);
    }
}
