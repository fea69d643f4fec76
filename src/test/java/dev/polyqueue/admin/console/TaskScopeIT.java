package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.testing.TestServer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import tools.jackson.databind.JsonNode;

/** A task changes the messages that its user saw, in the state that they saw. */
class TaskScopeIT {

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());
    private final String queue = client.createQueue("q", Map.of(QueueAttributeName.VISIBILITY_TIMEOUT, "600"));

    @BeforeEach
    void freeze() {
        client.clock("freeze", "{}");
    }

    private void tick() {
        client.clock("advance", "{\"by\":\"1s\"}");
    }

    private String look(String query) {
        String id = client.post("/q/selections?" + query, "").at("/id").stringValue();
        await().until(() -> client.get("/q/selections/" + id).at("/status").stringValue(), "selected"::equals);
        return "selection=" + id;
    }

    private String receive() {
        return client.sqs
                .receiveMessage(request -> request.queueUrl(queue))
                .messages()
                .get(0)
                .body();
    }

    /** Returns how many messages were changed and skipped. */
    private List<Integer> run(String action, String query) {
        JsonNode created = client.post("/q/tasks?" + query, "{\"action\":\"" + action + "\"}");
        assertThat(created.has("id")).as("%s", created).isTrue();
        JsonNode task = await().until(
                        () -> client.get("/q/tasks/" + created.at("/id").stringValue()),
                        found -> found.at("/status").stringValue().equals("completed"));
        return List.of(task.at("/done").intValue(), task.at("/changed").intValue());
    }

    @Test
    void aMessageInFlightIsLeftToItsConsumerUnlessItIsAskedFor() {
        client.send(queue, "a", "b", "c");
        String held = receive();
        tick();

        assertThat(run("delete", "order=oldest")).containsExactly(2, 1);
        assertThat(client.listed("body", "/q/messages")).containsExactly(held);
        assertThat(run("delete", "state=inFlight")).containsExactly(1, 0);
    }

    @Test
    void aRedriveDoesNotCountOnAMessageInFlight() {
        client.send(queue, "a");
        receive();

        String task = "/q/tasks/"
                + client.post("/q/tasks?state=inFlight", "{\"action\":\"redrive\",\"start\":false}")
                        .at("/id")
                        .stringValue();

        JsonNode counted = await().until(
                        () -> client.get(task),
                        found -> found.at("/status").stringValue().equals("selected"));
        assertThat(counted.at("/changed").intValue()).isOne();
    }

    @Test
    void whatWasSentOrReceivedAfterTheListIsLeftAlone() {
        client.send(queue, "a", "b", "c");
        String first = receive();
        String seen = look("");
        String inFlight = look("state=inFlight");
        String held = receive();
        client.send(queue, "later");
        tick();

        assertThat(run("delete", seen)).containsExactly(1, 2);
        assertThat(client.listed("body", "/q/messages")).containsExactlyInAnyOrder(first, held, "later");
        assertThat(run("delete", inFlight)).containsExactly(1, 0);
        assertThat(client.listed("body", "/q/messages")).containsExactlyInAnyOrder(held, "later");
    }

    @Test
    void aTaskWhoseMatchesAreAllInFlightChangesNothing() {
        client.send(queue, "a");
        receive();
        String seen = look("");

        assertThat(run("redrive", seen)).containsExactly(0, 1);
        assertThat(run("delete", seen)).containsExactly(0, 1);
        assertThat(client.listed("body", "/q/messages?state=inFlight")).containsExactly("a");
    }

    @Test
    void aTaskOfSeveralStepsReachesEveryMessageThatIsNotInFlight() {
        for (int i = 0; i < 11; i++) {
            client.sendMany("q", 100);
        }
        String held = receive();

        assertThat(run("delete", look(""))).containsExactly(1099, 1);
        assertThat(client.listed("body", "/q/messages")).containsExactly(held);
    }

    @Test
    void aReleaseLeavesWhatWasReceivedAfterTheList() {
        client.send(queue, "a", "b");
        String first = receive();
        String seen = look("");
        receive();

        assertThat(run("release", seen)).containsExactly(1, 1);
        assertThat(client.listed("body", "/q/messages?state=visible")).containsExactly(first);
    }

    @Test
    void aDeadLetterThatArrivedAfterTheListIsLeftAlone() {
        String source = client.createQueueWithDeadLetters("source", "q");
        client.send(source, "late");
        client.send(queue, "seen");
        String seen = look("");
        await().untilAsserted(() -> {
            client.sqs.receiveMessage(request -> request.queueUrl(source).visibilityTimeout(0));
            assertThat(client.listed("body", "/q/messages")).hasSize(2);
        });

        assertThat(run("delete", seen)).containsExactly(1, 0);
        assertThat(client.listed("body", "/q/messages")).containsExactly("late");
    }

    @Test
    void messagesCanBeExcepted() {
        client.send(queue, "a", "b", "c");
        String spared =
                client.listed("id", "/q/messages?search=b&bodyContains=b").get(0);

        assertThat(client.change("POST", "/q/tasks?except=typo", "{'action':'delete'}")
                        .body())
                .contains("except must be message IDs");
        assertThat(run("delete", "except=" + spared)).containsExactly(2, 0);
        assertThat(client.listed("body", "/q/messages")).containsExactly("b");
    }
}
