package dev.polyqueue.platform.metrics;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Limits how many things of one kind, such as functions, have their own meters. The first ones to be used get a slot,
 * and keep it until they are deleted. The rest share meters in which the first tag is {@code others}, and the remaining
 * tags are empty.
 *
 * @param <K> identifies a thing
 */
public final class SeriesLimit<K> {

    private final MeterRegistry registry;
    private final int max;
    private final Function<K, List<Tag>> tags;
    private final Supplier<Predicate<K>> exists;

    /** Each thing's meters, by variant. */
    private final Map<K, Map<String, Meter>> slots = new ConcurrentHashMap<>();

    private final Map<String, Meter> others = new ConcurrentHashMap<>();

    /** @param exists is asked for a new test before each search for deleted things, which may block */
    public SeriesLimit(MeterRegistry registry, int max, Function<K, List<Tag>> tags, Supplier<Predicate<K>> exists) {
        this.registry = registry;
        this.max = max;
        this.tags = tags;
        this.exists = exists;
    }

    /**
     * Finds or registers a meter. Do not keep it, because the thing may get or lose its slot.
     *
     * @param variant tells a thing's meters apart
     */
    public <M extends Meter> M meter(
            K key, String variant, Class<M> type, BiFunction<MeterRegistry, Tags, M> register) {
        Map<String, Meter> meters = slots.get(key);
        Meter meter = meters != null ? meters.get(variant) : slots.size() >= max ? others.get(variant) : null;
        return type.cast(meter != null ? meter : add(key, variant, register));
    }

    private synchronized Meter add(K key, String variant, BiFunction<MeterRegistry, Tags, ? extends Meter> register) {
        List<Tag> own = tags.apply(key);
        if (slots.size() < max || slots.containsKey(key)) {
            return slots.computeIfAbsent(key, _ -> new ConcurrentHashMap<>())
                    .computeIfAbsent(variant, _ -> register.apply(registry, Tags.of(own)));
        }
        Tags shared = Tags.of(own.stream().map(tag -> Tag.of(tag.getKey(), "")).toList())
                .and(own.getFirst().getKey(), QueueCollector.OTHERS);
        return others.computeIfAbsent(variant, _ -> register.apply(registry, shared));
    }

    /** Removes the meters of deleted things, which frees their slots. */
    void forgetDeleted() {
        List<K> used = List.copyOf(slots.keySet());
        if (!used.isEmpty()) {
            used.stream().filter(exists.get().negate()).forEach(this::forget);
        }
    }

    private synchronized void forget(K key) {
        slots.getOrDefault(key, Map.of()).values().forEach(registry::remove);
        slots.remove(key);
    }
}
