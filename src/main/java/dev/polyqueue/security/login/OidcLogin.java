package dev.polyqueue.security.login;

import dev.polyqueue.platform.settings.ConsoleSettings;
import dev.polyqueue.security.login.ClaimAuthoritiesMapper.MissingClaimException;
import io.github.bucket4j.Bucket;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.http.converter.FormHttpMessageConverter;
import org.springframework.security.config.ObjectPostProcessor;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.oauth2.client.OAuth2LoginConfigurer;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.oauth2.client.endpoint.OAuth2AccessTokenResponseClient;
import org.springframework.security.oauth2.client.endpoint.OAuth2AuthorizationCodeGrantRequest;
import org.springframework.security.oauth2.client.endpoint.RestClientAuthorizationCodeTokenResponseClient;
import org.springframework.security.oauth2.client.http.OAuth2ErrorResponseErrorHandler;
import org.springframework.security.oauth2.client.oidc.userinfo.OidcUserRequest;
import org.springframework.security.oauth2.client.oidc.userinfo.OidcUserService;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.client.registration.ClientRegistrationRepository;
import org.springframework.security.oauth2.client.userinfo.DefaultOAuth2UserService;
import org.springframework.security.oauth2.client.userinfo.OAuth2UserRequest;
import org.springframework.security.oauth2.client.userinfo.OAuth2UserService;
import org.springframework.security.oauth2.client.web.DefaultOAuth2AuthorizationRequestResolver;
import org.springframework.security.oauth2.client.web.HttpSessionOAuth2AuthorizedClientRepository;
import org.springframework.security.oauth2.client.web.OAuth2AuthorizationRequestRedirectFilter;
import org.springframework.security.oauth2.client.web.OAuth2AuthorizationRequestResolver;
import org.springframework.security.oauth2.core.OAuth2AuthenticationException;
import org.springframework.security.oauth2.core.OAuth2Error;
import org.springframework.security.oauth2.core.endpoint.OAuth2AuthorizationRequest;
import org.springframework.security.oauth2.core.http.converter.OAuth2AccessTokenResponseHttpMessageConverter;
import org.springframework.security.oauth2.core.oidc.IdTokenClaimNames;
import org.springframework.security.oauth2.core.oidc.OidcScopes;
import org.springframework.security.oauth2.core.oidc.user.DefaultOidcUser;
import org.springframework.security.oauth2.core.oidc.user.OidcUser;
import org.springframework.security.oauth2.core.user.OAuth2User;
import org.springframework.security.web.DefaultRedirectStrategy;
import org.springframework.security.web.RedirectStrategy;
import org.springframework.util.CollectionUtils;
import org.springframework.util.StringUtils;
import org.springframework.web.client.RestClient;

/** Configures the login through the OpenID providers in {@code spring.security.oauth2.client}. */
final class OidcLogin {

    private static final Logger log = LoggerFactory.getLogger(OidcLogin.class);

    /** For the token and the user info. Spring Security gives the discovery and the JWK set 30 seconds. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final String NO_NAME = "no_user_name";

    private final ClientRegistrationRepository registrations;
    private final OidcSettings settings;
    private final Bulkhead calls;
    private final ApplicationEventPublisher events;
    private final RedirectStrategy redirects = new DefaultRedirectStrategy();

    /** Limits the rate of failure events, because anybody can cause failed logins and could fill the log with them. */
    private final Bucket failureEvents = Bucket.builder()
            .withNanosecondPrecision()
            .addLimit(limit -> limit.capacity(60).refillGreedy(60, Duration.ofMinutes(1)))
            .build();

