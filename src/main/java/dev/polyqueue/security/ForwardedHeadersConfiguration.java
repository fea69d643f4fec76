package dev.polyqueue.security;

import dev.polyqueue.platform.dispatch.ApiCall;
import dev.polyqueue.platform.settings.PolyqueueSettings;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.http.HttpServletRequest;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.web.filter.ForwardedHeaderFilter;

/** Applies a proxy's forwarded headers to redirects, cookies, Swagger UI, the login throttle and the audit log. */
@Configuration(proxyBeanMethods = false)
class ForwardedHeadersConfiguration {

    /**
     * Unlike Spring Boot's filter, this one runs after the request's API is known and skips API calls. They need the
     * path as it was signed, and read these headers themselves.
     */
    @Bean
    FilterRegistrationBean<ForwardedHeaderFilter> serverForwardedHeaderFilter(PolyqueueSettings settings) {
        ForwardedHeaderFilter filter = new ForwardedHeaderFilter(false) {
            @Override
            protected boolean shouldNotFilter(HttpServletRequest request) {
                return ApiCall.find(request) != null || super.shouldNotFilter(request);
            }
        };
        filter.setUseForwardedPrefix(true);
        FilterRegistrationBean<ForwardedHeaderFilter> registration = new FilterRegistrationBean<>(filter);
        registration.setDispatcherTypes(DispatcherType.REQUEST, DispatcherType.ASYNC);
        registration.setOrder(Ordered.HIGHEST_PRECEDENCE + 10);
        registration.setEnabled(settings.forwardedHeaders());
        return registration;
    }
}
