package dev.polyqueue.platform;

import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/** Runs the {@code @Scheduled} methods, which are beside the services that they belong to. */
@Configuration(proxyBeanMethods = false)
@EnableScheduling
class SchedulingConfiguration {

    /** More than there are jobs, so that those that wait for the database delay no other, such as the one that revokes keys. */
    private static final int THREADS = 32;

    private volatile boolean stopping;

    /** Depends on the data source so that it is shut down first. Running jobs are then interrupted, not waited for until they end. */
    @Bean
    @DependsOn({"dataSource", "entityManagerFactory"})
    ThreadPoolTaskScheduler taskScheduler() {
        ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
        scheduler.setPoolSize(THREADS);
        scheduler.setThreadNamePrefix("scheduled-");
        scheduler.setDaemon(true);
        scheduler.setErrorHandler(new JobFailureLog(System::nanoTime, () -> stopping));
        scheduler.setAcceptTasksAfterContextClose(true);
        scheduler.setAwaitTerminationSeconds(5);
        return scheduler;
    }

    @Bean
    ApplicationListener<ContextClosedEvent> expectJobFailures() {
        return closed -> stopping = true;
    }
}
