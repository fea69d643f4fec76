package dev.polyqueue.platform.dispatch;

import dev.polyqueue.engine.concurrent.WorkerPool;
import dev.polyqueue.platform.http.EarlyFilter;
import jakarta.servlet.Filter;
import java.util.List;
import java.util.concurrent.Executor;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.boot.webmvc.autoconfigure.WebMvcRegistrations;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.Order;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/** Registers the routing filters, and plugs the APIs into Spring MVC. */
@Configuration(proxyBeanMethods = false)
class DispatchConfiguration {

    @Bean
    FilterRegistrationBean<Filter> apiRoutingFilter(ObjectProvider<ApiRouter> router) {
        return EarlyFilter.API_ROUTING.register(new ApiRoutingFilter(SingletonSupplier.of(router::getObject)));
    }

    @Bean
    @Order(ApiDetector.SERVER_PATHS)
    ApiDetector serverPaths() {
        return ServerPaths.DETECTOR;
    }

    @Bean
    FilterRegistrationBean<Filter> unreadableRequestFilter() {
        return EarlyFilter.UNREADABLE_REQUESTS.register(new UnreadableRequestFilter());
    }

    @Bean
    WebMvcRegistrations apiRegistrations(
            ObjectProvider<ApiArgumentResolver> resolvers,
            ObjectProvider<ApiResponder> responder,
            ObjectProvider<FaultInjector> faults,
            @Qualifier("readPool") ObjectProvider<WorkerPool> readPool,
            @Qualifier("listingPool") ObjectProvider<WorkerPool> listingPool,
            ObjectProvider<ControllerPool> otherPools,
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
                WorkerPool reads = readPool.getObject();
                WorkerPool listings = listingPool.getObject();
                List<ControllerPool> others = otherPools.stream().toList();
                return new ApiHandlerAdapter(
                        resolvers.orderedStream().toList(),
                        responder.getObject(),
                        faults.getIfAvailable(),
                        task -> executor.getObject().execute(task),
                        method -> others.stream()
                                .filter(other -> other.serves(method.getBeanType()))
                                .map(ControllerPool::pool)
                                .findFirst()
                                .orElse(method.hasMethodAnnotation(ReadsManyResources.class) ? listings : reads));
            }
        };
    }
}
