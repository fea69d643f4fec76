package dev.polyqueue.platform.dispatch;

import dev.polyqueue.engine.message.MemoryBudget;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpEntity;
import org.springframework.util.ReflectionUtils;

/** Estimates the size of a result in JSON or XML, without rendering it. */
final class ResultSize {

    /** The typical markup around a value: its name or tags, and white space. */
    private static final int MARKUP_BYTES = 40;

    private static final ClassValue<List<Method>> ACCESSORS = new ClassValue<>() {
        @Override
        protected List<Method> computeValue(Class<?> record) {
            List<Method> accessors = Arrays.stream(record.getRecordComponents())
                    .map(RecordComponent::getAccessor)
                    .toList();
            accessors.forEach(ReflectionUtils::makeAccessible);
            return accessors;
        }
    };

    private ResultSize() {}

    /** @param value a tree of records, collections and maps. Any other value counts as its text */
    static long of(@Nullable Object value) {
        return switch (value) {
            case null -> 0;
            case HttpEntity<?> entity -> of(entity.getBody());
            case byte[] bytes -> bytes.length;
            case Collection<?> items -> items.stream().mapToLong(ResultSize::of).sum();
            case Map<?, ?> map -> of(map.keySet()) + of(map.values());
            case Record _ ->
                MARKUP_BYTES
                        + ACCESSORS.get(value.getClass()).stream()
                                .mapToLong(accessor -> of(ReflectionUtils.invokeMethod(accessor, value)))
                                .sum();
            default -> MARKUP_BYTES + MemoryBudget.escapedBytes(value.toString().getBytes(StandardCharsets.UTF_8));
        };
    }
}
