package dev.polyqueue.platform;

import dev.polyqueue.platform.settings.PolyqueueSettings;
import dev.polyqueue.platform.settings.Settings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;

/** Checks the settings, the certificate and the ports before anything is started. */
public final class StartChecks implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    private static final Logger log = LoggerFactory.getLogger("polyqueue");

    private final Settings settings;

    public StartChecks(Settings settings) {
        this.settings = settings;
    }

    /**
     * @throws dev.polyqueue.platform.settings.InvalidSettingException if a setting is unknown or invalid, or a port is
     *     taken
     */
    @Override
    public void initialize(ConfigurableApplicationContext context) {
        ConfigurableEnvironment environment = context.getEnvironment();
        ServerPort port = ServerPort.of(environment);
        settings.check(environment).forEach(log::warn);
        PolyqueueSettings polyqueue = PolyqueueSettings.of(environment);
        polyqueue.tls().check();
        if (context instanceof WebServerApplicationContext) { // false in tests with a mock web environment
            port.checkFree();
            polyqueue
                    .portsBesides(port.number())
                    .forEach(each -> port.additional(each).checkFree());
        }
    }
}
