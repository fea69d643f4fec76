package dev.polyqueue.security;

import dev.polyqueue.security.keys.KeysSettings;
import java.util.HashMap;
import java.util.Map;
import org.springframework.boot.actuate.autoconfigure.web.server.ManagementPortType;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * Binds a server without keys to the loopback address, unless an address is configured. Runs later than
 * {@link SecuredDefaults}, because an ElasticMQ configuration file can also set the address.
 */
public final class LoopbackDefault implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        ConfigurableEnvironment environment = context.getEnvironment();
        if (KeysSettings.isSecured(environment)) {
            return;
        }
        Map<String, Object> defaults = new HashMap<>(Map.of("server.address", "127.0.0.1"));
        if (ManagementPortType.get(environment) == ManagementPortType.DIFFERENT) {
            defaults.put("management.server.address", "${server.address}");
        }
        environment.getPropertySources().addLast(new MapPropertySource("server without keys", defaults));
    }
}
