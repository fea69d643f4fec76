package dev.polyqueue.admin.console;

import dev.polyqueue.platform.openapi.ApiDocument;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import dev.polyqueue.platform.settings.ConsoleSettings;
import java.util.Objects;
import org.springdoc.core.models.GroupedOpenApi;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.CacheControl;
import org.springframework.web.servlet.config.annotation.ResourceHandlerRegistry;
import org.springframework.web.servlet.config.annotation.ViewControllerRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.webjars.WebJarVersionLocator;

/** Serves the console's static files and its OpenAPI document. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnConsole
class ConsoleConfiguration {

    @Bean
    WebMvcConfigurer consolePages() {
        return new WebMvcConfigurer() {
            @Override
            public void addResourceHandlers(ResourceHandlerRegistry registry) {
                String preact = Objects.requireNonNull(new WebJarVersionLocator().path("preact", "dist/"));
                String dagre = Objects.requireNonNull(new WebJarVersionLocator().path("dagre", "dist/"));
                registry.addResourceHandler(ConsoleSettings.PAGE + "**")
                        .addResourceLocations(
                                "classpath:/static/console/",
                                "classpath:/openapi/", // for the schema of queue files
                                "classpath:/META-INF/resources/webjars/" + preact,
                                "classpath:/META-INF/resources/webjars/" + dagre)
                        .setCacheControl(CacheControl.noCache());
            }

            @Override
            public void addViewControllers(ViewControllerRegistry registry) {
                registry.addRedirectViewController("/console", ConsoleSettings.PAGE);
                registry.addViewController(ConsoleSettings.PAGE)
                        .setViewName("forward:" + ConsoleSettings.PAGE + "index.html");
            }
        };
    }

    @Bean
    GroupedOpenApi consoleDocument() {
        return ApiDocument.CONSOLE.generatedFrom(getClass().getPackageName()).build();
    }
}
