package dev.polyqueue.provisioning;

import dev.polyqueue.platform.yaml.Section;
import dev.polyqueue.platform.yaml.Value;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.util.ReflectionUtils;
import tools.jackson.databind.json.JsonMapper;

/** Collects the values of declarations, and reduces them to digests, because they may contain secrets. */
public final class DeclaredValues {

    private static final int DIGEST_BYTES = 16;

    private DeclaredValues() {}

    /** The values that a section has for these keys. */
    public static Map<String, Value> of(Section section, Collection<String> keys) {
        Map<String, Value> values = new LinkedHashMap<>();
        keys.forEach(key -> values.put(key, Objects.requireNonNull(section.value(key))));
        return values;
    }

    /**
     * A copy of an API's update request in which only one key is set, and all other components are null.
     *
     * @param key the component's name, in any case
     */
    @SuppressWarnings("unchecked") // a record's class is final
    public static <R extends Record> R only(String key, R request) {
        Object[] arguments = Stream.of(request.getClass().getRecordComponents())
                .map(component -> component.getName().equalsIgnoreCase(key)
                        ? ReflectionUtils.invokeMethod(component.getAccessor(), request)
                        : null)
                .toArray();
        return BeanUtils.instantiateClass(BeanUtils.getResolvableConstructor((Class<R>) request.getClass()), arguments);
    }

    /**
     * A digest that depends neither on the order of a mapping's keys nor on quotation marks. Digests are stored, so
     * changing this method would make every file look edited.
     *
     * @param value a file's value, a map, a list, or anything else as text
     */
    public static String digest(@Nullable Object value) {
        String json = JsonMapper.shared().writeValueAsString(canonical(value));
        return HexFormat.of().formatHex(DigestUtils.sha256(json), 0, DIGEST_BYTES);
    }

    private static Object canonical(@Nullable Object value) {
        return switch (value) {
            case Value located -> canonical(located.plain());
            case Map<?, ?> map -> {
                Map<String, Object> sorted = new TreeMap<>();
                map.forEach((key, each) -> sorted.put(key.toString(), canonical(each)));
                yield sorted;
            }
            case List<?> list -> list.stream().map(DeclaredValues::canonical).toList();
            case null, default -> String.valueOf(value);
        };
    }
}
