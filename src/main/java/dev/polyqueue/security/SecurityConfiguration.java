package dev.polyqueue.security;

import dev.polyqueue.platform.dispatch.ApiCall;
import dev.polyqueue.platform.http.Problem;
import dev.polyqueue.platform.settings.ConsoleSettings;
import dev.polyqueue.platform.settings.InvalidSettingException;
import dev.polyqueue.security.keys.Role;
import dev.polyqueue.security.login.LoginConfigurer;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.security.autoconfigure.web.servlet.SecurityFilterProperties;
import org.springframework.boot.web.servlet.DispatcherType;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.config.ObjectPostProcessor;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.AbstractHttpConfigurer;
import org.springframework.security.config.annotation.web.configurers.HeadersConfigurer;
import org.springframework.security.config.observation.SecurityObservationSettings;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.access.intercept.AuthorizationFilter;
import org.springframework.security.web.csrf.CsrfException;
import org.springframework.security.web.firewall.FirewalledRequest;
import org.springframework.security.web.firewall.HttpFirewall;
import org.springframework.security.web.firewall.StrictHttpFirewall;
import org.springframework.security.web.header.HeaderWriterFilter;
import org.springframework.security.web.header.writers.ContentSecurityPolicyHeaderWriter;
import org.springframework.security.web.header.writers.CrossOriginResourcePolicyHeaderWriter.CrossOriginResourcePolicy;
import org.springframework.security.web.header.writers.DelegatingRequestMatcherHeaderWriter;
import org.springframework.security.web.header.writers.ReferrerPolicyHeaderWriter.ReferrerPolicy;
import org.springframework.security.web.savedrequest.NullRequestCache;

