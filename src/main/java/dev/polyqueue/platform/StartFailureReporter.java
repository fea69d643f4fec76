package dev.polyqueue.platform;

import dev.polyqueue.engine.transaction.Outage;
import dev.polyqueue.platform.database.DatabaseSetupException;
import dev.polyqueue.platform.log.PrintableLog;
import dev.polyqueue.platform.postgres.EmbeddedPostgresException;
import dev.polyqueue.platform.settings.InvalidSettingException;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringBootExceptionReporter;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.web.server.PortInUseException;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * Reports a startup failure in one line, without a stack trace, if its cause is external, such as an invalid setting.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class StartFailureReporter implements SpringBootExceptionReporter {

    private final ConfigurableApplicationContext context;

    /** Called by Spring Boot. */
    StartFailureReporter(ConfigurableApplicationContext context) {
        this.context = context;
    }

    @Override
    public boolean reportException(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            String message = message(cause);
            if (message != null) {
                return report(message);
            }
        }
        Outage outage = Outage.of(failure);
        return outage != null && report(outage.explanation(failure));
    }

    private static boolean report(String message) {
        LoggerFactory.getLogger("polyqueue").error(PrintableLog.MULTILINE, "Cannot start. {}", message);
        return true;
    }

    private @Nullable String message(Throwable cause) {
        return switch (cause) {
            case DatabaseSetupException _, EmbeddedPostgresException _ -> cause.getMessage();
            case InvalidSettingException bad -> bad.sentence();
            case BindException unreadable -> InvalidSettingException.describe(unreadable);
            case Throwable _
            when String.valueOf(cause.getMessage()).startsWith("Unable to load config data")
                    && cause.getCause() != null ->
                cause.getMessage() + ": " + cause.getCause().getMessage();
            // StartChecks has checked the port, but another program may have taken it since
            case PortInUseException taken -> ServerPort.describeTaken(taken.getPort());
            case java.net.BindException refused ->
                ServerPort.of(context.getEnvironment()).describe(refused);
            default -> null;
        };
    }
}
