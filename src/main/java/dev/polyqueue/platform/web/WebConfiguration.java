package dev.polyqueue.platform.web;

import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.platform.settings.PolyqueueSettings;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.http.converter.autoconfigure.ServerHttpMessageConvertersCustomizer;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.boot.webmvc.autoconfigure.WebMvcRegistrations;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.http.converter.FormHttpMessageConverter;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/** The filters in front of Spring Security, and the places where the APIs plug into Spring MVC. */
@Configuration(proxyBeanMethods = false)
class WebConfiguration {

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
    FilterRegistrationBean<Filter> nonBlockingIoFilter(ClientLimits limits) {
        return filter(0, new NonBlockingIoFilter(limits));
    }

    @Bean
    FilterRegistrationBean<Filter> apiRoutingFilter(
            ObjectProvider<ApiRouter> router,
            PolyqueueSettings settings,
            AccessControl access,
            Environment environment) {
        WebPages pages = new WebPages(allowedHosts(settings, environment), access.isSecured());
        return filter(1, new ApiRoutingFilter(SingletonSupplier.of(router::getObject), pages));
    }

    @Bean
    @Order(ApiDetector.SERVER_PATHS)
    ApiDetector serverPaths() {
        return ServerPaths.DETECTOR;
    }

    @Bean
    FilterRegistrationBean<Filter> unreadableRequestFilter() {
        return filter(2, new UnreadableRequestFilter());
    }

    /** A request whose body is late reaches the filters in an asynchronous dispatch. */
    private static FilterRegistrationBean<Filter> filter(int position, Filter filter) {
        FilterRegistrationBean<Filter> registration = new FilterRegistrationBean<>(filter);
        registration.setDispatcherTypes(DispatcherType.REQUEST, DispatcherType.ASYNC);
        registration.setOrder(Ordered.HIGHEST_PRECEDENCE + position);
        return registration;
    }

    /** The names in the settings, and those in the public URLs of the APIs. */
    private static AllowedHosts allowedHosts(PolyqueueSettings settings, Environment environment) {
        List<String> names = new ArrayList<>(settings.allowedHosts());
        for (String api : List.of("sqs", "oci", "mns")) {
            String url = environment.getProperty("polyqueue." + api + ".public-base-url");
            if (url != null) {
                names.add(url.replaceFirst("^https?://([^/:]+).*", "$1"));
            }
        }
        return new AllowedHosts(names);
    }

    /** No controller takes a form. Spring would read JSON as one if it comes from curl, which calls everything a form. */
    @Bean
    ServerHttpMessageConvertersCustomizer withoutForms() {
        return builder -> builder.configureMessageConvertersList(
                converters -> converters.removeIf(FormHttpMessageConverter.class::isInstance));
    }

    @Bean
    WebMvcRegistrations apiRegistrations(
            ObjectProvider<ApiArgumentResolver> resolvers,
            ObjectProvider<ApiResponder> responder,
            ObjectProvider<FaultInjector> faults,
            @Qualifier(TaskExecutionAutoConfiguration.APPLICATION_TASK_EXECUTOR_BEAN_NAME)
                    ObjectProvider<Executor> executor) {
        return new WebMvcRegistrations() {
            @Override
            public RequestMappingHandlerMapping getRequestMappingHandlerMapping() {
                return new RequestMappingHandlerMapping() {
                    @Override
                    protected boolean isHandler(Class<?> type) {
                        return super.isHandler(type) && !AnnotatedElementUtils.hasAnnotation(type, ApiController.class);
                    }
                };
            }

            @Override
            public RequestMappingHandlerAdapter getRequestMappingHandlerAdapter() {
                return new ApiHandlerAdapter(
                        resolvers.orderedStream().toList(),
                        responder.getObject(),
                        faults.getIfAvailable(),
                        task -> executor.getObject().execute(task));
            }
        };
    }
}
