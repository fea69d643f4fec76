package dev.polyqueue.platform.settings;

import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.hibernate.validator.constraints.time.DurationMin;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.bind.Name;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;
import org.springframework.util.unit.DataSize;

/**
 * The settings {@code polyqueue.*}. Each can be given as an environment variable ({@code POLYQUEUE_DATA_DIR}), a system
 * property or an argument ({@code --polyqueue.data-dir=}).
 *
 * @param port the port for all APIs. {@code 0} picks a free port, which the server logs when it is ready
 * @param additionalPorts extra ports that behave like the main port and share its limits. The container image sets this
 *     to {@code 4566,4576,9325}, the ports used by LocalStack and ElasticMQ's web UI
 * @param dataDir the directory for the bundled PostgreSQL and its data
 * @param throwaway whether the server keeps no data. It starts empty in a temporary directory, and the bundled
 *     PostgreSQL does not wait for the disk. In the container image, Java also uses only its quick compiler. Cannot be
 *     combined with a data directory or an external database
 * @param ephemeral whether the server is for a single test run. An ephemeral server keeps no data either. It uses a
 *     free loopback port, prints {@code POLYQUEUE_URL=<url>} when it is ready, and exits when its standard input is
 *     closed
 * @param database the external database, if any
 * @param allowedHosts extra host names that clients can use to reach the server, such as {@code queues.example},
 *     {@code *.example.com} for all subdomains, or {@code *} for any name. With keys or logins, only browser requests
 *     are checked. The server always allows IP addresses, names without a dot, the machine's own name, the hosts in
 *     public base URLs, the clouds' queue endpoints, LocalStack's names, and names that end in {@code .localhost},
 *     {@code .localdomain}, {@code .local}, {@code .internal}, {@code .svc}, {@code .test} or {@code .home.arpa}
 * @param forwardedHeaders whether to trust the {@code X-Forwarded-For}, {@code -Host}, {@code -Port}, {@code -Proto}
 *     and {@code -Prefix} headers. The APIs also read {@code Forwarded}. Turn this on only behind a proxy that sets or
 *     removes all of these headers
 * @param idleTimeout how long a connection can be idle before the server closes it. Keep it longer than your clients'
 *     and proxies' idle timeouts, so that they never send a request on a closing connection
 * @param transferTimeout how long a client has to send a request body or read a response
 * @param testTools whether the test tools under {@code /_polyqueue/} are on. Without logins, anyone who can reach the
 *     port can use them. By default, they are on only if the server uses the bundled PostgreSQL and has no keys or
 *     logins
 * @param historySize the memory limit for the test tools' message history. The request journal can use an additional
 *     quarter of this amount. The oldest entries are dropped first. Defaults to {@code 64MB} or one sixteenth of the
 *     heap, whichever is less
 * @param memoryBudget the memory limit for messages in requests and responses. At the limit, receives return fewer
 *     messages and requests are throttled. Defaults to one eighth of the heap. The minimum is {@code 8MB}
 * @param definitionLimit the size limit for all stored queues, topics, subscriptions and mappings together. At the
 *     limit, requests that would add to them are refused. Defaults to one twelfth of the heap
 * @param tls the server's certificate
 * @param cluster how servers that share a database work together
 */
