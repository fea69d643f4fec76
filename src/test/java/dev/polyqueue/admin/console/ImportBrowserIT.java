package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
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

    private void choose(String page, Path folder, String text, String encoding) throws IOException {
        Path file = Files.write(folder.resolve("m.ndjson"), text.getBytes(Charset.forName(encoding)));
        pages.open(page + "/import");
        pages.see(By.cssSelector("input[type=file]")).sendKeys(file.toString());
    }

    private void load(String queue, Path folder, String text, String encoding) throws IOException {
        choose(client.pathOf(queue), folder, text, encoding);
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
    void aFileInAnotherFormatIsShownTheFieldsByTheirRealNames(@TempDir Path folder) throws IOException {
        client.createQueue("q");

        load("q", folder, "{\"Text\": \"x\"}\n".repeat(600), "UTF-8");

        pages.seeText("Line 1: Unknown field Text");
        assertThat(pages.texts(".compose .alarm"))
                .singleElement(STRING)
                .contains("messageGroup", "{\"body\": \"Hello\"}")
                .doesNotContain("Message group");
        pages.picture("import-format");
    }

    @Test
    void aCheckSendsNothingAndTheOutputOfTheAwsCliArrivesOnce(@TempDir Path folder) throws IOException {
        client.createQueue("q");
        String others = "[" + "{\"Body\": \"x\"},".repeat(599) + "{\"Body\": \"" + "x".repeat(100_000) + "\"}]";

        choose(client.pathOf("q"), folder, ImportIT.received() + others + ImportIT.received(), "UTF-8");
        pages.press("Check only");
        pages.seeText("Found 603 messages to import");
        pages.seeText("in the file: 5 messages");
        assertThat(client.bodies("q")).isEmpty();
        pages.press("Import");

        pages.seeText("Imported 603 messages");
        assertThat(client.change("GET", "/q/export", "").body()).hasLineCount(603);
    }

    @Test
    void bodiesEnterMnsOnlyAfterAChoice(@TempDir Path folder) throws IOException {
        client.declare("mns: {queues: [{name: q}]}");

        choose(client.pathOf("q"), folder, "{\"api\": \"SQS\", \"body\": \"Hello\"}", "UTF-8");
        pages.press("Import");
        pages.seeText("Choose whether to encode the bodies");
        pages.picture("import-mns");
        pages.see(By.xpath("//label[.='Encode them in Base64']")).click();
        pages.press("Import");

        pages.seeText("Imported 1 message");
        assertThat(client.bodies("q")).containsExactly("SGVsbG8=");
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
