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
            Polyqueue is a queue server compatible with Amazon SQS and SNS, OCI Queue and Alibaba Cloud MNS.

            Usage: java -jar polyqueue.jar [--<setting>=<value> ...]
                   java -jar polyqueue.jar lease | status | stop | prepare

            The server runs until you press Ctrl-C or send it SIGTERM. All settings are optional. Common settings:

              --polyqueue.port=9324                 The port for all APIs; 0 picks a free port
              --server.address=0.0.0.0              Let containers and other machines connect. By default, a server
                                                    without keys accepts connections only from this machine
              --polyqueue.data-dir=polyqueue-data   The directory for the bundled PostgreSQL and its data
              --polyqueue.database.url=<url>        Use your own PostgreSQL instead of the bundled one, such as
                                                    postgres://user:password@host:5432/name
              --polyqueue.throwaway=true            Start empty, keep no data, and do not wait for the disk
              --polyqueue.ephemeral=true            The same, but also pick a free port, print POLYQUEUE_URL=<url>, and
                                                    exit when standard input is closed
              --polyqueue.queues=<file>             Create the queues and topics declared in a YAML file
              --polyqueue.keys-file=<file>          Require the keys and logins listed in a YAML file. Without keys,
                                                    anyone who can connect has full access
              --polyqueue.aws.region=us-east-1      The region for requests that do not specify one
              --polyqueue.aws.public-base-url=<url> The base for SQS and SNS URLs. Defaults to the address that the
                                                    request was sent to

            To speed up test runs, the test clients keep up to two servers running for 30 minutes after their last use.
            These commands manage the kept servers and the cache:

              lease    Reserve a clean server, print POLYQUEUE_URL=<url>, and hold it until standard input is closed.
                       The server is not kept if CI or POLYQUEUE_EPHEMERAL=true is set in the environment
              status   List the kept servers
              stop     Stop the kept servers and delete their data
              prepare  Fill the cache that lets test servers start faster, so that a CI job can save it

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
