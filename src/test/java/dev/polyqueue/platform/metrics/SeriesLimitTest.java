package dev.polyqueue.platform.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SeriesLimitTest {

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final Set<String> existing = new HashSet<>(Set.of("a", "b", "c"));
    private final SeriesLimit<String> limit = new SeriesLimit<>(
            registry, 1, name -> List.of(Tag.of("function", name), Tag.of("account", "1")), () -> existing::contains);

    @Test
    void thingsBeyondTheLimitShareOneSeries() {
        count("a", "b", "c");
        limit.forgetDeleted();
        count("a");

        assertThat(series()).containsExactlyInAnyOrder("1/a=2", "/others=2");
    }

    @Test
    void aDeletedThingLeavesItsSlotToTheNextOneUsed() {
        count("a", "b");
        existing.remove("a");

        limit.forgetDeleted();
        count("b", "c");

        assertThat(series()).containsExactlyInAnyOrder("1/b=1", "/others=2");
    }

    private void count(String... names) {
        for (String name : names) {
            limit.meter(name, "calls", Counter.class, (meters, tags) -> meters.counter("calls", tags))
                    .increment();
        }
    }

    private List<String> series() {
        return registry.find("calls").counters().stream()
                .map(each -> "%s/%s=%.0f"
                        .formatted(each.getId().getTag("account"), each.getId().getTag("function"), each.count()))
                .toList();
    }
}
