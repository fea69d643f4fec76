package dev.polyqueue.admin.console;

import dev.polyqueue.api.openapi.ApiDocument;
import dev.polyqueue.platform.metrics.DepthCache;
import dev.polyqueue.platform.metrics.DepthCache.Snapshot;
import dev.polyqueue.platform.metrics.MessageEventCounts;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import dev.polyqueue.platform.settings.ConsoleSettings;
import java.time.Duration;
import java.util.Objects;
import org.springdoc.core.models.GroupedOpenApi;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.CacheControl;
import org.springframework.web.servlet.config.annotation.ResourceHandlerRegistry;
import org.springframework.web.servlet.config.annotation.ViewControllerRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.webjars.WebJarVersionLocator;

/** The files of the console's pages, its statistics of the last hour, and its OpenAPI document. */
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
                                "classpath:/openapi/", // for the format of queues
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
    LastHour lastHour(DepthCache depths, MessageEventCounts events) {
        return new LastHour(
                () -> depths.snapshot(Duration.ofSeconds(10)).map(Snapshot::depths), events::count, System::nanoTime);
    }

    @Bean
    LatestActivity latestActivity(DepthCache depths, MessageEventCounts events) {
        return new LatestActivity(
                () -> depths.snapshot(Duration.ofMillis(500)).map(Snapshot::depths),
                events::queues,
                events::count,
                System::nanoTime);
    }

    @Bean
    GroupedOpenApi consoleDocument() {
        return ApiDocument.CONSOLE.generatedFrom(getClass().getPackageName()).build();
    }
}
