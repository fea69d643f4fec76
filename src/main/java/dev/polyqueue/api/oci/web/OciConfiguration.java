package dev.polyqueue.api.oci.web;

import dev.polyqueue.api.oci.OciSettings;
import dev.polyqueue.api.oci.filter.FilterLanguage;
import dev.polyqueue.api.oci.resource.LifecycleState;
import dev.polyqueue.api.oci.resource.OciQueueDirectory;
import dev.polyqueue.api.oci.resource.SortBy;
import dev.polyqueue.api.oci.resource.SortOrder;
import dev.polyqueue.platform.dispatch.ApiDetector;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;
import org.springframework.format.FormatterRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** The beans of OCI Queue that component scanning does not find. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(OciSettings.class)
class OciConfiguration implements WebMvcConfigurer {

    /** Recognizes requests by the API version in their path. */
    @Bean
    @Order(ApiDetector.OCI)
    ApiDetector ociDetector(OciSettings settings, OciQueueDirectory directory) {
        return request -> {
            OciPath path = OciPath.of(request.path());
            return path == null ? null : new OciCall(request, path, settings, directory);
        };
    }

    @Bean
    FilterLanguage ociFilterLanguage() {
        return new FilterLanguage();
    }

    @Override
    public void addFormatters(FormatterRegistry registry) {
        addConverter(registry, LifecycleState.class);
        addConverter(registry, SortBy.class);
        addConverter(registry, SortOrder.class);
    }

    /** Registers a converter that matches enum constants ignoring case and underscores. */
    private static <E extends Enum<E>> void addConverter(FormatterRegistry registry, Class<E> type) {
        registry.addConverter(
                String.class,
                type,
                text -> Stream.of(type.getEnumConstants())
                        .filter(constant -> constant.name().replace("_", "").equalsIgnoreCase(text.replace("_", "")))
                        .findFirst()
                        .orElseThrow(IllegalArgumentException::new));
    }
}
