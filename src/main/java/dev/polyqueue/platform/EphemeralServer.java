package dev.polyqueue.platform;

import dev.polyqueue.launcher.ControlServer;
import dev.polyqueue.platform.http.OtherUsersValve;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.StringUtils;

/**
 * Implements {@code polyqueue.ephemeral}, which ties the server to its parent process, such as a test runner. The
 * server prints its URL to standard output and exits when its standard input is closed. The operating system closes
 * that pipe however the parent exits, so even {@code kill -9} leaves no server or file behind. Its data is in
 * {@link TemporaryStorage}.
 */
public final class EphemeralServer implements ApplicationContextInitializer<GenericApplicationContext> {

    private static final Logger log = LoggerFactory.getLogger("polyqueue");
    private static final String LOOPBACK = "127.0.0.1";

    @Override
    public void initialize(GenericApplicationContext context) {
        ConfigurableEnvironment environment = context.getEnvironment();
        Binder binder = Binder.get(environment);
        if (!binder.bind("polyqueue.ephemeral", Boolean.class).orElse(false)) {
            return;
        }
        if (!isShared(environment)) {
            context.registerBean(OwnerOnly.class, OwnerOnly::new);
        }
        Map<String, Object> defaults = Map.of("server.address", LOOPBACK, "polyqueue.port", "0");
        environment.getPropertySources().addLast(new MapPropertySource("ephemeral server", defaults));
        if (System.getProperty(ControlServer.SOCKET_PROPERTY) != null) {
            return; // a kept server reports its URL with each lease, and exits when idle
        }
        context.addApplicationListener(event -> {
            // Not earlier, because aborting the startup would leave files behind
            if (event instanceof ApplicationReadyEvent) {
                printUrl(environment);
                Thread.ofPlatform().name("standard-input").daemon().start(EphemeralServer::exitAtEndOfInput);
            }
        });
    }

    /** The launcher always passes an address, so only the variable shows what its user has asked for. */
    private static boolean isShared(ConfigurableEnvironment environment) {
        return System.getProperty(ControlServer.DIRECTORY_PROPERTY) == null
                ? environment.containsProperty("server.address")
                : StringUtils.hasText(System.getenv("SERVER_ADDRESS"));
    }

    private static final class OwnerOnly implements WebServerFactoryCustomizer<TomcatServletWebServerFactory> {

        @Override
        public void customize(TomcatServletWebServerFactory factory) {
            factory.addEngineValves(new OtherUsersValve());
        }
    }

    private static void printUrl(ConfigurableEnvironment environment) {
        String scheme = environment.containsProperty("server.ssl.bundle") ? "https" : "http";
        System.out.println(
                "POLYQUEUE_URL=" + scheme + "://" + LOOPBACK + ":" + environment.getProperty("local.server.port"));
    }

    private static void exitAtEndOfInput() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            log.debug("Cannot read standard input", e);
        }
        log.info("Standard input was closed, stopping the ephemeral server");
        System.exit(0);
    }
}
