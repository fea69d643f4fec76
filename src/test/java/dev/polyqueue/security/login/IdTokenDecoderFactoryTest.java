package dev.polyqueue.security.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.core.AuthorizationGrantType;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtException;

class IdTokenDecoderFactoryTest {

    private static final String CLIENT = "polyqueue";
    private static final String SECRET = "s".repeat(32);

    private ECKey key;
    private HttpServer provider;

    @BeforeEach
    void publishKey() throws Exception {
        key = new ECKeyGenerator(Curve.P_384).generate();
        byte[] keys = new JWKSet(key).toString().getBytes(StandardCharsets.UTF_8);
        provider = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        provider.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, keys.length);
            exchange.getResponseBody().write(keys);
            exchange.close();
        });
        provider.start();
    }

    @AfterEach
    void stop() {
        provider.stop(0);
    }

    private JwtDecoder decoder(String... announced) {
        String url = "http://localhost:" + provider.getAddress().getPort() + "/";
        return new IdTokenDecoderFactory()
                .createDecoder(ClientRegistration.withRegistrationId("sso")
                        .clientId(CLIENT)
                        .clientSecret(SECRET)
                        .authorizationGrantType(AuthorizationGrantType.AUTHORIZATION_CODE)
                        .redirectUri(url)
                        .authorizationUri(url)
                        .tokenUri(url)
                        .jwkSetUri(url)
                        .providerConfigurationMetadata(
                                announced.length == 0
                                        ? Map.of()
                                        : Map.of("id_token_signing_alg_values_supported", List.of(announced)))
                        .build());
    }

    private static JWTClaimsSet claims(String audience) {
        Instant now = Instant.now();
        return new JWTClaimsSet.Builder()
                .issuer("https://login.example")
                .subject("olivia")
                .audience(audience)
                .issueTime(Date.from(now))
                .expirationTime(Date.from(now.plusSeconds(3_600)))
                .build();
    }

    private static String token(JWSAlgorithm algorithm, JWSSigner signer, String audience) throws JOSEException {
        SignedJWT token = new SignedJWT(new JWSHeader(algorithm), claims(audience));
        token.sign(signer);
        return token.serialize();
    }

    @Test
    void anAlgorithmIsAcceptedUnlessTheProviderAnnouncesOnlyOthers() throws JOSEException {
        String token = token(JWSAlgorithm.ES384, new ECDSASigner(key), CLIENT);

        assertThat(decoder("RS256", "ES384").decode(token).getSubject()).isEqualTo("olivia");
        assertThat(decoder().decode(token).getSubject()).isEqualTo("olivia");
        assertThatThrownBy(() -> decoder("RS256", "ES256").decode(token)).isInstanceOf(JwtException.class);
    }

    @Test
    void unsignedSymmetricForgedAndForeignTokensAreRefused() throws JOSEException {
        JwtDecoder decoder = decoder("none", "HS256", "ES384");

        assertThat(List.of(
                        new PlainJWT(claims(CLIENT)).serialize(),
                        token(JWSAlgorithm.HS256, new MACSigner(SECRET), CLIENT),
                        token(JWSAlgorithm.ES384, new ECDSASigner(new ECKeyGenerator(Curve.P_384).generate()), CLIENT),
                        token(JWSAlgorithm.ES384, new ECDSASigner(key), "another client")))
                .allSatisfy(
                        token -> assertThatThrownBy(() -> decoder.decode(token)).isInstanceOf(JwtException.class));
    }
}
