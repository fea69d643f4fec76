package dev.polyqueue.security;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.proc.SecurityContext;
import dev.polyqueue.testing.Snippet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.servlet.context.AnnotationConfigServletWebServerApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.config.annotation.web.configuration.OAuth2AuthorizationServerConfiguration;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.oauth2.core.AuthorizationGrantType;
import org.springframework.security.oauth2.jose.jws.SignatureAlgorithm;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.server.authorization.OAuth2TokenType;
import org.springframework.security.oauth2.server.authorization.client.InMemoryRegisteredClientRepository;
import org.springframework.security.oauth2.server.authorization.client.RegisteredClient;
import org.springframework.security.oauth2.server.authorization.client.RegisteredClientRepository;
import org.springframework.security.oauth2.server.authorization.settings.AuthorizationServerSettings;
import org.springframework.security.oauth2.server.authorization.token.JwtEncodingContext;
import org.springframework.security.oauth2.server.authorization.token.OAuth2TokenCustomizer;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.web.servlet.DispatcherServlet;

/**
 * Spring's authorization server. Its users have the password {@link #PASSWORD}, and their names as their role in the
 * claim {@code realm_access.roles}. It is at 127.0.0.1, which for a browser is another site than localhost.
 */
final class OpenIdProvider implements AutoCloseable {

    static final String PASSWORD = "provider";

    /** An admin whose roles are only in the access token, which is where Keycloak puts them by default. */
    static final String ACCESS_TOKEN_ONLY = "kim";

    /** A viewer whose tokens are signed with ES256. */
    static final String WITH_ES256 = "ellie";

    private static final String CLIENT = "polyqueue";

    private final AnnotationConfigServletWebServerApplicationContext context =
            new AnnotationConfigServletWebServerApplicationContext(Beans.class);

    /**
     * What a server needs to offer this provider: the settings in {@code docs/operations/access-control.md}, and
     * another name for a role.
     */
    Stream<String> settings() {
        String issuer = "http://127.0.0.1:" + context.getWebServer().getPort();
        return Stream.concat(
                Snippet.of("docs/operations/access-control.md").stream()
                        .filter(snippet -> snippet.language().equals("properties"))
                        .flatMap(snippet -> snippet.code().lines())
                        .map(line -> line.replace("https://login.example.com/realms/staff", issuer)
                                .replace("...", "secret")),
                Stream.of("polyqueue.oidc.operator-role=admin"));
    }

    /** Registers the callback of the server at a URL. */
    void allow(String server) {
        context.getBean(RegisteredClientRepository.class).save(client(server));
    }

    private static RegisteredClient client(String server) {
        return RegisteredClient.withId(CLIENT)
                .clientId(CLIENT)
                .clientSecret("{noop}secret")
                .authorizationGrantType(AuthorizationGrantType.AUTHORIZATION_CODE)
                .redirectUri(server + "/console/login/oauth2/code/sso")
                .scope("openid")
                .scope("profile")
                .build();
    }

    @Override
    public void close() {
        context.close();
    }

    /** Not a {@code @Configuration}, which the component scan of every server would find. */
    @EnableWebSecurity
    static class Beans {

        @Bean
        TomcatServletWebServerFactory tomcat() {
            return new TomcatServletWebServerFactory(0);
        }

        @Bean
        DispatcherServlet dispatcherServlet() {
            return new DispatcherServlet();
        }

        @Bean
        SecurityFilterChain chain(HttpSecurity http) {
            return http.oauth2AuthorizationServer(server -> server.oidc(oidc ->
                            oidc.providerConfigurationEndpoint(endpoint -> endpoint.providerConfigurationCustomizer(
                                    announced -> announced.idTokenSigningAlgorithm("ES256")))))
                    .authorizeHttpRequests(requests -> requests.anyRequest().authenticated())
                    .formLogin(Customizer.withDefaults())
                    .build();
        }

        @Bean
        UserDetailsService users() {
            return name -> User.withUsername(name)
                    .password("{noop}" + PASSWORD)
                    .roles("USER")
                    .build();
        }

        @Bean
        RegisteredClientRepository clients() {
            return new InMemoryRegisteredClientRepository(client("http://127.0.0.1"));
        }

        @Bean
        JWKSource<SecurityContext> keys() throws JOSEException {
            return new ImmutableJWKSet<>(new JWKSet(List.of(
                    new RSAKeyGenerator(2048).keyID("test").generate(),
                    new ECKeyGenerator(Curve.P_256).keyID("elliptic").generate())));
        }

        @Bean
        JwtDecoder decoder(JWKSource<SecurityContext> keys) {
            return OAuth2AuthorizationServerConfiguration.jwtDecoder(keys);
        }

        @Bean
        AuthorizationServerSettings settings() {
            return AuthorizationServerSettings.builder().build();
        }

        @Bean
        OAuth2TokenCustomizer<JwtEncodingContext> roles() {
            return token -> {
                String name = token.getPrincipal().getName();
                token.getClaims().claim("preferred_username", name);
                if (name.equals(WITH_ES256)) {
                    token.getJwsHeader().algorithm(SignatureAlgorithm.ES256);
                    token.getClaims().claim("realm_access", Map.of("roles", List.of("viewer")));
                } else if (!name.equals(ACCESS_TOKEN_ONLY)
                        || OAuth2TokenType.ACCESS_TOKEN.equals(token.getTokenType())) {
                    token.getClaims()
                            .claim(
                                    "realm_access",
                                    Map.of("roles", List.of("staff", name.equals(ACCESS_TOKEN_ONLY) ? "admin" : name)));
                }
            };
        }
    }
}
