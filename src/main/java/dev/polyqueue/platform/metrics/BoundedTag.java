package dev.polyqueue.platform.metrics;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.config.MeterFilter;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Limits the number of values of a tag. Any further value is replaced by {@code others}. */
final class BoundedTag implements MeterFilter {

    private final String prefix;
    private final String tag;
    private final int max;
    private final Set<String> values = ConcurrentHashMap.newKeySet();

    /**
     * @param prefix the name prefix of the meters to limit
     * @param tag the tag key
     * @param max the maximum number of values
     */
    BoundedTag(String prefix, String tag, int max) {
        this.prefix = prefix;
        this.tag = tag;
        this.max = max;
    }

    @Override
    public Meter.Id map(Meter.Id id) {
        String value = id.getName().startsWith(prefix) ? id.getTag(tag) : null;
        if (value == null || isAdmitted(value)) {
            return id;
        }
        return id.withTag(Tag.of(tag, QueueCollector.OTHERS));
    }

    private boolean isAdmitted(String value) {
        if (values.contains(value)) {
            return true;
        }
        synchronized (values) {
            return values.size() < max && values.add(value) || values.contains(value);
        }
    }
}
