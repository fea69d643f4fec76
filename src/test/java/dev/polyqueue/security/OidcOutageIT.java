package dev.polyqueue.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.ServerProcess;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.net.CookieManager;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.security.oauth2.jwt.JwtClaimsSet;
import org.springframework.security.oauth2.jwt.JwtEncoderParameters;
import org.springframework.security.oauth2.jwt.NimbusJwtEncoder;

/** A server whose OpenID providers are down or leave out claims. Each endpoint that can go silent has a provider. */
@Extended
class OidcOutageIT {

    private static final List<String> ENDPOINTS = List.of("discovery", "token", "keys", "userinfo");
    private static final String FAILED = "/console/login.html?error=provider";

    private final RSAKey key = new RSAKeyGenerator(2048).keyID("test").generate();
    private final Set<String> unanswered = ConcurrentHashMap.newKeySet();
    private final int port = ServerProcess.freePort();
    private volatile boolean silent = true;

    OidcOutageIT() throws JOSEException {}

    @Test
    void theServerStartsWithoutItsProviderAndLoginsWorkOnceItIsBack() throws IOException {
        try (TestServer server =
                TestServer.start(ENDPOINTS.stream().flatMap(this::settings).toArray(String[]::new))) {
            assertThat(browse(server.url() + "/console/login/options").join().body())
                    .contains(issuer("discovery"));
            assertThat(logInEverywhere(server)).as("refused").containsOnly(FAILED);

            HttpServer provider = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 0);
            provider.createContext("/", this::answer);
            provider.start();
            try {
                assertThat(logInEverywhere(server)).as("silent").containsOnly(FAILED);
                assertThat(unanswered).containsExactlyInAnyOrderElementsOf(ENDPOINTS);

                silent = false;
                assertThat(logInEverywhere(server)).as("back").containsOnly("/console/");
            } finally {
                provider.stop(0);
            }
        }
    }

    /** The provider sends only {@code sub}. Without the scope {@code openid}, even that is not guaranteed. */
    @Test
    void aUserWithoutTheNameClaimIsNamedByTheSubjectOrRefusedWithAReason() throws IOException {
        HttpServer provider = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 0);
        provider.createContext("/", this::answer);
        provider.start();
        String[] settings = Stream.of("oidc", "oauth")
                .flatMap(id -> Stream.concat(
                        settings(id),
                        Stream.of(
                                "spring.security.oauth2.client.provider." + id
                                        + ".user-name-attribute=preferred_username",
                                "spring.security.oauth2.client.registration." + id + ".scope="
                                        + (id.equals("oidc") ? "openid" : "profile"))))
                .toArray(String[]::new);
        try (TestServer server = TestServer.start(settings)) {
            String login = server.url() + "/console/login/oauth2/authorization/";
            assertThat(browse(login + "oidc").join().uri()).hasPath("/console/");
            assertThat(browse(login + "oauth").join().uri())
                    .hasPath("/console/login.html")
                    .hasQuery("error=name");
        } finally {
            provider.stop(0);
        }
    }

    private String issuer(String id) {
        return "http://127.0.0.1:" + port + "/" + id;
    }

    private Stream<String> settings(String id) {
        return Stream.of(
                "spring.security.oauth2.client.provider." + id + ".issuer-uri=" + issuer(id),
                "spring.security.oauth2.client.registration." + id + ".client-id=polyqueue",
                "spring.security.oauth2.client.registration." + id + ".client-secret=secret");
    }

    /** Logs in with all providers at once, so that their timeouts overlap. Returns the pages where the logins end. */
    private static List<String> logInEverywhere(TestServer server) {
        List<CompletableFuture<HttpResponse<String>>> logins = ENDPOINTS.stream()
                .map(id -> browse(server.url() + "/console/login/oauth2/authorization/" + id))
                .toList();
        return logins.stream()
                .map(login -> login.join().uri().toString().replace(server.url(), ""))
                .toList();
    }

    private static CompletableFuture<HttpResponse<String>> browse(String url) {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .cookieHandler(new CookieManager())
                .followRedirects(HttpClient.Redirect.ALWAYS)
                .build()
                .sendAsync(
                        HttpRequest.newBuilder(URI.create(url))
                                .timeout(Duration.ofSeconds(50))
                                .build(),
                        BodyHandlers.ofString());
    }

    private void answer(HttpExchange exchange) throws IOException {
        String[] path = exchange.getRequestURI().getPath().split("/");
        String id = path[1];
        String endpoint = path[2].equals(".well-known") ? "discovery" : path[2];
        if (silent && endpoint.equals(id)) {
            unanswered.add(endpoint);
            return; // leaves the connection open
        }
        try (exchange) {
            if (endpoint.equals("authorize")) {
                // The code carries the nonce to the token endpoint
                String query = exchange.getRequestURI().getQuery();
                String callback = "%s?code=%s&state=%s"
                        .formatted(
                                parameter(query, "redirect_uri"), parameter(query, "nonce"), parameter(query, "state"));
                exchange.getResponseHeaders().set("Location", callback);
                exchange.sendResponseHeaders(302, -1);
            } else {
                String form = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
                byte[] body = json(endpoint, issuer(id), form).getBytes(UTF_8);
                exchange.getResponseHeaders().set("Content-Type", "application/json");
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        }
    }

    private String json(String endpoint, String issuer, String form) {
        return switch (endpoint) {
            case "discovery" -> """
                    {"issuer": "@", "authorization_endpoint": "@/authorize", "token_endpoint": "@/token",
                     "jwks_uri": "@/keys", "userinfo_endpoint": "@/userinfo", "subject_types_supported": ["public"]}
                    """.replace("@", issuer);
            case "token" -> """
                    {"access_token": "opaque", "token_type": "Bearer", "scope": "openid profile", "id_token": "%s"}
                    """.formatted(idToken(issuer, parameter(form, "code")));
            case "keys" -> new JWKSet(key).toString();
            default -> "{\"sub\": \"olivia\", \"roles\": [\"operator\"]}";
        };
    }

    private String idToken(String issuer, String nonce) {
        JwtClaimsSet claims = JwtClaimsSet.builder()
                .issuer(issuer)
                .subject("olivia")
                .audience(List.of("polyqueue"))
                .issuedAt(Instant.now())
                .expiresAt(Instant.now().plusSeconds(300))
                .claim("nonce", nonce)
                .build();
        return new NimbusJwtEncoder(new ImmutableJWKSet<>(new JWKSet(key)))
                .encode(JwtEncoderParameters.from(claims))
                .getTokenValue();
    }

    private static String parameter(String query, String name) {
        return query.replaceFirst("(?:.*&)?" + name + "=([^&]*).*", "$1");
    }
}
