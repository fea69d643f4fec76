package dev.polyqueue.admin.console.activity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.engine.message.search.QueueDepths.Depth;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.platform.metrics.DepthCache.Snapshot;
import dev.polyqueue.platform.metrics.MessageEventCounter.Event;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LatestActivityTest {

    private static final long QUEUE = 7;

    private long sent;
    private long now;
    private int counts;

    /** Whether counts are up to date. If not, {@link #count} is repeated. */
    private boolean recounts = true;

    private Optional<Snapshot> count = Optional.empty();

    private final LatestActivity latest = new LatestActivity(
            () -> {
                counts++;
                if (recounts) {
                    QueueKey key = new QueueKey(Provider.AWS, "1", "here", "orders");
                    List<Depth> depths = List.of(new Depth(QUEUE, key, sent, 0, 0, 0, 0, 0, -1, Map.of()));
                    count = Optional.of(new Snapshot(counts, 0, depths, List.of()));
                }
                return count;
            },
            () -> Set.of(QUEUE),
            (event, queue) -> event == Event.SENT ? sent : 0,
            () -> now);

    private void pass(int seconds, int sentInEach) {
        for (int i = 0; i < seconds; i++) {
            sent += sentInEach;
            now += TimeUnit.SECONDS.toNanos(1);
            latest.endSecond();
        }
    }

    @Test
    void aShortRunStaysForAnHourWithoutCountsInTheDatabase() {
        pass(100, 0);
        pass(2, 3);
        pass(7, 0);
        pass(1, 4);
        pass(1_005, 0);

        assertThat(latest.of(QUEUE)).isNotNull().satisfies(seconds -> {
            assertThat(seconds.sent()).containsExactly(3, 3, 0, 0, 0, 0, 0, 0, 0, 4, 0, 0, 0, 0, 0);
            assertThat(seconds.messages()).containsExactly(3, 6, 6, 6, 6, 6, 6, 6, 6, 10, 10, 10, 10, 10, 10);
            assertThat(seconds.secondsAgo()).isEqualTo(1_000);
        });
        assertThat(counts).isEqualTo(13);
        pass(3_600, 0);
        assertThat(latest.of(QUEUE)).isNull();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void samplingContinuesUntilANewerCountArrives(boolean outage) {
        pass(1, 2);
        recounts = false;
        if (outage) {
            count = Optional.empty();
        }
        pass(2, 60);
        pass(1_000, 0);
        recounts = true;
        pass(1, 0);
        int countsWhenCaughtUp = counts;
        pass(100, 0);

        assertThat(latest.of(QUEUE)).isNotNull().satisfies(seconds -> {
            assertThat(seconds.sent()).containsExactly(2, 60, 60, 0, 0, 0, 0, 0);
            assertThat(seconds.messages()).containsExactly(2, 2, 2, 2, 2, 2, 2, 122);
        });
        assertThat(counts).isEqualTo(countsWhenCaughtUp);
    }

    @Test
    void aLongRunShowsItsLastFiveMinutes() {
        pass(1_000, 1);

        assertThat(latest.of(QUEUE))
                .isNotNull()
                .satisfies(seconds -> assertThat(seconds.messages())
                        .hasSize(LatestActivity.SECONDS)
                        .endsWith(1_000));
    }
}
