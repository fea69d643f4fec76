package dev.polyqueue.platform.settings;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Hides the environment variables that look like settings, but are meant for other programs. */
public final class ForeignVariables {

    private static final Set<String> NAMES = Set.of(
            // Common among LocalStack users, but they would turn on Spring Boot's debug logging
            "DEBUG",
            "TRACE",
            // Settings of the test clients and commands, which often share a shell or a CI job with the server
            "POLYQUEUE_URL",
            "POLYQUEUE_CA_FILE",
            "POLYQUEUE_JAR",
            "POLYQUEUE_DOWNLOAD_URL",
            "POLYQUEUE_IMAGE",
            "POLYQUEUE_KEEP_SECONDS",
            "POLYQUEUE_TIMEOUT",
            "POLYQUEUE_RESET_TIMEOUT");

    /** The commands' login. A server is told of these, because whoever sets them there may expect them to secure it. */
    private static final Set<String> LOGIN = Set.of("POLYQUEUE_USER", "POLYQUEUE_PASSWORD", "POLYQUEUE_PASSWORD_FILE");

    /** Matches the variables that Kubernetes and Docker links set for a service whose name begins with polyqueue. */
    private static final Pattern SERVICE_LINK = Pattern.compile(
            "POLYQUEUE_((.+_)?(SERVICE_(HOST|PORT)|PORT_\\d+_(TCP|UDP|SCTP))(_.+)?|(\\d+_)?(NAME|ENV_.+))");

    private static final Pattern SERVICE_ADDRESS = Pattern.compile("(tcp|udp|sctp)://.*");

    private ForeignVariables() {}

    /** Removes these variables from the Spring environment. Call this before logging is set up. */
    public static void hide(ConfigurableEnvironment environment) {
        hide(environment, Set.of());
    }

    /** Like {@link #hide}, for a command, which shares its shell with those that log in to a server. */
    public static void hideFromCommand(ConfigurableEnvironment environment) {
        hide(environment, LOGIN);
    }

    private static void hide(ConfigurableEnvironment environment, Set<String> more) {
        String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        if (environment.getPropertySources().get(name) instanceof SystemEnvironmentPropertySource all) {
            Map<String, Object> own = new HashMap<>(all.getSource());
            own.keySet().removeAll(more);
            own.entrySet().removeIf(variable -> isForeign(variable.getKey(), String.valueOf(variable.getValue())));
            environment.getPropertySources().replace(name, new SystemEnvironmentPropertySource(name, own));
        }
    }

    private static boolean isForeign(String name, String value) {
        return NAMES.contains(name)
                || SERVICE_LINK.matcher(name).matches()
                || name.endsWith("_PORT") && SERVICE_ADDRESS.matcher(value).matches();
    }
}
