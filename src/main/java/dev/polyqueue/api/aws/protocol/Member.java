package dev.polyqueue.api.aws.protocol;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/**
 * A component of a request or result record, with its name in each protocol.
 *
 * @param position the index among the components of its record
 * @param name the name in the JSON protocol
 * @param queryName the name in the query protocol; for a collection, the name of each element
 * @param keyName for a map, the query protocol's name for an entry's key
 * @param queryJsonName the name in the query protocol if the client accepts JSON
 * @param valueType the type of the value, or of the values in the collection
 * @param required whether JSON includes it even if it is empty
 */
public record Member(
        int position,
        String name,
        String queryName,
        String keyName,
        String queryJsonName,
        Kind kind,
        Class<?> valueType,
        boolean required,
        Method accessor) {

    static final String KEY_NAME = "Name";

    enum Kind {
        SINGLE,
        LIST,
        MAP
    }

    /** Finds a member by the Java name of its record component. */
    public static Member of(Class<?> record, String component) {
        return Structure.of(record).members().stream()
                .filter(member -> member.accessor.getName().equals(component))
                .findFirst()
                .orElseThrow();
    }

    static Member of(int position, RecordComponent component) {
        Method accessor = component.getAccessor();
        ReflectionUtils.makeAccessible(accessor);
        JsonProperty json = accessor.getAnnotation(JsonProperty.class);
        JsonInclude include = accessor.getAnnotation(JsonInclude.class);
        QueryName query = accessor.getAnnotation(QueryName.class);
        String name = json == null ? StringUtils.capitalize(component.getName()) : json.value();
        Class<?> type = component.getType();
        return new Member(
                position,
                name,
                query == null ? name : query.value(),
                query == null ? KEY_NAME : query.key(),
                query == null || query.json().isEmpty() ? name : query.json(),
                type == List.class ? Kind.LIST : type == Map.class ? Kind.MAP : Kind.SINGLE,
                valueType(component),
                include != null && include.value() == JsonInclude.Include.ALWAYS,
                accessor);
    }

    private static Class<?> valueType(RecordComponent component) {
        if (component.getGenericType() instanceof ParameterizedType collection) {
            return (Class<?>) collection.getActualTypeArguments()[component.getType() == Map.class ? 1 : 0];
        }
        return component.getType();
    }

    @Nullable
    Object valueIn(Object record) {
        return ReflectionUtils.invokeMethod(accessor, record);
    }
}
