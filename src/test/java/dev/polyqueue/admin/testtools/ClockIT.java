package dev.polyqueue.admin.testtools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.aliyun.mns.model.SubscriptionMeta.NotifyContentFormat;
import com.aliyun.mns.model.SubscriptionMeta.NotifyStrategy;
import dev.polyqueue.admin.testtools.TestAccount.Reply;
import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.api.mns.conformance.Receiver;
import dev.polyqueue.api.mns.conformance.TestTopic;
import dev.polyqueue.engine.message.receiver.ReceiverRegistry;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.UsesExclusiveServer;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

class ClockIT {

    private final TestAccount account = TestAccount.shared();

    @ParameterizedTest
    @ValueSource(strings = {"orders", "orders.fifo"})
    void messagesExpireAtTheEndOfTheirRetentionPeriod(String name) {
        String queue = create(name, Map.of(QueueAttributeName.MESSAGE_RETENTION_PERIOD, "1209600"));
        send(queue, "received");
        account.receive(queue);
        send(queue, "waiting");

        assertThat(advance("13d")).isEqualTo(List.of(1, 0));
        assertThat(advance("1d")).isEqualTo(List.of(0, 2));

        assertThat(account.get("events?type=expired&atLeast=2").status()).isEqualTo(200);
        assertThat(account.receive(queue)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders", "orders.fifo"})
    void messagesAreVisibleAgainAfterTheirVisibilityTimeout(String name) {
        String queue = create(name, Map.of(QueueAttributeName.VISIBILITY_TIMEOUT, "43200"));
        send(queue, "a");
        account.receive(queue);

        assertThat(advance("PT11H")).isEqualTo(List.of(0, 0));
        assertThat(account.receive(queue)).isEmpty();
        assertThat(advance("1h")).isEqualTo(List.of(1, 0));
        assertThat(account.receive(queue)).extracting(Message::body).containsExactly("a");
    }

    @Test
    @UsesExclusiveServer
    @Slow
    void longPollsHaveTheirMessagesByTheTimeTheClockHasMoved() {
        TestAccount alone = TestAccount.on(SoleAccounts.SERVER);
        String queue = alone.createQueue("orders", Map.of(QueueAttributeName.DELAY_SECONDS, "900"));
        alone.send(queue, "a");
        List<CompletableFuture<List<Message>>> polls = Stream.of(30, 60)
                .map(timeout -> Background.call(() -> alone.sqs
                        .receiveMessage(receive ->
                                receive.queueUrl(queue).waitTimeSeconds(20).visibilityTimeout(timeout))
                        .messages()))
                .toList();
        await().until(() -> SoleAccounts.SERVER.bean(ReceiverRegistry.class).waiting() == 2);

        alone.post("clock/advance", "{\"by\":\"15m\"}");

        assertThat(alone.get("events?type=received&atLeast=1").status()).isEqualTo(200);
        assertThat(polls.stream().flatMap(poll -> poll.join().stream()))
                .extracting(Message::body)
                .containsExactly("a");
    }

    @Test
    @UsesExclusiveServer
    @Slow
    void aDayOfPushRetriesRunsOnSchedule() {
        SoleAccounts.MNS.createPushKey();
        ClockRegistry clocks = SoleAccounts.SERVER.bean(ClockRegistry.class);
        List<Long> times = new CopyOnWriteArrayList<>();
        try (Receiver receiver = new Receiver().answering(post -> {
            times.add(clocks.now(Mns.ACCOUNT));
            return 500;
        })) {
            TestTopic topic = TestTopic.create(SoleAccounts.MNS);
            topic.subscribe(
                    "s",
                    receiver.url(),
                    NotifyContentFormat.SIMPLIFIED,
                    subscription -> subscription.setNotifyStrategy(NotifyStrategy.EXPONENTIAL_DECAY_RETRY));
            SoleAccounts.OF_MNS.post("clock/freeze", "");
            topic.publish("x");

            SoleAccounts.OF_MNS.post("clock/advance", "{\"by\":\"1m\"}");
            assertThat(pauses(times)).containsExactly(1L, 2L, 4L, 8L, 16L);
            SoleAccounts.OF_MNS.post("clock/advance", "{\"by\":\"1d\"}");

            assertThat(pauses(times)).hasSize(176).endsWith(512L, 512L);
            assertThat(topic.pushes("failed")).isEqualTo(176);
            assertThat(topic.pushes("dropped")).isEqualTo(1);
        } finally {
            SoleAccounts.OF_MNS.request("DELETE", "clock", "");
        }
    }

    /** The seconds between times in milliseconds. */
    private static List<Long> pauses(List<Long> times) {
        return IntStream.range(1, times.size())
                .mapToObj(i -> (times.get(i) - times.get(i - 1)) / 1_000)
                .toList();
    }

    @Test
    void aFrozenClockMovesOnlyWhenItIsAdvanced() {
        Reply frozen = account.post("clock/freeze", "");
        Instant time = Instant.parse(frozen.at("/now").stringValue());
        assertThat(frozen.at("/frozen").booleanValue()).isTrue();

        Reply advanced = account.post("clock/advance", "{\"by\":90}");

        assertThat(advanced.at("/now").stringValue())
                .isEqualTo(time.plusSeconds(90).toString());
        assertThat(account.get("clock").at("/now").stringValue())
                .isEqualTo(time.plusSeconds(90).toString());
        assertThat(account.post("clock/resume", "").at("/frozen").booleanValue())
                .isFalse();
    }

    @Test
    void aClockCanReturnToRealTime() {
        advance("1d");
        assertThat(Duration.parse(account.get("clock").at("/offset").stringValue()))
                .isCloseTo(Duration.ofDays(1), Duration.ofHours(1));

        Reply real = account.request("DELETE", "clock", "");

        assertThat(real.at("/offset").stringValue()).isEqualTo("PT0S");
    }

    @Test
    void messagesSentAfterTheReturnToRealTimeAreReceived() {
        String queue = create("orders", Map.of());
        advance("1d");
        send(queue, "a");
        assertThat(account.receive(queue)).hasSize(1);
        account.request("DELETE", "clock", "");

        send(queue, "b");

        assertThat(account.receive(queue)).extracting(Message::body).containsExactly("b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{}", "{\"by\":\"soon\"}", "{\"by\":\"-1s\"}", "{\"by\":\"9999999d\"}", "{\"by\":"})
    void invalidAdvancesAreRefusedWithAnExplanation(String body) {
        Reply reply = account.post("clock/advance", body);

        assertThat(reply.status()).isEqualTo(400);
        assertThat(reply.at("/detail").stringValue()).isNotEmpty();
        assertThat(account.get("clock").at("/offset").stringValue()).isEqualTo("PT0S");
    }

    @Test
    void theErrorForAnAdvanceThatIsTooLongQuotesTheParametersName() {
        assertThat(account.post("clock/advance", "{\"by\":\"4000d\"}")
                        .at("/detail")
                        .stringValue())
                .startsWith("\"by\" must be from 0s to 3650d, not 4000d.");
    }

    private String create(String name, Map<QueueAttributeName, String> attributes) {
        Map<QueueAttributeName, String> all = new HashMap<>(attributes);
        if (name.endsWith(".fifo")) {
            all.put(QueueAttributeName.FIFO_QUEUE, "true");
            all.put(QueueAttributeName.CONTENT_BASED_DEDUPLICATION, "true");
        }
        return account.createQueue(name, all);
    }

    private void send(String queue, String body) {
        account.sqs.sendMessage(
                send -> send.queueUrl(queue).messageBody(body).messageGroupId(queue.endsWith(".fifo") ? body : null));
    }

    /** Moves the clock; returns how many messages became visible and how many have expired. */
    private List<Integer> advance(String by) {
        Reply reply = account.post("clock/advance", "{\"by\":\"" + by + "\"}");
        assertThat(reply.status()).as("%s", reply).isEqualTo(200);
        return List.of(reply.at("/visible").intValue(), reply.at("/expired").intValue());
    }
}
