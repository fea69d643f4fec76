package dev.polyqueue.junit;

import dev.polyqueue.junit.PolyqueueTest.Account;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the settings from system properties, environment variables and the annotation. */
final class TestSettings {

    /** The same two patterns as in the server's launcher. */
    private static final Pattern CHOOSABLE =
            Pattern.compile("POLYQUEUE_.*(AWS|SQS|SNS|LAMBDA|OCI|MNS|PUSH|HISTORY|MEMORY|STRICT|ENFORCE|LENIENT).*");

    private static final Pattern NEVER_CHOSEN = Pattern.compile("KEY|SECRET|PASSWORD|PUBLIC|CORS|(?<!BASE)_URL$");

    private TestSettings() {}

    /** The server settings that the run has chosen, as environment variables. System properties take precedence. */
    static Map<String, String> ofServer() {
        Map<String, String> settings = new TreeMap<>();
        System.getenv().forEach((name, value) -> settings.put(name.toUpperCase(Locale.ROOT), value));
        for (String name : System.getProperties().stringPropertyNames()) {
            settings.put(name.replaceAll("[.-]", "_").toUpperCase(Locale.ROOT), System.getProperty(name, ""));
        }
        settings.keySet()
                .removeIf(name -> !CHOOSABLE.matcher(name).matches()
                        || NEVER_CHOSEN.matcher(name).find());
        return settings;
    }

    /**
     * For {@code reset-timeout}, reads {@code polyqueue.reset-timeout}, falling back to
     * {@code POLYQUEUE_RESET_TIMEOUT}.
     */
    static Optional<String> find(String name) {
        String variable = "POLYQUEUE_" + name.replace('-', '_').toUpperCase(Locale.ROOT);
        return Optional.ofNullable(System.getProperty("polyqueue." + name, System.getenv(variable)))
                .filter(value -> !value.isBlank());
    }

    static String timeout() {
        return find("timeout").orElse("10s");
    }

    static String resetTimeout() {
        return find("reset-timeout").orElse("3s");
    }

    static String resetTimeout(PolyqueueTest annotation) {
        return annotation.resetTimeout().isEmpty() ? resetTimeout() : annotation.resetTimeout();
    }

    static boolean usesDefaultAccounts(PolyqueueTest annotation) {
        return annotation.account() == Account.DEFAULT;
    }

    static QueueFile queueFile(PolyqueueTest annotation, Class<?> testClass) {
        Map<String, String> parameters = new TreeMap<>();
        for (String parameter : annotation.parameters()) {
            String[] parts = parameter.split("=", 2);
            if (parts.length < 2) {
                throw new IllegalArgumentException("A parameter must look like Stage=test, not " + parameter);
            }
            parameters.put(parts[0].strip(), parts[1].strip());
        }
        List<String> names =
                Stream.of(annotation.queues()).filter(name -> !name.isEmpty()).toList();
        return QueueFile.read(names, name -> read(name, testClass), parameters);
    }

    private static byte @Nullable [] read(String name, Class<?> testClass) {
        try (InputStream resource = testClass.getResourceAsStream("/" + name.replaceFirst("^(classpath:)?/?", ""))) {
            if (resource != null) {
                return resource.readAllBytes();
            }
            return QueueFile.readFile(name.replaceFirst("^classpath:", ""));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the queue file " + name, e);
        }
    }
}
