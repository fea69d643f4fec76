package dev.polyqueue.junit;

import com.grack.nanojson.JsonWriter;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes as much of a handler's result as an event source mapping reads: its shape, and the identifiers in
 * {@code batchItemFailures}. It finds the properties that Lambda's runtime would, so a misnamed one has the same
 * effect.
 */
final class HandlerResult {

    private HandlerResult() {}

    static String toJson(@Nullable Object result) {
        return JsonWriter.string(reduce(result, "batchItemFailures"));
    }

    /** Keeps one property of each object. */
    private static @Nullable Object reduce(@Nullable Object value, String property) {
        return switch (value) {
            case null -> null;
            case Number _, Boolean _ -> value;
            case CharSequence _, Enum<?> _ -> value.toString();
            case Object[] array -> reduce(Arrays.asList(array), property);
            case Collection<?> items ->
                items.stream().map(item -> reduce(item, property)).toList();
            default -> {
                try {
                    yield Collections.singletonMap(property, reduce(read(value, property), "itemIdentifier"));
                } catch (ReflectiveOperationException e) {
                    throw new IllegalStateException("Cannot read " + property + " from the handler's result", e);
                }
            }
        };
    }

    private static @Nullable Object read(Object owner, String property) throws ReflectiveOperationException {
        if (owner instanceof Map<?, ?> map) {
            return map.get(property);
        }
        String getter = owner instanceof Record
                ? property
                : "get" + Character.toUpperCase(property.charAt(0)) + property.substring(1);
        for (Method method : owner.getClass().getMethods()) {
            if (method.getName().equals(getter) && method.getParameterCount() == 0) {
                method.setAccessible(true); // its class need not be public
                return method.invoke(owner);
            }
        }
        for (Field field : owner.getClass().getFields()) {
            if (field.getName().equals(property)) {
                field.setAccessible(true);
                return field.get(owner);
            }
        }
        return null;
    }
}
