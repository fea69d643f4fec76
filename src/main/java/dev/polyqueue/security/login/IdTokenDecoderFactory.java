package dev.polyqueue.security.login;

import com.nimbusds.jwt.SignedJWT;
import java.text.ParseException;
import java.util.Collection;
import org.springframework.boot.security.oauth2.client.autoconfigure.ConditionalOnOAuth2ClientRegistrationProperties;
import org.springframework.security.oauth2.client.oidc.authentication.OidcIdTokenDecoderFactory;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.jose.jws.SignatureAlgorithm;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtDecoderFactory;
import org.springframework.stereotype.Component;

/**
 * Accepts ID tokens with any asymmetric algorithm that the provider announces. Spring Security verifies only one
 * algorithm for each provider, and by default that is RS256.
 */
@Component
@ConditionalOnOAuth2ClientRegistrationProperties
class IdTokenDecoderFactory implements JwtDecoderFactory<ClientRegistration> {

    private static final String ANNOUNCED = "id_token_signing_alg_values_supported";

    @Override
    public JwtDecoder createDecoder(ClientRegistration registration) {
        return token -> {
            SignatureAlgorithm algorithm = algorithmOf(token, registration);
            OidcIdTokenDecoderFactory standard = new OidcIdTokenDecoderFactory();
            standard.setJwsAlgorithmResolver(_ -> algorithm);
            return standard.createDecoder(registration).decode(token);
        };
    }

    /** The token's algorithm if it is acceptable. Otherwise RS256, which the standard requires of every provider. */
    private static SignatureAlgorithm algorithmOf(String token, ClientRegistration registration) {
        try {
            String name = SignedJWT.parse(token).getHeader().getAlgorithm().getName();
            SignatureAlgorithm asymmetric = SignatureAlgorithm.from(name);
            // Without discovery, only the keys in the provider's JWK set limit the algorithms
            Object announced =
                    registration.getProviderDetails().getConfigurationMetadata().get(ANNOUNCED);
            return asymmetric != null && (!(announced instanceof Collection<?> names) || names.contains(name))
                    ? asymmetric
                    : SignatureAlgorithm.RS256;
        } catch (ParseException unsigned) {
            throw new BadJwtException("The ID token is not a signed JWT", unsigned);
        }
    }
}
