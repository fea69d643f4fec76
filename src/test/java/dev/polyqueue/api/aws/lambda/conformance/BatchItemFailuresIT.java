package dev.polyqueue.api.aws.lambda.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.FunctionEndpoint;
import dev.polyqueue.testing.FunctionEndpoint.Answer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.lambda.model.FunctionResponseType;

/** Partial batch responses. In the answers, {@code FIRST} stands for the ID of the first message. */
@Contract(
        value = {"4", "8.3"},
        evidence = Evidence.DOCUMENTED)
class BatchItemFailuresIT {

    private static final Duration VISIBILITY_TIMEOUT = Duration.ofSeconds(30);

    @Test
    void onlyTheReportedMessageReturnsAndEndsUpInTheDeadLetterQueue() {
        Sns aws = Sns.newAccount();
        String deadLetters = aws.queue();
        String redrive = "{\"deadLetterTargetArn\":\"" + deadLetters + "\",\"maxReceiveCount\":2}";
        try (MappedQueue queue = new MappedQueue(aws, new FunctionEndpoint(), Map.of("RedrivePolicy", redrive))) {
            List<String> ids = queue.send("1", "2", "3", "4", "5");
            queue.function.answering(Answer.batchItemFailures(List.of(ids.get(2))));
            mapWithOption(queue);

            queue.advance(VISIBILITY_TIMEOUT.minusMillis(1));
            assertThat(queue.batches()).containsExactly(List.of("1", "2", "3", "4", "5"));

            queue.advance(Duration.ofMillis(1));
            assertThat(queue.batches()).hasSize(2).last().isEqualTo(List.of("3"));
            assertThat(queue.function
                            .invocations()
                            .get(1)
                            .records()
                            .get(0)
                            .at("/attributes/ApproximateReceiveCount")
                            .asString())
                    .isEqualTo("2");

            queue.advance(VISIBILITY_TIMEOUT);
            assertThat(aws.bodies(deadLetters)).containsExactly("3");
            assertThat(queue.batches()).hasSize(2);
            assertThat(queue.warnings()).isEmpty();
            queue.awaitEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"batchItemFailures\":[]}", "{\"batchItemFailures\":null}", "", "null"})
    void anEmptyOrNullListOrResponseDeletesTheWholeBatch(String answer) {
        assertThat(messagesLeftBy(answer)).isZero();
    }

