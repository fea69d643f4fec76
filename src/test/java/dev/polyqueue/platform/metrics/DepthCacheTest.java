package dev.polyqueue.platform.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.engine.message.search.QueueDepths;
import dev.polyqueue.engine.time.SteadyClock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class DepthCacheTest {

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
        source.broken = true;

        assertThat(new DepthCache(source, new SteadyClock()).snapshot(Duration.ofHours(1)))
                .isEmpty();
    }

    private static final class Counting implements QueueDepths {

        private int counts;
        private boolean broken;

        @Override
        public List<Depth> depths() {
            counts++;
            if (broken) {
                throw new IllegalStateException("no database");
            }
            return List.of();
        }

        @Override
        public List<Move> moves() {
            return List.of();
        }
    }
}
