package dev.polyqueue.admin.testtools;

import dev.polyqueue.engine.concurrent.WorkerPool;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import dev.polyqueue.platform.AccountWarningLog;
import dev.polyqueue.platform.PoolThreadFactory;
import dev.polyqueue.platform.dispatch.ControllerPool;
import dev.polyqueue.platform.openapi.ApiDocument;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadPoolExecutor;
import org.springdoc.core.models.GroupedOpenApi;
import org.springdoc.core.utils.SpringDocUtils;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.servlet.config.annotation.AsyncSupportConfigurer;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** Beans shared by all test tools. Constructors select an executor by their parameter's name. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnTestTools
class TestToolsConfiguration {

    private static final int DATABASE_THREADS = 3;
    private static final int MAX_REQUESTS = 1_250;

    @Bean
    WebMvcConfigurer testToolsWebMvc() {
        return new WebMvcConfigurer() {

            /** Disables the asynchronous request timeout, because each request specifies its own wait. */
            @Override
            public void configureAsyncSupport(AsyncSupportConfigurer async) {
                async.setDefaultTimeout(Long.MAX_VALUE); // not 0, see TomcatCustomizer
            }
        };
    }

    /** Gives each request a thread of its own, so that a check that waits delays no other test. */
    @Bean
    WorkerPool testToolsPool() {
        return WorkerPool.threadPerCall("test-tools", MAX_REQUESTS);
    }

    @Bean
    ControllerPool testToolsControllerPool(WorkerPool testToolsPool) {
        return new ControllerPool(getClass().getPackageName(), testToolsPool);
    }

    /** Runs database calls. It has few threads, so that many parallel tests do not slow down other clients. */
    @Bean(destroyMethod = "shutdownNow")
    ThreadPoolExecutor accountExecutor() {
        return (ThreadPoolExecutor)
                Executors.newFixedThreadPool(DATABASE_THREADS, new PoolThreadFactory("test-accounts"));
    }

    @Bean
    DatabaseBulkhead databaseBulkhead(
            ThreadPoolExecutor accountExecutor, WorkerPool readPool, DatabaseTimeouts timeouts) {
        return new DatabaseBulkhead(accountExecutor, readPool, timeouts.request());
    }

    @Bean
    AccountState warningsState(AccountWarningLog warnings) {
        return warnings::remove;
    }

    @Bean
    GroupedOpenApi testToolsDocument() {
        SpringDocUtils.getConfig().addRequestWrapperToIgnore(TestAccounts.class);
        return ApiDocument.TEST_TOOLS.generatedFrom(getClass().getPackageName()).build();
    }
}
