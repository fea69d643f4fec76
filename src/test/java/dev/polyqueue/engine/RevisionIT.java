package dev.polyqueue.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.ConsumerGroup.ConsumerGroupDefinition;
import dev.polyqueue.engine.queue.ConsumerGroup.ConsumerGroupDraft;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueCache;
import dev.polyqueue.engine.queue.QueueLoader;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.queue.Revision;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Changes of a queue and its groups in one step. */
class RevisionIT {

    private final TestServer server = TestServer.shared();
    private final EngineFixture engine = new EngineFixture(server);
    private final QueueService queues = engine.queues;
    private final Queue queue = engine.channelled(0);

    @Test
    void aQueueAndItsConsumerGroupsAreChangedInOneStep() {
        Queue revised = queues.revise(
                        queue.key(),
                        before -> Optional.of(Revision.of(before)
                                .withDefinition(before.definition()
                                        .withAttributes(Map.of("a", "b"))
                                        .withTags(Map.of("t", "v")))
                                .withConsumerGroup(ConsumerGroup.PRIMARY, ConsumerGroupDefinition.DISABLED)
                                .withNewConsumerGroup(new ConsumerGroupDraft(
                                        "more",
                                        true,
                                        new ConsumerGroupDefinition(true, "f", null, Map.of(), Map.of())))))
                .orElseThrow();

        assertThat(revised).isEqualTo(queues.find(queue.key()).orElseThrow()).isEqualTo(stored());
        assertThat(revised.definition().attributes()).isEqualTo(Map.of("a", "b"));
        assertThat(revised.definition().tags()).isEqualTo(Map.of("t", "v"));
        assertThat(revised.primary().enabled()).isFalse();
        assertThat(revised.consumerGroup("more").orElseThrow().filter()).isEqualTo("f");
        assertThat(revised.deadLetterGroup(revised.consumerGroup("more").orElseThrow()))
                .isPresent();
        assertThat(revised.version()).isGreaterThan(queue.version());
    }

    @Test
    void aFailedQueueChangeStoresNothing() {
        assertThatThrownBy(() -> queues.revise(queue.key(), before -> {
                    throw new IllegalStateException("no");
                }))
                .hasMessage("no");
        assertThat(queues.revise(queue.key(), before -> Optional.empty())).isEmpty();
        assertThatThrownBy(() -> queues.revise(
                        queue.key(),
                        before -> Optional.of(Revision.of(before)
                                .withDefinition(before.definition().withTags(Map.of("t", "v")))
                                .withConsumerGroup("unknown", ConsumerGroupDefinition.ALL))))
                .isInstanceOf(RuntimeException.class);

        assertThat(stored()).isEqualTo(queue);
        assertThat(queues.revise(engine.newKey(queue.key().provider()), before -> Optional.of(Revision.of(before))))
                .isEmpty();
    }

    @Test
    void concurrentChangesToAQueueBuildOnEachOther() {
        AtomicInteger asked = new AtomicInteger();
        List<CompletableFuture<Optional<Queue>>> revised = IntStream.range(0, 8)
                .mapToObj(i -> Background.call(() -> queues.revise(queue.key(), before -> {
                    asked.incrementAndGet();
                    boolean full = before.consumerGroups().size() == 4;
                    return full
                            ? Optional.empty()
                            : Optional.of(Revision.of(before)
                                    .withNewConsumerGroup(
                                            new ConsumerGroupDraft("g" + i, true, ConsumerGroupDefinition.ALL)));
                })))
                .toList();

        assertThat(revised.stream().filter(one -> one.join().isPresent())).hasSize(3);
        assertThat(stored().consumerGroups()).hasSize(4);
        assertThat(asked).hasValueGreaterThanOrEqualTo(8);
    }

    @Test
    void onlyOneConsumerGroupWithAGivenNameIsAdded() {
        List<CompletableFuture<Optional<Queue>>> added = IntStream.range(0, 6)
                .mapToObj(i -> Background.call(() ->
                        engine.addGroup(queue, new ConsumerGroupDraft("same", true, ConsumerGroupDefinition.ALL))))
                .toList();

        assertThat(added.stream().filter(one -> one.join().isPresent())).hasSize(1);
        assertThat(stored().consumerGroups()).hasSize(2);
    }

    /** As another node would read it. */
    private Queue stored() {
        return new QueueCache(server.bean(QueueLoader.class), server.bean(DatabaseTimeouts.class))
                .find(queue.key())
                .orElseThrow();
    }

    /** Lookups detach what they read, which here is the entity that the change has locked. */
    @Test
    void aChangeMayLookAtItsOwnQueue() {
        EngineFixture shared = new EngineFixture(TestServer.shared());
        Queue queue = shared.standard();

        shared.queues.change(queue.key(), definition -> {
            assertThat(shared.queues.find(queue.key())).isPresent();
            return definition.withTags(Map.of("changed", "yes"));
        });

        assertThat(shared.queues.find(queue.key()).orElseThrow().definition().tags())
                .containsEntry("changed", "yes");
    }
}
