package dev.polyqueue.engine.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.engine.StoreUnavailableException;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.Patience;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SharedVersionReadTest {

    private static final int CALLERS = 20;

    private static SharedVersionRead<String> reading(Function<List<Long>, Set<String>> read) {
        return new SharedVersionRead<>(
                read, new DatabaseTimeouts(Patience.TIMEOUT, Patience.TIMEOUT, Patience.TIMEOUT));
    }

    @Test
    void thoseWhoArriveDuringAReadShareTheNextOne() {
        List<List<Long>> reads = new CopyOnWriteArrayList<>();
        CompletableFuture<Set<String>> stalled = new CompletableFuture<>();
        SharedVersionRead<String> versions = reading(ids -> {
            reads.add(ids);
            return reads.size() == 1 ? stalled.join() : Set.of("new");
        });
        CompletableFuture<Boolean> first = Background.call(() -> versions.isCurrent(0, "old"));
        await().until(() -> reads.size() == 1);

        Set<Thread> threads = ConcurrentHashMap.newKeySet();
        List<CompletableFuture<Boolean>> later = LongStream.range(0, CALLERS)
                .mapToObj(id -> Background.call(() -> {
                    threads.add(Thread.currentThread());
                    return versions.isCurrent(id, "old");
                }))
                .toList();
        await().until(() -> threads.size() == CALLERS
                && threads.stream().allMatch(thread -> thread.getState() == Thread.State.TIMED_WAITING));
        stalled.complete(Set.of("old"));

        assertThat(first.join()).isTrue();
        assertThat(later).map(CompletableFuture::join).containsOnly(false);
        assertThat(reads).map(List::size).containsExactly(1, CALLERS);
    }

    @Test
    void thereAreAtMost500ReadsASecond() {
        SharedVersionRead<String> versions = reading(ids -> Set.of("a"));
        long start = System.nanoTime();

        LongStream.rangeClosed(0, 25).forEach(id -> versions.isCurrent(id, "a"));

        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(Duration.ofMillis(50));
    }

    @Test
    void aFailedReadConfirmsNothingAndDoesNotStopTheNext() {
        AtomicBoolean down = new AtomicBoolean(true);
        SharedVersionRead<String> versions = reading(ids -> {
            if (down.getAndSet(false)) {
                throw StoreUnavailableException.timedOut();
            }
            return Set.of("a");
        });

        assertThatThrownBy(() -> versions.isCurrent(1, "a")).isInstanceOf(StoreUnavailableException.class);
        assertThat(versions.isCurrent(1, "a")).isTrue();
    }
}
