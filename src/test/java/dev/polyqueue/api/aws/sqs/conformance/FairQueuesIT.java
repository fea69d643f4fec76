package dev.polyqueue.api.aws.sqs.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.admin.testtools.TestAccount;
import dev.polyqueue.engine.message.search.QueueDepths;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.SendMessageBatchRequestEntry;

/** The body of each message is the name of its message group. */
class FairQueuesIT {

    private static final String NONE = "none";

    private final Sqs sqs = Sqs.withClock();
    private final String queue = sqs.create(Map.of("VisibilityTimeout", "3600"));

    @Test
    @Contract(value = "5.11", evidence = Evidence.DOCUMENTED)
    void aQuietGroupOvertakesTheBacklogOfANoisyOne() {
        send(queue, "noisy", 1_000);
        take(queue, 200);
        send(queue, "quiet", 1);

        assertThat(bodies(take(queue, 2))).containsExactly("quiet", "noisy");
        assertThat(sqs.attributes(queue))
                .containsEntry("ApproximateNumberOfMessages", "799")
                .containsEntry("ApproximateNumberOfMessagesNotVisible", "202");
    }

    @ParameterizedTest
    @CsvSource({"29, 0, large", "30, 0, quiet", "30, 269, quiet", "30, 270, large"})
    @Contract(value = "5.11", evidence = Evidence.DOCUMENTED)
    void aGroupIsNoisyWithThirtyMessagesInFlightAndMoreThanATenthOfTheTotal(int own, int others, String next) {
        send(queue, NONE, others);
        send(queue, "large", 50);
        take(queue, others + own);
        send(queue, "quiet", 1);

        assertThat(sqs.server.bean(QueueDepths.class).depths())
                .filteredOn(depth -> depth.key().name().equals(Sqs.nameOf(queue)))
                .extracting(QueueDepths.Depth::noisyMessageGroups)
                .containsExactly(next.equals("quiet") ? 1L : 0L);
        assertThat(bodies(take(queue, 1))).containsExactly(next);
    }

    @Test
    @Contract(value = "5.11", evidence = Evidence.ASSUMED)
    void withoutANoisyGroupTheOldestMessageComesFirst() {
        List<String> groups = List.of("b", NONE, "a", "b", NONE, "c", "a");
        groups.forEach(group -> send(queue, group, 1));

        List<Message> received = new ArrayList<>(take(queue, 1));
        received.addAll(take(queue, 3));
        received.addAll(take(queue, 1));
        received.addAll(sqs.receive(queue));

        assertThat(bodies(received)).isEqualTo(groups);
    }

    @Test
    @Contract(value = "5.11", evidence = Evidence.ASSUMED)
    void aGroupCanTurnNoisyDuringAReceiveAndStillFillTheRestOfIt() {
        send(queue, "noisy", 60);
        take(queue, 28);
        send(queue, "quiet", 1);

        assertThat(bodies(take(queue, 5))).containsExactly("noisy", "noisy", "quiet", "noisy", "noisy");
    }

    @Test
    @Contract(value = "5.11", evidence = Evidence.ASSUMED)
    void quietGroupsAndMessagesWithoutAGroupArriveInTheOrderSent() {
        makeNoisy(queue);
        List<String> groups = List.of("z", NONE, "a", "m", NONE, "z");
        for (String group : groups) {
            send(queue, group, 1);
            send(queue, "noisy", 2);
            sqs.advanceClock(Duration.ofSeconds(25));
        }

        assertThat(groups.stream().map(any -> take(queue, 1).get(0).body())).isEqualTo(groups);
    }

    @Test
    @Contract(value = "5.11", evidence = Evidence.DOCUMENTED)
    void theNoisyGroupWithTheFewestInFlightComesFirst() {
        send(queue, "larger", 100);
        take(queue, 50);
        send(queue, "smaller", 100);

        assertThat(bodies(take(queue, 50))).containsOnly("smaller");
        assertThat(bodies(take(queue, 2))).containsExactlyInAnyOrder("larger", "smaller");
    }

    @Test
    @Contract(value = "5.11", evidence = Evidence.ASSUMED)
    void aGroupIsQuietAgainWhenItsMessagesAreDeleted() {
        List<Message> inFlight = makeNoisy(queue);
        send(queue, "quiet", 2);
        assertThat(bodies(take(queue, 1))).containsExactly("quiet");

        sqs.delete(queue, inFlight.get(0));

        assertThat(bodies(take(queue, 1))).containsExactly("noisy");
    }

