package dev.polyqueue.api.aws.lambda.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.FunctionEndpoint.Answer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.lambda.model.Filter;

/** Which messages make a batch. */
@Contract(
        value = {"4", "8.7"},
        evidence = Evidence.DOCUMENTED)
class BatchingIT {

    private static final int MIB = 1 << 20;

    private final MappedQueue queue = MappedQueue.standard();

    @AfterEach
    void close() {
        queue.close();
    }

    @Test
    void aBatchClosesWhenItIsFull() {
        queue.send("1", "2", "3", "4", "5");

        queue.map(members -> members.batchSize(2));
        queue.awaitEmpty();

        assertThat(queue.batches()).containsExactlyInAnyOrder(List.of("1", "2"), List.of("3", "4"), List.of("5"));
    }

    @Test
    void aWindowHoldsMessagesUntilTheClockHasPassedIt() {
        queue.map(members -> members.maximumBatchingWindowInSeconds(60));
        queue.advance(Duration.ofMinutes(5));

        queue.send("1", "2");
        queue.advance(Duration.ofSeconds(59));
        queue.send("3");
        queue.awaitIdle();
        assertThat(queue.batches()).isEmpty();
        assertThat(queue.inFlight()).isEqualTo(3);

        queue.advance(Duration.ofSeconds(1));

        assertThat(queue.batches()).containsExactly(List.of("1", "2", "3"));
        assertThat(queue.function.invocations().get(0).records())
                .allMatch(record -> record.at("/attributes/ApproximateReceiveCount")
                        .asString()
                        .equals("1"));
        queue.awaitEmpty();
    }

    @Test
    void aWindowEndsAutomaticallyIfTheClockIsRunning() {
        queue.aws.server.bean(ClockRegistry.class).release(queue.aws.account);
        queue.map(members -> members.batchSize(100).maximumBatchingWindowInSeconds(1));

        queue.send("alone");

        assertThat(queue.function.awaitInvocations(1).get(0).bodies()).containsExactly("alone");
    }

    @Test
    void aFullBatchDoesNotWaitForItsWindow() {
        queue.map(members -> members.batchSize(12).maximumBatchingWindowInSeconds(300));

        queue.send(IntStream.range(0, 13).mapToObj(Integer::toString).toArray(String[]::new));
        queue.awaitIdle();

        assertThat(queue.batches())
                .singleElement()
                .satisfies(batch -> assertThat(batch).hasSize(12));
        assertThat(queue.inFlight()).isEqualTo(1);
    }

    @Test
    void tenMessagesOfOneMebibyteArriveInEventsOfAtMostSixMegabytes() {
        queue.map(members -> members.maximumBatchingWindowInSeconds(1));

        IntStream.range(0, 10).forEach(i -> queue.send(Integer.toString(i).repeat(MIB)));
        queue.advance(Duration.ofSeconds(1));

        assertThat(queue.function.invocations().stream()
                        .map(invocation -> invocation.event().length()))
                .allMatch(length -> length <= 6 * MIB);
        assertThat(queue.batches().stream().map(List::size)).containsExactly(5, 5);
        assertThat(queue.function.bodies().stream().map(body -> body.charAt(0))).doesNotHaveDuplicates();
        queue.awaitEmpty();
    }

    @Test
    void messagesThatNoFilterAcceptsAreDeletedAndDoNotCountTowardTheBatch() {
        queue.send("{\"kind\":\"refund\"}", "{\"kind\":\"order\"}", "other text", "[\"order\"]", "urgent text");

        queue.map(members -> members.batchSize(2)
                .maximumBatchingWindowInSeconds(300)
                .filterCriteria(criteria -> criteria.filters(
                        filters("{\"body\":{\"kind\":[\"order\"]}}", "{\"body\":[{\"prefix\":\"urgent\"}]}"))));
        queue.awaitEmpty();

        assertThat(queue.batches()).containsExactly(List.of("{\"kind\":\"order\"}", "urgent text"));
        assertThat(queue.warnings()).isEmpty();
    }

    @Test
    @Contract(value = "4", evidence = Evidence.REPORTED)
    void aKeyExistsEvenIfItsValueIsNullOrEmpty() {
        queue.send("{\"f\":null}", "{\"f\":\"\"}", "{\"g\":1}");

        queue.map(members -> members.filterCriteria(
                criteria -> criteria.filters(filters("{\"body\":{\"f\":[{\"exists\":true}]}}"))));
        queue.awaitEmpty();

        assertThat(queue.function.bodies()).containsExactlyInAnyOrder("{\"f\":null}", "{\"f\":\"\"}");
    }

    @Test
    void aPrefixOrSuffixCanIgnoreCase() {
        queue.send("ORDER 1", "photo.PNG", "other");

        queue.map(members -> members.filterCriteria(criteria -> criteria.filters(filters(
                "{\"body\":[{\"prefix\":{\"equals-ignore-case\":\"order\"}}]}",
                "{\"body\":[{\"suffix\":{\"equals-ignore-case\":\".png\"}}]}"))));
        queue.awaitEmpty();

        assertThat(queue.function.bodies()).containsExactlyInAnyOrder("ORDER 1", "photo.PNG");
    }

    @Test
    @Contract(
            value = {"4", "8.7"},
            evidence = Evidence.ASSUMED)
    void aFilterOnAKeyOtherThanTheBodyWorksButWarns() {
        queue.aws.sqs.sendMessage(
                request -> request.queueUrl(queue.url()).messageBody("kept").messageGroupId("wanted"));
        queue.send("refused");

        queue.map(members -> members.filterCriteria(
                criteria -> criteria.filters(filters("{\"attributes\":{\"MessageGroupId\":[\"wanted\"]}}"))));
        queue.awaitEmpty();

        assertThat(queue.function.bodies()).containsExactly("kept");
        assertThat(queue.warnings()).singleElement().asString().contains("has a filter on attributes");
    }

    @Test
    @Contract(value = "4", evidence = Evidence.DOCUMENTED)
    void maximumConcurrencyCapsTheInvocationsAndLeavesTheRestInTheQueue() {
        CountDownLatch finish = new CountDownLatch(1);
        queue.function.handling(invocation -> {
            finish.await();
            return Answer.ok("null");
        });
        queue.send("1", "2", "3", "4", "5");

        queue.map(members -> members.batchSize(1).scalingConfig(scaling -> scaling.maximumConcurrency(2)));
        queue.function.awaitInvocations(2);
        await().during(Duration.ofMillis(300)).until(queue::visible, visible -> visible == 3);
        finish.countDown();
        queue.awaitEmpty();

        assertThat(queue.function.maxConcurrency()).isEqualTo(2);
    }

    @Test
    @Contract(value = "4", evidence = Evidence.ASSUMED)
    void aChangedBatchSizeAppliesToWaitingMessages() {
        queue.map(members -> members.maximumBatchingWindowInSeconds(300));
        queue.send("1", "2", "3");
        queue.awaitIdle();

        queue.update(members -> members.batchSize(2));
        queue.awaitIdle();

        assertThat(queue.batches()).containsExactly(List.of("1", "2"));
    }

    private static List<Filter> filters(String... patterns) {
        return Stream.of(patterns)
                .map(pattern -> Filter.builder().pattern(pattern).build())
                .toList();
    }
}
