package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.support.ui.ExpectedConditions;

/**
 * Walks every form and action with a lost answer, and then with a double press. The last step fails if a line of the
 * console writes to the server and no walk has run it, so a new form needs a walk here.
 */
@Extended
@Tag("browser")
class EveryChangeBrowserIT {

    private static final Path CONSOLE = Path.of("src/main/resources/static/console");
    private static final Pattern WRITE = Pattern.compile("\\w+\\(\\s*'(POST|PUT|PATCH|DELETE)'(?!, `/previews/)");
    /** The last two log in and out, which {@code ConsoleAccessBrowserIT} walks. */
    private static final Set<String> MAY_FETCH = Set.of("api.js", "login.js", "session.js");
    /** Enough for a task that handles one message per second to outlast a test. */
    private static final int MANY = 500;

    private static final String LOST = "may or may not have made this change";
    /** The buttons that go away once the page shows their effect. */
    private static final Set<String> VANISHING =
            Set.of("Resume", "Stop", "Continue", "Freeze", "Back to real time", "Confirm", "Remove");

    @AutoClose
    private final ConsolePages pages = new ConsolePages(TestServer.shared());

    private final Set<String> walked = new HashSet<>();
    private ConsoleClient client = new ConsoleClient(TestServer.shared());
    private PageRequests requests = new PageRequests(pages);

    @TestFactory
    Stream<DynamicTest> aLostAnswerAndADoublePressHaveOneEffect(@TempDir Path folder) {
        DynamicTest last = dynamicTest("every write has been walked", this::assertComplete);
        return Stream.of(queues(), messages(folder), tasks(), consumerGroups(), topics(), testTools(), List.of(last))
                .flatMap(List::stream);
    }

    private List<DynamicTest> queues() {
        return List.of(
                walk("create a queue", "Create", () -> {
                    open("new?account=" + client.account);
                    pages.fill("Name", "orders");
                }),
                walk("save settings", "Save", () -> {
                    openOrders("?view=settings");
                    pages.press("Edit");
                    pages.fill("Visibility timeout", "77");
                }),
                walk("pause a queue", "Pause", () -> {
                    openOrders("");
                    pages.press("Pause");
                    pages.seeText("The only message expires");
                }),
                walk("resume a queue", "Resume", () -> {
                    client.createQueue("orders");
                    client.change("PUT", "/orders/pause", "{}");
                    open(client.pathOf("orders"));
                }),
                walk("purge", "Purge", () -> {
                    openOrders("");
                    confirm("Purge", "orders");
                }),
                walk("delete a queue", "Delete", () -> {
                    openOrders("");
                    confirm("Delete queue", "orders");
                }));
    }

    private List<DynamicTest> messages(Path folder) {
        return List.of(
                walk("send", "Send", () -> {
                    openOrders("/new");
                    pages.fill("Body", "typed");
                }),
                walk("edit and replace", "Send", () -> {
                    openDeadLetter();
                    pages.see(By.linkText("Edit and resend")).click();
                }),
                walk("redrive a message", "Redrive", () -> {
                    openDeadLetter();
                    pages.press("Redrive");
                }),
                walk("delete ticked messages", "Delete", () -> {
                    openOrders("");
                    pages.see(By.cssSelector("tbody .choice input")).click();
                    pages.press("Delete");
                }),
                walk("skip in a message group", "Skip", () -> openBlockedGroup("Skip")),
                walk("release a message group", "Release", () -> openBlockedGroup("Release")),
                walk("import", "Import", () -> {
                    Path file = Files.writeString(folder.resolve("orders.ndjson"), "{\"body\": \"imported\"}\n");
                    openOrders("/import");
                    pages.see(By.cssSelector("input[type=file]")).sendKeys(file.toString());
                }));
    }

