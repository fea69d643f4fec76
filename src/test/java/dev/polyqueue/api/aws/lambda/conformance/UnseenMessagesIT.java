package dev.polyqueue.api.aws.lambda.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.engine.function.FunctionDefinition;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.FunctionEndpoint;
import dev.polyqueue.testing.FunctionEndpoint.Answer;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.MessageSystemAttributeName;

/** Messages that no function has seen. A queue here usually allows one receive, so a second one makes a dead letter. */
@Contract(value = "4", evidence = Evidence.ASSUMED)
class UnseenMessagesIT {

    private static final Answer SUCCESS = Answer.ok("null");
    private static final Duration VISIBILITY_TIMEOUT = Duration.ofSeconds(30);

    private final Sns aws = Sns.newAccount();
    private String deadLetters;

    @Test
    void anEndpointThatAnswers503CausesNoDeadLetters() {
        try (MappedQueue queue = queue(false)) {
            queue.function.answering(Answer.of(503, "<html>Service Unavailable</html>"));
            queue.send("a", "b");
            queue.map();
            queue.function.awaitInvocations(1);

            queue.advance(VISIBILITY_TIMEOUT.multipliedBy(2));
            queue.function.answering(SUCCESS);
            queue.awaitEmpty();

            assertThat(aws.bodies(deadLetters)).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void disablingAThrottledMappingUndoesTheReceiveAndKeepsTheOrder(boolean fifo) {
        try (MappedQueue queue = queue(fifo)) {
            queue.function.answering(Answer.of(429, ""));
            List.of("a", "b", "c", "d", "e").forEach(body -> queue.sendToGroup("group", body));
            queue.map(members -> members.batchSize(2));
            queue.function.awaitInvocations(1);

            queue.update(members -> members.enabled(false));
            await().until(queue::visible, visible -> visible == 5);
            assertThat(queue.inFlight()).isZero();
            queue.advance(Duration.ofSeconds(1));

            List<Message> messages = aws.sqs
                    .receiveMessage(request -> request.queueUrl(queue.url())
                            .maxNumberOfMessages(10)
                            .messageSystemAttributeNames(MessageSystemAttributeName.ALL))
                    .messages();
            String now = Long.toString(aws.server.bean(ClockRegistry.class).now(aws.account));
            assertThat(messages).extracting(Message::body).containsExactly("a", "b", "c", "d", "e");
            assertThat(messages)
                    .allSatisfy(message -> assertThat(message.attributesAsStrings())
                            .containsEntry("ApproximateReceiveCount", "1")
                            .containsEntry("ApproximateFirstReceiveTimestamp", now));
        }
    }

    @Test
    void disablingAMappingUndoesTheReceiveOfABatchThatIsStillBeingCollected() {
        try (MappedQueue queue = queue(false)) {
            queue.map(members -> members.batchSize(2).maximumBatchingWindowInSeconds(300));
            queue.send("a");
            await().until(queue::inFlight, inFlight -> inFlight == 1);

            queue.update(members -> members.enabled(false));
            await().until(queue::visible, visible -> visible == 1);
            queue.update(members -> members.enabled(true).batchSize(1));
            queue.awaitEmpty();

            assertThat(queue.function.bodies()).containsExactly("a");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBatchThatTimesOutBeforeItReachesTheFunctionIsNotDeadLettered(boolean fifo) {
        try (MappedQueue queue = queue(fifo)) {
            queue.map(members -> members.batchSize(2).maximumBatchingWindowInSeconds(fifo ? 0 : 300));
            queue.function.answering(Answer.of(429, ""));
            queue.sendToGroup("group", "a");
            await().until(queue::inFlight, inFlight -> inFlight == 1);
            if (fifo) { // it has no window, so the batch waits because it was throttled
                queue.function.awaitInvocations(2);
            }
            queue.advance(Duration.ofSeconds(1)); // returns when the mapping is idle

            // Unlike the test tools, this gives the mapping no time to renew its leases, as in a stall.
            aws.server.bean(ClockRegistry.class).advance(aws.account, VISIBILITY_TIMEOUT.multipliedBy(2));
            queue.function.answering(SUCCESS);
            queue.update(members -> members.batchSize(1));
            queue.awaitEmpty();

            assertThat(aws.bodies(deadLetters)).isEmpty();
        }
    }

    @Test
    void fifoMessagesThatDidNotFitIntoAFailedEventAreNotDeadLettered() {
        try (MappedQueue queue = queue(true)) {
            // Each takes 2 MB in JSON, so an event holds three.
            IntStream.range(0, 4).forEach(i -> queue.sendToGroup("group", i + "\"".repeat(1_000_000)));
            queue.function.answering(Answer.error("Error", ""));
            queue.map();
            queue.function.awaitInvocations(1);
            queue.function.answering(SUCCESS);

            queue.advance(VISIBILITY_TIMEOUT);
            queue.awaitEmpty();

            assertThat(queue.function.bodies()).map(body -> body.charAt(0)).containsExactly('0', '1', '2', '3');
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClosedConnectionCountsAsAFailureAfterTheEndpointHasResponded(boolean fifo) {
        try (MappedQueue queue = queue(fifo)) {
            List<String> good = List.of("1", "2", "3", "4", "5");
            List<String> fatal = List.of("fatal1", "fatal2");
            queue.function.handling(invocation -> good.containsAll(invocation.bodies()) ? SUCCESS : Answer.closed());
            fatal.forEach(body -> queue.sendToGroup(body, body));
            good.forEach(body -> queue.sendToGroup("good", body));

            queue.map(members -> members.batchSize(1).scalingConfig(scaling -> scaling.maximumConcurrency(2)));

            await().until(queue.function::bodies, bodies -> bodies.containsAll(good));
            awaitEmptyAsTimePasses(queue);
            assertThat(aws.bodies(deadLetters)).containsExactlyInAnyOrderElementsOf(fatal);
        }
    }

    @Test
    void anEndpointThatClosesEveryConnectionCausesNoDeadLetters() {
        try (MappedQueue queue = queue(false)) {
            queue.function.answering(Answer.closed());
            queue.send("a", "b");
            queue.map(members -> members.batchSize(1));
            await().until(queue.function::bodies, bodies -> Collections.frequency(bodies, "a") > 1);

            queue.advance(VISIBILITY_TIMEOUT.multipliedBy(2));
            queue.function.answering(SUCCESS);
            queue.awaitEmpty();

            assertThat(aws.bodies(deadLetters)).isEmpty();
        }
    }

    @Test
    void aLoneMessageThatKeepsCrashingAFunctionBecomesADeadLetter() {
        try (MappedQueue queue = queue(false, 3)) {
            queue.map();
            queue.send("before");
            queue.awaitEmpty();

            queue.function.answering(Answer.closed());
            queue.send("fatal");
            awaitEmptyAsTimePasses(queue);

            assertThat(queue.function.bodies()).containsExactly("before", "fatal", "fatal", "fatal");
            assertThat(aws.bodies(deadLetters)).containsExactly("fatal");
        }
    }

    @Test
    void aBatchWhoseConnectionWasClosedIsStillRetriedWhileAnotherIsThrottled() {
        try (MappedQueue queue = queue(false)) {
            queue.function.answering(Answer.closed());
            queue.send("a");
            queue.map(members -> members.batchSize(1));
            queue.function.awaitInvocations(1);
            queue.function.answering(Answer.of(429, ""));
            queue.send("b");
            await().until(queue.function::bodies, bodies -> bodies.contains("b"));

            queue.function.forgetInvocations();

            assertThat(queue.function.awaitInvocations(3))
                    .flatMap(FunctionEndpoint.Invocation::bodies)
                    .contains("a");
        }
    }

    @Test
    @Extended
    void aThousandBatchesWhoseConnectionsWereClosedPauseReceivingAndThenRunConcurrently() {
        try (MappedQueue queue = queue(false)) {
            queue.function.answering(Answer.closed());
            IntStream.range(0, 100)
                    .forEach(i -> queue.send(Collections.nCopies(10, "early").toArray(String[]::new)));
            queue.map(new FunctionDefinition(queue.function.url(), 100, null, false), members -> members.batchSize(1));
            queue.function.awaitInvocations(1_000);
            queue.awaitIdle();

            queue.send("late");
            queue.function.forgetInvocations();
            queue.function.awaitInvocations(2);
            assertThat(queue.visible()).isEqualTo(1);

            queue.update(members -> members.scalingConfig(scaling -> scaling.maximumConcurrency(3)));
            AtomicBoolean isFirst = new AtomicBoolean(true);
            queue.function.handling(invocation -> isFirst.getAndSet(false) ? SUCCESS : Answer.silent());
            await().until(queue.function::openConnections, open -> open == 3);
            queue.function.answering(SUCCESS);
            assertThat(queue.visible()).isEqualTo(1);
        }
    }

    private static void awaitEmptyAsTimePasses(MappedQueue queue) {
        await().until(() -> {
            queue.advance(VISIBILITY_TIMEOUT);
            return queue.size() == 0;
        });
    }

    private MappedQueue queue(boolean fifo) {
        return queue(fifo, 1);
    }

    private MappedQueue queue(boolean fifo, int maxReceiveCount) {
        Map<String, String> attributes = new HashMap<>(fifo ? Map.of("FifoQueue", "true") : Map.of());
        deadLetters = aws.queue(attributes);
        attributes.put(
                "RedrivePolicy",
                "{\"deadLetterTargetArn\":\"" + deadLetters + "\",\"maxReceiveCount\":" + maxReceiveCount + "}");
        return new MappedQueue(aws, new FunctionEndpoint(), attributes);
    }
}
