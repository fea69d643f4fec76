package dev.polyqueue.engine.message.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyInt;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import dev.polyqueue.testing.Patience;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.springframework.transaction.PlatformTransactionManager;

/** Requests for a count that another request is making. */
class CountCacheTest {

    private static final MessageCounts PREVIOUS = new MessageCounts(1_000_000, 0, 0);
    private static final MessageCounts NEXT = new MessageCounts(2_000_000, 0, 0);

    private final MessageQueryRepository repository = mock(MessageQueryRepository.class);
    private final Queue queue = mock(Queue.class);
    private final ConsumerGroup group = mock(ConsumerGroup.class);
    private final CountCache cache = new CountCache(
            repository,
            mock(PlatformTransactionManager.class),
            new DatabaseTimeouts(Duration.ofSeconds(5), Duration.ofSeconds(3), Duration.ofSeconds(1)),
            mock(ClockRegistry.class));

    @Test
    void whileALargeQueueIsCountedAgainOthersGetThePreviousCount() {
        CompletableFuture<Boolean> counting = new CompletableFuture<>();
        CompletableFuture<MessageCounts> slowCount = new CompletableFuture<>();
        when(repository.count(any(), anyInt(), any(), anyLong(), anyLong()))
                .thenReturn(PREVIOUS)
                .thenAnswer(call -> {
                    counting.complete(true);
                    return slowCount.join();
                });
        CompletableFuture<Void> counter = CompletableFuture.runAsync(
                () -> await().until(() -> count().equals(NEXT)), task -> new Thread(task).start());
        try {
            assertThat(counting).succeedsWithin(Patience.TIMEOUT);

            assertThat(count()).isEqualTo(PREVIOUS);
        } finally {
            slowCount.complete(NEXT);
        }
        assertThat(counter).succeedsWithin(Patience.TIMEOUT);
    }

    private MessageCounts count() {
        return cache.count(queue, group, null);
    }
}
