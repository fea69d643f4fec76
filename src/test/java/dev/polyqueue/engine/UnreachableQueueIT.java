package dev.polyqueue.engine;

import static dev.polyqueue.engine.EngineFixture.bodies;
import static dev.polyqueue.engine.EngineFixture.bytes;
import static dev.polyqueue.engine.EngineFixture.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.engine.citus.Distribution;
import dev.polyqueue.engine.concurrent.Futures;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.store.ClaimResult;
import dev.polyqueue.engine.message.store.MessageStore;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import dev.polyqueue.testing.TestServer;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a server does while it believes that a queue's Citus worker is down. Tested on plain PostgreSQL. */
@ResourceLock(UnreachableQueueIT.OUTAGE)
class UnreachableQueueIT {

    /** The lock of tests that declare an outage. The server has one set of unreachable queues, which each replaces. */
    static final String OUTAGE = "the shared server's unreachable queues";

    /** More than a claim looks at. */
    private static final int EXHAUSTED = ClaimResult.MAX_REMOVALS + 100;

    private final EngineFixture engine = EngineFixture.withClock();
    private final Distribution distribution = TestServer.shared().bean(Distribution.class);

    @AfterEach
    void endOutage() {
        distribution.setUnreachable(Set.of());
    }

    @ParameterizedTest
    @CsvSource({
        "AWS, STANDARD, false",
        "AWS, STANDARD, true",
        "AWS, FIFO, true",
        "ALIBABA, STANDARD, false",
        "ALIBABA, FIFO, true"
    })
    void exhaustedMessagesWaitAndTheOthersAreDelivered(Provider provider, QueueKind kind, boolean grouped) {
        engine.clock.freeze();
        Queue target = create(provider, kind, null);
        Queue source = create(provider, kind, new Redrive(target.key().name(), 1));
        send(source, grouped, IntStream.range(0, EXHAUSTED).mapToObj(Integer::toString));
        for (int received = 0; received < EXHAUSTED; received += 100) {
            assertThat(engine.receive(source, 100)).hasSize(100);
        }

        distribution.setUnreachable(Set.of(target.id()));
        engine.clock.advance(Duration.ofMinutes(1));
        send(source, grouped, Stream.of("0", "a", "b"));

        List<String> deliverable = kind == QueueKind.FIFO ? List.of("a", "b") : List.of("0", "a", "b");
        assertThat(deliverable.stream().flatMap(each -> bodies(engine.receive(source, 1)).stream()))
                .containsExactlyInAnyOrderElementsOf(deliverable);
        assertThat(engine.receive(source, 10)).isEmpty();
        assertThat(engine.counts(source).visible()).isEqualTo(EXHAUSTED + 3 - deliverable.size());

        endOutage();
        await().untilAsserted(() -> {
            engine.receive(source, 10);
            assertThat(engine.counts(target).visible()).isEqualTo(EXHAUSTED);
        });
    }

    @Test
    void aSendToSeveralQueuesStaysOutOfTheBatchIfAnyIsUnreachable() {
        List<Queue> queues = List.of(engine.standard(), engine.standard());
        distribution.setUnreachable(Set.of(queues.get(1).id()));

        assertThatThrownBy(() -> Futures.await(
                        TestServer.shared().bean(MessageStore.class).send(queues, List.of(), null, sent -> {})))
                .isInstanceOf(StoreUnavailableException.class);
    }

    private Queue create(Provider provider, QueueKind kind, Redrive redrive) {
        return provider == Provider.ALIBABA
                ? engine.mns(kind, redrive)
                : engine.create(provider, kind, settings -> settings.withRedrive(redrive));
    }

    /** @param grouped whether each body is also the name of a message group */
    private void send(Queue queue, boolean grouped, Stream<String> bodies) {
        get(engine.messages.send(
                queue,
                bodies.map(body -> queue.isFifo()
                                ? NewMessage.fifo(
                                        bytes(body),
                                        Attributes.NONE,
                                        0,
                                        body,
                                        UUID.randomUUID().toString())
                                : NewMessage.fair(bytes(body), Attributes.NONE, 0, grouped ? body : null))
                        .toList()));
    }
}