@ConfigurationProperties(PolyqueueSettings.PREFIX)
public record PolyqueueSettings(
        @DefaultValue("9324")
        @Min(value = 0, message = "must be at least {value}")
        @Max(value = 65_535, message = "must be at most {value}")
        int port,

        @DefaultValue List<Integer> additionalPorts,
        @DefaultValue("polyqueue-data") String dataDir,
        @DefaultValue("false") boolean throwaway,
        @DefaultValue("false") boolean ephemeral,
        @DefaultValue List<String> allowedHosts,
        @DefaultValue("false") boolean forwardedHeaders,

        @DefaultValue("75s") @DurationMin(seconds = 1, message = "must be at least 1s")
        Duration idleTimeout,

        @DefaultValue("60s") @DurationMin(seconds = 1, message = "must be at least 1s")
        Duration transferTimeout,

        @Nullable Boolean testTools,
        @Nullable DataSize historySize,
        @Nullable DataSize memoryBudget,
        @Nullable DataSize definitionLimit,
        @DefaultValue Database database,
        @DefaultValue TlsSettings tls,
        @DefaultValue Cluster cluster) {

    static final String PREFIX = "polyqueue";

    /**
     * @param notifications whether servers use LISTEN and NOTIFY to wake each other's long polls. If {@code false}, or
     *     behind a connection pooler in transaction mode, they check for messages twice a second instead
     */
    public record Cluster(@DefaultValue("true") boolean notifications) {}

    /**
     * The settings {@code polyqueue.database.*}.
     *
     * @param url the PostgreSQL database to use instead of the bundled one: {@code jdbc:postgresql://host:5432/name} or
     *     {@code postgres://user:password@host:5432/name}. Add {@code ?currentSchema=name} to use a schema in a shared
     *     database
     * @param user the database user, if it is not in the URL
     * @param password the database password, if it is not in the URL
     * @param passwordFile a file that contains the database password. It is read for each new connection, so the
     *     password can change without a restart
     * @param nodes the Citus nodes that handle sends, receives and deletes, such as
     *     {@code worker-1:5432,worker-2:5432}. Each queue uses the node that stores it, if that is listed. By default,
     *     everything goes through the coordinator in the URL
     * @param startupWait how long to wait at startup for the database to respond
     * @param timeout how long a request waits for the database. A connection that does not respond within this time is
     *     replaced
     * @param idleTransactionTimeout how long a server that freezes during a transaction can hold its locks
     * @param lockTimeout how long a transaction waits for a lock before it yields to other queues and retries
     * @param writers the number of threads that send, receive and delete messages in batches, for each of the Citus
     *     nodes if any are listed. A queue uses one thread at a time
     */
    public record Database(
            @Nullable String url,
            @Nullable String user,
            @Nullable String password,
            @Nullable String passwordFile,
            @DefaultValue List<String> nodes,

            @Name("wait") @DefaultValue("60s") @DurationMin(message = "must not be negative")
            Duration startupWait,

            @DefaultValue("15s") @DurationMin(seconds = 1, message = "must be at least 1s")
            Duration timeout,

            @DefaultValue("10s") @DurationMin(seconds = 1, message = "must be at least 1s")
            Duration idleTransactionTimeout,

            @DefaultValue("300ms") @DurationMin(millis = 1, message = "must be at least 1ms")
            Duration lockTimeout,

            @DefaultValue("1")
            @Min(value = 1, message = "must be at least {value}")
            @Max(value = 4, message = "must be at most {value}")
            int writers) {

        /** Refuses a user, a password or nodes without the URL of a database. */
        public Database {
            if (!StringUtils.hasText(url)) {
                refuseWithoutUrl("user", user);
                refuseWithoutUrl("password", password);
                refuseWithoutUrl("password-file", passwordFile);
                refuseWithoutUrl("nodes", String.join(",", nodes));
            }
        }

        public DatabaseTimeouts timeouts() {
            return new DatabaseTimeouts(timeout, idleTransactionTimeout, lockTimeout);
        }

        /** Whether a database is to be used instead of the bundled one. */
        public boolean isGiven() {
            return StringUtils.hasText(url);
        }

        private static void refuseWithoutUrl(String name, @Nullable String value) {
            if (StringUtils.hasText(value)) {
                throw new InvalidSettingException(
                        "polyqueue.database." + name + " is set, but polyqueue.database.url is not. "
                                + "Set both to use your own PostgreSQL, or neither to use the bundled one");
            }
        }

        /** Omits the password and the URL, which may contain it. */
        @Override
        public String toString() {
            return "Database[user=" + user + ", wait=" + startupWait + "]";
        }
    }

    /** @throws InvalidSettingException if the data directory is not a valid path, or a value is out of range */
    public PolyqueueSettings {
        if (additionalPorts.stream().anyMatch(each -> each == null || each < 1 || each > 65_535)) {
            throw new InvalidSettingException(
                    "polyqueue.additional-ports must be numbers from 1 to 65535, but is " + additionalPorts);
        }
        if (dataDir.isBlank() || path(dataDir).toString().isEmpty()) {
            throw new InvalidSettingException("polyqueue.data-dir must not be empty");
        }
        if (memoryBudget != null && memoryBudget.toBytes() < MemoryBudget.MIN_BYTES) {
            throw new InvalidSettingException("polyqueue.memory-budget must be at least 8MB");
        }
        if (definitionLimit != null && definitionLimit.isNegative()) {
            throw new InvalidSettingException("polyqueue.definition-limit must not be negative");
        }
    }

    /** Reads the settings before any beans exist, since the database starts first. */
    public static PolyqueueSettings of(Environment environment) {
        return Binder.get(environment).bindOrCreate(PREFIX, PolyqueueSettings.class);
    }

    /** The additional ports, without duplicates and without the main port. */
    public List<Integer> portsBesides(int mainPort) {
        return additionalPorts.stream()
                .filter(each -> each != mainPort)
                .distinct()
                .toList();
    }

    public boolean hasTestTools() {
        return testTools == null ? !database.isGiven() : testTools;
    }

    /** The memory for the request journal, in bytes. */
    public long journalBytes() {
        return historyBytes() / 4;
    }

    /** The memory for the message history, in bytes. Reading the history can take the same amount again. */
    public long historyBytes() {
        return historySize == null
                ? Math.min(
                        DataSize.ofMegabytes(64).toBytes(), Runtime.getRuntime().maxMemory() / 16)
                : historySize.toBytes();
    }

    /** The budget for messages in memory, in bytes. */
    public long memoryBudgetBytes() {
        return memoryBudget == null
                ? Math.max(MemoryBudget.MIN_BYTES, Runtime.getRuntime().maxMemory() / 8)
                : memoryBudget.toBytes();
    }

    /** The limit for all stored definitions, in bytes. */
    public long definitionLimitBytes() {
        return definitionLimit == null ? Runtime.getRuntime().maxMemory() / 12 : definitionLimit.toBytes();
    }

    public Path dataDirectory() {
        return path(dataDir);
    }

    private static Path path(String text) {
        try {
            return Path.of(text);
        } catch (InvalidPathException e) {
            throw new InvalidSettingException(
                    "polyqueue.data-dir is not a valid path: " + text + " (" + e.getReason()
                            + "). Try a path with only ASCII characters.",
                    e);
        }
    }
}