    private List<DynamicTest> tasks() {
        return List.of(
                walk("delete all matches", "Delete", () -> {
                    openOrders("?view=causes");
                    pages.press("Delete");
                    pages.seeText("Delete 1 message?");
                    pages.press("Cancel"); // gives the selection up
                    pages.press("Delete");
                }),
                walk("erase all matches", "Erase", () -> {
                    client.send(client.createQueue("orders"), "secret");
                    open("search?value=secret&account=" + client.account);
                    pages.press("Erase all matches");
                }),
                walk("select all matches", "Select all", () -> {
                    client.createQueue("orders");
                    client.sendMany("orders", 60);
                    open(client.pathOf("orders"));
                    pages.see(By.cssSelector("thead .choice input")).click();
                }),
                walk("stop a task", "Stop", () -> {
                    createFullQueue("orders");
                    String task = "/orders/tasks/"
                            + client.post("/orders/tasks", "{\"action\": \"delete\", \"start\": false}")
                                    .get("id")
                                    .asString();
                    await().until(() ->
                            client.get(task).get("status").asString().equals("selected"));
                    client.post(task + "/start?perSecond=1", "");
                    open(client.pathOf("orders"));
                }),
                walk("continue a replay", "Continue", () -> {
                    client.createQueue("orders");
                    client.change("PATCH", "/orders", "{'archive':'1d'}");
                    PreviewIT.stopReplay(client, "orders");
                    open(client.pathOf("orders"));
                }),
                walk("redrive all", "Redrive", () -> {
                    openDeadLetter();
                    pages.press("Redrive all");
                }),
                walk("stop a redrive", "Stop", () -> {
                    createFullQueue("failed");
                    client.createQueueWithDeadLetters("orders", "failed");
                    String arn = "arn:aws:sqs:us-east-1:" + client.account + ":";
                    client.sqs.startMessageMoveTask(request -> request.sourceArn(arn + "failed")
                            .destinationArn(arn + "orders")
                            .maxNumberOfMessagesPerSecond(1));
                    open(client.pathOf("failed"));
                }));
    }

    private List<DynamicTest> consumerGroups() {
        return List.of(
                walk("create a consumer group", "Create", () -> {
                    openConsumerGroups();
                    pages.press("New consumer group");
                    pages.fill("Name", "review");
                }),
                walk("edit a consumer group", "Save", () -> {
                    openConsumerGroups();
                    pages.press("Edit");
                    pages.fill("Name", "renamed");
                }),
                walk("delete a consumer group", "Delete", () -> {
                    openConsumerGroups();
                    confirm("Delete", "billing");
                }));
    }

    private List<DynamicTest> topics() {
        return List.of(
                walk("create a topic", "Create", () -> {
                    // The form for the first topic goes away once that is listed
                    Sns.on(TestServer.shared(), client.account).topic("older", Map.of());
                    open("topics?account=" + client.account);
                    pages.see(By.linkText("older"));
                    pages.fill("Topic name", "news");
                }),
                walk("publish", "Publish", () -> {
                    openTopic("Publish message");
                    pages.fill("Body", "typed");
                }),
                walk("subscribe", "Create", () -> {
                    openTopic("New subscription");
                    pages.fill(
                            "Endpoint",
                            Sns.on(TestServer.shared(), client.account).queue());
                }),
                walk("edit a subscription", "Save", () -> {
                    openTopic("Edit");
                    pages.fill("Filter policy", "{\"color\": [\"red\"]}");
                }),
                walk("confirm a subscription", "Confirm", () -> openTopic("Confirm")),
                walk("remove a subscription", "Remove", () -> openTopic("Remove")),
                walk("delete a topic", "Delete", () -> {
                    openTopic("Delete topic");
                    pages.see(By.cssSelector("dialog input")).sendKeys("news");
                }));
    }

    private List<DynamicTest> testTools() {
        return List.of(
                walk("advance by a step", "+1 min", this::openTestTools),
                walk("advance by a duration", "Advance", () -> {
                    openTestTools();
                    pages.fill("Advance by", "90s");
                }),
                walk("advance and expire", "Advance and delete", () -> {
                    client.send(client.createQueue("orders"), "expires");
                    openTestTools();
                    pages.fill("Advance by", "5d");
                    pages.press("Advance");
                }),
                walk("freeze", "Freeze", this::openTestTools),
                walk("resume", "Resume", () -> openTestToolsAfter("clock/freeze", "")),
                walk("return to real time", "Back to real time", () -> openTestToolsAfter("clock/freeze", "")),
                walk("add a fault", "Add", this::openTestTools),
                walk("remove a fault", "Remove", () -> openTestToolsAfter("faults", "{\"error\": true}")),
                walk("reset", "Reset", () -> {
                    openTestTools();
                    confirm("Reset", client.account);
                }),
                walk("delete everything", "Delete", () -> {
                    openTestTools();
                    confirm("Delete everything", client.account);
                }));
    }

