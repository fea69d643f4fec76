package dev.polyqueue.api.mns.web;

import dev.polyqueue.api.mns.MnsCaller;
import dev.polyqueue.platform.openapi.ApiDocument;
import org.springdoc.core.models.GroupedOpenApi;
import org.springdoc.core.utils.SpringDocUtils;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Lets Springdoc generate the OpenAPI document of MNS. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnBooleanProperty(name = "springdoc.api-docs.enabled", matchIfMissing = true)
class MnsOpenApiConfiguration {

    static {
        SpringDocUtils.getConfig().addRequestWrapperToIgnore(MnsCaller.class);
    }

    @Bean
    GroupedOpenApi mnsDocument() {
        XmlSchemas schemas = new XmlSchemas();
        return ApiDocument.MNS
                .generatedFrom(MnsCaller.class.getPackageName())
                .packagesToExclude(
                        MnsCaller.class.getPackageName() + ".json", MnsCaller.class.getPackageName() + ".management")
                .addOperationCustomizer(schemas)
                .addOpenApiCustomizer(schemas)
                .build();
    }
}
