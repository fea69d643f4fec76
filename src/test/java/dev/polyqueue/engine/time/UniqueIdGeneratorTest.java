package dev.polyqueue.engine.time;

import static dev.polyqueue.engine.time.Nodes.HOUR;
import static dev.polyqueue.engine.time.Nodes.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.engine.time.Nodes.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class UniqueIdGeneratorTest {

    private final Nodes nodes = new Nodes();

    @Test
    void idsIncreaseThoughTheClockIsSetBack() {
        List<Long> made = new ArrayList<>();
        for (int start = 1; start <= 3; start++) {
            Node node = nodes.start();
            int number = start;
            UniqueIdGenerator ids = new UniqueIdGenerator(() -> number, node.clock);
            Stream.generate(ids::next).limit(1_000).forEach(made::add);
            nodes.set(-HOUR);
            nodes.pass(10 * SECOND);
            Stream.generate(ids::next).limit(1_000).forEach(made::add);
            nodes.pass(SECOND); // no server stops and starts within the milliseconds that a burst has borrowed
            node.stop();
            nodes.set(-HOUR);
        }
        assertThat(made).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void aLongBurstStaysCloseToTheClock() {
        SteadyClock clock = new SteadyClock();
        UniqueIdGenerator ids = new UniqueIdGenerator(() -> 1, clock);

        long last = LongStream.generate(ids::next).limit(128_000).max().orElseThrow();

        assertThat(UniqueIdGenerator.millisOf(last) - clock.now()).isLessThan(150);
    }
}
