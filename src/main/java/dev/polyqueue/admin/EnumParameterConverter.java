package dev.polyqueue.admin;

import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.core.convert.converter.ConditionalGenericConverter;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/**
 * Converts a request parameter to the enum constant with that JSON name, ignoring case, so that a constant is spelled
 * the same in queries, bodies and the OpenAPI documents. Spring Boot registers it with Spring MVC. It applies only to
 * the enums of this package and its subpackages, because the clouds' APIs have their own rules.
 */
@Component
final class EnumParameterConverter implements ConditionalGenericConverter {

    static String jsonName(Object constant) {
        return JsonMapper.shared().convertValue(constant, String.class);
    }

    @Override
    public Set<ConvertiblePair> getConvertibleTypes() {
        return Set.of(new ConvertiblePair(String.class, Enum.class));
    }

    @Override
    public boolean matches(TypeDescriptor sourceType, TypeDescriptor targetType) {
        return targetType.getType().getPackageName().startsWith(getClass().getPackageName());
    }

    @Override
    public @Nullable Object convert(@Nullable Object source, TypeDescriptor sourceType, TypeDescriptor targetType) {
        if (source == null) {
            return null;
        }
        return Stream.of(targetType.getType().getEnumConstants())
                .filter(constant -> jsonName(constant).equalsIgnoreCase((String) source))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("No such constant"));
    }
}
