package dev.polyqueue.security;

import dev.polyqueue.security.keys.KeysSettings;
import java.util.Map;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/** Sets the defaults that differ on a secured server. Every other source of settings overrides them. */
class SecuredDefaults implements EnvironmentPostProcessor {

    private static final String HEALTH_DETAILS = "management.endpoint.health.show-details";

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        Map<String, Object> defaults = KeysSettings.isSecured(environment)
                ? Map.of(HEALTH_DETAILS, "when-authorized", "polyqueue.test-tools", "false")
                : Map.of(HEALTH_DETAILS, "always"); // they explain why the server is not ready
        environment.getPropertySources().addLast(new MapPropertySource("access mode", defaults));
    }
}
