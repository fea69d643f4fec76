package dev.polyqueue.platform.settings;

import java.util.HashMap;
import java.util.Map;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;

/** Maps between Polyqueue's short settings and their Spring Boot equivalents. */
public final class SettingAliases implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    private static final String BUNDLE = "polyqueue";

    /** @throws InvalidSettingException if the TLS settings are incomplete */
    @Override
    public void initialize(ConfigurableApplicationContext context) {
        ConfigurableEnvironment environment = context.getEnvironment();
        Binder binder = Binder.get(environment);
        MutablePropertySources sources = environment.getPropertySources();
        sources.addFirst(new MapPropertySource("spring.datasource", database(binder)));
        sources.addLast(new MapPropertySource("polyqueue.tls", tls(binder)));
        context.addProtocolResolver(new TextFileProtocol());
    }

    /**
     * Fills in {@code polyqueue.database.*} from {@code spring.datasource.*}. Placeholders could not do it, because
     * compose files pass unset variables as empty strings.
     */
    private static Map<String, Object> database(Binder binder) {
        Map<String, Object> aliases = new HashMap<>();
        Map.of("url", "url", "user", "username", "password", "password").forEach((own, spring) -> {
            if (binder.bind("polyqueue.database." + own, String.class)
                    .orElse("")
                    .isBlank()) {
                binder.bind("spring.datasource." + spring, String.class)
                        .ifBound(value -> aliases.put("polyqueue.database." + own, value));
            }
        });
        return aliases;
    }

    /** Builds an SSL bundle from {@code polyqueue.tls.*} and configures the web server to use it. */
    private static Map<String, Object> tls(Binder binder) {
        TlsSettings tls = binder.bindOrCreate("polyqueue.tls", TlsSettings.class);
        if (tls.certificate() == null) {
            return Map.of();
        }
        String bundle = "spring.ssl.bundle.pem." + BUNDLE + ".";
        Map<String, Object> aliases = new HashMap<>();
        aliases.put("server.ssl.bundle", BUNDLE);
        aliases.put(bundle + "reload-on-update", true);
        aliases.put(bundle + "keystore.certificate", TextFileProtocol.PREFIX + tls.certificate());
        aliases.put(bundle + "keystore.private-key", TextFileProtocol.PREFIX + tls.key());
        aliases.put(bundle + "keystore.verify-keys", true); // ignores a renewal until both files match
        if (tls.clientCa() != null) {
            aliases.put(bundle + "truststore.certificate", TextFileProtocol.PREFIX + tls.clientCa());
            aliases.put("server.ssl.client-auth", "need");
        }
        return aliases;
    }
}
