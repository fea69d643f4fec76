package dev.polyqueue.admin.testtools.account;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.TestAccounts;
import dev.polyqueue.admin.testtools.history.History;
import dev.polyqueue.admin.testtools.history.PollHistory;
import dev.polyqueue.admin.testtools.journal.RequestJournal;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.engine.concurrent.WorkerPool;
import dev.polyqueue.engine.message.receiver.ReceiverRegistry;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.task.TaskRunner;
import dev.polyqueue.engine.testtools.AccountClockService;
import dev.polyqueue.engine.testtools.AccountService;
import dev.polyqueue.engine.testtools.AccountTime;
import dev.polyqueue.engine.testtools.ServerConsumers;
import dev.polyqueue.engine.time.AlarmScheduler;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.topic.Dispatcher;
import dev.polyqueue.engine.transaction.DatabaseReplacedEvent;
import dev.polyqueue.engine.transaction.FailureLog;
import dev.polyqueue.platform.http.BeforeWebServer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** Resolves the accounts of requests, and sets up their clocks and teardowns. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnTestTools
class TestAccountConfiguration {

    private static final FailureLog failures = new FailureLog(TestAccountConfiguration.class);

    private static final Duration MAX_WAIT_FOR_ENDPOINTS = Duration.ofSeconds(20);

    @Bean
    WebMvcConfigurer testAccountsWebMvc(ApiRegistry apis, AccountUsageTracker unused) {
        return new WebMvcConfigurer() {

            @Override
            public void addArgumentResolvers(List<HandlerMethodArgumentResolver> resolvers) {
                resolvers.add(new TestAccounts.Resolver(apis.all(), unused::used));
            }
        };
    }

    @Bean
    AccountTime accountTime(
            ClockRegistry clocks,
            AccountService accounts,
            AccountClockService savedClocks,
            QueueService queues,
            MessageService messages,
            Dispatcher pushes,
            ReceiverRegistry receivers,
            ServerConsumers consumers,
            TaskRunner tasks,
            ExecutorService accountExecutor) {
        return new AccountTime(
                clocks,
                accounts,
                savedClocks,
                queues,
                messages,
                pushes,
                receivers,
                consumers,
                tasks,
                MAX_WAIT_FOR_ENDPOINTS,
                accountExecutor);
    }

    @Bean
    AccountUsageTracker accountUsageTracker(
            ClockController clocks, WorkerPool testToolsPool, ExecutorService accountExecutor) {
        // Returning a clock waits for the account executor, so it must not run there.
        return new AccountUsageTracker(
                System::nanoTime,
                unused -> failures.watch(
                        testToolsPool.run(() -> clocks.returnUnused(unused)),
                        "Cannot return unused clocks to real time"),
                CompletableFuture.delayedExecutor(1, TimeUnit.MINUTES, accountExecutor));
    }

    @Bean
    TeardownRegistry teardownRegistry(
            ReceiverRegistry receivers,
            History history,
            PollHistory polls,
            RequestJournal journal,
            ClockRegistry clocks,
            AlarmScheduler alarms,
            WorkerPool testToolsPool) {
        return new TeardownRegistry(
                receivers,
                history,
                polls,
                journal,
                clocks,
                alarms,
                sweep -> failures.watch(testToolsPool.run(sweep), "Cannot end the long polls of finished tests"));
    }

    /** Restores the saved clocks. Like all others, they return to real time after an hour without use. */
    @Bean
    BeforeWebServer restoreClocks(AccountClockService clocks, AccountUsageTracker unused) {
        return new BeforeWebServer(() -> unused.used(clocks.restoreAll()));
    }

    @Bean
    ApplicationListener<PayloadApplicationEvent<DatabaseReplacedEvent>> reloadClocks(
            AccountClockService clocks, AccountUsageTracker unused) {
        return _ -> unused.used(clocks.restoreAll());
    }
}
