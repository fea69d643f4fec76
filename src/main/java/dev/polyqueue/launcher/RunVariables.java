package dev.polyqueue.launcher;

import dev.polyqueue.cache.JavaOptions;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** A test run's environment variables: the launcher's settings among them, and those that a server inherits. */
record RunVariables(Map<String, String> all) {

    static final Duration DEFAULT_KEEP_TIME = Duration.ofMinutes(30);

    private static final String QUEUES = "POLYQUEUE_QUEUES";
    private static final String KEEP_SECONDS = "POLYQUEUE_KEEP_SECONDS";

    /** Variables meant for the tests, the application or another server, which this server must not read. */
    private static final Pattern FOREIGN = Pattern.compile("(POLYQUEUE|SPRING|SERVER|MANAGEMENT|LOGGING|OTEL)_.*");

    /**
     * A run may choose the settings that change how the APIs behave. Misspelled names match too, so that the server
     * refuses them. Each test client has the same two patterns, for containers.
     */
    static final Pattern CHOOSABLE =
            Pattern.compile("POLYQUEUE_.*(AWS|SQS|SNS|LAMBDA|OCI|MNS|PUSH|HISTORY|MEMORY|STRICT|ENFORCE|LENIENT).*");

    static final Pattern NEVER_CHOSEN = Pattern.compile("KEY|SECRET|PASSWORD|PUBLIC|CORS|(?<!BASE)_URL$");

    private static final Pattern GARBAGE_COLLECTOR = Pattern.compile("-XX:\\+Use(G1|Parallel|Z|Shenandoah)GC");

    /** Java and PostgreSQL need these to run on Linux, macOS and Windows. */
    private static final Pattern SYSTEM = Pattern.compile("PATH|HOME|USER|LANG|LC_.*|LOCPATH|LOCALE_ARCHIVE|TZ|TMPDIR"
            + "|XDG_CACHE_HOME|(DY)?LD_LIBRARY_PATH|SYSTEMROOT|SYSTEMDRIVE|WINDIR|COMSPEC|PATHEXT"
            + "|TEMP|TMP|USERPROFILE|LOCALAPPDATA");

    /** Ignores agents, so that a run in a debugger gets the same server as other runs. */
    RunVariables {
        all = new HashMap<>(all);
        JavaOptions.removeAgents(all);
    }

    /**
     * Whether the server may outlive the run. An ElasticMQ configuration file contains settings, so it needs a new
     * server.
     */
    boolean allowKeeping() {
        return !isOn("CI")
                && !isOn("POLYQUEUE_EPHEMERAL")
                && Arrays.stream(queueFiles().split(",", -1))
                        .noneMatch(file -> file.strip().endsWith(".conf"));
    }

    private boolean isOn(String name) {
        return !all.getOrDefault(name, "").matches("(?i)\\s*|false|0|no|off");
    }

    String queueFiles() {
        return all.getOrDefault(QUEUES, "");
    }

    /** @throws InvalidLeaseException if the variable is not a number */
    Duration keepTime() {
        String seconds = all.getOrDefault(KEEP_SECONDS, "");
        if (!seconds.matches("\\d{0,9}")) {
            throw new InvalidLeaseException(KEEP_SECONDS + " must be a number of seconds, but is \"" + seconds + "\"");
        }
        return seconds.isEmpty() ? DEFAULT_KEEP_TIME : Duration.ofSeconds(Long.parseLong(seconds));
    }

    /** These change how a server behaves, so a kept server is reused only by runs with the same values. */
    SortedMap<String, String> settings() {
        return select(RunVariables::isSetting);
    }

    private static boolean isSetting(String name) {
        return JavaOptions.VARIABLE.matcher(name).matches()
                || name.equals("SERVER_ADDRESS") // admits the machine's other users. The server stays on loopback
                || (CHOOSABLE.matcher(name).matches()
                        && !NEVER_CHOSEN.matcher(name).find());
    }

    /** Whether the options that every JVM of the run gets name a garbage collector. */
    boolean hasGarbageCollectorOption() {
        return settings().values().stream().anyMatch(GARBAGE_COLLECTOR.asPredicate());
    }

    /** A kept server outlives the run, so it gets only what it needs, and none of the run's secrets. */
    Map<String, String> ofKeptServer() {
        return select(SYSTEM.asMatchPredicate().or(RunVariables::isSetting));
    }

    /** An ephemeral server inherits more, because an ElasticMQ configuration file can refer to any variable. */
    Map<String, String> ofEphemeralServer() {
        return select(FOREIGN.asMatchPredicate().negate().or(QUEUES::equals).or(RunVariables::isSetting));
    }

    /** Matches names in upper case, because Spring Boot and Windows ignore their case. */
    private SortedMap<String, String> select(Predicate<String> upperCaseName) {
        SortedMap<String, String> selected = new TreeMap<>(all);
        selected.keySet().removeIf(name -> !upperCaseName.test(name.toUpperCase(Locale.ROOT)));
        return selected;
    }
}
