package dev.polyqueue.api.aws.sqs.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.engine.message.maintenance.MessageMaintenanceService;
import dev.polyqueue.testing.Background;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.model.Message;

/** Each account has its own clock, even if one SQL statement serves requests of several accounts. */
class AccountClocksIT {

    private final Sqs moved = Sqs.withClock();
    private final Sqs other = Sqs.withClock();

    @Test
    void anAccountClockMakesOnlyThatAccountsMessagesVisible() {
        Map<String, String> delayed = Map.of("DelaySeconds", "600");
        String here = moved.create(delayed);
        String there = other.create(delayed);
        moved.send(here, "a");
        other.send(there, "a");

        moved.advanceClock(Duration.ofMinutes(10));

        assertThat(moved.bodies(here)).containsExactly("a");
        assertThat(other.bodies(there)).isEmpty();
    }

    @Test
    void aLongPollIsAnsweredWhenItsAccountClockMoves() {
        String queue = moved.create(Map.of("VisibilityTimeout", "10"));
        moved.send(queue, "a");
        moved.receiveOne(queue);
        CompletableFuture<List<Message>> poll =
                Background.call(() -> moved.receive(queue, request -> request.waitTimeSeconds(20)));

        await().pollInterval(Duration.ofMillis(200)).until(() -> {
            other.advanceClock(Duration.ofMinutes(1));
            moved.advanceClock(Duration.ofSeconds(5));
            return poll.isDone();
        });

        assertThat(poll.join()).hasSize(1);
    }

    @Test
    void messagesExpireAccordingToTheirAccountClock() {
        Map<String, String> shortLived = Map.of("MessageRetentionPeriod", "60");
        Map<String, String> shortLivedFifo =
                Map.of("FifoQueue", "true", "ContentBasedDeduplication", "true", "MessageRetentionPeriod", "60");
        for (Map<String, String> attributes : List.of(shortLived, shortLivedFifo)) {
            String here = moved.create(attributes);
            String there = other.create(attributes);
            for (Sqs sqs : List.of(moved, other)) {
                sqs.client.sendMessage(request -> request.queueUrl(sqs == moved ? here : there)
                        .messageBody("a")
                        .messageGroupId(attributes == shortLived ? null : "g"));
            }

            moved.advanceClock(Duration.ofMinutes(2));
            other.advanceClock(Duration.ofSeconds(30));
            MessageMaintenanceService housekeeping = moved.server.bean(MessageMaintenanceService.class);
            await().until(() -> housekeeping.removeExpired() == 0);

            assertThat(moved.bodies(here)).isEmpty();
            assertThat(other.bodies(there)).containsExactly("a");
        }
    }
}
