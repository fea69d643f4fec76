package dev.polyqueue.admin.console;

import static dev.polyqueue.api.oci.conformance.FifoQueue.contents;
import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.oci.conformance.FifoQueue;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.support.ui.ExpectedConditions;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/** An action touches only what the user saw and meant. */
@Slow
class ActionScopeBrowserIT {

    @AutoClose
    private final ConsolePages pages = new ConsolePages(TestServer.shared());

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());

    @Test
    void allMatchesLeaveOutWhatWasReceivedSentOrUntickedSinceTheyWereSelected() {
        String queue = client.createQueue("orders");
        client.sendMany("orders", 60);
        pages.open(client.pathOf("orders") + "?value=order");
        pages.seeRows(50);
        pages.see(By.cssSelector("thead .choice input")).click();
        pages.press("Select all matches");
        pages.download("Export"); // waits until the server has recorded the selection
        pages.seeText("Exported 60 messages.");
        List<String> received = client
                .sqs
                .receiveMessage(request ->
                        request.queueUrl(queue).maxNumberOfMessages(5).visibilityTimeout(0))
                .messages()
                .stream()
                .map(Message::body)
                .toList();
        pages.see(By.xpath("//tbody/tr[not(%s)]//input"
                        .formatted(String.join(
                                " or ",
                                received.stream().map("td='%s'"::formatted).toList()))))
                .click();
        pages.seeText("All messages that contain “order”, except the 1 that you unticked");
        pages.picture("all-but-one");
        String unticked = pages.texts("tbody tr:not(.chosen) a.row").get(0);
        client.send(queue, "late order");

        PageRequests requests = new PageRequests(pages);
        requests.fail("/export");
        pages.press("Export");
        pages.seeText("“Export” failed.");
        requests.recover();
        pages.press("Export");
        pages.seeText("Exported 54 of 59 messages.");
        pages.press("Delete");
        pages.seeText("Delete 54 messages?");
        pages.seeText("1 new");
        pages.seeNoText("late order");
        pages.picture("delete-selection");
        pages.press("Delete");

        pages.seeText("Deleted 54 messages. Skipped 5");
        assertThat(client.bodies("orders"))
                .hasSize(7)
                .contains(unticked, "late order")
                .containsAll(received);
    }

    @Test
    void tickedRowsStayTickedWhenOthersArrive() {
        String queue = client.createQueue("orders");
        client.sendMany("orders", 50);
        pages.open(client.pathOf("orders"));
        pages.seeRows(50);
        pages.see(By.cssSelector("thead .choice input")).click();
        client.send(queue, "late 1", "late 2");

        assertThat(pages.download("Export").lines()).hasSize(50);
        pages.browser.await().until(ExpectedConditions.elementToBeClickable(By.xpath("//button[.='Export']")));
        pages.press("Delete");
        pages.seeText("Delete 50 messages?");
        pages.press("Delete");

        pages.seeTexts(".list a.row", "late 2", "late 1");
    }

    @Test
    void onlySelectedRowsLookTickedAndAPurgeEndsTheSelection() {
        String queue = client.createQueue("orders");
        client.sendMany("orders", 60);
        pages.open(client.pathOf("orders") + "?order=oldest");
        pages.seeRows(50);
        pages.see(By.cssSelector("thead .choice input")).click();
        pages.press("Select all");
        pages.download("Export"); // waits until the server has recorded the selection
        client.send(queue, "late 1", "late 2");

        pages.browser.show(pages.see(By.className("more"))); // from under the selection's bar
        pages.press("Show more");
        pages.seeRows(62);
        pages.seeTexts("tbody tr:has(input:not(:checked):disabled) a.row", "late 1", "late 2");
        assertThat(pages.texts("tbody input:checked")).hasSize(60);

        pages.press("Purge");
        pages.see(By.cssSelector("dialog input")).sendKeys("orders", Keys.ENTER);
        pages.seeRows(0);
        client.send(queue, "next");
        pages.seeTexts("tbody tr:not(.chosen, .event) a.row", "next");
        assertThat(pages.texts(".selection")).isEmpty();
    }

    @Test
    void allMatchesIncludeMessagesInFlightOnlyOnTheirOwnTab() {
        String queue = client.createQueue("orders", Map.of(QueueAttributeName.VISIBILITY_TIMEOUT, "900"));
        client.sendMany("orders", 70);
        for (int i = 0; i < 6; i++) {
            assertThat(client.receive(queue, 10)).hasSize(10);
        }

        deleteAllMatches("?value=order");
        pages.seeText("Delete 10 messages?");
        pages.seeText("60 messages will be skipped, because they are in flight");
        pages.press("Delete");
        pages.seeText("Deleted 10 messages. Skipped 60");

        deleteAllMatches("?state=inFlight");
        pages.seeText("Delete 60 messages?");
        pages.seeNoText("will be skipped");
        pages.press("Delete");
        pages.seeText("Deleted 60 messages.");
        assertThat(client.bodies("orders")).isEmpty();
    }

    private void deleteAllMatches(String query) {
        pages.open(client.pathOf("orders") + query);
        pages.seeRows(50);
        pages.see(By.cssSelector("thead .choice input")).click();
        pages.press("Select all matches");
        pages.press("Delete");
    }

    @Test
    void aCauseWithAnEmptyValueStandsOnlyForItsOwnMessages() {
        client.declare("oci: {queues: [{displayName: failed, compartmentId: shop}]}");
        for (String error : List.of("", " ", "timeout")) {
            client.post("/failed/messages", """
                    {"body": "[%1$s]", "attributes": [{"name": "error", "value": "%1$s"}]}""".formatted(error));
        }
        client.post("/failed/messages", "{\"body\": \"none\"}");
        pages.open(client.pathOf("failed") + "?view=causes&name=error");

        assertThat(pages.see(By.cssSelector(".choices button")).getCssValue("opacity"))
                .isEqualTo("1");
        pages.see(By.xpath("//tr[td='empty']//button[.='Delete']")).click();
        pages.seeText("Delete 1 message?");
        pages.press("Delete");
        pages.seeText("Deleted 1 message.");
        pages.seeTexts("dialog");
        pages.seeNoText("empty");
        pages.see(By.xpath("//tr[td='blank']//button[.='Delete']")).click();
        pages.seeText("Delete 1 message?");

        assertThat(client.bodies("failed")).containsExactlyInAnyOrder("[ ]", "[timeout]", "none");
    }

    @Test
    void redriveAllReturnsOnlyTheDeadLettersThatItsDialogCounted() {
        String queue = client.createDeadLetters("orders", "failed", "counted");
        pages.open(client.pathOf("failed"));
        pages.press("Redrive all");
        pages.seeText("Redrive 1 message to orders?");
        client.send(queue, "later");
        client.deadLetterAll(queue, "failed", 2);

        pages.press("Redrive");

        pages.seeText("Returned 1 message.");
        assertThat(client.bodies("orders")).containsExactly("counted");
        assertThat(client.bodies("failed")).containsExactly("later");
    }

    @Test
    void skipNamesTheBatchThatBlocksAGroupAndFreesIt() {
        String queue = client.createFifoQueue("orders.fifo", "a1", "a2", "a3", "a4");
        Message first = client.receive(queue, 3).getFirst();
        pages.open(client.pathOf("orders.fifo") + "?view=message-groups");

        pages.press("Skip");
        pages.seeTexts("dialog li", "a1", "a2", "a3");
        pages.seeText("If you delete all 3: This cannot be undone. A consumer may be working on them.");
        pages.field("All 3").click();
        pages.picture("skip-batch");
        hide(queue, first, 700);
        pages.press("Skip");

        pages.seeText("Deleted 3 messages.");
        assertThat(client.receive(queue, 10)).extracting(Message::body).containsExactly("a4");
    }

    private void hide(String queue, Message message, int seconds) {
        client.sqs.changeMessageVisibility(request ->
                request.queueUrl(queue).receiptHandle(message.receiptHandle()).visibilityTimeout(seconds));
    }

    @Test
    void aMessageThatIsBeingRetriedIsSkippedAloneAndDeletedFromItsPanel() {
        String queue = client.createFifoQueue("orders.fifo", "poison", "a", "b");
        hide(queue, client.receive(queue, 3).getFirst(), 0);
        pages.open(client.pathOf("orders.fifo") + "?view=message-groups");
        pages.press("Skip");
        pages.seeTexts("dialog li", "poison", "a", "b");
        assertThat(pages.field("Only the first").isSelected()).isTrue();
        assertThat(client.receive(queue, 1)).extracting(Message::body).containsExactly("poison");
        pages.press("Skip");
        pages.seeText("Deleted 1 message.");

        pages.open(client.pathOf("orders.fifo"));
        pages.see(By.linkText("b")).click();
        pages.press("Release");
        pages.seeText("All messages in flight in a message group are released together.");
        pages.picture("release-batch");
        pages.press("Release");
        pages.seeText("Released 1 message.");

        pages.press("Delete");
        pages.seeText("A consumer may be working on it.");
        pages.picture("delete-named");
        assertThat(client.receive(queue, 10)).extracting(Message::body).containsExactly("a", "b");
        pages.press("Delete");
        pages.seeText("Deleted 1 message.");
        assertThat(client.bodies("orders.fifo")).containsExactly("a");
    }

    @Test
    void aReleasedFirstMessageIsNotShownAsTheBlockerButSkippedWithItsBatch() {
        FifoQueue queue = FifoQueue.create("'visibilityInSeconds':600");
        queue.put("Ada", "a1", "a2", "a3");
        queue.hide(queue.get(2).get(0), 0).ok();
        pages.open("?account=" + queue.account());
        pages.see(By.linkText("1 busy channel")).click();
        pages.seeTexts(".message-groups td.body", "a2");

        pages.press("Skip");
        pages.seeTexts("dialog li", "a1", "a2");
        pages.field("All 2").click();
        pages.press("Skip");

        pages.seeText("Deleted 2 messages.");
        assertThat(contents(queue.get("Ada"))).containsExactly("a3");
    }

    @Test
    void releasingAGroupLeavesItsDelayedMessagesAlone() {
        String queue = client.createFifoQueue("orders.fifo", "a1");
        client.receive(queue, 1);
        client.sqs.setQueueAttributes(
                request -> request.queueUrl(queue).attributes(Map.of(QueueAttributeName.DELAY_SECONDS, "600")));
        client.sqs.sendMessage(
                request -> request.queueUrl(queue).messageBody("a2").messageGroupId("Ada"));
        pages.open(client.pathOf("orders.fifo") + "?view=message-groups");

        pages.press("Release");
        pages.press("Release");

        pages.seeText("Released 1 message.");
        assertThat(client.receive(queue, 10)).extracting(Message::body).containsExactly("a1");
    }

    @Test
    void savingSettingsWritesOnlyWhatTheUserChanged() {
        client.createQueue("failed");
        client.createQueue("parked");
        String queue = client.createQueueWithDeadLetters("orders", "failed");
        client.sqs.tagQueue(request -> request.queueUrl(queue).tags(Map.of("team", "shop", "zone", "old")));
        pages.open(client.pathOf("orders") + "?view=settings");
        pages.press("Edit");
        pages.see(By.cssSelector("[aria-label='Remove tag zone']")).click();
        pages.fill("Value", "billing");
        pages.fill("Maximum receives", "9");
        client.sqs.tagQueue(request -> request.queueUrl(queue).tags(Map.of("owner", "Ada")));
        String path = "/_polyqueue/queues/orders?account=" + client.account;
        client.sendJson("PATCH", path, "{\"deadLetterQueue\": {\"name\": \"parked\", \"maxReceiveCount\": 1}}");

        pages.press("Save");

        pages.seeText("parked after 9 receives");
        assertThat(client.sqs.listQueueTags(request -> request.queueUrl(queue)).tags())
                .isEqualTo(Map.of("team", "billing", "owner", "Ada"));
    }

    @Test
    void twoTagsWithOneNameAreRefused() {
        String queue = client.createQueue("orders");
        client.sqs.tagQueue(request -> request.queueUrl(queue).tags(Map.of("team", "shop")));
        pages.open(client.pathOf("orders") + "?view=settings");
        pages.press("Edit");
        pages.see(By.cssSelector(".tags li:last-child input")).sendKeys("team", Keys.TAB, "billing");

        pages.press("Save");

        pages.seeText("Two tags are named “team”");
        assertThat(client.sqs.listQueueTags(request -> request.queueUrl(queue)).tags())
                .isEqualTo(Map.of("team", "shop"));
    }
}
