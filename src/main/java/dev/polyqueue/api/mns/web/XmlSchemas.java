package dev.polyqueue.api.mns.web;

import dev.polyqueue.api.mns.xml.XmlBinder;
import dev.polyqueue.api.mns.xml.XmlBinder.Property;
import dev.polyqueue.api.mns.xml.XmlRoot;
import io.swagger.v3.core.converter.ModelConverters;
import io.swagger.v3.oas.models.Components;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.media.Content;
import io.swagger.v3.oas.models.media.JsonSchema;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.XML;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.hibernate.validator.constraints.Range;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.customizers.OpenApiCustomizer;
import org.springdoc.core.customizers.OperationCustomizer;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.method.HandlerMethod;

/** Corrects Springdoc's schemas, which assume Jackson's JSON binding, to match {@link XmlBinder}. */
final class XmlSchemas implements OperationCustomizer, OpenApiCustomizer {

    private static final String TEXT_XML = "text/xml";

    /** The records and sealed interfaces in controller signatures, including nested ones. */
    private final Set<Class<?>> types = ConcurrentHashMap.newKeySet();

    /** The request types, whose schemas allow unknown elements. */
    private final Set<Class<?>> requests = ConcurrentHashMap.newKeySet();

    @Override
    public Operation customize(Operation operation, HandlerMethod handler) {
        for (MethodParameter parameter : handler.getMethodParameters()) {
            if (parameter.hasParameterAnnotation(RequestBody.class)) {
                requests.add(parameter.getParameterType());
                collect(parameter.getParameterType());
                declareXml(operation.getRequestBody().getContent());
            }
        }
        if (operation.getParameters() != null) {
            operation.getParameters().stream()
                    .filter(parameter -> parameter.getIn().equals("path"))
                    .forEach(name -> name.setSchema(new JsonSchema().typesItem("string"))); // not the resolved type
        }
        ResolvableType result = ResolvableType.forMethodParameter(handler.getReturnType());
        while (result.hasGenerics()) { // a future or a ResponseEntity
            result = result.getGeneric(0);
        }
        if (result.toClass().isAnnotationPresent(XmlRoot.class)) {
            collect(result.toClass());
            operation.getResponses().values().forEach(response -> declareXml(response.getContent()));
        } else {
            operation.getResponses().values().forEach(response -> response.setContent(null));
        }
        return operation;
    }

    private static void declareXml(Content content) {
        content.addMediaType(
                TEXT_XML, content.remove(content.keySet().iterator().next()));
    }

    private void collect(Class<?> type) {
        if (type.isRecord() && types.add(type)) {
            XmlBinder.properties(type).forEach(property -> collect(property.type()));
        } else if (type.isInterface() && types.add(type)) {
            Arrays.stream(type.getPermittedSubclasses()).forEach(this::collect);
        }
    }

    @Override
    public void customise(OpenAPI api) {
        Components components = api.getComponents();
        components.getSchemas().putAll(ModelConverters.getInstance(true).read(ErrorResponse.class));
        collect(ErrorResponse.class);
        for (Class<?> type : types) {
            Schema<?> generated = components.getSchemas().get(type.getSimpleName());
            Schema<?> schema = type.isInterface()
                    ? new JsonSchema()
                            .oneOf(Arrays.stream(type.getPermittedSubclasses())
                                    .<Schema>map(XmlSchemas::reference)
                                    .toList())
                    : describe(type, Objects.requireNonNull(generated, type::getName));
            components.addSchemas(type.getSimpleName(), schema);
        }
    }

    private Schema<?> describe(Class<?> record, Schema<?> generated) {
        // for the implementation of a sealed interface, Springdoc has put the properties into the last of several parts
        Schema<?> own =
                generated.getAllOf() == null ? generated : generated.getAllOf().getLast();
        Schema<?> schema = new JsonSchema().typesItem("object").description(generated.getDescription());
        XmlRoot root = record.getAnnotation(XmlRoot.class);
        if (root != null) {
            schema.xml(new XML().name(root.value()).namespace(root.namespace()));
        }
        for (Property property : XmlBinder.properties(record)) {
            Schema<?> value = Objects.requireNonNull(
                    own.getProperties().get(property.component().getName()));
            schema.addProperty(property.element(), describe(property, value));
            boolean required = property.repeated()
                    ? value.getMinItems() != null && value.getMinItems() > 0
                    : !property.component().getAnnotatedType().isAnnotationPresent(Nullable.class);
            if (required) {
                schema.addRequiredItem(property.element());
            }
        }
        return requests.contains(record) ? schema : schema.additionalProperties(false);
    }

    private static Schema<?> describe(Property property, Schema<?> generated) {
        if (ClassUtils.resolvePrimitiveIfNecessary(property.type()) == Boolean.class) {
            return new JsonSchema()
                    .typesItem("string")
                    ._enum(List.of(XmlBinder.text(true), XmlBinder.text(false)))
                    .description(generated.getDescription());
        }
        if (property.repeated() && property.type().isInterface()) {
            generated.setItems(reference(property.type()));
        }
        for (Range range : property.accessor().getAnnotationsByType(Range.class)) {
            if (range.groups().length == 0) {
                generated.minimum(BigDecimal.valueOf(range.min())).maximum(BigDecimal.valueOf(range.max()));
            }
        }
        return generated;
    }

    private static Schema<?> reference(Class<?> type) {
        return new JsonSchema().$ref(Components.COMPONENTS_SCHEMAS_REF + type.getSimpleName());
    }
}
