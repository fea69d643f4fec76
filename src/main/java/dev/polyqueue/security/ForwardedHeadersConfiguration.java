package dev.polyqueue.security;

import dev.polyqueue.api.dispatch.ApiCall;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.http.HttpServletRequest;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.web.filter.ForwardedHeaderFilter;

/** Lets redirects, cookies, Swagger UI, the login throttle and the audit log use what a proxy says about the original request. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(ProxySettings.class)
class ForwardedHeadersConfiguration {

    /**
     * Unlike Spring Boot's, this filter runs after the API of a request is known, and leaves calls of the APIs alone: they need the
     * path that was signed, and read these headers themselves.
     */
    @Bean
    FilterRegistrationBean<ForwardedHeaderFilter> serverForwardedHeaderFilter(ProxySettings proxy) {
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
        registration.setEnabled(proxy.forwardedHeaders());
        return registration;
    }
}
