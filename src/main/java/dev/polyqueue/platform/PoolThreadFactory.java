package dev.polyqueue.platform;

import java.util.concurrent.ThreadFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates daemon threads for a pool that serves requests. The pool replaces a thread whose task has failed, so
 * that failure is only logged. The death of other threads ends the process.
 */
public final class PoolThreadFactory implements ThreadFactory {

    private static final Logger log = LoggerFactory.getLogger(PoolThreadFactory.class);

    private final ThreadFactory threads;

    /** @param name what the names of the threads begin with */
    public PoolThreadFactory(String name) {
        this.threads = Thread.ofPlatform().name(name + "-", 1).daemon().factory();
    }

    @Override
    public Thread newThread(Runnable task) {
        Thread thread = threads.newThread(task);
        thread.setContextClassLoader(
                PoolThreadFactory.class.getClassLoader()); // else Tomcat reports a leak at its stop
        thread.setUncaughtExceptionHandler((_, failure) -> log.error("Unexpected error in a task", failure));
        return thread;
    }
}
