package dev.polyqueue.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/**
 * Gives a class or a method the sole use of the {@link ServerPair}. Nothing is deleted afterwards, so a test needs its
 * own queue names, and must leave the clocks alone.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@ResourceLock("the pair of servers")
@ExtendWith(UsesServerPair.Jobs.class)
public @interface UsesServerPair {

    /** Pauses the scheduled jobs between tests. Over a whole run, they would cost more than the starts that we save. */
    final class Jobs implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {

        @Override
        public void beforeAll(ExtensionContext context) {
            schedulers().forEach(ThreadPoolTaskScheduler::start);
        }

        @Override
        public void beforeEach(ExtensionContext context) {
            beforeAll(context);
        }

        @Override
        public void afterEach(ExtensionContext context) {
            if (context.getRequiredTestMethod().isAnnotationPresent(UsesServerPair.class)) {
                afterAll(context);
            }
        }

        @Override
        public void afterAll(ExtensionContext context) {
            schedulers().forEach(ThreadPoolTaskScheduler::stop);
        }

        private static Stream<ThreadPoolTaskScheduler> schedulers() {
            return Stream.of(ServerPair.first(), ServerPair.second())
                    .map(server -> server.bean(ThreadPoolTaskScheduler.class));
        }
    }
}
