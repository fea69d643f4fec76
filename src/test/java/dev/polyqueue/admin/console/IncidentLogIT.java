package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.security.AuditLog;
import dev.polyqueue.testing.LogCapture;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import java.util.Map;
import org.apache.commons.codec.digest.DigestUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.sqs.model.MessageAttributeValue;

/** The audit log says who has changed which messages, and how many. */
class IncidentLogIT {

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());

    @RegisterExtension
    final LogCapture log = new LogCapture(AuditLog.class);

    @Test
    void aBulkDeleteIsLoggedOnceWithItsFilterAndCount() {
        client.send(client.createQueue("orders"), "{\"id\": \"a\\nb\"}", "{\"id\": \"a\\nb\"}", "{\"id\": 2}");

        String id = client.post("/orders/tasks?state=visible&body.id=a%0Ab", "{\"action\": \"delete\"}")
                .get("id")
                .asString();

        assertThat(awaitLine("task "))
                .startsWith("INFO task user=- address=")
                .endsWith(" queue=orders api=SQS account=" + client.account + " region=us-east-1 group=primary"
                        + " filter=body.id=" + digest("a\nb")
                        + "&state=visible action=delete selected=2 count=2 status=completed id="
                        + id);
        client.status("DELETE", "/orders/tasks/" + id);
        assertThat(lines("task ")).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            search=jane@example.com                    | search=
            bodyContains=jane@example.com              | bodyContains=
            body.email=jane@example.com                | body.email=
            attribute.email=jane@example.com           | attribute.email=
            messageGroup=jane@example.com              | messageGroup=
            where=search = 'jane@example.com'          | search=
            where.1=body.email == "jane@example.com"   | body.email=
            where=attribute.email=jane@example.com     | attribute.email=
            where=messageGroup=jane@example.com        | messageGroup=
            where=body.copy != jane@example.com        | body.copy!=
            where=body.card >= 4111222233334444        | body.card>=
            """)
    void aConditionsValueIsNeitherLoggedNorStored(String parameter, String logged) {
        String value = logged.endsWith(">=") ? "4111222233334444" : "jane@example.com";
        String email = "jane@example.com";
        String queue = client.createQueue("orders");
        client.send(queue, "other");
        client.sqs.sendMessage(message -> message.queueUrl(queue)
                .messageBody("{\"email\": \"" + email + "\", \"copy\": 1, \"card\": 5e15}")
                .messageGroupId(email)
                .messageAttributes(Map.of(
                        "email",
                        MessageAttributeValue.builder()
                                .dataType("String")
                                .stringValue(email)
                                .build())));
        String[] parts = parameter.split("=", 2);
        String filter = parts[0] + "=" + ConsoleClient.encode(parts[1]) + "&withoutAttribute=paid";
        String selection =
                client.post("/orders/selections?" + filter, "").get("id").asString();
        await().until(() -> client.get("/orders/selections/" + selection)
                .get("status")
                .asString()
                .equals("selected"));

        client.post("/orders/tasks?" + filter, "{\"action\": \"delete\"}");
        assertThat(awaitLine("task ")).contains(" count=1 ");
        client.post("/orders/tasks?selection=" + selection, "{\"action\": \"delete\"}");

        assertThat(await().until(() -> lines("task "), found -> found.size() == 2))
                .allSatisfy(line ->
                        assertThat(line).contains(" filter=" + logged + digest(value) + "&withoutAttribute=paid "));
        assertThat(lines(value)).isEmpty();
        assertThat(TestServer.shared()
                        .database()
                        .jdbc()
                        .queryForList(
                                "SELECT t::text FROM bulk_task t WHERE account = ?", String.class, client.account))
                .hasSize(3)
                .noneMatch(row -> row.contains(value));
    }

    @ParameterizedTest
    @ValueSource(strings = {"jane@example.com", "Zürich", "sha256:0123456789ab"})
    void onlyTheDatabaseCanConfirmAGuessedValue(String value) {
        client.createQueue("orders");

        client.post("/orders/tasks?body.id=" + ConsoleClient.encode(value), "{\"action\": \"delete\"}");

        assertThat(awaitLine("task "))
                .doesNotContain(value, DigestUtils.sha256Hex(value).substring(0, 12))
                .contains(" filter=body.id=" + digest(value) + " ");
    }

    /** Runs the manual's query. */
    private static String digest(String value) {
        String query = """
                SELECT left(encode(sha256(content || convert_to(?, 'UTF8')), 'hex'), 12)
                FROM cluster_secret WHERE name = 'conditions'""";
        return "digest:" + TestServer.shared().database().jdbc().queryForObject(query, String.class, value);
    }

    @Test
    void aReplayIsLoggedWithItsFilterAndCount() {
        client.declare("sqs: {queues: [{name: orders, archive: 7d}]}");
        client.passThrough(client.urlOf("orders"), "wanted", "other");

        client.post("/orders/tasks?state=archived&search=wanted", "{\"action\": \"replay\"}");

        assertThat(awaitLine("task "))
                .contains(" filter=search=" + digest("wanted")
                        + "&state=archived action=replay selected=1 count=1 status=completed ");
    }

    @Test
    void aStoppedTaskIsLoggedOnlyIfItHadStarted() {
        client.createQueue("orders");
        client.sendMany("orders", 200);

        client.status("DELETE", select());
        assertThat(lines("task ")).isEmpty();

        String started = select();
        client.post(started + "/start?perSecond=1", "");
        client.status("DELETE", started);
        assertThat(awaitLine("task "))
                .contains(" filter=all action=delete selected=200 count="
                        + client.get(started).get("done") + " status=cancelled ");
    }

    @Test
    void aRedriveIsLoggedWhetherTheConsoleOrAnSdkStartsIt() {
        client.createDeadLetters("orders", "failed", "a", "b");
        client.createDeadLetters("mails", "bounced", "c");

        client.status("POST", "/failed/redrive");
        client.sqs.startMessageMoveTask(
                request -> request.sourceArn("arn:aws:sqs:us-east-1:" + client.account + ":bounced"));

        assertThat(awaitLine("queue=failed")).contains("filter=all action=redrive selected=2 count=2 status=completed");
        assertThat(awaitLine("queue=bounced")).contains("task user=- address=", "action=redrive selected=1 count=1");
    }

    @Test
    void anActionOnTickedMessagesIsLoggedWithItsCount() {
        client.send(client.createQueue("orders"), "a", "b");
        List<String> keys = client.listed("key", "/orders/messages");
        client.receive(client.urlOf("orders"), 1);

        client.change(
                "POST", "/orders/actions", "{'action': 'delete', 'messages': ['%s', '%s']}".formatted(keys.toArray()));

        assertThat(awaitLine("/actions")).endsWith("action=delete selected=2 count=1 status=200");
    }

    @Test
    void aPauseIsLoggedWithItsEndAndTheMessagesThatItHoldsBack() {
        String queue = client.createQueue("orders");
        client.send(queue, "a", "b");

        client.change("PUT", "/orders/pause", "{}");
        client.send(queue, "c");
        client.status("DELETE", "/orders/pause");

        assertThat(awaitLine("method=PUT")).endsWith(" until=resumed count=2 status=200");
        assertThat(awaitLine("method=DELETE")).endsWith(" count=3 status=200");
    }

    private String select() {
        String task = "/orders/tasks/"
                + client.post("/orders/tasks", "{\"action\": \"delete\", \"start\": false}")
                        .get("id")
                        .asString();
        await().until(() -> client.get(task).get("status").asString().equals("selected"));
        return task;
    }

    private String awaitLine(String part) {
        return await().until(() -> lines(part), found -> !found.isEmpty()).getFirst();
    }

    private List<String> lines(String part) {
        return log.lines().stream()
                .filter(line -> line.contains(client.account) && line.contains(part))
                .toList();
    }
}
