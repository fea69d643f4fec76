package dev.polyqueue.api.oci.web;

import dev.polyqueue.api.oci.OciCaller;
import dev.polyqueue.api.oci.OciHttp;
import dev.polyqueue.api.oci.filter.FilterLanguage;
import dev.polyqueue.api.oci.validation.FilterExpression;
import dev.polyqueue.platform.openapi.ApiDocument;
import io.swagger.v3.oas.models.media.Schema;
import java.math.BigDecimal;
import java.util.stream.Collectors;
import org.hibernate.validator.constraints.CodePointLength;
import org.hibernate.validator.constraints.Range;
import org.springdoc.core.customizers.ParameterCustomizer;
import org.springdoc.core.customizers.PropertyCustomizer;
import org.springdoc.core.models.GroupedOpenApi;
import org.springdoc.core.utils.SpringDocUtils;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;

/** Lets Springdoc generate {@code openapi/oci-queue.yaml}, with the constraints that it does not know by itself. */
@Configuration(proxyBeanMethods = false)
class OciOpenApiConfiguration {

    static {
        SpringDocUtils.getConfig().addRequestWrapperToIgnore(OciCaller.class);
    }

    @Bean
    GroupedOpenApi ociDocument() {
        return ApiDocument.OCI_QUEUE
                .generatedFrom(OciHttp.class.getPackageName())
                .addOperationCustomizer((operation, _) -> {
                    operation.getParameters().forEach(parameter -> removeNull(parameter.getSchema()));
                    return operation;
                })
                .build();
    }

    /** Removes the type null: a {@code @Nullable} parameter can be absent, but a URL or a header cannot hold null. */
    private static void removeNull(Schema<?> schema) {
        if (schema.getTypes() != null) {
            schema.setTypes(schema.getTypes().stream()
                    .filter(type -> !type.equals("null"))
                    .collect(Collectors.toSet()));
        }
    }

    @Bean
    PropertyCustomizer ociFieldConstraints() {
        return (schema, type) -> {
            if (schema != null && type.getCtxAnnotations() != null) {
                describe(schema, MergedAnnotations.from(type.getCtxAnnotations()));
            }
            return schema;
        };
    }

    @Bean
    ParameterCustomizer ociParameterConstraints() {
        return (parameter, declaration) -> {
            if (parameter != null && parameter.getSchema() != null) {
                describe(parameter.getSchema(), MergedAnnotations.from(declaration.getParameterAnnotations()));
            }
            return parameter;
        };
    }

    private static void describe(Schema<?> schema, MergedAnnotations constraints) {
        constraints.get(Range.class).synthesize(MergedAnnotation::isPresent).ifPresent(range -> {
            schema.setMinimum(BigDecimal.valueOf(range.min()));
            schema.setMaximum(BigDecimal.valueOf(range.max()));
        });
        constraints
                .get(CodePointLength.class)
                .synthesize(MergedAnnotation::isPresent)
                .ifPresent(length -> {
                    schema.setMinLength(length.min());
                    schema.setMaxLength(length.max());
                });
        if (constraints.isPresent(FilterExpression.class)) {
            schema.setMaxLength(FilterLanguage.MAX_LENGTH);
        }
    }
}
