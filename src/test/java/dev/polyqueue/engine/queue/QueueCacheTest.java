package dev.polyqueue.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import dev.polyqueue.testing.Patience;
import dev.polyqueue.testing.PlainQueue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class QueueCacheTest {

    private static final QueueKey KEY = new QueueKey(Provider.AWS, "000000000000", "us-east-1", "known");
    private static final Queue QUEUE = new Queue(
            1,
            KEY,
            QueueKind.STANDARD,
            new QueueDefinition(PlainQueue.SETTINGS, Map.of(), Map.of()),
            List.of(),
            0,
            0,
            1);

    /** Finds no queue unless told otherwise, so that what is found was cached. */
    private final QueueLoader store = mock(QueueLoader.class);

    private final QueueCache known =
            new QueueCache(store, new DatabaseTimeouts(Patience.TIMEOUT, Patience.TIMEOUT, Patience.TIMEOUT));

    private static Queue version(long number) {
        return new Queue(1, KEY, QueueKind.STANDARD, QUEUE.definition(), List.of(), 0, 0, number);
    }

    @Test
    void aQueueIsReadOnce() {
        when(store.find(KEY)).thenReturn(Optional.of(QUEUE), Optional.empty());
        known.find(KEY);

        assertThat(known.find(KEY)).contains(QUEUE);
    }

    @Test
    void aQueueThatChangesWhileItIsReadIsNotCached() {
        when(store.find(KEY))
                .thenAnswer(call -> {
                    known.forget(KEY); // as a change does when it has committed
                    return Optional.of(QUEUE);
                })
                .thenReturn(Optional.of(version(2)));
        known.find(KEY);

        assertThat(known.find(KEY)).contains(version(2));
    }

    @Test
    void aRefreshEvictsAQueueOnlyIfItHasChanged() {
        when(store.find(KEY)).thenReturn(Optional.of(QUEUE));
        when(store.changeNumber()).thenReturn(1L, 2L);
        when(store.versions(List.of(QUEUE.id())))
                .thenReturn(Set.of(QueueVersion.of(QUEUE)))
                .thenReturn(Set.of(QueueVersion.of(version(2))));
        known.find(KEY);

        known.refresh();
        assertThat(known.cached(KEY)).contains(QUEUE);
        known.refresh();
        assertThat(known.cached(KEY)).isEmpty();
    }

    @Test
    void anOutdatedCopyDoesNotEvictANewerOne() {
        when(store.find(KEY)).thenReturn(Optional.of(version(2)));
        known.find(KEY);

        known.invalidate(QUEUE);

        assertThat(known.cached(KEY)).contains(version(2));
    }
}
