package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;

/** Exports and imports messages with the console in a browser. */
@Extended
@Tag("browser")
class TransferBrowserIT {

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

    private void open(String queue) {
        pages.open("SQS/" + client.account + "/us-east-1/" + queue);
    }

    @Test
    void anImportNamesTheLinesThatAreRefusedAndSendsNothing(@TempDir Path folder) throws IOException {
        client.createQueue("copies");
        StringBuilder lines = new StringBuilder();
        for (int i = 1; i <= 1200; i++) { // more than are sent at once
            lines.append(i == 700 || i == 1100 ? "{\"body\": \"\"}\n" : "{\"body\": \"order " + i + "\"}\n");
        }
        Path file = Files.writeString(folder.resolve("orders.ndjson"), lines);
        open("copies");
        pages.see(By.linkText("Send message")).click();
        pages.see(By.partialLinkText("file")).click();
        pages.see(By.cssSelector("input[type=file]")).sendKeys(file.toString());
        pages.press("Import");

        pages.seeText("Nothing was imported. The queue refuses 2 of 1,200 messages.");
        pages.seeText("Line 700");
        pages.seeText("(and 1 more)");
        pages.picture("import");
        assertThat(client.bodies("copies")).isEmpty();
    }

    @Test
    void searchResultsCanBeDownloaded() {
        client.send(client.createQueue("searched"), "apple", "pear", "pineapple");
        open("searched");
        pages.search("APPLE");
        pages.seeTexts("a.row", "pineapple", "apple");

        pages.see(By.cssSelector("thead .choice input")).click();
        assertThat(pages.download("Export"))
                .contains("\"apple\"", "\"pineapple\"")
                .doesNotContain("\"pear\"");
    }

    @Test
    void anAccountCanBeDownloadedAsAQueueFile() {
        client.createQueue("exported");
        pages.open("?account=" + client.account);

        String link = pages.see(By.linkText("Export account")).getAttribute("href");

        pages.picture("export-account");
        assertThat(Http.get(link).body()).isEqualTo("sqs:\n  queues:\n    - name: exported\n");
    }
}