    /** @param preparation does everything but press the last button */
    private DynamicTest walk(String name, String button, Executable preparation) {
        return dynamicTest(name, () -> {
            client = new ConsoleClient(TestServer.shared());
            preparation.execute();
            WebElement first = enabled(button);
            int before = requests.writes().size();
            boolean isChange = !button.equals("Select all"); // a second press selects what matches then
            String lost = isChange ? LOST : "so nothing is selected";

            requests.loseNextAnswer(VANISHING.contains(button));
            first.click();
            pages.see(By.xpath("//*[@role='alert'][contains(., '%s')]".formatted(lost)));
            WebElement second = enabled(button);
            assertThat(requests.writes()).as("after a lost answer").hasSize(before + 1);

            requests.pressAgainDuringNextWrite(second);
            new Actions(pages.browser.driver()).doubleClick(second).perform();
            pages.browser.await().until(driver -> requests.writes().size() > before + 1);
            pages.seeNoText(lost);

            assertThat(requests.writes()).as("after a double press").hasSize(before + 2);
            assertThat(requests.status()).startsWith("2");
            assertThat(requests.wasReplayed()).as("the retry changed nothing").isEqualTo(isChange);
            assertThat(pages.browser.complaints()).noneMatch(complaint -> complaint.contains("Uncaught"));
            walked.addAll(requests.callers());
            pages.browser.leave();
            client.sendJson("DELETE", "/_polyqueue/accounts/" + client.account, "");
        });
    }

    private void assertComplete() throws IOException {
        List<String> writes = new ArrayList<>();
        try (Stream<Path> files = Files.list(CONSOLE)) {
            for (Path file : files.toList()) {
                String name = file.getFileName().toString();
                String source = Files.readString(file);
                if (!MAY_FETCH.contains(name)) {
                    assertThat(source).as(name).doesNotContainPattern("\\bfetch\\(|\\bmethod: '[A-Z]|sendBeacon");
                }
                WRITE.matcher(source)
                        .results()
                        .map(write ->
                                name + ":" + source.substring(0, write.start()).split("\n", -1).length)
                        .forEach(writes::add);
            }
        }
        assertThat(writes).hasSizeGreaterThan(20);
        assertThat(writes)
                .filteredOn(line -> !walked.contains(line))
                .as("writes without a walk")
                .isEmpty();
    }

    private WebElement enabled(String button) {
        String path = "//button[normalize-space()='%s'][ancestor::dialog or not(//dialog)]".formatted(button);
        return pages.browser.await().until(ExpectedConditions.elementToBeClickable(By.xpath(path)));
    }

    private void confirm(String button, String name) {
        pages.press(button);
        pages.see(By.cssSelector("dialog input")).sendKeys(name);
    }

    private void open(String path) {
        pages.open(path);
        requests = new PageRequests(pages);
    }

    private void createFullQueue(String name) {
        client.createQueue(name);
        client.sendMany(name, MANY);
    }

    private void openOrders(String rest) {
        client.send(client.createQueue("orders"), "waiting");
        open(client.pathOf("orders") + rest);
    }

    private void openDeadLetter() {
        client.createDeadLetters("orders", "failed", "poison");
        open(client.pathOf("failed"));
        pages.see(By.linkText("poison")).click();
    }

    private void openBlockedGroup(String button) {
        String url = client.createFifoQueue("orders.fifo", "a1", "a2");
        client.sqs.receiveMessage(request -> request.queueUrl(url).visibilityTimeout(600));
        open(client.pathOf("orders.fifo") + "?view=message-groups");
        pages.press(button);
    }

    private void openConsumerGroups() {
        client.declare("""
                oci:
                  compartmentId: shop
                  queues:
                    - displayName: orders
                      capabilities: [{type: CONSUMER_GROUPS}]
                      consumerGroups: [{displayName: billing}]""");
        open(client.pathOf("orders") + "?view=groups");
    }

    private void openTopic(String button) {
        Sns sns = Sns.on(TestServer.shared(), client.account);
        sns.subscribe(sns.topic("news", Map.of()), "email", "sales@example.com", Map.of());
        open("topics/SNS/%s/%s/news".formatted(client.account, Sns.REGION));
        pages.press(button);
    }

    private void openTestTools() {
        open("test?account=" + client.account);
    }

    private void openTestToolsAfter(String path, String body) {
        client.sendJson("POST", "/_polyqueue/" + path + "?account=" + client.account, body);
        openTestTools();
    }
}
