package dev.polyqueue.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.faults.Operation.Send;
import dev.polyqueue.faults.Request.Action;
import java.math.BigInteger;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The checker finds a mapping's mistakes in what the function records. Two messages of one group have been sent. */
class RecordingFunctionTest {

    private final History history = new History();
    private final RecordingFunction function = new RecordingFunction(history);

    @BeforeEach
    void send() {
        function.stopFailing();
        Queue queue = RecordingFunction.FIFO;
        Request request = new Request(history.nextRequestId(), 1, queue, Action.SEND, 0, 0, 2, null);
        history.add(
                request,
                IntStream.of(1, 2)
                        .mapToObj(i -> new Send(
                                request, queue, "m" + i, Outcome.ACKNOWLEDGED, i - 1, "group", BigInteger.valueOf(i)))
                        .toList());
    }

    @Test
    void messagesInOrderBreakNoRule() throws InterruptedException {
        assertThat(brokenRulesAfter(1, 2)).isEmpty();
    }

    @Test
    void aMessageThatNeverReachesTheFunctionIsLost() throws InterruptedException {
        assertThat(brokenRulesAfter(1)).containsExactly(Rule.NOTHING_LOST);
    }

    @Test
    void aMessageMustNotOvertakeAnEarlierOne() throws InterruptedException {
        assertThat(brokenRulesAfter(2, 1)).containsExactly(Rule.FIFO_ORDER);
    }

    @Test
    void oneReceiveMustNotCauseTwoInvocations() throws InterruptedException {
        assertThat(brokenRulesAfter(1, 1, 2)).contains(Rule.RECEIVE_COUNT_GROWS);
    }

    /** Invokes the function with each of these messages in turn. */
    private List<Rule> brokenRulesAfter(int... messages) throws InterruptedException {
        for (int message : messages) {
            JsonNode record = JsonMapper.shared().readTree("""
                    {"messageId": "%1$d", "body": "m%1$d", "eventSourceARN": "lambda.fifo", "attributes": {
                      "SequenceNumber": "%1$d", "ApproximateReceiveCount": "1", "ApproximateFirstReceiveTimestamp": "%2$d"}}
                    """.formatted(message, System.currentTimeMillis()));
            function.handle(1, List.of(record));
        }
        return new Checker(history, RecordingFunction.QUEUES)
                .violations().stream().map(Violation::rule).distinct().toList();
    }
}
