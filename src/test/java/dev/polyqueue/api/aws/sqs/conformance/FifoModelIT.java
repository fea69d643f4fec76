package dev.polyqueue.api.aws.sqs.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.aws.sqs.conformance.FifoModel.Entry;
import dev.polyqueue.api.aws.sqs.conformance.RawSqs.Answer;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.TestSize;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends the same random requests to a FIFO queue and to a model of one, and compares the results. */
class FifoModelIT {

    private static final int STEPS = TestSize.of(200, 1_500);
    private static final int GROUPS = 5;
    private static final String QUEUE = "{\"QueueUrl\":\"model.fifo\"";

    private final Sqs sqs = Sqs.withClock();
    private final RawSqs.Caller http = new RawSqs(sqs.server).as(sqs.account, Sqs.REGION);
    private final FifoModel model = new FifoModel();
    private int sent;

    @ParameterizedTest
    @ValueSource(longs = {1, 20_261_130})
    @Contract(
            value = {"5.2", "5.9", "6.40", "6.41", "6.43"},
            evidence = Evidence.ASSERTED)
    void aFifoQueueBehavesLikeItsModelForRandomRequests(long seed) {
        http.json(
                "CreateQueue",
                "{\"QueueName\":\"model.fifo\",\"Attributes\":{\"FifoQueue\":\"true\",\"ContentBasedDeduplication\":\"true\"}}");
        Random random = new Random(seed);
        for (int step = 0; step < STEPS; step++) {
            step(random, step);
        }
        assertThat(sent).isGreaterThan(STEPS / 10);
        assertThat(http.json("DeleteQueue", QUEUE + "}").status()).isEqualTo(200);
    }

    private void step(Random random, int step) {
        switch (random.nextInt(10)) {
            case 0, 1 -> send("g" + random.nextInt(GROUPS), "m" + sent++);
            case 2, 3, 4 -> receive(1 + random.nextInt(10), random.nextInt(4) * 5, step);
            case 5, 6 -> delete(random, step);
            case 7, 8 -> changeVisibility(random, random.nextInt(4) * 5, step);
            default -> advanceClock(Duration.ofMillis(1 + random.nextInt(6000)));
        }
    }

    private void send(String group, String body) {
        Answer answer = http.json(
                "SendMessage", QUEUE + ",\"MessageBody\":\"" + body + "\",\"MessageGroupId\":\"" + group + "\"}");
        assertThat(answer.status()).isEqualTo(200);
        model.send(group, body);
    }

    /** Expects all deliverable messages up to the limit, group by group, and each group from its head on. */
    private void receive(int limit, int timeout, int step) {
        List<?> messages = (List<?>) http.json(
                        "ReceiveMessage",
                        QUEUE + ",\"AttributeNames\":[\"ApproximateReceiveCount\"],\"MaxNumberOfMessages\":" + limit
                                + ",\"VisibilityTimeout\":" + timeout + "}")
                .json()
                .get("Messages");
        List<Map<?, ?>> received = new ArrayList<>();
        if (messages != null) {
            messages.forEach(message -> received.add((Map<?, ?>) message));
        }
        assertThat(received).as("step %d", step).hasSize(Math.min(limit, model.deliverable()));
        Map<String, List<Entry>> byGroup = new LinkedHashMap<>();
        for (Map<?, ?> message : received) {
            Entry entry = model.withBody((String) message.get("Body"));
            byGroup.computeIfAbsent(entry.group, name -> new ArrayList<>()).add(entry);
        }
        int left = received.size();
        for (Map.Entry<String, List<Entry>> part : byGroup.entrySet()) {
            List<Entry> expected = model.deliverable(part.getKey());
            assertThat(part.getValue())
                    .as("step %d", step)
                    .isEqualTo(expected.subList(0, Math.min(left, expected.size())));
            left -= part.getValue().size();
        }
        for (Map<?, ?> message : received) {
            Entry entry = model.withBody((String) message.get("Body"));
            model.receive(entry, (String) message.get("ReceiptHandle"), timeout * 1000L);
            assertThat(message.get("Attributes"))
                    .as("step %d", step)
                    .isEqualTo(Map.of("ApproximateReceiveCount", Integer.toString(entry.receives())));
        }
    }

    private void delete(Random random, int step) {
        String handle = randomHandle(random);
        if (handle == null) {
            return;
        }
        Answer answer = http.json("DeleteMessage", QUEUE + ",\"ReceiptHandle\":\"" + handle + "\"}");
        boolean fine = model.isDeleted(handle) || model.inFlight(handle).isPresent();
        assertThat(answer.status()).as("step %d: %s", step, answer.body()).isEqualTo(fine ? 200 : 400);
        model.inFlight(handle).ifPresent(model::delete);
    }

    private void changeVisibility(Random random, int timeout, int step) {
        String handle = randomHandle(random);
        if (handle == null) {
            return;
        }
        Answer answer = http.json(
                "ChangeMessageVisibility",
                QUEUE + ",\"ReceiptHandle\":\"" + handle + "\",\"VisibilityTimeout\":" + timeout + "}");
        assertThat(answer.status())
                .as("step %d: %s", step, answer.body())
                .isEqualTo(model.inFlight(handle).isPresent() ? 200 : 400);
        model.inFlight(handle).ifPresent(entry -> model.changeVisibility(entry, timeout * 1000L));
    }

    private void advanceClock(Duration time) {
        sqs.advanceClock(time);
        model.advanceClock(time.toMillis());
    }

    /** Mostly a recent receipt handle, since most of the older ones have expired. */
    private String randomHandle(Random random) {
        List<String> handles = model.handles();
        if (handles.isEmpty()) {
            return null;
        }
        int recent = Math.min(handles.size(), random.nextInt(4) == 0 ? handles.size() : 8);
        return handles.get(handles.size() - 1 - random.nextInt(recent));
    }
}
