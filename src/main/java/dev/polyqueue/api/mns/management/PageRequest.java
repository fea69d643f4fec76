package dev.polyqueue.api.mns.management;

import dev.polyqueue.api.mns.Limits;
import dev.polyqueue.api.mns.MnsCaller;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The page of a list that a request asks for.
 *
 * @param pageNum 1 to 100000000; default 1. Other numbers are clamped to this range
 * @param pageSize 10 to 50; default 50. Other numbers are clamped to this range
 */
record PageRequest(@Nullable Integer pageNum, @Nullable Integer pageSize) {

    private static final int MAX_NUMBER = 100_000_000;
    private static final int MIN_SIZE = 10;
    private static final int MAX_SIZE = 50;

    /** Counts all entries, and keeps only those of this page. */
    <T> Page<T> select(Stream<T> all) {
        int number = pageNum == null ? 1 : Math.clamp(pageNum, 1, MAX_NUMBER);
        int size = pageSize == null ? MAX_SIZE : Math.clamp(pageSize, MIN_SIZE, MAX_SIZE);
        List<T> data = new ArrayList<>();
        AtomicLong count = new AtomicLong();
        all.forEachOrdered(entry -> {
            if (count.getAndIncrement() / size == number - 1) {
                data.add(entry);
            }
        });
        long total = count.get();
        return new Page<>(data, number, size, data.size(), total, (total + size - 1) / size);
    }

    /**
     * Streams the queues or topics that the caller may use, reading them in chunks.
     *
     * @param list returns at most the given number of items after a name, sorted by name
     */
    static <T> Stream<T> all(
            MnsCaller caller, BiFunction<@Nullable String, Integer, List<T>> list, Function<T, String> name) {
        int chunkSize = Limits.MAX_PAGE_SIZE;
        return Stream.iterate(
                        list.apply(null, chunkSize),
                        items -> !items.isEmpty(),
                        items -> items.size() < chunkSize
                                ? List.of()
                                : list.apply(name.apply(items.get(chunkSize - 1)), chunkSize))
                .flatMap(List::stream)
                .filter(item -> caller.rights().allowsQueue(name.apply(item)));
    }
}
