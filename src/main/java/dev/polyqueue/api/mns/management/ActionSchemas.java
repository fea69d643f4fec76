package dev.polyqueue.api.mns.management;

import dev.polyqueue.api.mns.xml.XmlBinder;
import io.swagger.v3.oas.models.Components;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.media.JsonSchema;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.parameters.Parameter;
import io.swagger.v3.oas.models.parameters.QueryParameter;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.hibernate.validator.constraints.Range;
import org.springdoc.core.customizers.OpenApiCustomizer;
import org.springdoc.core.customizers.OperationCustomizer;
import org.springdoc.core.providers.JavadocProvider;
import org.springframework.core.MethodParameter;
import org.springframework.util.StringUtils;
import org.springframework.web.method.HandlerMethod;

/**
 * Corrects Springdoc's description of the controllers: request records become query parameters, and results get an
 * envelope.
 */
final class ActionSchemas implements OperationCustomizer, OpenApiCustomizer {

    /** The name of the envelope's schema, which the OpenAPI supplement defines. */
    private static final String SUCCESS = "Success";

    private final JavadocProvider javadoc;

    ActionSchemas(JavadocProvider javadoc) {
        this.javadoc = javadoc;
    }

    @Override
    public Operation customize(Operation operation, HandlerMethod handler) {
        operation.requestBody(null).parameters(new ArrayList<>());
        JsonSchema action = new JsonSchema();
        action.addType("string");
        action.addEnumItemObject(operation.getOperationId());
        operation.addParametersItem(
                new QueryParameter().name("Action").required(true).schema(action));
        for (MethodParameter argument : handler.getMethodParameters()) {
            if (argument.hasParameterAnnotation(Valid.class)) {
                parameters("", argument.getParameterType()).forEach(operation::addParametersItem);
            }
        }
        for (MediaType json : Objects.requireNonNull(operation.getResponses().get("200"))
                .getContent()
                .values()) {
            Schema<?> result = new JsonSchema().typesItem("object").addProperty("Data", json.getSchema());
            json.setSchema(new JsonSchema()
                    .addAllOfItem(new JsonSchema().$ref(Components.COMPONENTS_SCHEMAS_REF + SUCCESS))
                    .addAllOfItem(result.addRequiredItem("Data")));
        }
        return operation;
    }

    /** The query parameters for a record. A list is described by its first item. */
    private List<Parameter> parameters(String prefix, Class<?> record) {
        Map<String, String> descriptions = javadoc.getRecordClassParamJavadoc(record);
        List<Parameter> parameters = new ArrayList<>();
        for (XmlBinder.Property property : XmlBinder.properties(record)) {
            String name = prefix + property.element() + (property.repeated() ? ".1" : "");
            if (property.repeated() && property.type().isRecord()) {
                parameters.addAll(parameters(name + ".", property.type()));
            } else {
                parameters.add(new QueryParameter()
                        .name(name)
                        .description(descriptions.get(property.component().getName()))
                        .required(property.accessor().isAnnotationPresent(NotNull.class))
                        .schema(schema(property)));
            }
        }
        return parameters;
    }

    private static Schema<?> schema(XmlBinder.Property property) {
        Class<?> type = property.type();
        JsonSchema schema = new JsonSchema();
        schema.addType(type == Integer.class ? "integer" : type == Boolean.class ? "boolean" : "string");
        if (type.isEnum()) {
            Stream.of(type.getEnumConstants()).map(XmlBinder::text).forEach(schema::addEnumItemObject);
        }
        Range range = property.accessor().getAnnotation(Range.class);
        if (range != null) {
            schema.minimum(BigDecimal.valueOf(range.min())).maximum(BigDecimal.valueOf(range.max()));
        }
        return schema;
    }

    /** Drops the schemas of requests, and capitalizes the members of the others. */
    @Override
    @SuppressWarnings("rawtypes") // Swagger's model has raw types
    public void customise(OpenAPI api) {
        Map<String, Schema> schemas = api.getComponents().getSchemas();
        schemas.keySet().removeIf(name -> name.endsWith("Request") || name.endsWith("Parameter"));
        for (Schema<?> schema : schemas.values()) {
            if (schema.getProperties() != null) {
                Map<String, Schema> members = new LinkedHashMap<>();
                schema.getProperties().forEach((name, member) -> members.put(StringUtils.capitalize(name), member));
                List<String> required = Objects.requireNonNullElse(schema.getRequired(), List.of());
                schema.setProperties(members);
                schema.setRequired(
                        required.stream().map(StringUtils::capitalize).toList());
            }
        }
    }
}
