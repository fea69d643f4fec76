package dev.polyqueue.api.mns.management;

import dev.polyqueue.platform.openapi.ApiDocument;
import org.springdoc.core.models.GroupedOpenApi;
import org.springdoc.core.providers.JavadocProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.StringUtils;
import org.springframework.web.bind.annotation.RequestMethod;

/** Lets Springdoc generate the OpenAPI document of the management API. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnBooleanProperty(name = "springdoc.api-docs.enabled", matchIfMissing = true)
class ManagementOpenApiConfiguration {

    @Bean
    GroupedOpenApi mnsManagementDocument(JavadocProvider javadoc) {
        ActionSchemas schemas = new ActionSchemas(javadoc);
        return ApiDocument.MNS_MANAGEMENT
                .generatedFrom(ActionSchemas.class.getPackageName())
                .addRouterOperationCustomizer((route, _) -> {
                    route.setPath("/?Action=" + StringUtils.getFilename(route.getPath()));
                    route.setMethods(new RequestMethod[] {RequestMethod.POST});
                    return route;
                })
                .addOperationCustomizer(schemas)
                .addOpenApiCustomizer(schemas)
                .build();
    }
}
