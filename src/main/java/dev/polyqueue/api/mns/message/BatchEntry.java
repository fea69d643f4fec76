package dev.polyqueue.api.mns.message;

import dev.polyqueue.api.mns.error.MnsException;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An entry of a batch: either its content or the reason why it is refused. */
record BatchEntry<T>(@Nullable T content, @Nullable MnsException refusal) {

    static <T> BatchEntry<T> of(Supplier<T> reader) {
        try {
            return new BatchEntry<>(reader.get(), null);
        } catch (MnsException refused) {
            return new BatchEntry<>(null, refused);
        }
    }

    static <T> List<T> accepted(List<BatchEntry<T>> entries) {
        return entries.stream()
                .flatMap(entry -> Stream.ofNullable(entry.content))
                .toList();
    }
}
