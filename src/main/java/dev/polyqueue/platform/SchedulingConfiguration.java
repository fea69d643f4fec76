package dev.polyqueue.platform;

import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.util.ErrorHandler;

/** Configures the scheduler. The {@code @Scheduled} methods are next to the services they belong to. */
@Configuration(proxyBeanMethods = false)
@EnableScheduling
class SchedulingConfiguration {

    private volatile boolean stopping;

    /**
     * The scheduler depends on the data source so that it is shut down first. Shutdown interrupts running jobs instead
     * of letting them finish.
     */
    @Bean
    @DependsOn({"dataSource", "entityManagerFactory"})
    ThreadPoolTaskScheduler taskScheduler(ErrorHandler jobFailureLog) {
        ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
        scheduler.setThreadNamePrefix("scheduled-");
        scheduler.setDaemon(true);
        scheduler.setErrorHandler(jobFailureLog);
        scheduler.setAcceptTasksAfterContextClose(true);
        scheduler.setAwaitTerminationSeconds(5);
        return scheduler;
    }

    /**
     * Gives each job a thread, so that one that waits for the database cannot delay another, such as key revocation.
     */
    @Bean
    ApplicationListener<ContextRefreshedEvent> threadPerJob(
            ThreadPoolTaskScheduler scheduler, ScheduledTaskHolder jobs) {
        return _ -> scheduler.setPoolSize(Math.max(1, jobs.getScheduledTasks().size()));
    }

    @Bean
    ErrorHandler jobFailureLog() {
        return new JobFailureLog(System::nanoTime, () -> stopping);
    }

    @Bean
    ApplicationListener<ContextClosedEvent> expectJobFailures() {
        return _ -> stopping = true;
    }
}
