package dev.polyqueue.platform.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.engine.StoreUnavailableException;
import dev.polyqueue.engine.message.search.QueueDepths;
import dev.polyqueue.engine.time.SteadyClock;
import dev.polyqueue.testing.LogCapture;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class DepthCacheTest {

    @RegisterExtension
    final LogCapture log = new LogCapture(DepthCache.class);

    private final Counting source = new Counting();

    @Test
    void messagesAreCountedOncePerRefreshInterval() {
        DepthCache cache = new DepthCache(source, new SteadyClock());
        Duration refresh = Duration.ofHours(1);

        assertThat(cache.snapshot(refresh)).isEqualTo(cache.snapshot(refresh)).isPresent();
        assertThat(source.counts).isEqualTo(1);
    }

    @Test
    void thereAreNoMessageCountsWhileTheDatabaseIsDown() {
        source.failure = StoreUnavailableException.timedOut();

        assertThat(new DepthCache(source, new SteadyClock()).snapshot(Duration.ofHours(1)))
                .isEmpty();
        assertThat(log.warningsWithStackTrace()).isEmpty();
    }

    @Test
    void anUnexpectedFailureIsLogged() {
        source.failure = new UnsupportedOperationException("a bug");

        assertThat(new DepthCache(source, new SteadyClock()).snapshot(Duration.ofHours(1)))
                .isEmpty();
        assertThat(log.warningsWithStackTrace()).contains("Cannot count the messages in the queues: a bug");
    }

    private static final class Counting implements QueueDepths {

        private int counts;
        private @Nullable RuntimeException failure;

        @Override
        public List<Depth> depths() {
            counts++;
            if (failure != null) {
                throw failure;
            }
            return List.of();
        }

        @Override
        public List<Move> moves() {
            return List.of();
        }

        @Override
        public Set<Long> deadLetterQueues(List<Long> queueIds) {
            return Set.of();
        }
    }
}
