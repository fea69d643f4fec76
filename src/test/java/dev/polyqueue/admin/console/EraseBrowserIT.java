package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.TestServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Erasing the matches of a search in a browser. */
@Extended
@Tag("browser")
class EraseBrowserIT {

    @AutoClose
    private final ConsolePages pages = new ConsolePages(TestServer.shared());

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());

    @Test
    void aSearchsMatchesAreErasedAfterAPreviewByPlace() {
        client.declare("sqs: {queues: [{name: orders, archive: 7d}]}");
        client.passThrough(client.urlOf("orders"), "{\"name\":\"Jane\",\"n\":1}");
        client.send(client.urlOf("orders"), "{\"name\":\"Jane\",\"n\":2}", "{\"name\":\"John\"}");
        pages.open("search?by=body&name=name&account=" + client.account);
        pages.seeText("Where is my message?");
        assertThat(pages.buttons()).doesNotContain("Erase all matches");

        pages.fill("Search text", "Jane");
        pages.press("Erase all matches");
        pages.seeText("Erase 2 messages?");
        pages.seeText("1 message is in the archive of orders");
        pages.seeText("It cannot reach backups");
        pages.picture("erase");
        pages.press("Erase");

        pages.seeText("Erased 2 messages. No match remains.");
        pages.seeTexts("td.body");
        assertThat(client.bodies("orders")).containsExactly("{\"name\":\"John\"}");
    }
}
