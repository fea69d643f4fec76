package dev.polyqueue.security.login;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.security.oauth2.client.autoconfigure.ConditionalOnOAuth2ClientRegistrationProperties;
import org.springframework.boot.security.oauth2.client.autoconfigure.OAuth2ClientProperties;
import org.springframework.boot.security.oauth2.client.autoconfigure.OAuth2ClientPropertiesMapper;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.client.registration.ClientRegistrationRepository;
import org.springframework.stereotype.Component;

/**
 * The providers in {@code spring.security.oauth2.client}. Each is first contacted when somebody logs in with it. Spring
 * Boot's repository contacts them at startup, so the queues could not start while one is down. It is deliberately not
 * {@link Iterable}, or Spring Security would list the providers at startup too.
 */
@Component
@ConditionalOnOAuth2ClientRegistrationProperties
@EnableConfigurationProperties(OAuth2ClientProperties.class)
class OidcProviderRegistry implements ClientRegistrationRepository {

    private final OAuth2ClientProperties settings;
    private final Map<String, String> names = new HashMap<>();
    private final Map<String, ClientRegistration> resolved = new ConcurrentHashMap<>();

    OidcProviderRegistry(OAuth2ClientProperties settings) {
        this.settings = settings;
        settings.getRegistration().forEach((id, registration) -> {
            OAuth2ClientProperties.Provider provider =
                    settings.getProvider().get(Objects.requireNonNullElse(registration.getProvider(), id));
            String issuer = provider == null ? null : provider.getIssuerUri();
            // Without an issuer nobody is contacted, so mistakes in the settings can still stop the server
            names.put(
                    id,
                    issuer == null
                            ? resolve(id).getClientName()
                            : Objects.requireNonNullElse(registration.getClientName(), issuer));
        });
    }

    /** The providers' display names by registration ID. */
    Map<String, String> names() {
        return Map.copyOf(names);
    }

    /** @throws ProviderUnavailableException if the discovery fails; the next call tries again */
    @Override
    public @Nullable ClientRegistration findByRegistrationId(String id) {
        if (!names.containsKey(id)) {
            return null;
        }
        ClientRegistration known = resolved.get(id);
        try {
            return known != null ? known : resolve(id);
        } catch (RuntimeException failure) {
            throw new ProviderUnavailableException(id, failure);
        }
    }

    /** Holds no lock, because logins would wait for each other's timeouts. */
    private ClientRegistration resolve(String id) {
        OAuth2ClientProperties single = new OAuth2ClientProperties();
        single.getProvider().putAll(settings.getProvider());
        single.getRegistration()
                .put(id, Objects.requireNonNull(settings.getRegistration().get(id)));
        resolved.putAll(new OAuth2ClientPropertiesMapper(single).asClientRegistrations());
        return Objects.requireNonNull(resolved.get(id));
    }
}
