package dev.polyqueue.testing;

import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import net.bytebuddy.agent.ByteBuddyAgent;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.condition.OS;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * Keeps the tests away from the user's files, settings and cloud accounts, whether Maven or an IDE runs them. It gives
 * them their own home directory, and hides the variables and system properties that would configure a server or an SDK.
 * JUnit loads this class through {@code META-INF/services}.
 */
public final class TestEnvironment implements LauncherSessionListener {

    /** Marks an isolated environment, so that a test run that another test starts keeps what that test gives it. */
    public static final String ISOLATED = "TEST_ENVIRONMENT_ISOLATED";

    private static final Pattern HIDDEN_VARIABLE =
            Pattern.compile("(?i)(POLYQUEUE|AWS|OCI|ALIBABA_CLOUD|SPRING|SERVER|MANAGEMENT|LOGGING|OTEL)_.*"
                    + "|(HTTPS?|ALL|NO)_PROXY|.*JAVA_.*OPTIONS|XDG_(CACHE|CONFIG)_HOME|DEBUG|TRACE");

    /** In an IDE, these may come from {@code JAVA_TOOL_OPTIONS}. On macOS, Java also adds the system's proxies. */
    private static final Pattern HIDDEN_PROPERTY =
            Pattern.compile("(aws\\.|alibabacloud\\.|https?\\.proxy|socksProxy).*");

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        if (System.getenv(ISOLATED) != null) {
            return;
        }
        String usersHome = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
        Path home = Path.of("target", "test-home").toAbsolutePath();
        home.toFile().mkdirs();

        System.getProperties()
                .keySet()
                .removeIf(name -> HIDDEN_PROPERTY.matcher(name.toString()).matches());
        System.setProperty("user.home", home.toString());
        System.setProperty("jdk.httpclient.allowRestrictedHeaders", "host");
        // Each server opens its signing key's store, for which Java would hash the empty password 30,000 times
        List.of("keyPbe", "certPbe", "mac")
                .forEach(part -> System.setProperty("keystore.pkcs12." + part + "IterationCount", "1"));
        for (Map<String, String> variables : writableEnvironment()) {
            variables.keySet().removeIf(HIDDEN_VARIABLE.asMatchPredicate());
            List.of("HOME", "USERPROFILE", "LOCALAPPDATA").forEach(name -> variables.put(name, home.toString()));
            variables.put("AWS_EC2_METADATA_DISABLED", "true");
            variables.put("npm_config_userconfig", Path.of(usersHome, ".npmrc").toString()); // may name a registry
            variables.put(ISOLATED, "true");
        }
        SharedLoggingSystem.install();
    }

    /** Returns the maps behind {@link System#getenv}, because Java has no API for changing its own environment. */
    private static List<Map<String, String>> writableEnvironment() {
        openJavaBase();
        try {
            List<Map<String, String>> maps = new ArrayList<>();
            maps.add(read(System.getenv().getClass().getDeclaredField("m"), System.getenv()));
            if (OS.WINDOWS.isCurrentOs()) {
                Class<?> environment = Class.forName("java.lang.ProcessEnvironment");
                maps.add(read(environment.getDeclaredField("theCaseInsensitiveEnvironment"), null));
            }
            return maps;
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("Cannot hide the user's environment variables", e);
        }
    }

    /** Does what {@code --add-opens} does in {@code pom.xml}, where it saves the time for attaching an agent. */
    private static void openJavaBase() {
        Module base = Object.class.getModule();
        Module tests = TestEnvironment.class.getModule();
        Map<String, Set<Module>> opens = Map.of("java.util", Set.of(tests), "java.lang", Set.of(tests));
        if (!opens.keySet().stream().allMatch(name -> base.isOpen(name, tests))) {
            ByteBuddyAgent.install().redefineModule(base, Set.of(), Map.of(), opens, Set.of(), Map.of());
        }
    }

    @SuppressWarnings("unchecked")
    private static Map<String, String> read(Field variables, @Nullable Object owner) throws IllegalAccessException {
        variables.setAccessible(true);
        return (Map<String, String>) variables.get(owner);
    }

    /** Prepares a child process that gets the isolated environment too. */
    public static ProcessBuilder process(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command.toArray(String[]::new));
        builder.environment(); // without this call, the child inherits the operating system's copy
        return builder;
    }

    public static ProcessBuilder process(String... command) {
        return process(List.of(command));
    }
}
