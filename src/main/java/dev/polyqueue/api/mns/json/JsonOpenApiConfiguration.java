package dev.polyqueue.api.mns.json;

import dev.polyqueue.api.mns.web.ErrorResponse;
import dev.polyqueue.api.mns.web.JsonApi;
import dev.polyqueue.platform.openapi.ApiDocument;
import io.swagger.v3.core.converter.ModelConverters;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.media.JsonSchema;
import io.swagger.v3.oas.models.media.Schema;
import java.util.LinkedHashMap;
import java.util.Map;
import org.springdoc.core.models.GroupedOpenApi;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.StringUtils;

/** Lets Springdoc generate the JSON API's OpenAPI document. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnBooleanProperty(name = "springdoc.api-docs.enabled", matchIfMissing = true)
class JsonOpenApiConfiguration {

    @Bean
    GroupedOpenApi mnsJsonDocument() {
        return ApiDocument.MNS_JSON
                .generatedFrom(JsonOpenApiConfiguration.class.getPackageName())
                .addRouterOperationCustomizer((route, _) -> {
                    route.setPath(route.getPath().replaceFirst("^" + JsonApi.PATH, ""));
                    return route;
                })
                .addOperationCustomizer((operation, _) -> describePathVariablesAsNames(operation))
                .addOpenApiCustomizer(JsonOpenApiConfiguration::describeRecords)
                .build();
    }

    /** Springdoc would describe the queue or topic that a name is resolved to. */
    private static Operation describePathVariablesAsNames(Operation operation) {
        operation.getParameters().stream()
                .filter(parameter -> parameter.getIn().equals("path"))
                .forEach(name -> name.setSchema(new JsonSchema().typesItem("string")));
        return operation;
    }

    /** Adds the error, which is in no controller's signature, and capitalizes the names of all members. */
    private static void describeRecords(OpenAPI api) {
        api.getComponents()
                .getSchemas()
                .putAll(ModelConverters.getInstance(true).read(ErrorResponse.class));
        for (Schema<?> schema : api.getComponents().getSchemas().values()) {
            if (schema.getProperties() != null) {
                Map<String, Schema> members = new LinkedHashMap<>();
                schema.getProperties().forEach((name, value) -> members.put(StringUtils.capitalize(name), value));
                schema.setProperties(members);
            }
            if (schema.getRequired() != null) {
                schema.setRequired(schema.getRequired().stream()
                        .map(StringUtils::capitalize)
                        .toList());
            }
        }
    }
}
