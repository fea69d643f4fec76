package dev.polyqueue.platform.openapi;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.swagger.v3.core.converter.AnnotatedType;
import io.swagger.v3.core.converter.ModelConverter;
import io.swagger.v3.core.converter.ModelConverterContext;
import io.swagger.v3.core.util.Json31;
import io.swagger.v3.oas.models.Components;
import io.swagger.v3.oas.models.media.Schema;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Marks the components of a record as required in its schema, unless they are {@code @Nullable}. */
final class RequiredComponentMarker implements ModelConverter {

    @Override
    public @Nullable Schema<?> resolve(
            AnnotatedType type, ModelConverterContext context, Iterator<ModelConverter> chain) {
        Schema<?> resolved = chain.hasNext() ? chain.next().resolve(type, context, chain) : null;
        Schema<?> schema = resolved == null || resolved.get$ref() == null
                ? resolved
                : context.getDefinedModels().get(resolved.get$ref().replace(Components.COMPONENTS_SCHEMAS_REF, ""));
        if (schema != null && schema.getProperties() != null) {
            List<String> constrained = schema.getRequired() == null ? List.of() : schema.getRequired();
            Class<?> javaType = Json31.mapper().constructType(type.getType()).getRawClass();
            schema.setRequired(Stream.concat(constrained.stream(), required(javaType))
                    .filter(name -> optionalUnwrapped(javaType).noneMatch(name::equals))
                    .distinct()
                    .toList());
        }
        return resolved;
    }

    private static Stream<String> required(Class<?> type) {
        return components(type)
                .filter(component -> !isNullable(component))
                .flatMap(component ->
                        isUnwrapped(component) ? required(component.getType()) : Stream.of(name(component)));
    }

    /** The properties of a nullable {@code @JsonUnwrapped} record are optional, even if that record requires them. */
    private static Stream<String> optionalUnwrapped(Class<?> type) {
        return components(type)
                .filter(component -> isNullable(component) && isUnwrapped(component))
                .flatMap(component -> required(component.getType()));
    }

    private static Stream<RecordComponent> components(Class<?> type) {
        return type.isRecord() ? Arrays.stream(type.getRecordComponents()) : Stream.empty();
    }

    private static boolean isNullable(RecordComponent component) {
        return component.getAnnotatedType().isAnnotationPresent(Nullable.class);
    }

    private static boolean isUnwrapped(RecordComponent component) {
        return component.getAccessor().isAnnotationPresent(JsonUnwrapped.class);
    }

    private static String name(RecordComponent component) {
        JsonProperty property = component.getAccessor().getAnnotation(JsonProperty.class);
        return property == null || property.value().isEmpty() ? component.getName() : property.value();
    }
}
