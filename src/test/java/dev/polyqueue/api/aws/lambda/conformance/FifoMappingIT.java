package dev.polyqueue.api.aws.lambda.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.FunctionEndpoint.Answer;
import dev.polyqueue.testing.FunctionEndpoint.Invocation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.lambda.model.Filter;
import software.amazon.awssdk.services.lambda.model.FunctionResponseType;
import tools.jackson.databind.JsonNode;

/** The order of message groups. */
@Contract(
        value = {"4", "8.6"},
        evidence = Evidence.DOCUMENTED)
class FifoMappingIT {

    private static final Duration VISIBILITY_TIMEOUT = Duration.ofSeconds(30);
    private static final List<String> GROUPS = List.of("a", "b", "c", "d");
    private static final int PER_GROUP = 12;

    private final MappedQueue queue = MappedQueue.fifo();
    private final Map<String, List<Integer>> processed = new ConcurrentHashMap<>();
    private final Set<String> failedOnce = ConcurrentHashMap.newKeySet();

    @AfterEach
    void close() {
        queue.close();
    }

    @Test
    void groupsKeepTheirOrderThroughErrorsAndPartialFailures() {
        queue.function.handling(this::failNowAndThen);
        queue.map(
                members -> members.batchSize(5).functionResponseTypes(FunctionResponseType.REPORT_BATCH_ITEM_FAILURES));

        for (int i = 0; i < PER_GROUP; i++) {
            for (String group : GROUPS) {
                queue.sendToGroup(group, Integer.toString(i));
            }
        }
        for (int round = 0; round < GROUPS.size() * PER_GROUP && queue.size() > 0; round++) {
            queue.advance(VISIBILITY_TIMEOUT);
        }

        List<Integer> inOrder = IntStream.range(0, PER_GROUP).boxed().toList();
        assertThat(processed)
                .containsOnlyKeys(GROUPS)
                .allSatisfy((group, numbers) -> assertThat(numbers).isEqualTo(inOrder));
        assertThat(failedOnce).hasSizeGreaterThan(GROUPS.size());
        assertThat(queue.warnings()).isEmpty();
    }

    @Test
    void groupsKeepTheirOrderInTheLargeBatchesOfProvisionedMode() {
        queue.function.handling(this::failNowAndThen);
        for (int i = 0; i < PER_GROUP; i++) {
            if (i == PER_GROUP / 2) { // the rest arrives while the first half waits for the window
                queue.map(members -> members.provisionedPollerConfig(pollers -> pollers.minimumPollers(2))
                        .batchSize(10_000)
                        .maximumBatchingWindowInSeconds(45)
                        .functionResponseTypes(FunctionResponseType.REPORT_BATCH_ITEM_FAILURES));
                queue.awaitIdle();
            }
            for (String group : GROUPS) {
                queue.sendToGroup(group, Integer.toString(i));
            }
        }
        queue.awaitIdle();
        assertThat(queue.batches()).isEmpty();
        for (int round = 0; round < GROUPS.size() * PER_GROUP && queue.size() > 0; round++) {
            queue.advance(VISIBILITY_TIMEOUT);
        }

        List<Integer> inOrder = IntStream.range(0, PER_GROUP).boxed().toList();
        assertThat(processed)
                .containsOnlyKeys(GROUPS)
                .allSatisfy((group, numbers) -> assertThat(numbers).isEqualTo(inOrder));
        assertThat(queue.batches().get(0)).hasSize(GROUPS.size() * PER_GROUP / 2);
        assertThat(queue.warnings()).isEmpty();
    }

    /** At their first attempt, number 0 fails its whole batch, and every fourth fails with the rest of its group. */
    private Answer failNowAndThen(Invocation invocation) {
        if (invocation.records().stream().anyMatch(record -> number(record) == 0 && failedOnce.add(id(record)))) {
            return Answer.error("Error", "not yet");
        }
        List<String> failed = new ArrayList<>();
        Set<String> blocked = new HashSet<>();
        for (JsonNode record : invocation.records()) {
            String group = record.at("/attributes/MessageGroupId").asString();
            if (blocked.contains(group) || (number(record) % 4 == 3 && failedOnce.add(id(record)))) {
                blocked.add(group);
                failed.add(id(record));
            } else {
                processed
                        .computeIfAbsent(group, name -> new CopyOnWriteArrayList<>())
                        .add(number(record));
            }
        }
        return Answer.batchItemFailures(failed);
    }

    @Test
    @Contract(
            value = {"4", "8.6"},
            evidence = Evidence.ASSUMED)
    void messagesThatDidNotFitIntoTheEventDoNotOvertakeAFailedOne() {
        // Each takes 2 MB in JSON, so one receive has more than an event can hold.
        IntStream.range(0, 5).forEach(i -> queue.sendToGroup("group", i + "\"".repeat(1_000_000)));
        AtomicBoolean first = new AtomicBoolean(true);
        queue.function.handling(invocation -> first.getAndSet(false) ? Answer.error("Error", "") : Answer.ok("null"));

        queue.map();
        queue.awaitIdle();
        assertThat(queue.inFlight()).isEqualTo(3);
        queue.advance(VISIBILITY_TIMEOUT);

        assertThat(queue.batches().stream()
                        .map(batch -> batch.stream().map(body -> body.charAt(0)).toList()))
                .containsExactly(List.of('0', '1', '2'), List.of('0', '1', '2'), List.of('3', '4'));
        assertThat(queue.function.maxConcurrency()).isEqualTo(1);
        queue.awaitEmpty();
    }

    @Test
    @Contract(value = "4", evidence = Evidence.ASSUMED)
    void aMessageThatIsTooSlowToFilterFailsAloneAndKeepsItsPlace() {
        // Each of ten patterns tries 650 wildcards on 250,000 values.
        String wildcards = "{\"anything-but\":{\"wildcard\":[" + "\"*x*\",".repeat(650) + "\"a\"]}}";
        List<Filter> slow = Collections.nCopies(
                10,
                Filter.builder()
                        .pattern("{\"body\":{\"a\":[" + wildcards + "]}}")
                        .build());
        queue.sendToGroup("group", "{\"a\":[" + "\"a\",".repeat(250_000) + "\"a\"]}");
        queue.sendToGroup("group", "{\"a\":\"b\"}");

        queue.map(members -> members.filterCriteria(criteria -> criteria.filters(slow)));
        queue.awaitIdle();

        assertThat(queue.batches()).isEmpty();
        assertThat(queue.inFlight()).isEqualTo(1);
        assertThat(queue.pollers().latestFailure(queue.mapping()).orElseThrow().reason())
                .isEqualTo("the filters took more than 5 s");
    }

    private static int number(JsonNode record) {
        return Integer.parseInt(record.get("body").asString());
    }

    private static String id(JsonNode record) {
        return record.get("messageId").asString();
    }
}
