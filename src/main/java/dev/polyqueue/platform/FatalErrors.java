package dev.polyqueue.platform;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.springframework.boot.SpringApplication;

/**
 * Ends the process when a thread dies or memory runs out, so that it is restarted instead of looking healthy while it does nothing.
 * Nothing is lost, because everything that was acknowledged is in the database.
 *
 * <p>Java's {@code -XX:+ExitOnOutOfMemoryError} cannot be turned on by the program, and misses direct memory. Tomcat, Spring
 * and our own code catch an {@link OutOfMemoryError}, often as the cause of something else, but they all pass it to a logger. So it is
 * recognized there, at any level, even one that is turned off. Code that swallows a failure must log it at least with {@code debug}.
 */
public final class FatalErrors {

    /** The same as that of {@code -XX:+ExitOnOutOfMemoryError}. */
    private static final int EXIT_STATUS = 3;

    /** Causes can form a cycle. */
    private static final int MAX_CAUSES = 20;

    private final org.slf4j.Logger log = LoggerFactory.getLogger("polyqueue");
    private boolean ending;

    /** Dropped to make room for the last log line. */
    @SuppressWarnings("unused")
    private byte @Nullable [] reserve = new byte[1 << 20];

    private FatalErrors() {}

    /** Affects the whole JVM, so it is only for a server that has one to itself. */
    public static void endProcessOf(SpringApplication server) {
        server.addInitializers(
                context -> new FatalErrors().install()); // after Spring Boot has reset the logging system
    }

    private void install() {
        Thread.setDefaultUncaughtExceptionHandler(this::halt);
        ((LoggerContext) LoggerFactory.getILoggerFactory()).addTurboFilter(new OutOfMemoryFilter());
    }

    /** Skips the orderly shutdown, which needs memory and would wait for the dead thread. Other threads that fail wait here. */
    private synchronized void halt(Thread thread, Throwable failure) {
        if (ending) {
            return; // called for the log line below
        }
        ending = true;
        try {
            reserve = null;
            if (isOutOfMemory(failure)) {
                log.error(
                        "Exiting, because Java is out of memory. Raise -Xmx or lower POLYQUEUE_MEMORY_BUDGET", failure);
            } else {
                log.error("Exiting, because the thread {} has died", thread.getName(), failure);
            }
            // Only on Linux does the kernel stop the bundled PostgreSQL with its parent
            ProcessHandle.current().children().forEach(ProcessHandle::destroy);
        } finally {
            Runtime.getRuntime().halt(EXIT_STATUS);
        }
    }

    /** Allocates nothing. */
    private static boolean isOutOfMemory(Throwable failure) {
        Throwable cause = failure;
        for (int i = 0; cause != null && i < MAX_CAUSES; i++, cause = cause.getCause()) {
            if (cause instanceof OutOfMemoryError) {
                return true;
            }
        }
        return false;
    }

    /** Logback asks such a filter before it looks at the level. */
    private final class OutOfMemoryFilter extends TurboFilter {

        @Override
        public FilterReply decide(
                @Nullable Marker marker,
                Logger logger,
                Level level,
                @Nullable String format,
                @Nullable Object @Nullable [] arguments,
                @Nullable Throwable thrown) {
            Object last = thrown == null && arguments != null && arguments.length > 0
                    ? arguments[arguments.length - 1]
                    : thrown;
            if (last instanceof Throwable failure && isOutOfMemory(failure)) {
                halt(Thread.currentThread(), failure);
            }
            return FilterReply.NEUTRAL;
        }
    }
}