    @ParameterizedTest
    @Contract(
            value = {"4", "8.3"},
            evidence = Evidence.ASSUMED)
    @ValueSource(strings = {"{}", "{\"statusCode\":500,\"body\":{\"batchItemFailures\":[1]}}"})
    void aResponseWithoutBatchItemFailuresDeletesTheWholeBatch(String answer) {
        assertThat(messagesLeftBy(answer)).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "done",
                "{\"batchItemFailures\":[",
                "{} {}",
                "{\"batchItemFailures\":[{\"itemIdentifier\":\"\"}]}",
                "{\"batchItemFailures\":[{\"itemIdentifier\":null}]}",
                "{\"batchItemFailures\":[{\"messageId\":\"FIRST\"}]}",
                "{\"batchItemFailures\":[{\"itemIdentifier\":\"FIRST\"},{\"itemIdentifier\":\"unknown\"}]}"
            })
    void invalidJsonOrABadIdentifierFailsTheWholeBatch(String answer) {
        assertThat(messagesLeftBy(answer)).isEqualTo(2);
    }

    @ParameterizedTest
    @Contract(
            value = {"4", "8.3"},
            evidence = Evidence.ASSUMED)
    @ValueSource(
            strings = {
                "\"ok\"",
                "[]",
                "0",
                "{\"batchItemFailures\":{}}",
                "{\"batchItemFailures\":[\"FIRST\"]}",
                "{\"batchItemFailures\":[{\"itemIdentifier\":{\"itemIdentifier\":\"FIRST\"}}]}"
            })
    void jsonOfAnotherShapeFailsTheWholeBatch(String answer) {
        assertThat(messagesLeftBy(answer)).isEqualTo(2);
    }

    @Test
    @Contract(
            value = {"4", "8.3"},
            evidence = Evidence.ASSUMED)
    void otherMembersAndRepeatedIdentifiersAreIgnored() {
        assertThat(messagesLeftBy("""
                {"log": [{}], "batchItemFailures": [{"why": {}, "itemIdentifier": "FIRST"}, {"itemIdentifier": "FIRST"}]}
                """)).isEqualTo(1);
    }

    @Test
    @Contract(
            value = {"4", "8.3"},
            evidence = Evidence.ASSUMED)
    void withoutReportBatchItemFailuresTheBatchIsDeletedWithAWarning() {
        try (MappedQueue queue = MappedQueue.standard()) {
            queue.function.answering(Answer.ok("not JSON"));
            queue.map();
            queue.send("harmless");
            queue.awaitEmpty();
            assertThat(queue.warnings()).isEmpty();

            queue.function.handling(invocation -> Answer.batchItemFailures(invocation.messageIds()));
            queue.send("failed");
            queue.awaitEmpty();

            assertThat(queue.warnings())
                    .singleElement()
                    .asString()
                    .contains("does not include ReportBatchItemFailures");
        }
    }

    @ParameterizedTest
    @Contract(
            value = {"4", "8.3"},
            evidence = Evidence.ASSUMED)
    @CsvSource({
        "batch_item_failures, itemIdentifier, 0, 'batch_item_failures instead of batchItemFailures, so it deleted'",
        "BatchItemFailures, ItemIdentifier, 0, 'BatchItemFailures instead of batchItemFailures, so it deleted'",
        "batchItemFailure, itemIdentifier, 0, 'batchItemFailure instead of batchItemFailures, so it deleted'",
        "batchItemFailures, item_identifier, 2, 'item_identifier instead of itemIdentifier, so it failed'",
        "batchItemFailures, itemIdentifer, 2, 'itemIdentifer instead of itemIdentifier, so it failed'"
    })
    void aNearlyRightKeyCountsAsMissingAndGetsAWarning(String list, String item, int left, String warning) {
        try (MappedQueue queue = MappedQueue.standard()) {
            String id = queue.send("first", "second").get(0);
            queue.function.answering(Answer.ok("{\"%s\":[{\"%s\":\"%s\"}]}".formatted(list, item, id)));

            mapWithOption(queue);

            assertThat(queue.inFlight()).isEqualTo(left);
            assertThat(queue.visible()).isZero();
            assertThat(queue.warnings()).singleElement().asString().contains(" to function ", warning);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"statusCode\":200,\"failures\":0,\"batchItems\":2}",
                "{\"batch_item_failures\":0,\"batchItemFailures\":null}",
                "{\"batchItemFailures\":[{\"item_identifier\":1,\"itemIdentifier\":\"FIRST\"}]}"
            })
    void otherKeysAndKeysBesideTheRightOneGetNoWarning(String answer) {
        try (MappedQueue queue = MappedQueue.standard()) {
            queue.function.answering(
                    Answer.ok(answer.replace("FIRST", queue.send("first").get(0))));

            mapWithOption(queue);

            assertThat(queue.batches()).hasSize(1);
            assertThat(queue.warnings()).isEmpty();
        }
    }

    @Test
    void inAFifoQueueTheHandlerMustNameEveryMessageAfterAFailure() {
        try (MappedQueue queue = MappedQueue.fifo()) {
            queue.function.answering(Answer.batchItemFailures(List.of(queue.sendToGroup("a", "failed"))));
            queue.sendToGroup("a", "overtakes");

            mapWithOption(queue);

            assertThat(queue.inFlight()).isEqualTo(1);
            assertThat(queue.warnings()).singleElement().asString().contains("must also list all later messages");
        }
    }

    private static int messagesLeftBy(String answer) {
        try (MappedQueue queue = MappedQueue.standard()) {
            queue.function.answering(Answer.ok(
                    answer.replace("FIRST", queue.send("first", "second").get(0))));
            mapWithOption(queue);
            assertThat(queue.batches()).containsExactly(List.of("first", "second"));
            assertThat(queue.visible()).isZero();
            return queue.inFlight();
        }
    }

    private static void mapWithOption(MappedQueue queue) {
        queue.map(members -> members.functionResponseTypes(FunctionResponseType.REPORT_BATCH_ITEM_FAILURES));
        queue.awaitIdle();
    }
}