    @ParameterizedTest
    @CsvSource({"quiet", NONE})
    @Contract(value = "5.11", evidence = Evidence.DOCUMENTED)
    void delayedAndRedeliveredMessagesOfQuietGroupsOvertakeToo(String group) {
        send(queue, "noisy", 60);
        take(queue, 60).subList(0, 20).forEach(message -> sqs.changeVisibility(queue, message, 0));
        sqs.client.sendMessage(request -> request.queueUrl(queue)
                .messageBody(group)
                .messageGroupId(idOf(group))
                .delaySeconds(300));
        assertThat(bodies(take(queue, 1))).containsExactly("noisy");

        sqs.advanceClock(Duration.ofMinutes(5));
        Message delayed = take(queue, 1).get(0);
        sqs.changeVisibility(queue, delayed, 0);

        assertThat(delayed.body()).isEqualTo(group);
        assertThat(bodies(take(queue, 1))).containsExactly(group);
    }

    @Test
    @Contract(value = "5.11", evidence = Evidence.DOCUMENTED)
    void aLongPollGetsAQuietMessageFirstWhenDelaysEnd() {
        send(queue, "noisy", 30);
        take(queue, 30);
        sqs.set(queue, "DelaySeconds", "5");
        send(queue, "noisy", 20);
        send(queue, "quiet", 1);
        CompletableFuture<List<Message>> poll =
                Background.call(() -> sqs.receive(queue, request -> request.waitTimeSeconds(20)));
        tools().awaitWaitingReceive(sqs.server);

        sqs.advanceClock(Duration.ofSeconds(6));

        assertThat(bodies(poll.join())).hasSize(10).startsWith("quiet");
    }

    @Test
    @Contract(value = "5.11", evidence = Evidence.ASSUMED)
    void deadLettersAndRedrivenMessagesKeepTheirGroups() {
        String dead = sqs.create(Map.of("VisibilityTimeout", "3600"));
        sqs.set(queue, "RedrivePolicy", redriveTo(dead));
        send(queue, "noisy", 60);
        take(queue, 60);
        send(queue, "quiet", 1);
        take(queue, 1);
        sqs.advanceClock(Duration.ofHours(2));
        assertThat(sqs.receive(queue)).isEmpty();

        assertThat(bodies(take(dead, 31))).endsWith("noisy", "quiet");

        sqs.advanceClock(Duration.ofHours(2));
        sqs.client.startMessageMoveTask(request -> request.sourceArn(sqs.arn(dead)));
        await().until(() ->
                sqs.attributes(queue).get("ApproximateNumberOfMessages").equals("61"));
        assertThat(bodies(take(queue, 31))).contains("quiet");
    }

    @Test
    @Contract(value = "5.11", evidence = Evidence.ASSUMED)
    void deadLettersOfANoisyGroupAreMovedWhileQuietGroupsFillEveryReceive() {
        String dead = sqs.standard();
        sqs.set(queue, "RedrivePolicy", redriveTo(dead));
        send(queue, "noisy", 60);
        take(queue, 35).subList(0, 5).forEach(message -> sqs.changeVisibility(queue, message, 0));
        send(queue, "quiet", 20);

        assertThat(sqs.bodies(queue)).hasSize(10).containsOnly("quiet");
        assertThat(sqs.bodies(dead)).hasSize(5).containsOnly("noisy");
    }

    private TestAccount tools() {
        return TestAccount.on(sqs.server, sqs.account);
    }

    private String redriveTo(String dead) {
        return "{\"deadLetterTargetArn\":\"" + sqs.arn(dead) + "\",\"maxReceiveCount\":1}";
    }

    /** Returns the 30 messages in flight. As many are left. */
    private List<Message> makeNoisy(String queue) {
        send(queue, "noisy", 60);
        return take(queue, 30);
    }

    private void send(String queue, String group, int messages) {
        for (int left = messages; left > 0; left -= 10) {
            List<SendMessageBatchRequestEntry> entries = IntStream.range(0, Math.min(10, left))
                    .mapToObj(i -> SendMessageBatchRequestEntry.builder()
                            .id("m" + i)
                            .messageBody(group)
                            .messageGroupId(idOf(group))
                            .build())
                    .toList();
            sqs.client.sendMessageBatch(request -> request.queueUrl(queue).entries(entries));
        }
    }

    /** No receive may come back with fewer messages than it asks for. */
    private List<Message> take(String queue, int messages) {
        List<Message> received = new ArrayList<>();
        for (int left = messages; left > 0; left -= 10) {
            int limit = Math.min(10, left);
            received.addAll(sqs.receive(queue, request -> request.maxNumberOfMessages(limit)));
        }
        assertThat(received).hasSize(messages);
        return received;
    }

    private static @Nullable String idOf(String group) {
        return group.equals(NONE) ? null : group;
    }

    private static List<String> bodies(List<Message> messages) {
        return messages.stream().map(Message::body).toList();
    }
}
