package dev.polyqueue.api.aws.lambda.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.FunctionEndpoint;
import dev.polyqueue.testing.FunctionEndpoint.Answer;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestSize;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A mapping whose endpoint was up and then keeps failing. The account's clock is frozen. */
@Contract(value = "4", evidence = Evidence.ASSUMED)
class BackoffIT {

    private static final Answer SUCCESS = Answer.ok("null");
    private static final Answer BAD_GATEWAY = Answer.of(502, "<html>Bad Gateway</html>");
    private static final Duration VISIBILITY_TIMEOUT = Duration.ofSeconds(5);

    private final Sns aws = Sns.newAccount();
    private String deadLetters;

    static Stream<Arguments> outages() {
        return Stream.of(
                argumentSet("502", BAD_GATEWAY, 10, false),
                argumentSet("504, one message at a time", Answer.of(504, ""), 1, false),
                argumentSet("a maintenance page, in one batch", Answer.ok("<html>Back soon"), 100, false),
                argumentSet("closed connections, in one FIFO group", Answer.closed(), 10, true));
    }

    @ParameterizedTest
    @MethodSource("outages")
    void anOutageOfThreeVisibilityTimeoutsCausesAtMostTenDeadLetters(Answer failure, int batchSize, boolean fifo) {
        try (MappedQueue queue = workingQueue(fifo, 2)) {
            failWithBacklog(queue, failure, 100, batchSize);

            IntStream.range(0, 3).forEach(i -> queue.advance(VISIBILITY_TIMEOUT));
            queue.function.answering(SUCCESS);
            advanceUntilEmpty(queue);

            // One receive returns ten at most
            assertThat(aws.bodies(deadLetters).size() + aws.bodies(deadLetters).size())
                    .isLessThanOrEqualTo(10);
            assertThat(queue.warnings()).anyMatch(warning -> warning.contains("is backing off"));
        }
    }

    @Test
    @Slow
    void thePauseEndsInRealTimeAndASuccessfulProbeRestoresFullBatches() {
        try (MappedQueue queue = workingQueue(false, 2)) {
            failWithBacklog(queue, BAD_GATEWAY, 100, 10);
            queue.advance(VISIBILITY_TIMEOUT); // the probe fails, and another pause begins
            queue.function.forgetInvocations();

            queue.function.answering(SUCCESS);

            await().until(() -> queue.batches().stream().anyMatch(batch -> batch.size() == 10));
            assertThat(queue.batches().get(0)).hasSize(1);
        }
    }

    @Test
    void aSlowSuccessFromBeforeTheOutageDoesNotEndTheBackoff() {
        try (MappedQueue queue = workingQueue(false, 2)) {
            CompletableFuture<Answer> slow = new CompletableFuture<>();
            queue.function.handling(invocation -> invocation.bodies().contains("slow") ? slow.get() : BAD_GATEWAY);
            send(queue, "slow");
            queue.function.awaitInvocations(1);
            IntStream.range(0, 10).forEach(i -> send(queue, "early"));
            await().until(() -> queue.warnings().stream().anyMatch(warning -> warning.contains("is backing off")));
            IntStream.range(0, 30).forEach(i -> send(queue, "late"));

            slow.complete(SUCCESS);
            queue.awaitIdle();
            queue.advance(Duration.ofMillis(1));

            assertThat(queue.batches())
                    .filteredOn(batch -> batch.contains("late"))
                    .isNotEmpty()
                    .allMatch(batch -> batch.size() == 1);
        }
    }

