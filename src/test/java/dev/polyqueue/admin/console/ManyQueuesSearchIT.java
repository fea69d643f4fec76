package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.ServerPair;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.UsesServerPair;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** With so many queues that the polled list of queues lags behind. */
@Slow
@UsesServerPair
class ManyQueuesSearchIT {

    private final ConsoleClient crowd = new ConsoleClient(ServerPair.first());
    private final ConsoleClient first = new ConsoleClient(ServerPair.first());
    private final ConsoleClient second = new ConsoleClient(ServerPair.second());

    @AfterEach
    void deleteTheQueues() {
        crowd.request("DELETE", "/_polyqueue/accounts/" + crowd.account, Map.of());
    }

    private String readFromSecond(String path) {
        return second.request("GET", "/_polyqueue" + path + "account=" + first.account, Map.of())
                .body();
    }

    @Test
    void searchesAndASmallAccountsListsSeeAQueueThatAnotherServerHasJustCreated() {
        crowd.declare(IntStream.range(0, 2_000)
                .mapToObj(number -> "{name: q" + number + "}")
                .collect(Collectors.joining(", ", "sqs: {queues: [", "]}")));
        first.send(first.createQueue("older"), "needle");
        assertThat(readFromSecond("/search?search=needle&")).contains("older");

        first.send(first.createQueue("newer"), "needle");
        assertThat(readFromSecond("/search?search=needle&")).contains("older", "newer");

        first.createQueue("newest");
        assertThat(readFromSecond("/diagram?")).contains("newest");
        assertThat(readFromSecond("/queues?")).contains("newest");

        first.createDeadLetters("orders", "failed");
        assertThat(readFromSecond("/queues/failed?")).contains("\"sources\":[\"orders\"]");
    }
}
