package dev.polyqueue.bench;

import dev.polyqueue.platform.postgres.EmbeddedPostgres;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;

/** Polyqueue with its default settings and its bundled PostgreSQL, unless the options say otherwise. */
final class Polyqueue implements Contender {

    static final Request READINESS = new Request("GET", "/actuator/health/readiness", "", "");

    @Option(
            names = "--add",
            required = true,
            paramLabel = "NAME",
            description = "Add a Polyqueue contender, configured by the options that follow")
    private String name;

    @Option(names = "--jar", paramLabel = "FILE", description = "The jar to run instead of target/polyqueue.jar")
    private Path jar = Path.of("target", "polyqueue.jar");

    @Option(
            names = "--database",
            paramLabel = "URL",
            description = "A JDBC URL with user and password, for PostgreSQL or Citus")
    private String databaseUrl;

    @Option(
            names = "--workers",
            paramLabel = "N",
            description = "Start a Citus cluster with N workers, or plain PostgreSQL for 0, and limit each node to "
                    + ThrottledCluster.CPU_PERCENT + "%% of a core")
    private Integer workers;

    @Option(names = "--servers", paramLabel = "N", description = "How many servers share the database")
    private int servers = 1;

    @Option(
            names = "--delay",
            paramLabel = "MS",
            description = "Milliseconds to add to each round trip to the database")
    private int delayMillis;

    // Arrays, because picocli would share one collection among the contenders
    @Option(
            names = "--with",
            paramLabel = "OPTION",
            description = "A JVM or server option, such as --with=-Xmx1g or --with=--polyqueue.console=off")
    private String[] options = {};

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "CASE",
            description = "Run only these cases, and leave the contender out of the chart")
    private String[] onlyCases = {};

    @ArgGroup(exclusive = false)
    private Running running;

    static final class Running {

        @Option(
                names = "--url",
                required = true,
                paramLabel = "URL",
                description = "Use a server that is already running on this machine")
        private URI url;

        @Option(names = "--pid", required = true, paramLabel = "PID", description = "That server's process ID")
        private long pid;
    }

    /** @param onlyCases their names; none for all */
    static Polyqueue of(String name, int servers, int delayMillis, String... onlyCases) {
        Polyqueue polyqueue = new Polyqueue();
        polyqueue.name = name;
        polyqueue.servers = servers;
        polyqueue.delayMillis = delayMillis;
        polyqueue.onlyCases = onlyCases;
        return polyqueue;
    }

    /** One server from that jar, with its bundled PostgreSQL. */
    static Polyqueue of(String name, Path jar, String... options) {
        Polyqueue polyqueue = of(name, 1, 0);
        polyqueue.jar = jar;
        polyqueue.options = options;
        return polyqueue;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public boolean runs(Case candidate) {
        return !isVariant() || List.of(onlyCases).contains(candidate.name());
    }

    /** Whether it runs only some of the cases. */
    boolean isVariant() {
        return onlyCases.length > 0;
    }

    @Override
    public void start(Deployment deployment) throws Exception {
        if (workers != null && (workers < 0 || databaseUrl != null || running != null || delayMillis > 0)) {
            throw new IllegalArgumentException(
                    "--workers must be at least 0, and cannot be used with --database, --url or --delay");
        }
        if (running != null) {
            ProcessHandle server = ProcessHandle.of(running.pid).orElseThrow();
            deployment.addServer(running.url, server);
            deployment.setDatabase(databaseUrl == null ? Database.bundledWith(server) : new Database(databaseUrl));
            return;
        }
        Path data = deployment.data();
        if (databaseUrl != null) {
            deployment.setDatabase(new Database(databaseUrl));
        } else if (workers != null) {
            ThrottledCluster cluster = deployment.closeLater(new ThrottledCluster(workers));
            deployment.setDatabase(cluster.awaitDatabase());
            options = Stream.concat(Stream.of(options), cluster.serverOptions().stream())
                    .toArray(String[]::new);
        } else if (delayMillis > 0 || servers > 1) {
            // a server that starts its own PostgreSQL expects to be alone on it, and wakes no other
            EmbeddedPostgres postgres = deployment.closeLater(EmbeddedPostgres.start(data));
            deployment.setDatabase(Database.of(postgres.url(), postgres.username(), postgres.password()));
        } else {
            deployment.setDatabase(Database.bundledWith(startServer(deployment, "--polyqueue.data-dir=" + data)));
        }
        Database database = deployment.database();
        if (delayMillis > 0) {
            database = deployment
                    .closeLater(new DelayingProxy(database, Duration.ofMillis(delayMillis)))
                    .database();
        }
        while (deployment.servers() < servers) {
            startServer(deployment, "--polyqueue.database.url=" + database.url());
        }
    }

    private ProcessHandle startServer(Deployment deployment, String database) throws Exception {
        return deployment.startJava(
                port -> {
                    List<String> arguments = new ArrayList<>();
                    Stream.of(options)
                            .filter(option -> !option.startsWith("--"))
                            .forEach(arguments::add);
                    arguments.addAll(List.of(
                            "-jar",
                            jar.toString(),
                            "--server.address=127.0.0.1",
                            "--polyqueue.port=" + port,
                            database));
                    Stream.of(options).filter(option -> option.startsWith("--")).forEach(arguments::add);
                    return arguments;
                },
                READINESS);
    }
}