/** The filter chains of Spring Security. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(ConsoleSettings.class)
class SecurityConfiguration {

    /** Allows only the server's own scripts and styles, whatever a displayed message contains. */
    private static final String CONTENT_SECURITY_POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; "
            + "connect-src 'self'; img-src 'self' data:; base-uri 'none'; form-action 'self'; frame-ancestors 'none'";

    /**
     * The filters must also run on asynchronous dispatches. A request whose body arrives late is dispatched that way,
     * and would otherwise pass unchecked.
     */
    SecurityConfiguration(SecurityFilterProperties filter) {
        if (!filter.getDispatcherTypes().containsAll(List.of(DispatcherType.REQUEST, DispatcherType.ASYNC))) {
            throw new InvalidSettingException("spring.security.filter.dispatcher-types must contain REQUEST and ASYNC");
        }
    }

    /** The chain for API calls. It runs for every message, so it is stateless and omits the browser features. */
    @Bean
    @Order(1)
    SecurityFilterChain apiSecurity(HttpSecurity http, ApiAccess access) {
        return http.securityMatcher(request -> ApiCall.find(request) != null)
                .addFilterBefore(access::doFilter, AuthorizationFilter.class)
                .authorizeHttpRequests(requests -> requests.anyRequest().access(access))
                .anonymous(AbstractHttpConfigurer::disable)
                .csrf(AbstractHttpConfigurer::disable)
                .exceptionHandling(AbstractHttpConfigurer::disable)
                .headers(AbstractHttpConfigurer::disable)
                .logout(AbstractHttpConfigurer::disable)
                .requestCache(AbstractHttpConfigurer::disable)
                .securityContext(AbstractHttpConfigurer::disable)
                .servletApi(AbstractHttpConfigurer::disable)
                .sessionManagement(AbstractHttpConfigurer::disable)
                .build();
    }

    /** The chain for everything else: console, test tools, actuator, Swagger UI, and any future route. */
    @Bean
    @Order(2)
    SecurityFilterChain serverSecurity(
            HttpSecurity http,
            AccessMode mode,
            PublicRouteMatcher publicRoutes,
            ObjectProvider<LoginConfigurer> logins,
            ConsoleSettings console,
            AuditLog audit) {
        http.headers(SecurityConfiguration::securityHeaders)
                .requestCache(cache -> cache.requestCache(new NullRequestCache())) // it would create sessions
                .addFilterAfter(new RefusalFilter.OtherSites(), HeaderWriterFilter.class)
                .addFilterBefore(audit::doFilter, AuthorizationFilter.class);
        if (console.isReadOnly()) {
            http.addFilterAfter(new RefusalFilter.ReadOnlyConsole(), AuthorizationFilter.class);
        }
        if (!mode.isSecured() || !console.isOn()) { // there are no sessions
            http.csrf(AbstractHttpConfigurer::disable).logout(AbstractHttpConfigurer::disable);
        }
        if (!mode.isSecured()) {
            return http.authorizeHttpRequests(requests -> requests.anyRequest().permitAll())
                    .build();
        }
        logins.getObject().configure(http);
        return http.authorizeHttpRequests(requests -> requests.requestMatchers(publicRoutes)
                        .permitAll()
                        .requestMatchers(AdminRoutes.WRITES)
                        .hasRole(Role.OPERATOR.name())
                        .anyRequest()
                        .hasAnyRole(Role.VIEWER.name(), Role.OPERATOR.name()))
                .exceptionHandling(failures -> failures.accessDeniedHandler(SecurityConfiguration::deny))
                .build();
    }

    private static void deny(HttpServletRequest request, HttpServletResponse response, AccessDeniedException reason)
            throws IOException {
        Problem report = reason instanceof CsrfException
                ? Problem.of(403, "InvalidCsrfToken", "The CSRF token is missing or invalid. Reload the page")
                : Problem.of(403, "OperatorRequired", "Changes require the operator role");
        report.writeTo(response);
    }

    private static void securityHeaders(HeadersConfigurer<HttpSecurity> headers) {
        // Over plain HTTP, only the Referer header shows that a GET comes from one of the server's own pages
        headers.referrerPolicy(referrer -> referrer.policy(ReferrerPolicy.SAME_ORIGIN))
                // Another site could otherwise load one of our style sheets, and use it as the referrer for any URL
                .crossOriginResourcePolicy(resources -> resources.policy(CrossOriginResourcePolicy.SAME_ORIGIN))
                .addHeaderWriter(new DelegatingRequestMatcherHeaderWriter(
                        AdminRoutes.PAGES, new ContentSecurityPolicyHeaderWriter(CONTENT_SECURITY_POLICY)))
                // HSTS would apply to every port of the host, which is often localhost
                .httpStrictTransportSecurity(hsts -> hsts.disable())
                .withObjectPostProcessor(new ObjectPostProcessor<HeaderWriterFilter>() {
                    /**
                     * Writes the headers early, because later another thread may be writing an asynchronous response.
                     */
                    @Override
                    public <F extends HeaderWriterFilter> F postProcess(F filter) {
                        filter.setShouldWriteHeadersEagerly(true);
                        return filter;
                    }
                });
    }

    /**
     * Exempts API calls from the strict firewall. Their paths and headers may contain characters that it refuses, and
     * no API rule depends on the path. The queue in a test tool's path may be a URL or an OCI display name, so that one
     * path segment may have encoded slashes, semicolons and percent signs.
     */
    @Bean
    HttpFirewall firewall() {
        Pattern queuePath = Pattern.compile("/_polyqueue/queues/[^/;]+/(idle|triggers)");
        StrictHttpFirewall forQueueNames = new StrictHttpFirewall();
        forQueueNames.setAllowUrlEncodedSlash(true);
        forQueueNames.setAllowUrlEncodedDoubleSlash(true);
        forQueueNames.setAllowUrlEncodedPercent(true);
        forQueueNames.setAllowSemicolon(true);
        StrictHttpFirewall strict = new StrictHttpFirewall() {
            @Override
            public FirewalledRequest getFirewalledRequest(HttpServletRequest request) {
                if (ApiCall.find(request) == null) {
                    return queuePath.matcher(request.getRequestURI()).matches()
                            ? forQueueNames.getFirewalledRequest(request)
                            : super.getFirewalledRequest(request);
                }
                return new FirewalledRequest(request) {
                    @Override
                    public void reset() {}
                };
            }
        };
        strict.setUnsafeAllowAnyHttpMethod(true); // Spring MVC answers unknown methods with 404 or 405
        return strict;
    }

    /** The APIs record their own metrics and spans, and even disabled observations cost time in every filter. */
    @Bean
    static SecurityObservationSettings noObservations() {
        return SecurityObservationSettings.noObservations();
    }
}
