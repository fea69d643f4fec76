package dev.polyqueue.admin.testtools;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.ServerPair;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.UsesServerPair;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.model.Message;

/** A teardown stays on its server, because another might not hear of its end, and would cut the next test's polls. */
@Slow
@UsesServerPair
class TwoServersTeardownIT {

    @Test
    void aPollOnAnotherServerKeepsWaiting() {
        TestAccount here = TestAccount.on(ServerPair.first());
        TestAccount there = TestAccount.on(ServerPair.second(), here.number);
        String queue = here.createQueue("orders");
        CompletableFuture<List<Message>> pollThere = there.beginReceive(queue);
        there.awaitWaitingReceive(ServerPair.second());
        CompletableFuture<List<Message>> pollHere = here.beginReceive(queue);
        here.awaitWaitingReceive(ServerPair.first());

        here.post("teardown", "");

        assertThat(pollHere.join()).isEmpty();
        here.send(queue, "42");
        assertThat(pollThere.join()).hasSize(1);
    }

    @Test
    void aTeardownGetsAMessageThatIsSentThroughAnotherServer() {
        TestAccount here = TestAccount.on(ServerPair.first());
        TestAccount there = TestAccount.on(ServerPair.second(), here.number);
        String queue = here.createQueue("orders");
        there.receive(queue); // so that the send is quick
        here.post("teardown", "");
        CompletableFuture<List<Message>> poll = here.beginReceive(queue);
        here.awaitWaitingReceive(ServerPair.first());

        there.send(queue, "42");

        assertThat(poll.join()).hasSize(1);
    }
}
