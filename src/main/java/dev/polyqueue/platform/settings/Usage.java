package dev.polyqueue.platform.settings;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.support.PropertiesLoaderUtils;

/** The output of {@code --help} and {@code --version}. */
public final class Usage {

    private static final Set<String> HELP = Set.of("--help", "-h");
    private static final String VERSION = "--version";

    private static final String MAIN = """
            Polyqueue, a message queue server that speaks Amazon SQS and SNS, OCI Queue and Alibaba Cloud MNS.

            Usage: java -jar polyqueue.jar [--<setting>=<value> ...]
                   java -jar polyqueue.jar lease | status | stop

            The test clients keep up to two servers between test runs, for 30 minutes after the last:

              lease    Gets a clean server, prints POLYQUEUE_URL=<url>, and holds it until standard input is closed.
                       With CI or POLYQUEUE_EPHEMERAL=true in the environment, the server is not kept
              status   Shows the kept servers
              stop     Ends the kept servers and deletes their data

            The server runs until it gets Ctrl-C or SIGTERM. No setting is required. The most common ones:

              --polyqueue.port=9324                 The port for all APIs; 0 picks a free one
              --server.address=0.0.0.0              Lets containers and other machines connect; without keys, only
                                                    this machine can by default
              --polyqueue.data-dir=polyqueue-data   The directory for the bundled PostgreSQL and its data
              --polyqueue.database.url=<url>        The PostgreSQL to use instead of the bundled one, such as
                                                    postgres://user:password@host:5432/name
              --polyqueue.ephemeral=true            Keeps no data, takes a free port, prints POLYQUEUE_URL=<url>, and
                                                    ends when its standard input is closed
              --polyqueue.queues=<file>             Creates the queues and topics that a YAML file declares
              --polyqueue.keys-file=<file>          Requires the keys and logins in a YAML file; without keys,
                                                    everyone who can connect may do everything
              --polyqueue.aws.region=us-east-1      The region for requests that do not name one
              --polyqueue.aws.public-base-url=<url> The base of SQS and SNS URLs, by default the address that the
                                                    request was sent to

            All settings, as environment variables with their defaults:

            """;

    private Usage() {}

    /**
     * Returns the output that the arguments ask for, ending in a line break, or null if the server is to start.
     *
     * @param application the class whose package contains the list of settings records
     */
    public static @Nullable String answer(String[] arguments, Class<?> application) {
        List<String> all = List.of(arguments);
        if (all.stream().anyMatch(HELP::contains)) {
            return text(application);
        }
        return all.contains(VERSION) ? "Polyqueue " + version() + "\n" : null;
    }

    private static String version() {
        try {
            return PropertiesLoaderUtils.loadProperties(new ClassPathResource("application.properties"))
                    .getProperty("spring.application.version");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String text(Class<?> application) {
        return SettingsRecord.of(application).stream()
                .flatMap(SettingsRecord::settings)
                .map(Usage::line)
                .collect(Collectors.joining(
                        "", MAIN, "\ndocs/operations/configuration.md describes each setting and its valid values.\n"));
    }

    private static String line(KnownSetting setting) {
        String variable = setting.variables().findFirst().orElseThrow();
        return setting.defaultValue().isEmpty()
                ? "  " + variable + "\n"
                : String.format("  %-40s %s%n", variable, setting.defaultValue());
    }
}
