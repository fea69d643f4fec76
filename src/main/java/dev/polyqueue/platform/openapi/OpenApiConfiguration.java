package dev.polyqueue.platform.openapi;

import dev.polyqueue.platform.dispatch.ApiCall;
import dev.polyqueue.platform.http.ApiRequest;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.springdoc.core.properties.SpringDocConfigProperties;
import org.springdoc.core.properties.SwaggerUiConfigParameters;
import org.springdoc.core.properties.SwaggerUiConfigProperties;
import org.springdoc.core.properties.SwaggerUiOAuthProperties;
import org.springdoc.core.providers.ObjectMapperProvider;
import org.springdoc.core.providers.SpringWebProvider;
import org.springdoc.core.utils.SpringDocUtils;
import org.springdoc.webmvc.ui.SwaggerIndexPageTransformer;
import org.springdoc.webmvc.ui.SwaggerWelcomeCommon;
import org.springdoc.webmvc.ui.SwaggerWelcomeWebMvc;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.io.ClassPathResource;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;

/** Adjusts Springdoc's auto-configuration. Its settings are in {@code application.properties}. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnBooleanProperty(name = "springdoc.api-docs.enabled", matchIfMissing = true)
public class OpenApiConfiguration {

    /** Redirects to Swagger UI. */
    public static final String PAGE = "/swagger-ui.html";

    static {
        SpringDocUtils.getConfig().addRequestWrapperToIgnore(ApiCall.class, ApiRequest.class);
    }

    @Bean
    MarkdownJavadocProvider javadocProvider() {
        return new MarkdownJavadocProvider();
    }

    @Bean
    RequiredComponentMarker requiredComponentMarker() {
        return new RequiredComponentMarker();
    }

    /** Adds our extensions to Swagger UI. They put the operations in order, and carry values between them. */
    @Bean
    @ConditionalOnBooleanProperty(name = "springdoc.swagger-ui.enabled", matchIfMissing = true)
    SwaggerIndexPageTransformer swaggerInitializer(
            SwaggerUiConfigProperties ui,
            SwaggerUiOAuthProperties oauth,
            SwaggerWelcomeCommon welcome,
            ObjectMapperProvider json) {
        return new SwaggerIndexPageTransformer(ui, oauth, welcome, json) {

            @Override
            protected String defaultTransformations(SwaggerUiConfigParameters parameters, InputStream script)
                    throws IOException {
                return new ClassPathResource("swagger-ui/extensions.js").getContentAsString(StandardCharsets.UTF_8)
                        + super.defaultTransformations(parameters, script)
                                .replace("SwaggerUIBundle({", "startSwaggerUi({");
            }
        };
    }

    /** Makes all URLs of Swagger UI relative, so that it works behind a proxy that adds a path prefix. */
    @Bean
    @ConditionalOnBooleanProperty(name = "springdoc.swagger-ui.enabled", matchIfMissing = true)
    SwaggerWelcomeWebMvc swaggerWelcome(
            SwaggerUiConfigProperties ui, SpringDocConfigProperties springdoc, ObjectProvider<SpringWebProvider> web) {
        return new SwaggerWelcomeWebMvc(ui, springdoc, web) {
            @Override
            public ResponseEntity<Void> redirectToUi(HttpServletRequest request) {
                return ResponseEntity.status(HttpStatus.FOUND)
                        .location(URI.create("swagger-ui/index.html"))
                        .build();
            }

            @Override
            protected String buildUrlWithContextPath(SwaggerUiConfigParameters parameters, String path) {
                return ".." + path;
            }
        };
    }
}
