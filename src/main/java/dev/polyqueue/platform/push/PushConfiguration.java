package dev.polyqueue.platform.push;

import dev.polyqueue.engine.topic.PushLimits;
import dev.polyqueue.platform.AccountWarningLog;
import dev.polyqueue.platform.http.AccessControl;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.task.ThreadPoolTaskExecutorBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

/** Defines the push beans that component scanning cannot create. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(PushSettings.class)
class PushConfiguration {

    /** The executor that resolves host names and signs requests. No thread waits for the response to a push. */
    static final String EXECUTOR = "pushExecutor";

    private static final int THREADS = 8;
    private static final int MAX_WAITING_TASKS = 10_000;
    private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(5);

    @Bean
    PushLimits pushLimits(PushSettings settings) {
        return new PushLimits(settings.inFlight(), settings.inFlightPerEndpoint());
    }

    @Bean(name = EXECUTOR, defaultCandidate = false)
    ThreadPoolTaskExecutor pushExecutor(PushSettings settings) {
        ThreadPoolTaskExecutor executor = new ThreadPoolTaskExecutorBuilder()
                .threadNamePrefix("push-")
                .corePoolSize(THREADS)
                .maxPoolSize(THREADS)
                .allowCoreThreadTimeOut(true)
                .queueCapacity(Math.max(MAX_WAITING_TASKS, settings.inFlight()))
                .acceptTasksAfterContextClose(true) // pushes continue until the engine has stopped
                .build();
        executor.setDaemon(true);
        return executor;
    }

    @Bean
    PushPolicy pushPolicy(
            PushSettings settings,
            AccessControl access,
            @Qualifier(EXECUTOR) Executor executor,
            AccountWarningLog warnings) {
        HostAllowList allowList = HostAllowList.of(settings.hosts(), !access.isSecured());
        return new PushPolicy(allowList, SystemDefaultDnsResolver.INSTANCE, executor, LOOKUP_TIMEOUT, warnings);
    }

    @Bean
    PushLog pushLog(@Qualifier(EXECUTOR) Executor executor, AccountWarningLog warnings) {
        return new PushLog(
                System::nanoTime, CompletableFuture.delayedExecutor(1, TimeUnit.MINUTES, executor), warnings);
    }
}
