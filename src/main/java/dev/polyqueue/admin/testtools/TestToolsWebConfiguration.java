package dev.polyqueue.admin.testtools;

import dev.polyqueue.api.ApiNames;
import dev.polyqueue.engine.account.AccountClockService;
import dev.polyqueue.engine.account.AccountService;
import dev.polyqueue.engine.account.AccountTime;
import dev.polyqueue.engine.message.MessageService;
import dev.polyqueue.engine.message.Receivers;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.engine.topic.Dispatcher;
import dev.polyqueue.platform.openapi.ApiDocument;
import dev.polyqueue.platform.web.BeforeWebServer;
import dev.polyqueue.platform.web.PoolThreadFactory;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.springdoc.core.models.GroupedOpenApi;
import org.springdoc.core.utils.SpringDocUtils;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.servlet.config.annotation.AsyncSupportConfigurer;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** What the controllers of this package need. Their constructors choose an executor by its name. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnTestTools
class TestToolsWebConfiguration {

    private static final int ACCOUNT_THREADS = 2;
    private static final int CHECK_THREADS = 8;

    @Bean
    WebMvcConfigurer testToolsWebMvc(ApiNames apis, UnusedAccounts unused) {
        return new WebMvcConfigurer() {

            @Override
            public void addArgumentResolvers(List<HandlerMethodArgumentResolver> resolvers) {
                resolvers.add(new TestAccounts.Resolver(apis.all(), unused::used));
            }

            /** Requests say themselves how long they wait. */
            @Override
            public void configureAsyncSupport(AsyncSupportConfigurer async) {
                async.setDefaultTimeout(0);
            }
        };
    }

    /** Finishes the requests that wait. Its tasks never wait for a client or for each other. */
    @Bean(destroyMethod = "shutdownNow")
    ExecutorService testToolsExecutor() {
        return Executors.newFixedThreadPool(CHECK_THREADS, new PoolThreadFactory("test-tools"));
    }

    /** Runs what blocks for the database. Has few threads, so that many tests at once do not slow down other clients. */
    @Bean(destroyMethod = "shutdownNow")
    ExecutorService accountExecutor() {
        return Executors.newFixedThreadPool(ACCOUNT_THREADS, new PoolThreadFactory("test-accounts"));
    }

    @Bean
    AccountTime accountTime(
            Clocks clocks,
            AccountService accounts,
            AccountClockService savedClocks,
            QueueService queues,
            MessageService messages,
            Dispatcher pushes,
            Receivers receivers,
            ExecutorService accountExecutor) {
        return new AccountTime(clocks, accounts, savedClocks, queues, messages, pushes, receivers, accountExecutor);
    }

    @Bean
    UnusedAccounts unusedAccounts(
            AccountService accounts,
            ClockController clocks,
            SnapshotsController snapshots,
            ExecutorService accountExecutor) {
        return new UnusedAccounts(
                System::nanoTime,
                accounts::used,
                List.of(unused -> unused.forEach(clocks::returnToRealTime), snapshots),
                CompletableFuture.delayedExecutor(1, TimeUnit.MINUTES, accountExecutor));
    }

    /** The clocks that tests moved before the server started return to real time after an hour, like all others. */
    @Bean
    BeforeWebServer restoreClocks(AccountClockService clocks, UnusedAccounts unused) {
        return new BeforeWebServer(() -> unused.used(clocks.restoreAll()));
    }

    @Bean
    GroupedOpenApi testToolsDocument() {
        SpringDocUtils.getConfig().addRequestWrapperToIgnore(TestAccounts.class);
        return ApiDocument.TEST_TOOLS.generatedFrom(getClass().getPackageName()).build();
    }
}
