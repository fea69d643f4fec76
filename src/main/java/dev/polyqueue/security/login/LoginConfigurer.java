package dev.polyqueue.security.login;

import dev.polyqueue.platform.settings.ConsoleSettings;
import dev.polyqueue.security.keys.UserDirectory;
import io.github.bucket4j.TimeMeter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.InstantSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.http.HttpStatus;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.crypto.bcrypt.BCryptPasswordEncoder;
import org.springframework.security.oauth2.client.registration.ClientRegistrationRepository;
import org.springframework.security.web.access.intercept.AuthorizationFilter;
import org.springframework.security.web.authentication.logout.HttpStatusReturningLogoutSuccessHandler;
import org.springframework.security.web.context.SecurityContextHolderFilter;
import org.springframework.security.web.csrf.CsrfFilter;
import org.springframework.security.web.servlet.util.matcher.PathPatternRequestMatcher;
import org.springframework.security.web.util.matcher.RequestMatcher;
import org.springframework.stereotype.Component;

/** Adds the login methods to a filter chain. Without a console, there is only HTTP Basic, and no session. */
@Component
@ConditionalOnSecured
@EnableConfigurationProperties(OidcSettings.class)
public class LoginConfigurer {

    private static final RequestMatcher PASSWORD_LOGIN = PathPatternRequestMatcher.pathPattern(LoginPaths.PASSWORD);

    private final UserDirectory users;
    private final ObjectProvider<SessionLimit> sessionLimit;
    private final ObjectProvider<ClientRegistrationRepository> registrations;
    private final OidcSettings oidc;
    private final InstantSource wallClock;
    private final ApplicationEventPublisher events;
    private final boolean hasConsole;

    /**
     * The number of web server threads that password checks may occupy. Calls to OpenID providers have the same limit.
     */
    private final int threads;

    LoginConfigurer(
            UserDirectory users,
            ObjectProvider<SessionLimit> sessionLimit,
            ObjectProvider<ClientRegistrationRepository> registrations,
            OidcSettings oidc,
            ConsoleSettings console,
            InstantSource wallClock,
            ApplicationEventPublisher events,
            @Value("${server.tomcat.threads.max:200}") int serverThreads) {
        this.users = users;
        this.sessionLimit = sessionLimit;
        this.registrations = registrations;
        this.oidc = oidc;
        this.wallClock = wallClock;
        this.events = events;
        this.hasConsole = console.isOn();
        this.threads = Math.max(1, serverThreads / 4);
    }

    public void configure(HttpSecurity http) {
        LoginEntryPoint entryPoint = new LoginEntryPoint(hasConsole);
        Bulkhead hashing =
                new Bulkhead(threads, Math.max(1, Runtime.getRuntime().availableProcessors() / 4));
        StaleSessionFilter staleLogins = new StaleSessionFilter(users, wallClock);
        http.addFilterAfter(staleLogins::watch, AuthorizationFilter.class)
                .authenticationProvider(new PasswordAuthenticationProvider(
                        users, new BCryptPasswordEncoder(), hashing, TimeMeter.SYSTEM_NANOTIME))
                .httpBasic(basic -> basic.authenticationEntryPoint(entryPoint))
                .exceptionHandling(failures -> failures.authenticationEntryPoint(entryPoint));
        if (hasConsole) {
            http.addFilterAfter(staleLogins, SecurityContextHolderFilter.class);
            configureSessions(http, entryPoint);
        }
    }

    /**
     * The pages submit the login form and the logout with {@code fetch}, so both get a status instead of a redirect.
     */
    private void configureSessions(HttpSecurity http, LoginEntryPoint entryPoint) {
        SessionLimit sessions = sessionLimit.getObject();
        http.formLogin(form -> form.loginPage(LoginPaths.PAGE)
                        .loginProcessingUrl(LoginPaths.PASSWORD)
                        .successHandler((request, response, user) -> {
                            sessions.loggedIn(user.getName(), request.getSession());
                            response.setStatus(HttpServletResponse.SC_NO_CONTENT);
                        })
                        .failureHandler(entryPoint::commence))
                .logout(logout -> logout.logoutUrl(LoginPaths.LOGOUT)
                        .logoutSuccessHandler(new HttpStatusReturningLogoutSuccessHandler(HttpStatus.NO_CONTENT)))
                .csrf(csrf -> csrf.spa().requireCsrfProtectionMatcher(LoginConfigurer::needsCsrfToken));
        registrations.ifAvailable(providers -> http.oauth2Login(login ->
                new OidcLogin(providers, oidc, new Bulkhead(threads, threads), events).configure(login, sessions)));
    }

    /**
     * Requires a CSRF token for changes that use or create a session. Programs send their password every time, so they
     * need none.
     */
    private static boolean needsCsrfToken(HttpServletRequest request) {
        return CsrfFilter.DEFAULT_CSRF_MATCHER.matches(request)
                && (request.getSession(false) != null || PASSWORD_LOGIN.matches(request));
    }
}
