package dev.polyqueue.admin.testtools;

import static dev.polyqueue.admin.testtools.Replies.failure;
import static dev.polyqueue.admin.testtools.Replies.values;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.polyqueue.admin.testtools.TestAccount.Reply;
import dev.polyqueue.testing.FunctionEndpoint;
import dev.polyqueue.testing.FunctionEndpoint.Answer;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.model.SqsException;

/** Checks beside a program that uses a queue with the same name in the default account. */
class WrongAccountIT {

    /** Unique, because other tests share the default account. */
    private final String name = "payouts-" + UUID.randomUUID();

    private final TestAccount otherProgram = TestAccount.on(TestServer.shared(), "credentials-of-its-own");
    private final String otherQueue = otherProgram.createQueue(name);

    /** Created after the other queue, so that creating that queue is no evidence. */
    private final CreatedAccount account = CreatedAccount.with("sqs: {queues: [{name: %s}]}".formatted(name));

    private final TestAccount tools = account.tools;
    private final String noneExpired = "events?queue=" + name + "&type=expired&exactly=0&settle=0";

    @AfterEach
    void deleteQueues() {
        otherProgram.sqs.deleteQueue(delete -> delete.queueUrl(otherQueue));
        otherProgram.sqs.close();
        tools.request("DELETE", "accounts/" + tools.number, "");
        account.close();
    }

    @Test
    void checksPassAfterATriggerHasReceivedAndStopped() {
        tools.send(account.url(name), "payout");
        consumeWithATrigger();
        otherProgram.receive(otherQueue);

        for (String check :
                List.of(noneExpired, "requests?action=PurgeQueue&exactly=0&settle=0", "queues/" + name + "/idle")) {
            Reply reply = tools.get(check);
            assertThat(reply.status()).as("%s", reply).isEqualTo(200);
        }
        assertThat(report()).contains("the default account").doesNotContain("No client has");
    }

    @Test
    void aProducersTestIsRefusedWithBothWaysOut() {
        tools.send(account.url(name), "payout");
        otherProgram.receive(otherQueue);

        assertThat(failure(tools.get(noneExpired + "&allowPending=true"), 409, "WrongAccount"))
                .contains(
                        "No client has ever received messages",
                        "tests empty all of that account's queues",
                        "stop that program or give the tests their own server");
    }

    @Test
    void anEarlierTestsTriggerDoesNotVouchForAProducer() {
        tools.send(account.url(name), "payout");
        consumeWithATrigger();
        tools.post("reset", "");
        otherProgram.receive(otherQueue);

        assertThat(failure(tools.get(noneExpired + "&allowPending=true"), 409, "WrongAccount"))
                .contains("No client has received messages in account " + tools.number + " since the last reset");
    }

    @Test
    void aReportDoesNotCallAnAccountUnusedAfterATriggerHasStopped() {
        // A send from the console is not an API request, so the trigger is the account's only user
        tools.post("queues/" + name + "/messages", "{\"body\":\"payout\"}");
        consumeWithATrigger();

        assertThat(report()).doesNotContain("No client has");

        tools.post("reset", "");

        assertThat(report()).contains("No client has used account " + tools.number + " since the last reset");
    }

    @Test
    void aClientThatFindsNoQueueInTheDefaultAccountIsMentionedBesideATrigger() {
        tools.send(account.url(name), "payout");
        consumeWithATrigger();

        assertThatExceptionOfType(SqsException.class).isThrownBy(() -> otherProgram.receive(""));

        assertThat(report())
                .contains("a client is trying to receive in the default account")
                .doesNotContain("No client has");
    }

    private void consumeWithATrigger() {
        try (FunctionEndpoint endpoint = new FunctionEndpoint()) {
            endpoint.answering(Answer.ok("null"));
            String trigger = tools.post("queues/" + name + "/triggers", "{\"endpoint\":\"" + endpoint.url() + "\"}")
                    .at("/id")
                    .stringValue();
            assertThat(values(tools.get("events?type=deleted&atLeast=1&wait=60s"), "body"))
                    .containsExactly("payout");
            assertThat(tools.request("DELETE", "triggers/" + trigger, "").status())
                    .isEqualTo(204);
        }
    }

    private String report() {
        return tools.get("report").at("/message").stringValue();
    }
}
