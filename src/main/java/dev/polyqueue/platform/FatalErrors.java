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
 * Halts the JVM when a thread dies or memory runs out, so that the server is restarted instead of looking healthy while
 * doing nothing. Nothing is lost, because everything acknowledged is in the database.
 *
 * <p>{@code -XX:+ExitOnOutOfMemoryError} cannot be enabled at run time, and does not cover direct memory. Tomcat,
 * Spring and our own code may catch an {@link OutOfMemoryError}, often wrapped in another exception, but they all log
 * it. A Logback filter therefore detects it, even at disabled log levels. Code that swallows an exception must log it
 * at least at {@code debug}, as {@link dev.polyqueue.engine.transaction.FailureLog} does.
 */
public final class FatalErrors {

    /** The exit status of {@code -XX:+ExitOnOutOfMemoryError}. */
    private static final int EXIT_STATUS = 3;

    /** Bounds the walk over an exception's causes, which can form a cycle. */
    private static final int MAX_CAUSES = 20;

    private final org.slf4j.Logger log = LoggerFactory.getLogger("polyqueue");
    private boolean ending;

    /** Memory that is released to make room for the last log line. */
    @SuppressWarnings("unused")
    private byte @Nullable [] reserve = new byte[1 << 20];

    private FatalErrors() {}

    /** Installs the handlers. They affect the whole JVM, so call this only if the server runs alone in it. */
    public static void installFor(SpringApplication server) {
        server.addInitializers(_ -> new FatalErrors().install()); // after Spring Boot has reset the logging system
    }

    private void install() {
        Thread.setDefaultUncaughtExceptionHandler(this::halt);
        ((LoggerContext) LoggerFactory.getILoggerFactory()).addTurboFilter(new OutOfMemoryFilter());
    }

    /**
     * Skips the graceful shutdown, which needs memory and would wait for the dead thread. Other failing threads block
     * here.
     */
    private synchronized void halt(Thread thread, Throwable failure) {
        if (ending) {
            return; // re-entered by the log call below
        }
        ending = true;
        try {
            reserve = null;
            if (isOutOfMemory(failure)) {
                log.error(
                        "Exiting because Java is out of memory. Raise -Xmx or lower POLYQUEUE_MEMORY_BUDGET", failure);
            } else {
                log.error("Exiting because the thread {} died", thread.getName(), failure);
            }
            // Only on Linux does the kernel stop the bundled PostgreSQL with its parent
            ProcessHandle.current().children().forEach(ProcessHandle::destroy);
        } finally {
            Runtime.getRuntime().halt(EXIT_STATUS);
        }
    }

    /** This method must not allocate memory. */
    private static boolean isOutOfMemory(Throwable failure) {
        Throwable cause = failure;
        for (int i = 0; cause != null && i < MAX_CAUSES; i++, cause = cause.getCause()) {
            if (cause instanceof OutOfMemoryError) {
                return true;
            }
        }
        return false;
    }

    /** Sees every log call, because Logback runs turbo filters before it checks the level. */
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
