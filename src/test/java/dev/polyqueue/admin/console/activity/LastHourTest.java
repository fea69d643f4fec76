package dev.polyqueue.admin.console.activity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.admin.console.activity.LastHour.Minutes;
import dev.polyqueue.engine.message.search.QueueDepths.Depth;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.platform.metrics.MessageEventCounter.Event;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LastHourTest {

    private static final long QUEUE = 7;

    private long sent;
    private long waiting;
    private long now;
    private final LastHour lastHour = new LastHour(
            () -> Optional.of(List.of(new Depth(
                    QUEUE, new QueueKey(Provider.AWS, "1", "here", "orders"), waiting, 0, 0, 0, 0, 0, -1, Map.of()))),
            (event, queue) -> event == Event.SENT ? sent : 0,
            () -> now);

    private void endMinute() {
        now += TimeUnit.MINUTES.toNanos(1);
        lastHour.endMinute();
    }

    @Test
    void itHasAValueForEachMinuteAndForgetsThoseBeforeTheLastHour() {
        for (int minute = 1; minute <= 70; minute++) {
            sent += minute;
            waiting = minute;
            endMinute();
        }

        Minutes minutes = lastHour.of(QUEUE);

        assertThat(minutes.sent())
                .hasSize(LastHour.MINUTES + 1)
                .startsWith(11, 12)
                .endsWith(69, 70, 70);
        assertThat(minutes.messages()).hasSize(LastHour.MINUTES).startsWith(11).endsWith(70);
        assertThat(minutes.deleted()).containsOnly(0);
    }

    @Test
    void theLastValueCoversTheLast60SecondsEvenMidMinute() {
        sent = 5;
        assertThat(lastHour.of(QUEUE).sent()).containsExactly(5);

        sent = 100;
        endMinute();
        now += TimeUnit.SECONDS.toNanos(15);
        sent += 20;

        assertThat(lastHour.of(QUEUE).sent()).containsExactly(100, 20 + 75);
    }
}
