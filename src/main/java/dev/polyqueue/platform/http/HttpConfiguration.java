package dev.polyqueue.platform.http;

import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.platform.settings.PolyqueueSettings;
import jakarta.servlet.Filter;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.http.converter.autoconfigure.ServerHttpMessageConvertersCustomizer;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.http.converter.ByteArrayHttpMessageConverter;
import org.springframework.http.converter.ResourceHttpMessageConverter;
import org.springframework.http.converter.ResourceRegionHttpMessageConverter;
import org.springframework.http.converter.StringHttpMessageConverter;
import tools.jackson.databind.json.JsonMapper;

/** The connection limits and the first servlet filter. */
@Configuration(proxyBeanMethods = false)
class HttpConfiguration {

    @Bean
    ConnectionLimits connectionLimits(PolyqueueSettings settings, ServerProperties server, Environment environment) {
        return Binder.get(environment)
                .bind("server.tomcat.max-connections", Integer.class)
                .map(ConnectionLimits::new)
                .orElseGet(() -> ConnectionLimits.of(
                        Runtime.getRuntime().maxMemory(),
                        settings,
                        server.getMaxHttpRequestHeaderSize(),
                        Ssl.isEnabled(server.getSsl())));
    }

    @Bean
    ClientLimits clientLimits(ConnectionLimits limits, PolyqueueSettings settings, MemoryBudget budget) {
        return ClientLimits.of(limits, settings.transferTimeout(), budget);
    }

    @Bean
    FilterRegistrationBean<Filter> nonBlockingIoFilter(
            ClientLimits limits,
            PolyqueueSettings settings,
            AccessControl access,
            BodyFilter.Selector filters,
            Environment environment) {
        CrossSiteGuard guard = new CrossSiteGuard(allowedHosts(settings, environment), access.isSecured());
        return EarlyFilter.NON_BLOCKING_IO.register(
                new NonBlockingIoFilter(limits, guard, filters, settings.forwardedHeaders()));
    }

    /** The names in the settings, and those in the public URLs of the APIs. */
    private static AllowedHosts allowedHosts(PolyqueueSettings settings, Environment environment) {
        List<String> names = new ArrayList<>(settings.allowedHosts());
        for (String name : List.of("aws", "sns", "oci", "mns")) {
            String host = publicHost(name, environment);
            if (host != null) {
                names.add(host);
            }
        }
        String urlStyle = environment.getProperty("polyqueue.sqs.url-style", "").strip();
        return new AllowedHosts(names, urlStyle.equalsIgnoreCase("domain") ? publicHost("aws", environment) : null);
    }

    private static @Nullable String publicHost(String name, Environment environment) {
        String url = environment.getProperty("polyqueue." + name + ".public-base-url");
        return url == null ? null : url.replaceFirst("^https?://([^/:]+).*", "$1");
    }

    /**
     * Spring adds a converter for each format that it finds on the class path, such as YAML, and those would parse
     * bodies without limits. It would also read JSON as a form if it comes from curl, which sends that content type by
     * default.
     */
    @Bean
    ServerHttpMessageConvertersCustomizer onlyJsonIsParsed(JsonMapper mapper) {
        Set<Class<?>> kept = Set.of(
                JsonBodyConverter.class,
                ByteArrayHttpMessageConverter.class,
                StringHttpMessageConverter.class,
                ResourceHttpMessageConverter.class,
                ResourceRegionHttpMessageConverter.class);
        return builder -> builder.withJsonConverter(new JsonBodyConverter(mapper))
                .configureMessageConvertersList(
                        converters -> converters.removeIf(converter -> !kept.contains(converter.getClass())));
    }
}