    @Test
    void anyAdvanceEndsThePause() {
        try (MappedQueue queue = workingQueue(false, 2)) {
            failWithBacklog(queue, BAD_GATEWAY, 100, 10);
            queue.advance(VISIBILITY_TIMEOUT);

            for (int i = 0; i < 7; i++) {
                queue.function.forgetInvocations();
                queue.advance(Duration.ofMillis(1));
                assertThat(queue.batches()).isNotEmpty().allMatch(batch -> batch.size() == 1);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 500})
    void errorsThatTheHandlerReportsCauseNoBackoff(int status) {
        try (MappedQueue queue = workingQueue(false, 2)) {
            failWithBacklog(queue, Answer.of(status, "{\"errorType\":\"Error\"}"), 30, 10);

            queue.advance(VISIBILITY_TIMEOUT);

            assertThat(queue.function.bodies()).hasSize(60);
        }
    }

    @Test
    void twoMessagesThatMakeTheEndpointCloseTheConnectionBothBecomeDeadLetters() {
        try (MappedQueue queue = workingQueue(false, 2)) {
            failWithBacklog(queue, Answer.closed(), 2, 1);

            advanceUntilEmpty(queue);

            assertThat(aws.bodies(deadLetters)).containsExactlyInAnyOrder("0", "1");
            assertThat(queue.function.bodies()).hasSize(4);
        }
    }

    @Test
    void messagesThatKeepCrashingTheFunctionStopDelayingNewOnes() {
        try (MappedQueue queue = workingQueue(false, 1_000)) {
            failWithBacklog(queue, BAD_GATEWAY, 10, 1);
            queue.function.handling(invocation -> invocation.bodies().contains("good") ? SUCCESS : BAD_GATEWAY);
            IntStream.range(0, 10).forEach(i -> queue.advance(VISIBILITY_TIMEOUT));

            queue.send("good");
            queue.advance(VISIBILITY_TIMEOUT);

            assertThat(queue.function.bodies()).contains("good");
        }
    }

    @Test
    void theBackoffAlsoProtectsMessagesThatTheHandlerHasFailedBefore() {
        try (MappedQueue queue = workingQueue(false, 4)) {
            failWithBacklog(queue, Answer.error("Error", "bug"), 30, 10);
            queue.advance(VISIBILITY_TIMEOUT);

            queue.function.answering(BAD_GATEWAY);
            IntStream.range(0, 3).forEach(i -> queue.advance(VISIBILITY_TIMEOUT));

            assertThat(queue.size()).isGreaterThanOrEqualTo(20);
        }
    }

    static Stream<Arguments> crashes() {
        int many = TestSize.of(40, 200);
        return Stream.of(
                argumentSet("502", BAD_GATEWAY, 20, 10, 2),
                argumentSet("500, one message at a time", Answer.of(500, ""), many, 1, 2),
                argumentSet("closed connections", Answer.closed(), many, 10, 3),
                argumentSet("only one receive", BAD_GATEWAY, 30, 1, 1));
    }

    /** The clock is frozen, and the pauses of all those messages would take far longer than the test waits. */
    @ParameterizedTest
    @MethodSource("crashes")
    @Slow
    void aNewMessageIsInvokedDespiteTheBadOnesBeforeAndAfterIt(
            Answer crash, int bad, int batchSize, int maxReceiveCount) {
        try (MappedQueue queue = workingQueue(false, maxReceiveCount)) {
            failWithBacklog(queue, crash, bad, batchSize);
            queue.function.handling(invocation -> invocation.bodies().equals(List.of("good")) ? SUCCESS : crash);
            IntStream.range(0, 6)
                    .forEach(i -> queue.advance(Duration.ofSeconds(i == 0 ? 5 : 1))); // pauses now last 30 s

            queue.send("before", "good", "after");

            await().atMost(Duration.ofSeconds(20)).until(() -> queue.batches().contains(List.of("good")));
        }
    }

    /** Their third failures cause no pause, and there is always another one to retry. */
    @Test
    @Slow
    void aNewMessageOvertakesTheRetriesOfMessagesThatKeepCrashingTheFunction() {
        try (MappedQueue queue = workingQueue(false, 1_000)) {
            queue.update(members -> members.scalingConfig(scaling -> scaling.maximumConcurrency(2)));
            failWithBacklog(queue, BAD_GATEWAY, 30, 1);
            await().until(() -> {
                queue.function.forgetInvocations();
                queue.advance(VISIBILITY_TIMEOUT);
                return queue.function.bodies().size() >= 30;
            });
            queue.update(members -> members.enabled(false));
            queue.advance(VISIBILITY_TIMEOUT);
            queue.send("good");
            queue.function.forgetInvocations();

            queue.update(members -> members.enabled(true));

            await().until(() -> queue.function.bodies().contains("good"));
            assertThat(queue.function.bodies().indexOf("good")).isLessThan(10);
        }
    }

    @Test
    void newMessagesAreNotDeadLetteredDuringAPauseEvenIfTheyHaveOnlyOneReceive() {
        try (MappedQueue queue = workingQueue(false, 1)) {
            failWithBacklog(queue, BAD_GATEWAY, 10, 10);
            IntStream.range(0, 30).forEach(i -> send(queue, "during the outage"));
            queue.awaitIdle();

            queue.function.forgetInvocations();
            queue.function.answering(SUCCESS);
            advanceUntilEmpty(queue);

            assertThat(queue.function.bodies())
                    .filteredOn("during the outage"::equals)
                    .hasSizeGreaterThanOrEqualTo(24);
        }
    }

    /** Returns a queue whose function has processed one message. */
    private MappedQueue workingQueue(boolean fifo, int maxReceiveCount) {
        Map<String, String> attributes = new HashMap<>(fifo ? Map.of("FifoQueue", "true") : Map.of());
        deadLetters = aws.queue(attributes);
        attributes.put("VisibilityTimeout", Long.toString(VISIBILITY_TIMEOUT.toSeconds()));
        attributes.put(
                "RedrivePolicy",
                "{\"deadLetterTargetArn\":\"" + deadLetters + "\",\"maxReceiveCount\":" + maxReceiveCount + "}");
        MappedQueue queue = new MappedQueue(aws, new FunctionEndpoint(), attributes);
        queue.map();
        send(queue, "before");
        queue.awaitEmpty();
        queue.function.forgetInvocations();
        return queue;
    }

    private static void failWithBacklog(MappedQueue queue, Answer failure, int messages, int batchSize) {
        queue.update(members -> members.enabled(false));
        queue.awaitIdle();
        queue.function.answering(failure);
        IntStream.range(0, messages).forEach(i -> send(queue, Integer.toString(i)));
        queue.update(members ->
                members.enabled(true).batchSize(batchSize).maximumBatchingWindowInSeconds(batchSize > 10 ? 1 : 0));
        queue.function.awaitInvocations(1);
        queue.awaitIdle();
    }

    private static void send(MappedQueue queue, String body) {
        queue.sendToGroup(queue.arn.endsWith(".fifo") ? "group" : null, body);
    }

    private static void advanceUntilEmpty(MappedQueue queue) {
        await().until(() -> {
            queue.advance(VISIBILITY_TIMEOUT);
            return queue.size() == 0;
        });
    }
}