    /** @param calls limits the threads that wait for a discovery or a token, which anybody can request */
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
        login.loginPage(LoginPaths.PAGE)
                .loginProcessingUrl(LoginPaths.CALLBACK + "/*")
                .authorizedClientRepository(new HttpSessionOAuth2AuthorizedClientRepository())
                .authorizationEndpoint(endpoint -> endpoint.authorizationRequestResolver(resolver())
                        .authorizationRequestRepository(new PendingAuthorizationRequests()))
                .tokenEndpoint(endpoint -> endpoint.accessTokenResponseClient(tokenClient()))
                .userInfoEndpoint(endpoint -> endpoint.userService(userService())
                        .oidcUserService(oidcUserService())
                        .userAuthoritiesMapper(new ClaimAuthoritiesMapper(settings)))
                .successHandler((request, response, user) -> {
                    sessions.loggedIn(user.getName(), request.getSession());
                    redirects.sendRedirect(request, response, ConsoleSettings.PAGE);
                })
                .failureHandler(this::failed);
        // A login can also fail before the redirect to the provider, which by default is a 500
        login.addObjectPostProcessor(new ObjectPostProcessor<OAuth2AuthorizationRequestRedirectFilter>() {
            @Override
            public <F extends OAuth2AuthorizationRequestRedirectFilter> F postProcess(F filter) {
                filter.setAuthenticationFailureHandler((request, response, wrapper) -> failed(
                        request,
                        response,
                        wrapper.getCause() instanceof AuthenticationException cause ? cause : wrapper));
                return filter;
            }
        });
    }

    private void failed(HttpServletRequest request, HttpServletResponse response, AuthenticationException failure)
            throws IOException {
        String code = errorCode(failure);
        if (failureEvents.tryConsume(1)) {
            String details = failure instanceof MissingClaimException ? failure.getMessage() : null;
            events.publishEvent(new OidcLoginFailedEvent(request.getRemoteAddr(), code, details));
            if (failure instanceof ProviderUnavailableException) {
                log.warn("{}", failure.getMessage());
                log.debug("Cannot use the login provider", failure);
            }
        }
        String error = switch (code) {
            case ClaimAuthoritiesMapper.NO_ROLE -> "role";
            case NO_NAME -> "name";
            default -> "provider";
        };
        redirects.sendRedirect(request, response, LoginPaths.PAGE + "?error=" + error);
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
                } catch (IllegalArgumentException _) {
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
        ClientRegistration given = calls.run(() -> Optional.ofNullable(registrations.findByRegistrationId(id)))
                .orElse(null);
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

    private OAuth2AccessTokenResponseClient<OAuth2AuthorizationCodeGrantRequest> tokenClient() {
        OAuth2ErrorResponseErrorHandler errors = new OAuth2ErrorResponseErrorHandler();
        RestClientAuthorizationCodeTokenResponseClient client = new RestClientAuthorizationCodeTokenResponseClient();
        client.setRestClient(RestClient.builder()
                .requestFactory(connections())
                .configureMessageConverters(converters -> converters
                        .addCustomConverter(new FormHttpMessageConverter())
                        .addCustomConverter(new OAuth2AccessTokenResponseHttpMessageConverter()))
                .defaultStatusHandler(
                        HttpStatusCode::isError,
                        (request, response) -> errors.handleError(request.getURI(), request.getMethod(), response))
                .build());
        return request -> calls.run(() -> client.getTokenResponse(request));
    }

    /** Names the user by the configured claim or, if the provider has not sent that, by {@code sub}, which it must. */
    private static OAuth2UserService<OidcUserRequest, OidcUser> oidcUserService() {
        OidcUserService service = new OidcUserService();
        service.setOauth2UserService(userService());
        return request -> {
            ClientRegistration registration = request.getClientRegistration();
            ClientRegistration bySubject = ClientRegistration.withClientRegistration(registration)
                    .userNameAttributeName(IdTokenClaimNames.SUB)
                    .build();
            OidcUser user = service.loadUser(new OidcUserRequest(
                    bySubject, request.getAccessToken(), request.getIdToken(), request.getAdditionalParameters()));
            String claim =
                    registration.getProviderDetails().getUserInfoEndpoint().getUserNameAttributeName();
            return claim != null && StringUtils.hasText(user.getClaimAsString(claim))
                    ? new DefaultOidcUser(user.getAuthorities(), user.getIdToken(), user.getUserInfo(), claim)
                    : user;
        };
    }

    @SuppressWarnings("removal") // the service takes no RestClient yet, and has no timeout by default
    private static OAuth2UserService<OAuth2UserRequest, OAuth2User> userService() {
        var client = new org.springframework.web.client.RestTemplate(connections());
        client.setErrorHandler(new OAuth2ErrorResponseErrorHandler());
        DefaultOAuth2UserService service = new DefaultOAuth2UserService();
        service.setRestOperations(client);
        return request -> {
            try {
                return service.loadUser(request);
            } catch (IllegalArgumentException nameless) { // how Spring Security reports a missing name attribute
                throw new OAuth2AuthenticationException(new OAuth2Error(NO_NAME), nameless);
            }
        };
    }

    private static SimpleClientHttpRequestFactory connections() {
        SimpleClientHttpRequestFactory connections = new SimpleClientHttpRequestFactory();
        connections.setConnectTimeout(TIMEOUT);
        connections.setReadTimeout(TIMEOUT);
        return connections;
    }
}
