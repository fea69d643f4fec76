package dev.polyqueue.engine.topic;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.engine.topic.Subscription.Definition;
import dev.polyqueue.engine.topic.Subscription.Endpoint;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class ThrottleTest {

    private static final long START = 1_000_000;

    private final Throttle throttle = new Throttle((topic, subscription) -> OptionalInt.of(2));
    private final Subscription subscription =
            new Subscription(1, "s", Endpoint.external("http://s/"), "", Definition.of(Map.of(), null), 0, 0);

    @Test
    void aSecondStartsWithItsFirstPush() {
        push(START + 300, 1);
        assertThat(available(START + 400)).isEqualTo(1);
        push(START + 400, 1);

        assertThat(available(START + 1_299)).isZero();
        assertThat(throttle.nextSecond(subscription, START + 400)).isEqualTo(START + 1_300);
        assertThat(available(START + 1_300)).isEqualTo(2);
    }

    @Test
    void aPushOverTheLimitIsRefusedAndDoesNotCount() {
        push(START, 2);

        assertThat(tryAcquire(START)).isFalse();
        assertThat(tryAcquire(START - 1)).isFalse();
        assertThat(available(START + 1_000)).isEqualTo(2);
    }

    @Test
    void aClockThatIsSetBackDoesNotHoldPushesUp() {
        push(START, 2);

        assertThat(available(START - 60_000)).isEqualTo(2);
    }

    private void push(long now, int times) {
        for (int i = 0; i < times; i++) {
            assertThat(tryAcquire(now)).isTrue();
        }
    }

    private boolean tryAcquire(long now) {
        return throttle.tryAcquire(new Push(null, subscription, null), now);
    }

    private int available(long now) {
        return throttle.available(null, subscription, now);
    }
}
