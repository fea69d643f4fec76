package dev.polyqueue.security.login;

import dev.polyqueue.platform.settings.ConsoleSettings;
import io.github.bucket4j.Bucket;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.http.converter.FormHttpMessageConverter;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.oauth2.client.OAuth2LoginConfigurer;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.oauth2.client.endpoint.OAuth2AccessTokenResponseClient;
import org.springframework.security.oauth2.client.endpoint.OAuth2AuthorizationCodeGrantRequest;
import org.springframework.security.oauth2.client.endpoint.RestClientAuthorizationCodeTokenResponseClient;
import org.springframework.security.oauth2.client.http.OAuth2ErrorResponseErrorHandler;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.client.registration.ClientRegistrationRepository;
import org.springframework.security.oauth2.client.web.DefaultOAuth2AuthorizationRequestResolver;
import org.springframework.security.oauth2.client.web.HttpSessionOAuth2AuthorizedClientRepository;
import org.springframework.security.oauth2.client.web.OAuth2AuthorizationRequestResolver;
import org.springframework.security.oauth2.core.OAuth2AuthenticationException;
import org.springframework.security.oauth2.core.endpoint.OAuth2AuthorizationRequest;
import org.springframework.security.oauth2.core.http.converter.OAuth2AccessTokenResponseHttpMessageConverter;
import org.springframework.security.oauth2.core.oidc.OidcScopes;
import org.springframework.security.web.DefaultRedirectStrategy;
import org.springframework.security.web.RedirectStrategy;
import org.springframework.util.CollectionUtils;
import org.springframework.web.client.RestClient;

/** Configures the login through the OpenID providers in {@code spring.security.oauth2.client}. */
final class OidcLogin {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final ClientRegistrationRepository registrations;
    private final OidcSettings settings;
    private final Bulkhead calls;
    private final ApplicationEventPublisher events;

    /** Limits the rate of failure events, because anybody can cause failed logins and could fill the log with them. */
    private final Bucket failureEvents = Bucket.builder()
            .withNanosecondPrecision()
            .addLimit(limit -> limit.capacity(60).refillGreedy(60, Duration.ofMinutes(1)))
            .build();

    /** @param calls limits the threads that wait for a provider */
    OidcLogin(
            ClientRegistrationRepository registrations,
            OidcSettings settings,
            Bulkhead calls,
            ApplicationEventPublisher events) {
        this.events = events;
        this.registrations = registrations;
        this.settings = settings;
        this.calls = calls;
    }

    void configure(OAuth2LoginConfigurer<HttpSecurity> login, SessionLimit sessions) {
        RedirectStrategy redirects = new DefaultRedirectStrategy();
        login.loginPage(LoginPaths.PAGE)
                .loginProcessingUrl(LoginPaths.CALLBACK + "/*")
                .authorizedClientRepository(new HttpSessionOAuth2AuthorizedClientRepository())
                .authorizationEndpoint(endpoint -> endpoint.authorizationRequestResolver(resolver())
                        .authorizationRequestRepository(new PendingAuthorizationRequests()))
                .tokenEndpoint(endpoint -> endpoint.accessTokenResponseClient(tokenClient()))
                .userInfoEndpoint(endpoint -> endpoint.userAuthoritiesMapper(new ClaimAuthoritiesMapper(settings)))
                .successHandler((request, response, user) -> {
                    sessions.loggedIn(user.getName(), request.getSession());
                    redirects.sendRedirect(request, response, ConsoleSettings.PAGE);
                })
                .failureHandler((request, response, failure) -> {
                    String code = errorCode(failure);
                    if (failureEvents.tryConsume(1)) {
                        events.publishEvent(new OidcLoginFailedEvent(request.getRemoteAddr(), code));
                    }
                    String error = code.equals(ClaimAuthoritiesMapper.NO_ROLE) ? "role" : "provider";
                    redirects.sendRedirect(request, response, LoginPaths.PAGE + "?error=" + error);
                });
    }

    /**
     * Passes requests for an unknown provider on to Spring MVC, which returns 404. Spring Security would log them as
     * failures.
     */
    private OAuth2AuthorizationRequestResolver resolver() {
        OAuth2AuthorizationRequestResolver known =
                new DefaultOAuth2AuthorizationRequestResolver(this::find, LoginPaths.AUTHORIZATION);
        return new OAuth2AuthorizationRequestResolver() {
            @Override
            public @Nullable OAuth2AuthorizationRequest resolve(HttpServletRequest request) {
                try {
                    return known.resolve(request);
                } catch (IllegalArgumentException unknownProvider) {
                    return null;
                }
            }

            @Override
            public @Nullable OAuth2AuthorizationRequest resolve(HttpServletRequest request, String registrationId) {
                return known.resolve(request, registrationId);
            }
        };
    }

    private static String errorCode(AuthenticationException failure) {
        return failure instanceof OAuth2AuthenticationException refusal
                ? refusal.getError().getErrorCode()
                : failure.getClass().getSimpleName();
    }

    /** Fills in a registration's defaults: this server's callback URL and the OpenID Connect scopes. */
    private @Nullable ClientRegistration find(String id) {
        ClientRegistration given = registrations.findByRegistrationId(id);
        if (given == null) {
            return null;
        }
        ClientRegistration.Builder complete = ClientRegistration.withClientRegistration(given);
        if ("{baseUrl}/{action}/oauth2/code/{registrationId}".equals(given.getRedirectUri())) {
            complete.redirectUri("{baseUrl}" + LoginPaths.CALLBACK + "/{registrationId}");
        }
        if (CollectionUtils.isEmpty(given.getScopes())) {
            complete.scope(OidcScopes.OPENID, OidcScopes.PROFILE);
        }
        return complete.build();
    }

    /** Anybody can make the server request a token from a provider, so that call has timeouts and a thread limit. */
    private OAuth2AccessTokenResponseClient<OAuth2AuthorizationCodeGrantRequest> tokenClient() {
        SimpleClientHttpRequestFactory connections = new SimpleClientHttpRequestFactory();
        connections.setConnectTimeout(TIMEOUT);
        connections.setReadTimeout(TIMEOUT);
        RestClientAuthorizationCodeTokenResponseClient client = new RestClientAuthorizationCodeTokenResponseClient();
        client.setRestClient(RestClient.builder()
                .requestFactory(connections)
                .configureMessageConverters(converters -> converters
                        .addCustomConverter(new FormHttpMessageConverter())
                        .addCustomConverter(new OAuth2AccessTokenResponseHttpMessageConverter()))
                .defaultStatusHandler(new OAuth2ErrorResponseErrorHandler())
                .build());
        return request -> calls.run(() -> client.getTokenResponse(request));
    }
}
