package dev.polyqueue.testing;

import org.springframework.boot.logging.LoggingInitializationContext;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.logging.logback.LogbackLoggingSystem;
import org.springframework.core.env.StandardEnvironment;

/**
 * Sets up Logback once for all tests. Spring Boot would do so again after any server has closed, which drops other
 * tests' log events and removes their appenders.
 */
final class SharedLoggingSystem extends LogbackLoggingSystem {

    SharedLoggingSystem(ClassLoader classLoader) {
        super(classLoader);
    }

    static void install() {
        System.setProperty(SYSTEM_PROPERTY, SharedLoggingSystem.class.getName());
        LoggingSystem logging = LoggingSystem.get(SharedLoggingSystem.class.getClassLoader());
        logging.beforeInitialize();
        logging.initialize(new LoggingInitializationContext(new StandardEnvironment()), null, null);
    }

    @Override
    public void cleanUp() {}
}
