package dev.polyqueue.api.mns.message;

import dev.polyqueue.api.mns.error.MnsException;
import dev.polyqueue.platform.dispatch.CallEntries;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An entry of a batch: either its content or the reason why it is refused. */
record BatchEntry<T>(@Nullable T content, @Nullable MnsException refusal) {

    /**
     * @param report injects faults into entries
     * @param reader throws an {@link MnsException} to refuse an entry
     */
    static <E, T> List<BatchEntry<T>> read(List<E> elements, CallEntries report, Function<E, T> reader) {
        List<BatchEntry<T>> entries = new ArrayList<>(elements.size());
        for (int i = 0; i < elements.size(); i++) {
            try {
                report.check(i);
                entries.add(new BatchEntry<>(reader.apply(elements.get(i)), null));
            } catch (MnsException refused) {
                entries.add(new BatchEntry<>(null, refused));
            }
        }
        return entries;
    }

    static <T> List<MnsException> refusals(List<BatchEntry<T>> entries) {
        return entries.stream()
                .flatMap(entry -> Stream.ofNullable(entry.refusal))
                .toList();
    }

    static <T> List<T> accepted(List<BatchEntry<T>> entries) {
        return entries.stream()
                .flatMap(entry -> Stream.ofNullable(entry.content))
                .toList();
    }
}
