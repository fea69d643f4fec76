package dev.polyqueue.platform.metrics;

import dev.polyqueue.platform.database.DatabaseStatus;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Creates the {@link SeriesLimit}s, and frees the slots of whatever any server has deleted. */
@Component
public final class SeriesLimiter {

    private final MeterRegistry registry;
    private final int max;
    private final PushMetrics topics;
    private final DatabaseStatus database;
    private final List<SeriesLimit<?>> limits = new CopyOnWriteArrayList<>();

    SeriesLimiter(
            MeterRegistry registry,
            MetricsConfiguration.Settings settings,
            PushMetrics topics,
            DatabaseStatus database) {
        this.registry = registry;
        this.max = settings.queues();
        this.topics = topics;
        this.database = database;
    }

    /** @param exists its tests run every second for every slot, so they must normally answer from memory */
    public <K> SeriesLimit<K> create(Function<K, List<Tag>> tags, Supplier<Predicate<K>> exists) {
        SeriesLimit<K> limit = new SeriesLimit<>(registry, max, tags, exists);
        limits.add(limit);
        return limit;
    }

    /** Does not wait for a scrape, because until then a newcomer's events would be counted among the others. */
    @Scheduled(fixedDelay = 1_000, initialDelay = 1_000)
    void forgetDeleted() {
        if (database.isAvailable()) {
            topics.forgetDeleted();
            limits.forEach(SeriesLimit::forgetDeleted);
        }
    }
}
