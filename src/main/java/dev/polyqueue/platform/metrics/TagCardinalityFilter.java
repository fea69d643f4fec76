package dev.polyqueue.platform.metrics;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.config.MeterFilter;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Limits the number of combinations of some tags. In any further one, the first tag becomes {@code others}, and the
 * rest become empty.
 */
final class TagCardinalityFilter implements MeterFilter {

    private final String prefix;
    private final int max;
    private final List<String> keys;
    private final List<Tag> others;
    private final Set<List<String>> admitted = ConcurrentHashMap.newKeySet();

    /**
     * @param prefix the name prefix of the meters to limit
     * @param max the maximum number of combinations
     */
    TagCardinalityFilter(String prefix, int max, String... keys) {
        this.prefix = prefix;
        this.max = max;
        this.keys = List.of(keys);
        this.others = this.keys.stream()
                .map(key -> Tag.of(key, key.equals(keys[0]) ? QueueCollector.OTHERS : ""))
                .toList();
    }

    @Override
    public Meter.Id map(Meter.Id id) {
        return !id.getName().startsWith(prefix) || isAdmitted(id) ? id : id.withTags(others);
    }

    private boolean isAdmitted(Meter.Id id) {
        List<String> values = keys.stream()
                .map(key -> Objects.requireNonNullElse(id.getTag(key), ""))
                .toList();
        if (admitted.contains(values)) {
            return true;
        }
        synchronized (admitted) {
            return (admitted.size() < max && admitted.add(values)) || admitted.contains(values);
        }
    }
}
