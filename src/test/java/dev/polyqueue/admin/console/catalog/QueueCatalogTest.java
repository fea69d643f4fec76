package dev.polyqueue.admin.console.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.polyqueue.engine.concurrent.Deadline;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.testing.PlainQueue;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class QueueCatalogTest {

    /** The pause after such a read outlasts the test. */
    private static final Duration READ_TIME = Duration.ofMillis(300);

    private final AtomicInteger existing = new AtomicInteger();
    private final QueueService queues = mock();
    private final QueueCatalog catalog = new QueueCatalog(queues, mock(), mock(), mock());

    private void readAndThenCreateOne(int number) {
        when(queues.changeNumber()).thenAnswer(_ -> existing.longValue());
        when(queues.outlines(null)).thenAnswer(_ -> {
            Deadline.after(existing.get() == number ? READ_TIME : Duration.ZERO).await();
            return Collections.nCopies(existing.get(), PlainQueue.of(1, "orders"));
        });
        existing.set(number);
        assertThat(catalog.paced()).hasSize(number);
        existing.incrementAndGet();
    }

    @Test
    void withThousandsOfQueuesOnlyThePolledListLags() {
        readAndThenCreateOne(2_000);

        assertThat(catalog.paced()).hasSize(2_000);
        assertThat(catalog.all()).hasSize(2_001);
    }

    @Test
    void anAccountsListLagsOnlyIfItHasThousandsOfQueuesItself() {
        Queue queue = PlainQueue.of(1, "orders");
        when(queues.outlines("small")).thenReturn(List.of(queue));
        readAndThenCreateOne(2_000);

        assertThat(catalog.paced(new AccountFilter(Set.of("small")))).hasSize(1);
        assertThat(catalog.paced(new AccountFilter(Set.of(queue.account())))).hasSize(2_000);
        assertThat(catalog.paced(new AccountFilter(null))).hasSize(2_000);
    }

    @Test
    void withFewerQueuesNoListLags() {
        readAndThenCreateOne(1_999);

        assertThat(catalog.paced()).hasSize(2_000);
    }
}
