package dev.polyqueue.platform;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Loads the classes that a start needs on a second thread, so that the main thread finds them ready.
 * {@code scripts/start-classes.sh} records their names. An outdated list only saves less time.
 */
public final class HeadStart {

    private static final Pattern CLASS_ARCHIVE = Pattern.compile("-XX:(SharedArchiveFile|ArchiveClassesAtExit|AOT)");

    private HeadStart() {}

    /** Returns at once. */
    public static void begin() {
        Thread.ofPlatform().name("head-start").daemon().start(() -> {
            List<String> options = ManagementFactory.getRuntimeMXBean().getInputArguments();
            if (helps(options, Runtime.getRuntime().availableProcessors())) {
                loadAll(HeadStart.class.getClassLoader());
            }
        });
    }

    /** With a class archive, the main thread loads classes just as quickly by itself. */
    static boolean helps(List<String> jvmOptions, int processors) {
        return processors > 1 && jvmOptions.stream().noneMatch(CLASS_ARCHIVE.asPredicate());
    }

    static void loadAll(ClassLoader loader) {
        try (InputStream list = loader.getResourceAsStream("dev/polyqueue/platform/start-classes.txt")) {
            if (list != null) {
                BufferedReader names = new BufferedReader(new InputStreamReader(list, StandardCharsets.UTF_8));
                names.lines().filter(line -> !line.startsWith("#")).forEach(name -> load(name, loader));
            }
        } catch (IOException | RuntimeException _) {
            // The server starts without this help, but an uncaught exception would stop it
        }
    }

    /** Asking for the constructors also verifies the class. None of its code runs, so the order cannot matter. */
    @SuppressWarnings("ReturnValueIgnored")
    private static void load(String name, ClassLoader loader) {
        try {
            Class.forName(name, false, loader).getDeclaredConstructors();
        } catch (ClassNotFoundException | LinkageError _) {
            // The list may be older than the libraries, or from another version of Java
        }
    }
}
