package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestEnvironment;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.TestUsers;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Cookie;
import org.openqa.selenium.Keys;
import org.openqa.selenium.interactions.Actions;

/** The console in a browser if it is read-only, or has no test tools. */
@Slow
class ConsoleAccessBrowserIT {

    @Test
    void withoutTheTestToolsAnOperatorCanStillChangeQueuesAndPublish() {
        try (TestServer server = TestServer.start(TestUsers.keysFile("sqs: open"), "polyqueue.test-tools=false");
                ConsolePages pages = new ConsolePages(server)) {
            ConsoleClient client = new ConsoleClient(server);
            client.send(client.createQueue("guarded"), "Hello");

            pages.open("SQS/" + client.account + "/us-east-1/guarded");
            pages.fill("Name", TestUsers.OPERATOR);
            pages.fill("Password", TestUsers.PASSWORD);
            pages.picture("login");
            PageRequests login = new PageRequests(pages);
            login.fail("POST");
            pages.press("Log in");
            pages.seeText(PageRequests.FAILURE);
            login.recover();
            new Actions(pages.browser.driver())
                    .doubleClick(pages.see(By.tagName("button")))
                    .perform();
            pages.seeText("Hello");
            pages.press("Purge");
            pages.see(By.cssSelector("dialog input")).sendKeys("guarded", Keys.ENTER);
            pages.seeText("No messages");
            client.passThrough(client.urlOf("guarded"), "Hello again");
            pages.seeText("All messages were consumed");
            pages.press("Delete queue");
            pages.see(By.cssSelector("dialog input")).sendKeys("guarded", Keys.ENTER);
            pages.seeText("No queues yet");

            Sns sns = Sns.on(server, client.account);
            String queue = sns.rawQueue(sns.topic("orders", Map.of()), Map.of());
            pages.open("topics");
            pages.see(By.linkText("orders")).click();
            pages.press("Publish message");
            pages.fill("Body", "Hello");
            pages.press("Publish");
            pages.seeText("Check the counts below to see what happened to it. The test tools are off");
            pages.seeTexts(".subscriptions .narrow", "1 delivered" + "0 skipped" + "0 failed");
            assertThat(pages.texts(".publish a")).as("links to the tail").isEmpty();
            pages.picture("publish-without-test-tools");
            assertThat(sns.bodies(queue)).containsExactly("Hello");

            pages.open("tail");
            pages.seeText("POLYQUEUE_TEST_TOOLS=true");
            for (String path : List.of("tail", "tail/message?id=1&account=1", "search?search=Hello", "diagram")) {
                assertThat(client.request("GET", "/_polyqueue/" + path, Map.of())
                                .statusCode())
                        .as(path)
                        .isEqualTo(401);
            }

            pages.open("test");
            pages.seeText("The test tools are off");
            pages.picture("test-off");

            PageRequests logout = new PageRequests(pages);
            logout.fail("POST");
            new Actions(pages.browser.driver())
                    .doubleClick(pages.see(By.cssSelector(".user button")))
                    .perform();
            pages.seeText("you may still be logged in");
            assertThat(logout.writes()).hasSize(1);

            logout.recover();
            pages.see(By.linkText("Queues")).click();
            pages.see(By.linkText("New queue")).click();
            pages.fill("Name", "draft");
            pages.press("Log out");
            pages.seeText("Discard your draft?");
            pages.press("Cancel");
            assertThat(pages.field("Name").getDomProperty("value")).isEqualTo("draft");
            assertThat(logout.writes()).hasSize(1);

            Set<Cookie> cookies = pages.browser.driver().manage().getCookies();
            pages.browser.driver().manage().deleteAllCookies(); // as if the session had ended
            pages.seeText("this page may be out of date");
            assertThat(pages.field("Name").getDomProperty("value")).isEqualTo("draft");
            cookies.forEach(pages.browser.driver().manage()::addCookie);
            pages.press("Log out");
            pages.press("Discard");
            pages.see(By.name("password"));
        }
    }

    @Test
    void aReadOnlyConsoleShowsEverythingAndOffersNoWayToMakeChanges() throws Exception {
        try (TestServer server = TestServer.start("polyqueue.console=read-only");
                ConsolePages pages = new ConsolePages(server)) {
            runTheCommandsOfTheEmptyConsole(pages);
            ConsoleClient client = new ConsoleClient(server);
            client.send(client.createQueue("dead"), "Hello");
            client.createQueueWithDeadLetters("failing", "dead");

            pages.open("SQS/" + client.account + "/us-east-1/dead");
            pages.seeText("Hello");
            pages.seeText("Read-only");

            assertThat(pages.buttons()).isEmpty();
            for (String screen : new String[] {
                "test", "topics", "server", "new", "SQS/" + client.account + "/us-east-1/dead?view=settings"
            }) {
                pages.open(screen);
                pages.see(By.tagName("h1"));
                assertThat(pages.buttons()).as(screen).isEmpty();
            }
            assertThat(client.status("DELETE", "/dead")).isEqualTo(403);
            assertThat(client.status("POST", "/dead/purge")).isEqualTo(403);
            assertThat(client.status("POST", "/dead/redrive")).isEqualTo(403);
            assertThat(client.get("/dead").at("/visible").intValue()).isEqualTo(1);
        }
    }

    /** Is part of another test, because it needs a server without queues. */
    private static void runTheCommandsOfTheEmptyConsole(ConsolePages pages) throws Exception {
        pages.open("");
        pages.seeText("No queues yet");
        pages.picture("welcome");
        runCurlCommands(pages);
        pages.seeTexts(".queues td.api", "SQS", "OCI", "MNS");

        for (String api : List.of("SQS", "OCI", "MNS")) {
            pages.open("?api=" + api);
            pages.see(By.linkText("hello")).click();
            pages.see(By.cssSelector(".copyable"));
            runCurlCommands(pages);
            pages.see(By.cssSelector(".list a.row, button.new"));
        }
    }

    private static void runCurlCommands(ConsolePages pages) throws Exception {
        for (String command : pages.texts(".copyable code")) {
            if (command.startsWith("curl ")) {
                Process curl = TestEnvironment.process("sh", "-c", command + " --fail --silent --max-time 30")
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start();
                assertThat(curl.waitFor()).as(command).isZero();
            }
        }
    }
}
