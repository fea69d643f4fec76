package dev.polyqueue.platform;

import dev.polyqueue.platform.log.PrintableLog;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.util.Locale;
import java.util.StringJoiner;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.Environment;

/**
 * Logs when the server is ready, when it begins to stop, and when it has stopped. A missing line therefore indicates a
 * crash.
 */
public final class LifecycleLog implements ApplicationContextInitializer<GenericApplicationContext> {

    private static final Logger log = LoggerFactory.getLogger("polyqueue");
    private static final String NEXT_LINE = System.lineSeparator() + "  ";

    private volatile boolean stopping;

    @Override
    public void initialize(GenericApplicationContext context) {
        context.addApplicationListener(event -> log(event, context));
        // Registered before all beans, so it is destroyed after them
        context.getDefaultListableBeanFactory().registerDisposableBean("lifecycleLog", () -> {
            if (stopping) {
                log.info("Stopped");
            }
        });
    }

    private void log(ApplicationEvent event, ApplicationContext context) {
        if (event instanceof ApplicationReadyEvent && context instanceof WebServerApplicationContext) {
            log.info(
                    PrintableLog.MULTILINE,
                    "Polyqueue {}. Ready in {} s{}",
                    context.getEnvironment().getProperty("spring.application.version"),
                    secondsSinceStart(),
                    urls(context));
        } else if (event instanceof ContextClosedEvent closed && context.equals(closed.getApplicationContext())) {
            stopping = true;
            log.info("Stopping");
        }
    }

    private static String urls(ApplicationContext context) {
        Environment environment = context.getEnvironment();
        ServerProperties server = context.getBean(ServerProperties.class);
        String url = (Ssl.isEnabled(server.getSsl()) ? "https" : "http") + "://localhost:"
                + environment.getProperty("local.server.port");
        StringJoiner lines = new StringJoiner(NEXT_LINE, NEXT_LINE, "").add("Endpoint:   " + url);
        if (context.containsBean("queuesController")) {
            lines.add("Console:    " + url + "/console/");
        }
        if (environment.getProperty("springdoc.swagger-ui.enabled", Boolean.class, true)) {
            lines.add("Swagger UI: " + url + "/swagger-ui.html");
        }
        InetAddress address = server.getAddress();
        if (address != null && address.isLoopbackAddress()) {
            lines.add("Only this machine can connect. For containers, set SERVER_ADDRESS=0.0.0.0");
        }
        return lines.toString();
    }

    /** Measures from the JVM's start, because that is how long the user has waited. */
    private static String secondsSinceStart() {
        return String.format(
                Locale.ROOT, "%.1f", ManagementFactory.getRuntimeMXBean().getUptime() / 1000.0);
    }
}
