package dev.polyqueue.engine.time;

import static dev.polyqueue.engine.time.Nodes.HOUR;
import static dev.polyqueue.engine.time.Nodes.MINUTE;
import static dev.polyqueue.engine.time.Nodes.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.polyqueue.engine.time.Nodes.Node;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.Patience;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The clocks of the accounts follow the service's clock, each in its own way. */
class ClockRegistryTest {

    private static final String MOVED = "111111111111";
    private static final String FROZEN = "222222222222";
    private static final String PLAIN = "333333333333";

    private final Nodes nodes = new Nodes();
    private final Node node = nodes.start();
    private final ClockRegistry clocks = new ClockRegistry(node.clock);

    @Test
    void accountClocksAreMovedAndFrozenIndependently() {
        long start = node.now();
        clocks.advance(MOVED, Duration.ofHours(1));
        clocks.freeze(FROZEN);
        nodes.pass(MINUTE);
        assertThat(clocks.now(MOVED)).isEqualTo(start + HOUR + MINUTE);
        assertThat(clocks.of(MOVED).realMillisUntil(start + 2 * HOUR)).isEqualTo(HOUR - MINUTE);
        assertThat(clocks.now(FROZEN)).isEqualTo(start);
        assertThat(clocks.of(FROZEN).realMillisUntil(start + 1)).isEqualTo(Long.MAX_VALUE);
        assertThat(clocks.now(PLAIN)).isEqualTo(node.now());
        assertThat(clocks.times().earliest()).isEqualTo(start);

        clocks.release(FROZEN);
        nodes.pass(SECOND);
        assertThat(clocks.now(FROZEN)).isEqualTo(start + SECOND);
        clocks.reset(FROZEN);
        clocks.reset(MOVED);
        assertThat(clocks.times().own()).isEmpty();
        assertThat(clocks.now(FROZEN)).isEqualTo(node.now());
    }

    @Test
    void aFrozenClockMovesOnlyWhenItIsAdvanced() {
        long start = node.now();
        clocks.freeze(FROZEN);
        nodes.pass(MINUTE);
        clocks.advance(FROZEN, Duration.ofHours(1));
        assertThat(clocks.now(FROZEN)).isEqualTo(start + HOUR);
        nodes.pass(MINUTE);
        clocks.release(FROZEN);
        assertThat(clocks.now(FROZEN)).isEqualTo(start + HOUR);
    }

    @Test
    void accountClocksDoNotGoBackWhenTheDatabaseClockIsSetBack() {
        clocks.advance(MOVED, Duration.ofHours(1));
        clocks.freeze(FROZEN);
        long movedBefore = clocks.now(MOVED);
        long frozenBefore = clocks.now(FROZEN);
        nodes.set(-HOUR);
        nodes.pass(10 * SECOND);
        assertThat(clocks.now(MOVED)).isBetween(movedBefore + 9 * SECOND, movedBefore + 10 * SECOND);
        clocks.release(FROZEN);
        assertThat(clocks.now(FROZEN)).isEqualTo(frozenBefore);
    }

    @Test
    void backgroundWorkLocksOnlyMovedAndFrozenClocks() {
        clocks.advance(MOVED, Duration.ofHours(1));
        clocks.freeze(FROZEN);

        clocks.withStableClocks((times, stable) -> {
            assertThat(List.of(MOVED, FROZEN, PLAIN)).allMatch(stable);
            assertThat(stableOnAnotherThread()).containsExactly(PLAIN);
            assertThat(Background.call(() -> clocks.exclusively(PLAIN, () -> true)))
                    .succeedsWithin(Patience.TIMEOUT);
            return true;
        });

        assertThat(stableOnAnotherThread()).containsExactly(MOVED, FROZEN, PLAIN);
    }

    @Test
    void backgroundWorkSkipsOnlyTheClockThatIsBeingChanged() {
        clocks.freeze(FROZEN);

        List<String> stable = clocks.exclusively(MOVED, () -> {
            clocks.advance(MOVED, Duration.ofHours(1));
            return stableOnAnotherThread();
        });

        assertThat(stable).containsExactly(FROZEN, PLAIN);
    }

    @Test
    void backgroundWorkThatFailsReleasesTheClocks() {
        clocks.freeze(FROZEN);

        assertThatIllegalStateException()
                .isThrownBy(() -> clocks.withStableClocks((times, stable) -> {
                    throw new IllegalStateException();
                }));

        assertThat(stableOnAnotherThread()).contains(FROZEN);
    }

    private List<String> stableOnAnotherThread() {
        return Background.result(
                "the other thread",
                Background.call(() -> clocks.withStableClocks((times, stable) ->
                        Stream.of(MOVED, FROZEN, PLAIN).filter(stable).toList())));
    }

    @Test
    void timersAreNotifiedWhenTheClockIsSetForward() {
        AtomicInteger told = new AtomicInteger();
        clocks.onChange(accounts -> told.incrementAndGet());
        nodes.pass(MINUTE);
        assertThat(told).hasValue(0);
        nodes.set(HOUR);
        nodes.pass(SECOND);
        assertThat(told).hasValue(1);
    }
}
